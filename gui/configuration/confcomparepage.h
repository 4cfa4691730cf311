// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/clusterconf/meaning.h"
#include "gui/base/theme.h"
#include "gui/configuration/confdiffrows.h"

#include <QFuture>
#include <QTimer>
#include <QWidget>

#include <functional>

class QComboBox;
class QLabel;
class QStackedWidget;

namespace Gui
{
class ConfDiffView;
class ConfMeaning;
class Switcher;

// One side of a comparison: a cluster.conf and the function that fetches its text.
struct ConfSide {
    QString id; // stable between calls
    QString name; // display name
    // Fetches the text, with or without passwords. Each call gives one result.
    std::function<QFuture<Core::Expected<QByteArray>>()> text;
    bool masked = false; // its passwords are masked, so password differences are ignored
};

// Compares two versions of cluster.conf: by line (side by side or unified, with changed words
// marked), semantically (with when each change takes effect), or three-way against the common base
// if two users changed the file. The comparison runs on a worker thread. Main thread.
class ConfComparePage : public QWidget
{
    Q_OBJECT
public:
    enum class Mode : quint8 { SideBySide, Unified, Meaning, ThreeWays };

    explicit ConfComparePage(const Theme &theme, QWidget *parent = nullptr);

    // Sets the versions to choose from. The current choice is kept if it is still available.
    void setSides(const QList<ConfSide> &sides);
    // Sets the common base, the local draft and the other user's version. Pass nullopt if there is
    // no concurrent change.
    void setConcurrent(const std::optional<std::array<QByteArray, 3>> &openedMineTheirs);
    void compare(const QString &before, const QString &after); // takes the IDs of two sides
    void setMode(Mode mode);
    Mode mode() const;
    void refresh(); // call it when a text has changed
    bool isBusy() const { return m_busy; }

    ConfDiffView &lines() { return *m_lines; }
    ConfMeaning &meaning() { return *m_meaning; }
    QString summary() const;

signals:
    void compared();

protected:
    void showEvent(QShowEvent *event) override;

private:
    struct Answer {
        DiffRows rows;
        std::optional<QList<Core::ConfChange>> changes; // unset if either text is not well-formed
    };
    static Answer computeComparison(Mode mode, const QList<QByteArray> &texts);
    void build();
    void choose();
    void start();
    void fetch(const QList<ConfSide> &requestedSides, QList<QByteArray> texts);
    void runComparison(const QStringList &titles, const QList<QByteArray> &texts);
    void showComparison(const QStringList &titles, const Answer &answer);
    void fail(const Core::Error &error);
    void showSummary();
    void retranslate();
    const ConfSide *chosen(const QComboBox *box) const;

    const Theme &m_theme;
    QList<ConfSide> m_sides;
    std::pair<QString, QString> m_requestedSides; // ids of sides that may not be listed yet
    std::optional<std::array<QByteArray, 3>> m_concurrent;
    Answer m_answer;
    bool m_answered = false;
    quint64 m_latestRequest = 0; // number of the latest request
    bool m_busy = false;
    bool m_stale = true; // compare again when the page is shown
    QTimer m_startTimer;
    QComboBox *m_before = nullptr;
    QComboBox *m_after = nullptr;
    QLabel *m_from = nullptr;
    QLabel *m_to = nullptr;
    Switcher *m_modes = nullptr;
    QLabel *m_summary = nullptr;
    QStackedWidget *m_views = nullptr;
    ConfDiffView *m_lines = nullptr;
    ConfMeaning *m_meaning = nullptr;
};
} // namespace Gui
