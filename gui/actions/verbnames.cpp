// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/verbnames.h"

#include "core/model/prediction/clusterkind.h"
#include "gui/base/languages.h"

#include <QMap>

#include <algorithm>

namespace Gui
{
namespace
{
struct NamedVerb {
    Core::VerbKind kind;
    const char *text;
};

class CommonVerbNames
{
    Q_DECLARE_TR_FUNCTIONS(Gui::VerbNames)
    using enum Core::VerbKind;

public:
    static constexpr NamedVerb all[] = {
        {Fence, QT_TR_NOOP("Fence")},
        {RestoreNode, QT_TR_NOOP("Restore redundancy")},
        {PauseReplication, QT_TR_NOOP("Pause replication")},
        {ReplaceDisk, QT_TR_NOOP("Replace a ZFS disk")},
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
        {AckFence, QT_TR_NOOP("Confirm the node is off")},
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

QString VerbNames::commonName(Core::VerbKind kind)
{
    const auto *found = std::ranges::find(CommonVerbNames::all, kind, &NamedVerb::kind);
    return found == std::end(CommonVerbNames::all) ? QString() : tr(found->text);
}

QString VerbNames::pacemakerName(Core::VerbKind kind)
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

QString VerbNames::searchWords(Core::VerbKind kind)
{
    using enum Core::VerbKind;
    struct Synonyms {
        QList<Core::VerbKind> kinds;
        const char *words;
    };
    static const QList<Synonyms> all{
        {{DrillPowerLoss, DrillNetworkLoss, DrillQuorumLoss}, QT_TR_NOOP("drill test failover")},
        {{Fence}, QT_TR_NOOP("fence stonith kill")},
        {{RestoreNode}, QT_TR_NOOP("recover replace rebuild reinstall")},
        {{AckFence}, QT_TR_NOOP("manual fence override")},
        {{Migrate, Relocate, EmptyNode}, QT_TR_NOOP("migrate move evacuate drain")},
        {{Maintenance, EndMaintenance}, QT_TR_NOOP("maintenance standby drain")},
        {{RebootNode, PowerCycle, PowerReset}, QT_TR_NOOP("reboot restart reset")},
        {{ShutDownNode, PowerOff, PowerSoft, StopBoth, ShutdownGuest, StopGuest, DisableService},
         QT_TR_NOOP("shutdown stop halt poweroff")},
        {{PowerOn, ColdStart, StartGuest, EnableService}, QT_TR_NOOP("start boot poweron")},
        {{UpdateNodes, RefreshPackages}, QT_TR_NOOP("update upgrade patch apt")},
        {{Replicate}, QT_TR_NOOP("replicate sync")},
        {{Primary, Secondary}, QT_TR_NOOP("promote demote")},
        {{RecoverService}, QT_TR_NOOP("cleanup clear error")},
        {{LowerVotes, RestoreVotes}, QT_TR_NOOP("quorum expected votes")},
    };
    QStringList words;
    if (const auto *found = std::ranges::find(CommonVerbNames::all, kind, &NamedVerb::kind);
        found != std::end(CommonVerbNames::all))
        words << namesInAllLanguages("Gui::VerbNames", found->text);
    for (const Synonyms &synonyms : all) {
        if (synonyms.kinds.contains(kind))
            words << namesInAllLanguages("Gui::VerbNames", synonyms.words);
    }
    return words.join(u' ');
}

QString VerbNames::menuLabel(Core::VerbKind kind, const Core::ClusterSnapshot &snapshot)
{
    const bool isPacemaker = Core::kindOf(snapshot).words().haManager == u"Pacemaker";
    const QString stackName = isPacemaker ? pacemakerName(kind) : QString();
    return stackName.isEmpty() ? commonName(kind) : stackName;
}

QString VerbNames::buttonLabel(Core::VerbKind kind, const Core::ClusterSnapshot &snapshot)
{
    using enum Core::VerbKind;
    static const QMap<Core::VerbKind, const char *> names{
        {Repair, QT_TR_NOOP("Repair")},
        {ActivateConfig, QT_TR_NOOP("Activate")},
        {RestoreCopy, QT_TR_NOOP("Restore")},
        {DropCopy, QT_TR_NOOP("Drop the copy")},
        {DiscardWrites, QT_TR_NOOP("Discard the copy")},
        {AcknowledgeLoss, QT_TR_NOOP("Acknowledge")},
        {AckFence, QT_TR_NOOP("Confirm it is off")},
        {DrillPowerLoss, QT_TR_NOOP("Run the drill")},
        {DrillNetworkLoss, QT_TR_NOOP("Run the drill")},
        {DrillQuorumLoss, QT_TR_NOOP("Run the drill")},
        {PowerSoft, QT_TR_NOOP("Shut down")},
        {StopBoth, QT_TR_NOOP("Shut down")},
        {ColdStart, QT_TR_NOOP("Power on")},
        {TakeOverGuest, QT_TR_NOOP("Take over")},
        {Relocate, QT_TR_NOOP("Relocate")},
        {UpdateNodes, QT_TR_NOOP("Update")},
        {RestartDaemons, QT_TR_NOOP("Restart")},
        {SetRate, QT_TR_NOOP("Set the rate")},
    };
    return names.contains(kind) ? tr(names.value(kind)) : menuLabel(kind, snapshot);
}
} // namespace Gui
