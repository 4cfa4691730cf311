// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/plan/verbs.h"

#include <QJsonArray>
#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
using enum VerbKind;
using On = VerbPlace;
using Then = Afterwards;
using Starts = VerbStarts;
using Safe = VerbSafeState;

constexpr auto withoutServerVote = "quorum.serverLost corosync.thirdvote failover.blocked";
constexpr auto withoutReplication = "replication.interrupted replication.diverging";

// A manual override follows the verb that it replaces. For DRBD, common verbs come first and
// destructive ones last.
constexpr VerbEntry verbEntries[] = {
    {EmptyNode, "emptyNode", "node CLUSTER evacuate NODE", On::Node, Then::Guests, Starts::Nothing,
     Safe::NoFurtherMove},
    {Maintenance, "maintenance", "node CLUSTER maintenance NODE", On::Node, Then::MemberAndGuests,
     Starts::Nothing, Safe::InService},
    {EndMaintenance, "endMaintenance", "node CLUSTER end-maintenance NODE", On::Node,
     Then::MemberAndManager, Starts::HaGuestsOnNode, Safe::InService},
    {RestoreNode, "restoreNode", "node CLUSTER restore NODE", On::Node, Then::MemberAndManager,
     Starts::HaGuestsOnNode, Safe::Completed,
     VerbTraits{.job = JobKind::Restore,
                .passing = "node.held failover. replication.resync replication.interrupted "
                           "replica. data.newerWrites"}},
    {PauseReplication, "pauseReplication", "node CLUSTER pause-replication NODE", On::Node,
     Then::NewerWrites, Starts::Nothing, Safe::Completed,
     VerbTraits{.lasting = "replica.disabled"}},
    {ReplaceDisk, "replaceDisk", "node CLUSTER replace-disk NODE [POOL] [SERIAL]", On::Node,
     Then::Pools, Starts::Nothing, Safe::Completed, VerbTraits{.passing = "pool."}},
    {RebootNode, "rebootNode", "node CLUSTER reboot NODE", On::Node, Then::Member,
     Starts::HaGuestsOnNode, Safe::BootedMember, VerbTraits{.restartsDaemons = true}},
    {ShutDownNode, "shutDownNode", "node CLUSTER shutdown NODE", On::Node, Then::MemberAndPower,
     Starts::Nothing, Safe::BootedMember, VerbTraits{.restartsDaemons = true}},
    {Fence, "fence", "node CLUSTER fence NODE", On::Node, Then::MemberAndPower,
     Starts::HaGuestsOnNode, Safe::BootedMember,
     VerbTraits{.passing = "node.fencing", .restartsDaemons = true, .beginsGroup = true}},
    {AckFence, "ackFence", "node CLUSTER confirm-fence NODE", On::Node, Then::Fencing,
     Starts::HaGuestsOnPeer, Safe::Completed},
    {StopHa, "stopRgmanager", "node CLUSTER stop-rgmanager NODE", On::NodeServices, Then::Manager,
     Starts::Nothing, Safe::Completed},
    {StartHa, "startRgmanager", "node CLUSTER start-rgmanager NODE", On::NodeServices,
     Then::Manager, Starts::HaGuestsOnNode, Safe::Completed},
    {LeaveCluster, "stopCman", "node CLUSTER leave NODE", On::NodeServices, Then::Member,
     Starts::Nothing, Safe::RejoinedMember, VerbTraits{.restartsDaemons = true}},
    {JoinCluster, "startCman", "node CLUSTER join NODE", On::NodeServices, Then::Member,
     Starts::HaGuestsWithCluster, Safe::Completed},
    {RestartDaemons, "restartDaemons", "node CLUSTER restart-services NODE", On::NodeServices,
     Then::MemberAndManager, Starts::HaGuestsOnNode, Safe::InService,
     VerbTraits{.passing = withoutServerVote}},
    {LowerVotes, "lowerVotes", "node CLUSTER force-quorum NODE", On::Node, Then::Votes,
     Starts::HaGuestsOnNode, Safe::Completed, VerbTraits{.lasting = "quorum.forced"}},
    {RestoreVotes, "restoreVotes", "node CLUSTER restore-quorum NODE", On::Node, Then::Votes,
     Starts::Nothing, Safe::Completed},
    {StopBoth, "stopBoth", "cluster CLUSTER stop NODE", On::WholeCluster, Then::BothPowers,
     Starts::Nothing, Safe::BothOff, VerbTraits{.job = JobKind::ClusterStop}},
    {ColdStart, "coldStart", "cluster CLUSTER start NODE", On::WholeCluster, Then::BothPowers,
     Starts::HaGuests, Safe::BothMembers, VerbTraits{.job = JobKind::ClusterStop}},
    {PowerOn, "powerOn", "power CLUSTER on NODE", On::Power, Then::Power, Starts::HaGuestsOnNode,
     Safe::BootedMember, VerbTraits{.beginsGroup = true}},
    {PowerOff, "powerOff", "power CLUSTER off NODE", On::Power, Then::Power, Starts::Nothing,
     Safe::Completed, VerbTraits{.passing = "node.fencing"}},
    {PowerCycle, "powerCycle", "power CLUSTER cycle NODE", On::Power, Then::Power,
     Starts::HaGuestsOnNode, Safe::BootedMember,
     VerbTraits{.passing = "node.fencing", .restartsDaemons = true}},
    {PowerReset, "powerReset", "power CLUSTER reset NODE", On::Power, Then::MemberAndPower,
     Starts::HaGuestsOnNode, Safe::BootedMember,
     VerbTraits{.passing = "node.fencing", .restartsDaemons = true}},
    {PowerSoft, "powerSoft", "power CLUSTER soft NODE", On::Power, Then::Power, Starts::Nothing,
     Safe::Completed, VerbTraits{.restartsDaemons = true}},
    {Identify, "identify", "power CLUSTER identify NODE", On::Power, Then::Power, Starts::Nothing,
     Safe::Completed},
    {DisarmHa, "disarmHa", "ha CLUSTER disarm", On::Node, Then::Armed, Starts::Nothing,
     Safe::Completed, VerbTraits{.beginsGroup = true}},
    {ArmHa, "armHa", "ha CLUSTER arm", On::Node, Then::Armed, Starts::HaGuests, Safe::Completed,
     VerbTraits{.changesHaRules = true}},
    {RefreshPackages, "refreshPackages", "update CLUSTER refresh", On::WholeCluster,
     Then::BothInService, Starts::Nothing, Safe::Completed, VerbTraits{.beginsGroup = true}},
    {UpdateNodes, "updateNodes", "update CLUSTER apply [NODE]", On::WholeCluster,
     Then::BothInService, Starts::HaGuests, Safe::Completed,
     VerbTraits{.job = JobKind::Update, .restartsDaemons = true}},
    {AbandonUpdate, "abandonUpdate", "update CLUSTER abandon", On::WholeCluster,
     Then::BothInService, Starts::Nothing, Safe::Completed, VerbTraits{.job = JobKind::Update}},
    {DrillPowerLoss, "drillPowerLoss", "drill CLUSTER power-loss NODE", On::WholeCluster,
     Then::MemberAndPower, Starts::HaGuestsOnNode, Safe::BootedMember,
     VerbTraits{.job = JobKind::Drill, .passing = "node.fencing"}},
    {DrillNetworkLoss, "drillNetworkLoss", "drill CLUSTER network-loss NODE", On::WholeCluster,
     Then::MemberAndPower, Starts::HaGuestsOnNode, Safe::BootedMember,
     VerbTraits{.job = JobKind::Drill, .passing = "node.fencing"}},
    {DrillQuorumLoss, "drillQuorumLoss", "drill CLUSTER quorum-loss", On::WholeCluster, Then::Votes,
     Starts::Nothing, Safe::BootedMember,
     VerbTraits{.job = JobKind::Drill, .passing = withoutServerVote}},
    {Migrate, "migrate", "guest CLUSTER migrate VMID [NODE]", On::AnyGuest, Then::Guest,
     Starts::Nothing, Safe::SingleInstance},
    {Replicate, "replicate", "guest CLUSTER replicate VMID", On::AnyGuest, Then::Replica,
     Starts::Nothing, Safe::Completed,
     VerbTraits{.passing = "replica.unknown replica.first-run replica.overdue replica.failing"}},
    {StartGuest, "startGuest", "guest CLUSTER start VMID", On::PlainGuest, Then::Guest,
     Starts::GuestOnItsNode, Safe::SingleInstance, VerbTraits{.beginsGroup = true}},
    {ShutdownGuest, "shutdownGuest", "guest CLUSTER shutdown VMID", On::PlainGuest, Then::Guest,
     Starts::Nothing, Safe::Completed},
    {TakeOverGuest, "takeOverGuest", "guest CLUSTER take-over VMID", On::PlainGuest, Then::Guest,
     Starts::GuestOnItsNode, Safe::SingleInstance},
    {EnableService, "enableService", "ha CLUSTER enable VMID [NODE]", On::HaGuest, Then::Guest,
     Starts::GuestThroughHa, Safe::SingleInstance, VerbTraits{.beginsGroup = true}},
    {DisableService, "disableService", "ha CLUSTER disable VMID", On::HaGuest, Then::Guest,
     Starts::Nothing, Safe::Completed},
    {Relocate, "relocate", "ha CLUSTER relocate VMID [NODE]", On::HaGuest, Then::Guest,
     Starts::GuestThroughHa, Safe::SingleInstance},
    {RestartService, "restartService", "ha CLUSTER restart VMID", On::HaGuest, Then::Guest,
     Starts::GuestThroughHa, Safe::SingleInstance},
    {FreezeService, "freezeService", "ha CLUSTER freeze VMID", On::HaGuest, Then::GuestAndFrozen,
     Starts::Nothing, Safe::Completed,
     VerbTraits{.lasting = "failover.guest", .changesHaRules = true, .beginsGroup = true}},
    {ThawService, "thawService", "ha CLUSTER thaw VMID", On::HaGuest, Then::GuestAndFrozen,
     Starts::GuestThroughHa, Safe::Completed, VerbTraits{.changesHaRules = true}},
    {RecoverService, "recoverService", "ha CLUSTER recover VMID", On::HaGuest, Then::Guest,
     Starts::GuestThroughHa, Safe::SingleInstance,
     VerbTraits{.changesHaRules = true, .beginsGroup = true}},
    {StopGuest, "stopGuest", "guest CLUSTER stop VMID", On::AnyGuest, Then::Guest, Starts::Nothing,
     Safe::Completed, VerbTraits{.beginsGroup = true}},
    {ResetGuest, "resetGuest", "guest CLUSTER reset VMID", On::AnyGuest, Then::Guest,
     Starts::Nothing, Safe::Completed},
    {ClearBans, "clearBans", "ha CLUSTER clear VMID", On::HaGuest, Then::Guest,
     Starts::GuestThroughHa, Safe::Completed, VerbTraits{.changesHaRules = true}},
    {ManageGuest, "manageGuest", "ha CLUSTER add VMID", On::PlainGuest, Then::Guest,
     Starts::GuestThroughHa, Safe::Completed,
     VerbTraits{.changesHaRules = true, .beginsGroup = true}},
    {ReleaseGuest, "releaseGuest", "ha CLUSTER remove VMID", On::HaGuest, Then::Guest,
     Starts::Nothing, Safe::Completed,
     VerbTraits{.lasting = "failover.guest failover.noHaGuest",
                .changesHaRules = true,
                .beginsGroup = true}},
    {ProtectGuest, "protectGuest", "guest CLUSTER protect VMID...", On::AnyGuest, Then::Guest,
     Starts::GuestThroughHa, Safe::Completed,
     VerbTraits{.passing = "replica.", .changesHaRules = true, .beginsGroup = true}},
    {UnprotectGuest, "unprotectGuest", "guest CLUSTER unprotect VMID...", On::AnyGuest, Then::Guest,
     Starts::Nothing, Safe::Completed,
     VerbTraits{.lasting = "failover.guest failover.noHaGuest", .changesHaRules = true}},
    {Connect, "connect", "drbd CLUSTER connect RESOURCE NODE", On::DrbdSide, Then::Copies,
     Starts::Nothing, Safe::Completed},
    {Disconnect, "disconnect", "drbd CLUSTER disconnect RESOURCE NODE", On::DrbdSide, Then::Copies,
     Starts::Nothing, Safe::Completed, VerbTraits{.lasting = withoutReplication}},
    {PauseSync, "pauseSync", "drbd CLUSTER pause-sync RESOURCE NODE", On::DrbdSide, Then::Copies,
     Starts::Nothing, Safe::Completed,
     VerbTraits{.lasting = "replication.resync replication.outOfSync"}},
    {ResumeSync, "resumeSync", "drbd CLUSTER resume-sync RESOURCE NODE", On::DrbdSide, Then::Copies,
     Starts::Nothing, Safe::Completed},
    {Verify, "verify", "drbd CLUSTER verify RESOURCE NODE", On::DrbdSide, Then::Copies,
     Starts::Nothing, Safe::Connected, VerbTraits{.beginsGroup = true}},
    {Repair, "repair", "drbd CLUSTER repair RESOURCE NODE", On::DrbdSide, Then::Copies,
     Starts::Nothing, Safe::Connected, VerbTraits{.passing = withoutReplication}},
    {Primary, "primary", "drbd CLUSTER primary RESOURCE NODE", On::DrbdSide, Then::Copies,
     Starts::Nothing, Safe::Completed, VerbTraits{.beginsGroup = true}},
    {Secondary, "secondary", "drbd CLUSTER secondary RESOURCE NODE", On::DrbdSide, Then::Copies,
     Starts::Nothing, Safe::Completed, VerbTraits{.lasting = "failover.guest"}},
    {Attach, "attach", "drbd CLUSTER attach RESOURCE NODE", On::DrbdSide, Then::Copies,
     Starts::Nothing, Safe::Completed},
    {Detach, "detach", "drbd CLUSTER detach RESOURCE NODE", On::DrbdSide, Then::Copies,
     Starts::Nothing, Safe::Completed, VerbTraits{.lasting = "replication.diskLost"}},
    {Adjust, "adjust", "drbd CLUSTER adjust RESOURCE NODE", On::DrbdSide, Then::Copies,
     Starts::Nothing, Safe::Connected, VerbTraits{.passing = withoutReplication}},
    {Invalidate, "invalidate", "drbd CLUSTER invalidate RESOURCE NODE", On::DrbdSide, Then::Copies,
     Starts::Nothing, Safe::Connected,
     VerbTraits{.passing = withoutReplication, .beginsGroup = true}},
    {SetRate, "setRate", "drbd CLUSTER rate RESOURCE NODE [KIB]", On::DrbdSide, Then::Copies,
     Starts::Nothing, Safe::Completed, VerbTraits{.beginsGroup = true}},
    {ActivateConfig, "activateConfig", "conf CLUSTER activate FILE", On::Nowhere, Then::Versions,
     Starts::Nothing, Safe::Completed,
     VerbTraits{.passing = withoutServerVote, .changesHaRules = true}},
    {RestoreCopy, "restoreCopy", "split-brain CLUSTER restore NAME", On::Nowhere, Then::SavedCopies,
     Starts::Nothing, Safe::Completed, VerbTraits{.passing = "repair.copy"}},
    {DropCopy, "dropCopy", "split-brain CLUSTER drop NAME", On::Nowhere, Then::SavedCopies,
     Starts::Nothing, Safe::Completed, VerbTraits{.passing = "repair.copy"}},
    {DiscardWrites, "discardWrites", "guest CLUSTER discard-writes VMID [NODE]", On::Nowhere,
     Then::Guest, Starts::Nothing, Safe::Completed},
    {AcknowledgeLoss, "acknowledgeLoss", "split-brain CLUSTER acknowledge RESOURCE", On::Nowhere,
     Then::SavedCopies, Starts::Nothing, Safe::Completed},
};

