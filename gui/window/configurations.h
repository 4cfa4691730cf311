// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QMap>
#include <QPointer>
#include <QStackedWidget>

#include <functional>

class QDialog;

namespace Gui
{
class ActionCenter;
class ClusterSource;
class ConfPanel;
class Theme;

// One cluster.conf panel per open cluster, so that a draft survives switching to another cluster.
// Drafts exist only in their panel. A panel takes 2 MiB, so it is built when it is first needed.
class Configurations : public QStackedWidget
{
    Q_OBJECT
public:
    Configurations(const Theme &theme, ActionCenter &center, QWidget &window);

    void add(const QString &cluster, ClusterSource &source); // keeps an existing panel
    void remove(const QString &cluster);
    void setCurrent(const QString &cluster);
    // Returns null if the cluster is not open.
    ConfPanel *panel(const QString &cluster);
    void refresh(); // the current panel
    QString activationDisabledReason() const; // of the current cluster; empty if it is available
    void requestHaRecipe(int guest, bool underHa); // in the current panel

    QStringList drafts() const; // clusters with changes that were not activated
    // Shows one prompt at a time; the latest request wins.
    void askToDiscard(const QStringList &clusters, std::function<void()> discarded);
    // Calls `then` at once, or after the user agrees to lose the cluster's draft by closing it.
    void confirmDiscardDraft(const QString &cluster, std::function<void()> then);

protected:
    void focusInEvent(QFocusEvent *event) override; // passes the focus to the current page
    void showEvent(QShowEvent *event) override;

private:
    ConfPanel *buildPanel(const QString &cluster, ClusterSource &source);

    const Theme &m_theme;
    ActionCenter &m_center;
    QWidget &m_window; // the main window, also while the panel is detached
    QMap<QString, ClusterSource *> m_sources; // by cluster
    QMap<QString, ConfPanel *> m_panels; // by cluster
    QString m_current;
    QPointer<QDialog> m_question; // null unless the prompt is open
};
} // namespace Gui
