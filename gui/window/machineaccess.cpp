// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/machineaccess.h"

#include "core/access/containerconsole.h"
#include "core/access/serialconsole.h"
#include "core/access/webpages.h"
#include "core/diagnostics/machinetools.h"
#include "core/model/facts/freshfacts.h"
#include "core/stack/pve/clustertasks.h"
#include "core/stack/pve/guestfailures.h"
#include "gui/actions/actioncenter.h"
#include "gui/actions/actiontext.h"
#include "gui/base/openbox.h"
#include "gui/machines/bmcview.h"
#include "gui/machines/bundledialog.h"
#include "gui/machines/consoleview.h"
#include "gui/machines/logview.h"
#include "gui/machines/terminal.h"

#include <QClipboard>
#include <QDesktopServices>
#include <QGuiApplication>
#include <QMenu>

namespace Gui
{
namespace
{
// For a guest, returns the node where it runs, or else its home node.
Core::NodeName machineOf(const Subject &subject, const ClusterView &view)
{
    if (subject.kind == SubjectKind::Machine)
        return Core::NodeName(subject.id);
    for (const Core::GuestView &guest : view.guests) {
        if (subject == guestSubject(guest.id))
            return guest.hosts.value(0, guest.home);
    }
    return {};
}
QList<Core::NodeLog> logsOf(const Core::Machine &machine)
{
    if (machine.kind == Core::MachineKind::Node)
        return {std::begin(Core::allNodeLogs), std::end(Core::allNodeLogs)};
    return {Core::NodeLog::System, Core::NodeLog::Kernel}; // it runs no cluster software
}

QString shortLogTitle(Core::NodeLog log)
{
    if (log == Core::NodeLog::System)
        return MachineAccess::tr("System log");
    return log == Core::NodeLog::Kernel ? MachineAccess::tr("Kernel log")
                                        : MachineAccess::tr("Cluster log");
}

using Core::SerialHints; // lupdate takes a qualifier for the translation context
SerialHints serialHints()
{
    return {MachineAccess::tr("Serial console through the BMC. To exit, press Enter, then type ~ "
                              "and a period. You will now be prompted for the BMC password."),
            MachineAccess::tr("The console ended with the error above. If another session is using "
                              "the console (SOL payload already active), release it with:"),
            MachineAccess::tr("Press Enter to close this terminal.")};
}
} // namespace

MachineAccess::MachineAccess(const Theme &theme, const OpenClusters &clusters,
                             const ActionCenter &center, QWidget &window)
    : QObject(&window), m_theme(theme), m_clusters(clusters), m_center(center), m_window(window)
{
}

// ---- offers

QString MachineAccess::disabledReason(const Core::NodeName &machine) const
{
    const QString noTools = m_clusters.toolsDisabledReason();
    if (!noTools.isEmpty()
        || Core::isMachineReachable(m_clusters.current()->view.snapshot->machines.value(machine)))
        return noTools;
    return tr("%1 is unreachable.").arg(machine.text());
}

// A root shell or a guest console can change the cluster, so both are refused to read-only users
// and while the program is locked.
QString MachineAccess::shellDisabledReason(const QString &disabledReason) const
{
    const QString &cluster = m_clusters.currentName();
    const bool isReadOnlyUser = m_center.role(cluster) == Core::UserRole::Viewer;
    return disabledReason.isEmpty() && isReadOnlyUser ? m_center.unavailabilityReason(cluster)
                                                      : disabledReason;
}

QList<ToolOffer> MachineAccess::offersFor(const Subject &subject)
{
    const OpenCluster *cluster = m_clusters.current();
    const Core::NodeName name = cluster ? machineOf(subject, cluster->view) : Core::NodeName();
    if (name.isEmpty() || !cluster->view.snapshot->machines.contains(name))
        return {};
    const Core::Machine machine = cluster->view.snapshot->machines.value(name);
    QList<ToolOffer> offers;
    for (const Core::NodeLog log : logsOf(machine))
        offers << ToolOffer{Core::logTitle(log, name), disabledReason(name),
                            [this, name, log] { showLog(name, log); }, shortLogTitle(log)};
    offers += accessOffers(machine);
    const Core::GuestView *guest
        = subject.kind == SubjectKind::Guest ? guestOf(cluster->view, subject.id.toInt()) : nullptr;
    if (!guest)
        return offers;
    for (ToolOffer &offer : offers) // in a guest's menu, these have to name their node
        offer.shortTitle.clear();
    return guestConsoleOffers(*guest) + failedTaskOffers(*guest) + offers;
}

QList<ToolOffer> MachineAccess::allOffers()
{
    const OpenCluster *cluster = m_clusters.current();
    if (!cluster)
        return {};
    QList<ToolOffer> offers;
    for (const Core::NodeName &machine : cluster->view.snapshot->machines.keys())
        offers += offersFor(machineSubject(machine));
    for (const Core::GuestView &guest : cluster->view.guests)
        offers += guestConsoleOffers(guest);
    return offers;
}

void MachineAccess::fillWithLogs(QMenu &menu)
{
    menu.clear();
    if (!m_clusters.current())
        return;
    for (const Core::Machine &machine : m_clusters.current()->view.snapshot->machines) {
        const QString reason = disabledReason(machine.name);
        for (const Core::NodeLog log : logsOf(machine)) {
            QAction *entry
                = menu.addAction(Core::rendered(Core::logTitle(log, machine.name)), this,
                                 [this, name = machine.name, log] { showLog(name, log); });
            entry->setEnabled(reason.isEmpty());
            if (!reason.isEmpty())
                entry->setToolTip(ActionText::plainToolTip(reason));
        }
    }
}

QList<ToolOffer> MachineAccess::failedTaskOffers(const Core::GuestView &guest)
{
    const OpenCluster &cluster = *m_clusters.current();
    const QString upid
        = Core::guestFailuresOf({guest}, *cluster.view.snapshot, cluster.source->now())
              .value(guest.id)
              .upid;
    if (upid.isEmpty())
        return {};
    return {{Core::Message::tr("Log of the failed task"), {}, [this, upid] {
                 emit taskRequested(upid);
             }}};
}

// Also offered for an unreachable machine, which the user may be able to reach in another way.
ToolOffer MachineAccess::terminalOffer(const Core::NodeName &machine)
{
    return {Core::Message::tr("Terminal on %1", {machine.text()}),
            shellDisabledReason(m_clusters.toolsDisabledReason()),
            [this, machine] { showTerminal(machine); }, tr("Terminal")};
}

ToolOffer MachineAccess::sensorsOffer(const Core::NodeName &node)
{
    return {Core::Message::tr("Sensors and event log of the BMC of %1", {node.text()}),
            m_clusters.toolsDisabledReason(), [this, node] { showBmc(node); },
            tr("Sensors and event log (BMC)")};
}

QList<ToolOffer> MachineAccess::accessOffers(const Core::Machine &machine)
{
    const Core::NodeName name = machine.name;
    const QString noTools = m_clusters.toolsDisabledReason();
    const QString noShell = shellDisabledReason(noTools);
    QList<ToolOffer> offers{terminalOffer(name),
                            {Core::Message::tr("Copy the ssh command line of %1", {name.text()}),
                             noShell, [this, name] { copySshCommand(name); },
                             tr("Copy the ssh command")}};
    if (machine.kind == Core::MachineKind::Node)
        offers << sensorsOffer(name) << serialConsoleOffers(name, noShell);
    if (const auto page = Core::pvePage(machine))
        offers << ToolOffer{Core::Message::tr("Proxmox VE web interface on %1", {name.text()}),
                            noTools, [url = *page] { QDesktopServices::openUrl(url); },
                            tr("Proxmox VE web interface")};
    for (const QUrl &url : Core::bmcPages(name, *m_clusters.current()->view.snapshot))
        offers << ToolOffer{
            Core::Message::tr("BMC web interface of %1 (%2)", {name.text(), url.host()}), noTools,
            [url] { QDesktopServices::openUrl(url); },
            tr("BMC web interface (%1)").arg(url.host())};
    return offers;
}

// A guest that runs on two nodes at once has a console on each.
QList<ToolOffer> MachineAccess::guestConsoleOffers(const Core::GuestView &guest)
{
    const QString id = QString::number(guest.id);
    const Core::Message title = Core::Message::tr("Console of guest %1", {id});
    QString reason = m_clusters.toolsDisabledReason();
    if (reason.isEmpty() && guest.hosts.isEmpty()) {
        reason = guest.home.isEmpty() ? QString() : disabledReason(guest.home);
        reason = reason.isEmpty() ? tr("Guest %1 is not running.").arg(id) : reason;
    }
    if (!reason.isEmpty())
        return {{title, reason, [] {}, tr("Console")}};
    QList<ToolOffer> offers;
    for (const Core::NodeName &host : guest.hosts)
        offers << ToolOffer{guest.hosts.size() == 1
                                ? title
                                : Core::Message::tr("Console of guest %1 on %2", {id, host.text()}),
                            shellDisabledReason(disabledReason(host)),
                            [this, guest = guest.id, host] { showConsole(guest, host); },
                            guest.hosts.size() == 1 ? tr("Console")
                                                    : tr("Console on %1").arg(host.text())};
    return offers;
}

QList<ToolOffer> MachineAccess::serialConsoleOffers(const Core::NodeName &node,
                                                    const QString &disabledReason)
{
    const Core::ClusterSnapshot &snapshot = *m_clusters.current()->view.snapshot;
    QList<Core::FenceDevice> bmcs = Core::ipmiBmcs(node, snapshot);
    if (bmcs.isEmpty() && tools()) {
        if (const std::optional<Core::FenceDevice> entered = tools()->profileBmc(node))
            bmcs << *entered;
    }
    const auto asker = Core::serialRelayNode(node, snapshot);
    const QString serialDisabledReason
        = disabledReason.isEmpty() && !asker ? Core::rendered(asker.error().what) : disabledReason;
    QList<ToolOffer> offers;
    for (const Core::FenceDevice &bmc : bmcs)
        offers << ToolOffer{
            Core::Message::tr("Serial console of %1 (BMC %2)", {node.text(), bmc.address}),
            serialDisabledReason,
            [this, bmc, at = asker.value_or(node)] { showSerialConsole(at, bmc); },
            tr("Serial console (BMC %1)").arg(bmc.address)};
    if (!bmcs.isEmpty())
        return offers;
    return {{Core::Message::tr("Serial console of %1 (BMC)", {node.text()}),
             disabledReason.isEmpty() ? tr("No IPMI address is known for %1.").arg(node.text())
                                      : disabledReason,
             [] {}, tr("Serial console (BMC)")}};
}
// ---- views

Core::MachineTools *MachineAccess::tools() const
{
    const OpenCluster *cluster = m_clusters.current();
    return cluster ? cluster->source->machineTools() : nullptr;
}

// Raises and returns the matching open view of the current cluster; null if there is none.
template <typename View, typename Is> View *MachineAccess::raiseOpenView(Is is) const
{
    for (const QPointer<QDialog> &view : m_views.values(m_clusters.currentName())) {
        auto *open = qobject_cast<View *>(view.data());
        if (open && open->isVisible() && is(*open)) {
            open->raise();
            open->activateWindow();
            return open;
        }
    }
    return nullptr;
}

void MachineAccess::registerView(QDialog *view)
{
    view->setAttribute(Qt::WA_DeleteOnClose);
    m_views.insert(m_clusters.currentName(), view);
}

void MachineAccess::close(const QString &cluster)
{
    for (const QPointer<QDialog> &view : m_views.values(cluster))
        delete view.data();
    m_views.remove(cluster);
}

void MachineAccess::showToolError(const QString &title, const Core::Error &error)
{
    openMessageBox(QMessageBox::Warning, title, Core::rendered(error.what), error.detail,
                   &m_window);
}

void MachineAccess::showLog(const Core::NodeName &machine, Core::NodeLog log)
{
    if (!tools())
        return;
    auto *view
        = raiseOpenView<LogView>([&](const LogView &open) { return open.machine() == machine; });
    if (!view) {
        const auto known = m_clusters.current()->view.snapshot->machines.value(machine);
        view = new LogView(m_theme, *tools(), machine, logsOf(known), &m_window);
        registerView(view);
    }
    view->follow(log);
    view->show();
}

void MachineAccess::showBmc(const Core::NodeName &node)
{
    if (!tools()
        || raiseOpenView<BmcView>([&](const BmcView &open) { return open.node() == node; }))
        return;
    auto *view = new BmcView(m_theme, *tools(), node, &m_window);
    registerView(view);
    view->read();
    view->show();
}

void MachineAccess::showConsole(int guest, const Core::NodeName &host)
{
    const OpenCluster *cluster = m_clusters.current();
    if (cluster && Core::isProxmoxVe4OrLater(*cluster->view.snapshot)
        && Core::isContainer(guest, *cluster->view.snapshot))
        return showContainerConsole(guest, host);
    const auto same = [&](const ConsoleView &open) {
        return !open.isOver() && open.guest() == guest && open.host() == host;
    };
    if (!tools() || raiseOpenView<ConsoleView>(same))
        return;
    auto *view = new ConsoleView(tools()->guestConsole(guest, host), &m_window);
    registerView(view);
    view->show();
    view->start(viewerProgram());
}

void MachineAccess::showContainerConsole(int container, const Core::NodeName &host)
{
    if (!tools())
        return;
    const QString line
        = Core::containerConsoleLine(container, tr("Press Enter to close this terminal."));
    const auto opened = tools()->terminal(host, line).and_then([](const QStringList &arguments) {
        return openTerminal(arguments);
    });
    if (!opened)
        showToolError(tr("Console"), opened.error());
}

void MachineAccess::showSerialConsole(const Core::NodeName &asker, const Core::FenceDevice &bmc)
{
    if (!tools())
        return;
    const auto opened
        = Core::serialConsoleLine(bmc, serialHints())
              .and_then([&](const QString &line) { return tools()->terminal(asker, line); })
              .and_then([](const QStringList &arguments) { return openTerminal(arguments); });
    if (!opened)
        showToolError(tr("Serial console"), opened.error());
}

void MachineAccess::showTerminal(const Core::NodeName &machine)
{
    if (!tools())
        return;
    const auto opened = tools()->terminal(machine).and_then(
        [](const QStringList &arguments) { return openTerminal(arguments); });
    if (!opened)
        showToolError(tr("Terminal"), opened.error());
}

void MachineAccess::copySshCommand(const Core::NodeName &machine)
{
    if (!tools())
        return;
    const auto arguments = tools()->terminal(machine);
    if (arguments)
        QGuiApplication::clipboard()->setText(sshCommandLine(*arguments));
    else
        showToolError(tr("Terminal"), arguments.error());
}

void MachineAccess::showBundle()
{
    if (!tools() || raiseOpenView<BundleDialog>([](const BundleDialog &) { return true; }))
        return;
    auto *dialog = new BundleDialog(m_theme, *tools(), m_clusters.currentName(), &m_window);
    registerView(dialog);
    dialog->show();
}
} // namespace Gui
