// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/theme.h"

#include <QWidget>

class QLabel;
class QListWidget;

namespace Gui
{
struct SidebarEntry {
    QString id;
    QString text;
    QString icon = {}; // a name in :/icons; if empty, the tone's icon is used
    Tone tone = Tone::Neutral; // for the icon and the badge
    QString badge = {}; // "85 %", "4"; may be empty
    QString toolTip = {};
};

// The navigation: the clusters, then the pages of the current one.
class Sidebar : public QWidget
{
    Q_OBJECT
public:
    explicit Sidebar(const Theme &theme, QWidget *parent = nullptr);
    void setClusters(const QList<SidebarEntry> &clusters, const QString &current);
    void setPanels(const QList<SidebarEntry> &panels, const QString &current);

signals:
    void clusterChosen(const QString &name);
    void panelChosen(const QString &id);

private:
    QListWidget *list(const QString &name);

    const Theme &m_theme;
    QListWidget *m_clusters;
    QLabel *m_current; // names the cluster above its pages, because the list may have scrolled
    QListWidget *m_panels;
};
} // namespace Gui
