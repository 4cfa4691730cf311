// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/menuentries.h"

#include "core/model/prediction/clusterkind.h"

#include <QMenu>

#include <algorithm>

namespace Gui
{
namespace
{
struct VerbName {
    Core::VerbKind kind;
    const char *text;
};

class VerbNames
{
    Q_DECLARE_TR_FUNCTIONS(Gui::MenuEntries)
    using enum Core::VerbKind;

public:
    static constexpr VerbName all[] = {
        {Fence, QT_TR_NOOP("Fence")},
        {PowerOn, QT_TR_NOOP("Power on")},
        {PowerOff, QT_TR_NOOP("Power off")},
        {PowerCycle, QT_TR_NOOP("Power cycle")},
        {PowerReset, QT_TR_NOOP("Hard reset")},
        {PowerSoft, QT_TR_NOOP("Shut down through the BMC")},
        {Identify, QT_TR_NOOP("Blink the identification LED")},
        {Migrate, QT_TR_NOOP("Migrate")},
        {Replicate, QT_TR_NOOP("Replicate now")},
        {EmptyNode, QT_TR_NOOP("Migrate all guests")},
        {Maintenance, QT_TR_NOOP("Enter maintenance")},
        {EndMaintenance, QT_TR_NOOP("Leave maintenance")},
        {StopHa, QT_TR_NOOP("Stop the HA manager")},
        {StartHa, QT_TR_NOOP("Start the HA manager")},
        {LeaveCluster, QT_TR_NOOP("Leave the cluster")},
        {JoinCluster, QT_TR_NOOP("Join the cluster")},
        {RebootNode, QT_TR_NOOP("Reboot")},
        {ShutDownNode, QT_TR_NOOP("Shut down")},
        {StopBoth, QT_TR_NOOP("Shut down, starting with this node")},
        {ColdStart, QT_TR_NOOP("Power on, starting with this node")},
        {StartGuest, QT_TR_NOOP("Start")},
        {ShutdownGuest, QT_TR_NOOP("Shut down")},
        {TakeOverGuest, QT_TR_NOOP("Take over from the failed node")},
        {StopGuest, QT_TR_NOOP("Force stop")},
        {ResetGuest, QT_TR_NOOP("Hard reset")},
        {EnableService, QT_TR_NOOP("Start")},
        {DisableService, QT_TR_NOOP("Shut down")},
        {Relocate, QT_TR_NOOP("Relocate (with restart)")},
        {RestartService, QT_TR_NOOP("Restart")},
        {FreezeService, QT_TR_NOOP("Freeze")},
        {ThawService, QT_TR_NOOP("Unfreeze")},
        {RecoverService, QT_TR_NOOP("Recover from failure")},
        {AckFence, QT_TR_NOOP("Acknowledge fencing")},
        {LowerVotes, QT_TR_NOOP("Force quorum")},
        {RestoreVotes, QT_TR_NOOP("Restore the votes")},
        {Connect, QT_TR_NOOP("Connect")},
        {Disconnect, QT_TR_NOOP("Disconnect")},
        {PauseSync, QT_TR_NOOP("Pause the resync")},
        {ResumeSync, QT_TR_NOOP("Resume the resync")},
        {Verify, QT_TR_NOOP("Verify")},
        {Repair, QT_TR_NOOP("Resync differing blocks")},
        {Invalidate, QT_TR_NOOP("Invalidate")},
        {Primary, QT_TR_NOOP("Make Primary")},
        {Secondary, QT_TR_NOOP("Make Secondary")},
        {Attach, QT_TR_NOOP("Attach the disk")},
        {Detach, QT_TR_NOOP("Detach the disk")},
        {Adjust, QT_TR_NOOP("Apply the configuration")},
        {SetRate, QT_TR_NOOP("Configured rate")},
        {ManageGuest, QT_TR_NOOP("Add to HA")},
        {ReleaseGuest, QT_TR_NOOP("Remove from HA")},
        {ProtectGuest, QT_TR_NOOP("Protect")},
        {UnprotectGuest, QT_TR_NOOP("Remove protection")},
        {DisarmHa, QT_TR_NOOP("Disarm HA")},
        {ArmHa, QT_TR_NOOP("Arm HA")},
        {ClearBans, QT_TR_NOOP("Clear constraints")},
        {RefreshPackages, QT_TR_NOOP("Refresh package lists")},
        {UpdateNodes, QT_TR_NOOP("Update both nodes, starting with this one")},
        {RestartDaemons, QT_TR_NOOP("Restart the cluster services")},
        {AbandonUpdate, QT_TR_NOOP("Abandon the unfinished update")},
        {DrillPowerLoss, QT_TR_NOOP("Test a power loss")},
        {DrillNetworkLoss, QT_TR_NOOP("Test a network loss")},
        {DrillQuorumLoss, QT_TR_NOOP("Test the loss of the quorum server")},
    };
};
} // namespace

QString MenuEntries::pacemakerName(Core::VerbKind kind)
{
    using enum Core::VerbKind;
    static const QMap<Core::VerbKind, const char *> names{
        {EmptyNode, QT_TR_NOOP("Move all resources")},
        {Maintenance, QT_TR_NOOP("Enter standby")},
        {EndMaintenance, QT_TR_NOOP("Leave standby")},
        {DisarmHa, QT_TR_NOOP("Enter maintenance mode")},
        {ArmHa, QT_TR_NOOP("Leave maintenance mode")},
        {Migrate, QT_TR_NOOP("Move")},
        {EnableService, QT_TR_NOOP("Enable")},
        {DisableService, QT_TR_NOOP("Disable")},
        {FreezeService, QT_TR_NOOP("Unmanage")},
        {ThawService, QT_TR_NOOP("Manage")},
        {RecoverService, QT_TR_NOOP("Clean up")},
    };
    return names.contains(kind) ? tr(names.value(kind)) : QString();
}

QString MenuEntries::name(const Core::Verb &verb, const ClusterView &view)
{
    QString text;
    if (verb.rate != Core::Rate{})
        text = Core::rateText(verb.rate);
    else if (Core::kindOf(*view.snapshot).words().haManager == u"Pacemaker")
        text = pacemakerName(verb.kind);
    const auto *common = std::ranges::find(VerbNames::all, verb.kind, &VerbName::kind);
    if (text.isEmpty() && common != std::end(VerbNames::all))
        text = tr(common->text);
    return text + u'…';
}

QStringList MenuEntries::replicationPath(const Core::Verb &verb, const Subject &subject)
{
    using enum Core::VerbKind;
    QStringList path{tr("On %1").arg(verb.node.text())};
    if (subject.kind == SubjectKind::Machine)
        path = {replicationTitle(), verb.resource.text()};
    if (verb.kind == SetRate)
        path << tr("Resync rate");
    else if (QList{Attach, Detach, Adjust, Invalidate}.contains(verb.kind))
        path << tr("Advanced");
    return path;
}

QStringList MenuEntries::path(const Core::Verb &verb, const Subject &subject)
{
    using enum Core::VerbKind;
    const Core::VerbPlace place = Core::entryOf(verb.kind).place;
    const auto isOneOf
        = [&verb](const QList<Core::VerbKind> &kinds) { return kinds.contains(verb.kind); };
    if (place == Core::VerbPlace::DrbdSide)
        return replicationPath(verb, subject);
    if (place == Core::VerbPlace::Power || isOneOf({RebootNode, ShutDownNode}))
        return {powerTitle()};
    if (place == Core::VerbPlace::NodeServices || isOneOf({AckFence, LowerVotes, RestoreVotes}))
        return {tr("Cluster services")};
    if (place == Core::VerbPlace::WholeCluster || isOneOf({DisarmHa, ArmHa}))
        return {tr("Whole cluster")};
    if (isOneOf({FreezeService, ThawService, RecoverService, ClearBans, ManageGuest, ReleaseGuest,
                 ProtectGuest, UnprotectGuest}))
        return {haTitle()};
    return {};
}

QMenu &MenuEntries::submenu(QMenu &menu, const QStringList &path)
{
    if (path.isEmpty())
        return menu;
    for (const QAction *action : menu.actions()) {
        if (action->menu() && action->text() == path.first())
            return submenu(*action->menu(), path.mid(1));
    }
    QMenu *created = menu.addMenu(path.first());
    created->setToolTipsVisible(true);
    return submenu(*created, path.mid(1));
}

void MenuEntries::enforceLimit(QMenu &menu)
{
    QList<QAction *> entries = menu.actions();
    entries.removeIf([](const QAction *action) { return action->isSeparator(); });
    if (entries.size() > limit) {
        QMenu &more = submenu(menu, {tr("More")});
        for (QAction *action : entries.mid(limit - 1)) {
            menu.removeAction(action);
            more.addAction(action);
        }
    }
    for (const QAction *action : menu.actions()) {
        if (action->menu())
            enforceLimit(*action->menu());
    }
}
} // namespace Gui