constexpr bool hasEachVerbOnce()
{
    for (int kind = 0; kind <= int(lastVerb); ++kind) {
        if (std::ranges::count(verbEntries, VerbKind(kind), &VerbEntry::kind) != 1)
            return false;
    }
    return std::size(verbEntries) == size_t(lastVerb) + 1;
}
static_assert(hasEachVerbOnce());

ExpectedEffect effectOnVerbSubject(const QString &code, EffectEnd end, const Verb &verb)
{
    if (code == u"node.fencing")
        return nodeFenceEffect(verb.node.text());
    ExpectedEffect effect{.codes = {code}, .end = end};
    if (code.startsWith(u"replication.") && !verb.resource.isEmpty())
        effect.subjects << verb.resource.text().section(u'/', 0, 0);
    else if (verb.vmid != 0 && code != u"failover.noHaGuest")
        effect.guests = verb.guests();
    return effect;
}
} // namespace

std::span<const VerbEntry> allVerbs()
{
    return verbEntries;
}

const VerbEntry &entryOf(VerbKind kind)
{
    return *std::ranges::find(verbEntries, kind, &VerbEntry::kind);
}

ExpectedEffects declaredEffects(const Verb &verb)
{
    const VerbTraits &traits = entryOf(verb.kind).traits;
    ExpectedEffects effects;
    for (const QString &code : QString::fromLatin1(traits.passing).split(u' ', Qt::SkipEmptyParts))
        effects << effectOnVerbSubject(code, EffectEnd::AfterAction, verb);
    for (const QString &code : QString::fromLatin1(traits.lasting).split(u' ', Qt::SkipEmptyParts))
        effects << effectOnVerbSubject(code, EffectEnd::Lasting, verb);
    return effects;
}

