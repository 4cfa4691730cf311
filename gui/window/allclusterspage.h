// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/window/commandpalette.h"
#include "gui/window/sidebar.h"

#include <QMap>
#include <QSet>
#include <QTimer>
#include <QWidget>

class QLabel;
class QTreeWidget;

namespace Gui
{
class OpenClusters;
struct Cell;

// One live row for each saved or open cluster, worst first. It also lists them for the sidebar and
// the command palette. An empty cluster name stands for this page.
class AllClustersPage : public QWidget
{
    Q_OBJECT
public:
    enum Column { Name, Service, Data, Failover, LastTest };

    AllClustersPage(const Theme &theme, const OpenClusters &clusters, QWidget *parent = nullptr);

    void setSavedClusters(const QMap<QString, QString> &filesByName);
    const QMap<QString, QString> &savedClusters() const { return m_saved; }
    // Whether a password or a host key waits for the user to show the cluster.
    void setAwaitsLogin(const QString &name, bool awaits);
    bool isOffered() const { return names().size() > 1; }
    QList<SidebarEntry> sidebarEntries() const;
    QList<PaletteEntry> paletteEntries(QObject *owner);
    void refresh(); // does nothing while the page is hidden

signals:
    void listChanged();
    void shown();
    void clusterChosen(const QString &name);
    void addClusterRequested();
    void setupRequested();
    void changeRequested(const QString &file);
    void forgetRequested(const QString &file);

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void addRowActions();
    QStringList names() const; // in alphabetical order
    QString currentRowName() const;
    QList<Cell> cellsOf(const QString &name) const;

    const OpenClusters &m_clusters;
    const QSize m_rowSize;
    QMap<QString, QString> m_saved;
    QSet<QString> m_awaitingLogin;
    QLabel *m_summary;
    QTreeWidget *m_table;
    QTimer m_second;
};
} // namespace Gui
