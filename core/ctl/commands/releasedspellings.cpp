// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/releasedspellings.h"

namespace Ctl
{
QByteArrayList releasedSpellingsOf(Core::VerbKind kind)
{
    using enum Core::VerbKind;
    static constexpr std::pair<Core::VerbKind, const char *> spellings[] = {
        {EmptyNode, "migrate CLUSTER --empty NODE"},
        {Fence, "fence CLUSTER NODE"},
        {AckFence, "fence CLUSTER NODE --acknowledge"},
        {LowerVotes, "node CLUSTER quorum-alone NODE"},
        {RestoreVotes, "node CLUSTER quorum-restore NODE"},
        {StopBoth, "node CLUSTER stop-both NODE"},
        {ColdStart, "node CLUSTER cold-start NODE"},
        {PowerOn, "power CLUSTER NODE on"},
        {PowerOff, "power CLUSTER NODE off"},
        {PowerCycle, "power CLUSTER NODE cycle"},
        {PowerReset, "power CLUSTER NODE reset"},
        {PowerSoft, "power CLUSTER NODE soft"},
        {Identify, "power CLUSTER NODE identify"},
        {DisarmHa, "node CLUSTER disarm-ha [NODE]"},
        {ArmHa, "node CLUSTER arm-ha [NODE]"},
        {RefreshPackages, "node CLUSTER refresh-packages [NODE]"},
        {UpdateNodes, "node CLUSTER update-both [NODE]"},
        {AbandonUpdate, "node CLUSTER abandon-update [NODE]"},
        {DrillPowerLoss, "node CLUSTER test-power-loss NODE"},
        {DrillNetworkLoss, "node CLUSTER test-network-loss NODE"},
        {DrillQuorumLoss, "node CLUSTER test-quorum-loss [NODE]"},
        {Migrate, "migrate CLUSTER VMID [NODE]"},
        {Replicate, "replicate CLUSTER VMID"},
        {StartGuest, "ha CLUSTER start VMID [NODE]"},
        {ShutdownGuest, "ha CLUSTER shutdown VMID [NODE]"},
        {TakeOverGuest, "ha CLUSTER take-over VMID [NODE]"},
        {DisableService, "ha CLUSTER disable VMID [NODE]"},
        {RestartService, "ha CLUSTER restart VMID [NODE]"},
        {FreezeService, "ha CLUSTER freeze VMID [NODE]"},
        {ThawService, "ha CLUSTER thaw VMID [NODE]"},
        {RecoverService, "ha CLUSTER recover VMID [NODE]"},
        {StopGuest, "ha CLUSTER stop VMID [NODE]"},
        {ResetGuest, "ha CLUSTER reset VMID [NODE]"},
        {ClearBans, "ha CLUSTER clear VMID [NODE]"},
        {ManageGuest, "ha CLUSTER add VMID [NODE]"},
        {ReleaseGuest, "ha CLUSTER remove VMID [NODE]"},
        {ProtectGuest, "ha CLUSTER protect VMID..."},
        {UnprotectGuest, "ha CLUSTER unprotect VMID..."},
    };
    QByteArrayList found;
    for (const auto &[verb, spelling] : spellings) {
        if (verb == kind)
            found << spelling;
    }
    return found;
}
} // namespace Ctl