QJsonObject requestToJson(const Verb &verb)
{
    QJsonObject json{{u"verb"_s, QString::fromLatin1(entryOf(verb.kind).word)},
                     {u"node"_s, verb.node.text()},
                     {u"target"_s, verb.target.text()},
                     {u"vmid"_s, verb.vmid},
                     {u"resource"_s, verb.resource.text()}};
    QJsonArray more;
    for (const int guest : verb.moreGuests)
        more << guest;
    if (!more.isEmpty())
        json.insert(u"moreGuests"_s, more);
    if (!verb.disk.isEmpty())
        json.insert(u"disk"_s, verb.disk);
    return json;
}

std::optional<Verb> requestFromJson(const QJsonObject &json)
{
    for (const VerbEntry &entry : verbEntries) {
        if (json[u"verb"_s].toString() != QLatin1StringView(entry.word))
            continue;
        Verb verb;
        verb.kind = entry.kind;
        verb.node = NodeName(json[u"node"_s].toString());
        verb.target = NodeName(json[u"target"_s].toString());
        verb.vmid = json[u"vmid"_s].toInt();
        verb.resource = ResourceName(json[u"resource"_s].toString());
        verb.disk = json[u"disk"_s].toString();
        const QJsonArray more = json[u"moreGuests"_s].toArray();
        for (const auto &guest : more)
            verb.moreGuests << guest.toInt();
        return verb;
    }
    return std::nullopt;
}
} // namespace Core
