// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/subject.h"
#include "gui/machines/tooloffer.h"
#include "gui/window/openclusters.h"

#include <QDialog>
#include <QMultiMap>
#include <QPointer>

namespace Gui
{
class ActionCenter;
class Theme;

// What can be looked at on the machines and guests of the current cluster beside their facts, and
// changes nothing there: logs, consoles, terminals, records of a BMC, the diagnostic bundle.
class MachineAccess : public QObject
{
    Q_OBJECT
public:
    MachineAccess(const Theme &theme, const OpenClusters &clusters, const ActionCenter &center,
                  QWidget &window);

    QList<ToolOffer> offersFor(const Subject &subject); // of a guest: also of its node
    QList<ToolOffer> allOffers();
    void saveBundle(); // for whoever helps from afar; asks where to
    void close(const QString &cluster); // what is open, at once: its connections go next

signals:
    void taskRequested(const QString &upid);

private:
    QString whyNot(const Core::NodeName &machine) const; // it cannot be asked; empty: it can
    QString whyNoShell(const QString &whyNot) const; // the same where somebody could type
    QList<ToolOffer> waysTo(const Core::Machine &machine);
    QList<ToolOffer> consolesOf(const Core::GuestView &guest);
    QList<ToolOffer> failedTaskOf(const Core::GuestView &guest);
    QList<ToolOffer> serialConsolesOf(const Core::NodeName &node, const QString &whyNot);

    Core::MachineTools *tools() const; // null: nothing can be asked
    template <typename View, typename Is> View *raised(Is is) const;
    void keep(QDialog *view);
    void showLog(const Core::NodeName &machine, Core::NodeLog log);
    void showBmc(const Core::NodeName &node);
    void showConsole(int guest, const Core::NodeName &host);
    void showContainerConsole(int container, const Core::NodeName &host);
    void showSerialConsole(const Core::NodeName &asker, const Core::FenceDevice &bmc);
    void showTerminal(const Core::NodeName &machine);
    void copyTerminalLine(const Core::NodeName &machine);
    void saveBundleTo(const QString &file);
    void tell(const QString &title, const Core::Error &error);

    const Theme &m_theme;
    const OpenClusters &m_clusters;
    const ActionCenter &m_center;
    QWidget &m_window;
    // By cluster. One of a kind and machine: a session takes few channels, and probes need theirs.
    QMultiMap<QString, QPointer<QDialog>> m_views;
};
} // namespace Gui
