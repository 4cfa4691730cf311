// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/theme.h"
#include "gui/inspector/inspectorfacts.h"

#include <QWidget>

#include <functional>

class QHBoxLayout;
class QLabel;
class QMenu;
class QPlainTextEdit;
class QPushButton;
class QToolButton;
class QTableWidget;

namespace Gui
{
// A short label on the background colour of its tone.
class Badge : public QWidget
{
    Q_OBJECT
public:
    explicit Badge(const Theme &theme, QWidget *parent = nullptr);
    void show(const QString &text, Tone tone);
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *) override;

private:
    const Theme &m_theme;
    QString m_text;
    Tone m_tone = Tone::Neutral;
};

// A one-click action on the selected subject.
struct InspectorAction {
    QString name; // "Fence…"
    QString fullName; // "Fence node2…", for the tooltip
    QString disabledReason; // empty if the action is available
    std::function<void()> run;
};

// Shows the selected subject: its actions, its facts, and the output that they were read from.
class Inspector : public QWidget
{
    Q_OBJECT
public:
    explicit Inspector(const Theme &theme, QWidget *parent = nullptr);
    void show(const InspectorFacts &facts);
    void retranslate();
    QString asText() const; // the text for the copy button
    const InspectorFacts &facts() const { return m_facts; }
    // Shows the main actions as buttons, and the others in a menu if `menu` is set. The button of
    // an unavailable action shows the reason when it is pressed.
    void setActions(const QList<InspectorAction> &actions, bool menu);
    Badge *badge() const { return m_badge; } // placed in the panel's title row

signals:
    void titleChanged(const QString &title);
    void contextMenuRequested(QMenu &menu); // about to open; fill it with the subject's actions
    void refused(const QString &actionName, const QString &disabledReason);

private:
    void press(int button);
    void fillTable();
    void showEvidence();
    void fitRowHeights(); // wraps long values, and gives the note its full height

    const Theme &m_theme;
    InspectorFacts m_facts;
    Badge *m_badge;
    QLabel *m_note;
    QTableWidget *m_table;
    QToolButton *m_unfold;
    QPlainTextEdit *m_evidence;
    QLabel *m_source;
    QToolButton *m_copy;
    QToolButton *m_actions;
    QHBoxLayout *m_buttonRow;
    QList<QPushButton *> m_buttons; // reused; grows as needed
    QList<InspectorAction> m_offered;
};
} // namespace Gui
