// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/subject.h"
#include "gui/machines/tooloffer.h"
#include "gui/window/openclusters.h"

#include <QDialog>
#include <QMultiMap>
#include <QPointer>

class QMenu;

namespace Gui
{
class ActionCenter;
class Theme;

// The inspection tools for the machines and guests of the current cluster: logs, consoles,
// terminals, BMC records and the diagnostic bundle. They change nothing on the machines.
class MachineAccess : public QObject
{
    Q_OBJECT
public:
    MachineAccess(const Theme &theme, const OpenClusters &clusters, const ActionCenter &center,
                  QWidget &window);

    QList<ToolOffer> offersFor(const Subject &subject); // for a guest, includes its node's tools
    QList<ToolOffer> allOffers();
    ToolOffer terminalOffer(const Core::NodeName &machine);
    ToolOffer sensorsOffer(const Core::NodeName &node);
    void fillWithLogs(QMenu &menu); // adds the logs of every machine
    void showBundle(); // shows the diagnostic bundle and offers to save it
    // Closes the cluster's views immediately, before its connections are closed.
    void close(const QString &cluster);

signals:
    void taskRequested(const QString &upid);

private:
    QString
    disabledReason(const Core::NodeName &machine) const; // empty if the machine can be queried
    // The reason why interactive tools are unavailable; empty if they are available.
    QString shellDisabledReason(const QString &disabledReason) const;
    QList<ToolOffer> accessOffers(const Core::Machine &machine);
    QList<ToolOffer> guestConsoleOffers(const Core::GuestView &guest);
    QList<ToolOffer> failedTaskOffers(const Core::GuestView &guest);
    QList<ToolOffer> serialConsoleOffers(const Core::NodeName &node, const QString &disabledReason);

    Core::MachineTools *tools() const; // null if no tools are available
    template <typename View, typename Is> View *raiseOpenView(Is is) const;
    void registerView(QDialog *view);
    void showLog(const Core::NodeName &machine, Core::NodeLog log);
    void showBmc(const Core::NodeName &node);
    void showConsole(int guest, const Core::NodeName &host);
    void showContainerConsole(int container, const Core::NodeName &host);
    void showSerialConsole(const Core::NodeName &asker, const Core::FenceDevice &bmc);
    void showTerminal(const Core::NodeName &machine);
    void copySshCommand(const Core::NodeName &machine);
    void showToolError(const QString &title, const Core::Error &error);

    const Theme &m_theme;
    const OpenClusters &m_clusters;
    const ActionCenter &m_center;
    QWidget &m_window;
    // Open views, by cluster. There is one per kind and machine, because a session has few channels
    // and the probes need some of them.
    QMultiMap<QString, QPointer<QDialog>> m_views;
};
} // namespace Gui
