// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/pvestack.h"

#include "core/model/facts/firstof.h"
#include "core/model/health/poolhealth.h"
#include "core/model/health/problem.h"
#include "core/model/health/uncheckedproblems.h"
#include "core/model/prediction/loadedconfig.h"
#include "core/model/prediction/takeover.h"
#include "core/parse/proxmoxve.h"
#include "core/stack/corosync/corosyncprobes.h"
#include "core/stack/corosync/corosyncstack.h"
#include "core/stack/pve/backupproblems.h"
#include "core/stack/pve/guestfailures.h"
#include "core/stack/pve/harules.h"
#include "core/stack/pve/haservices.h"
#include "core/stack/pve/joinhold.h"
#include "core/stack/pve/pvecauses.h"
#include "core/stack/pve/pveeffects.h"
#include "core/stack/pve/pveplan.h"
#include "core/stack/pve/pveprobes.h"
#include "core/stack/pve/quorumnoderules.h"
#include "core/stack/pve/unfinishedstop.h"

namespace Core
{
using namespace std::chrono_literals;

namespace
{
// The HA daemons work in rounds of ten seconds, and renew their locks in each round. A lock expires
// after two minutes. The manager's first request then only clears the lock, and the next round
// acquires it.
constexpr TimeRange lockExpiryTime{110s, 125s};
constexpr TimeRange lockAcquisitionTime{10s, 20s};
// PVE::HA::NodeStatus; each new manager restarts this delay.
constexpr TimeRange fenceDelay{60s, 70s};
constexpr TimeRange guestStartupTime{0s, 45s}; // includes a round of pve-ha-lrm
// No lock is renewed while corosync forms a membership. watchdog-mux allows a minute, of which a
// round may have passed already.
constexpr auto longestSafeStall = 50s;
constexpr int watchdogSeconds = 67; // measured on a Proxmox VE 9 pair

Problems haSettingProblems(const ClusterSnapshot &snapshot)
{
    const Observed<PveHaStatus> *ha = lastReadingOf(&Machine::pveHa, snapshot);
    if (!ha || !ha->value || (ha->value->services.isEmpty() && ha->value->resources.isEmpty()))
        return {};
    return upstreamSettingProblems(ha->value->unchecked, ha->evidence, snapshot);
}

// The mode changes logged by all nodes. Empty if a node has not been queried, since it may have
// logged a later change.
PveModeChanges modeChangesIn(const ClusterSnapshot &snapshot)
{
    PveModeChanges turns;
    for (const NodeName &name : nodesOf(snapshot)) {
        const auto &modeLog = snapshot.machines.constFind(name)->pveModes.value;
        if (!modeLog || isQuorumNodeHaMaster(snapshot))
            return {};
        turns.list << modeLog->list;
    }
    return turns;
}

// The manager's status is the same on every node.
void describeHaMode(Problem &mode, const ClusterSnapshot &snapshot)
{
    const auto reports = reportsOfFact(snapshot, &Machine::pveHa);
    const auto *current
        = firstOf(reports, [](const NodeFact<PveHaStatus> &node) { return !node.reported.old; });
    if (!current)
        return;
    mode.evidence = {current->evidence};
    mode.since = modeSince(mode.node, modeChangesIn(snapshot));
    if (mode.node.isEmpty()) {
        mode.statusEntry = StatusEntry{QStringLiteral("pve.disarmed")};
        mode.consequence = Message::tr(
            "HA is disarmed. Guests are not monitored or recovered until it is armed again");
    } else {
        mode.statusEntry = StatusEntry{QStringLiteral("pve.maintenance")};
        mode.consequence = Message::tr("%1 is in maintenance, which persists across reboots. No HA "
                                       "guest starts there until maintenance is ended",
                                       {mode.node.text()});
    }
}

Problems haFaultProblems(const ClusterSnapshot &snapshot)
{
    Problems problems;
    for (const NodeName &node : nodesOf(snapshot)) {
        const Machine &machine = machineOf(snapshot, node);
        const std::optional<Error> &error = machine.pveHa.error;
        if (isMachineReachable(machine) && error && error->detail.contains(u"Permission denied"))
            problems << makeProblem(
                ProblemKind::ClusterFilesUnreadable, node.text(),
                Message::tr(
                    "The user on %1 has no permission to read /etc/pve, so the cluster state is "
                    "unknown. Log in as root, or allow this user to use sudo",
                    {node.text()}),
                machine.pveHa.evidence);
        const Message fault = haDaemonFaultOf(node, snapshot);
        const PveHaStatus *status = freshFact(machine, machine.pveHa);
        // Some sites stop the HA daemons on purpose while no guest is under HA.
        if (fault.isEmpty() || !status
            || (status->services.isEmpty() && status->resources.isEmpty()))
            continue;
        problems << makeProblem(
            ProblemKind::HaServicesDown, node.text(),
            Message::tr("HA cannot recover guests on %1: %2", {node.text(), MessageList{fault}}),
            machine.pveHa.evidence);
        problems.last().node = node;
    }
    return problems;
}

// The only sign that the master has changed is a delayed recovery.
bool wasHaMaster(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const PveHaStatus *status = freshFact(snapshot, peerOf(snapshot, node), &Machine::pveHa);
    if (!status || status->coordinator == node)
        return true;
    const Machine &machine = machineOf(snapshot, node);
    const PveHaNode *member = firstWith(status->nodes, &PveHaNode::name, node);
    if (!member || (member->state != PveNodeState::Absent && member->state != PveNodeState::Fence))
        return false;
    if (isMachineReachable(machine) || !machine.contact.since)
        return true; // the time of the loss is unknown, so the longer wait is assumed
    const std::chrono::milliseconds lostFor(machine.contact.since->msecsTo(status->at));
    return lostFor > (member->state == PveNodeState::Fence
                          ? (lockExpiryTime + lockAcquisitionTime).most
                          : lockExpiryTime.least);
}

class PveStack : public CorosyncStack
{
public:
    PveStack();
    std::optional<FailoverTimes> times(const NodeName &lost,
                                       const ClusterSnapshot &snapshot) const override;
    bool stopsWithoutQuorum(const GuestView &guest, const ClusterSnapshot &snapshot) const override;
    std::optional<QDateTime> resetsAt(const NodeName &node,
                                      const ClusterSnapshot &snapshot) const override;
    Consequence fencing(const NodeName &victim, bool isBmcAlsoLost, const NodeName &by,
                        const ClusterSnapshot &snapshot) const override;
    bool hasLeftCleanly(const NodeName &node, const QDateTime &,
                        const ClusterSnapshot &snapshot) const override
    {
        return hasAnnouncedShutdown(node, snapshot);
    }
    bool isQuorumServerHaMaster(const ClusterSnapshot &snapshot) const override
    {
        return isQuorumNodeHaMaster(snapshot);
    }
    std::optional<EvidenceRef> unfinishedStopEvidence(const Machine &node) const override
    {
        return stoppedGuestsEvidence(node);
    }
    bool canRestoreNodes() const override { return true; }
    Problems problems(const ClusterSnapshot &snapshot) const override
    {
        return unfinishedStopProblems(snapshot) + quorumNodeProblems(snapshot)
            + backupProblems(snapshot) + failingMoveProblems(snapshot);
    }
    void addCauses(Problems &problems, const QList<GuestView> &guests,
                   const ClusterSnapshot &snapshot) const override
    {
        addPveCauses(problems, guests, snapshot);
    }
    Consequence haManager(const NodeName &node, const ClusterSnapshot &snapshot) const override
    {
        return haDaemonReadinessOf(node, snapshot);
    }
    GuestFate storage(const GuestRestart &restart) const override
    {
        return restart.takeover.checkDisksOn(restart.to, restart.guest, restart.replicationCut);
    }
    GuestFate network(const GuestRestart &restart) const override
    {
        return restart.takeover.checkNetworksOn(restart.to, restart.guest);
    }
    Consequence memory(const QList<GuestView> &guests, const NodeName &to, const Takeover &takeover,
                       const ClusterSnapshot &) const override
    {
        return takeover.checkMemoryFor(guests, to);
    }
    GuestFate recovery(const GuestView &guest, const NodeName &to,
                       const ClusterSnapshot &snapshot) const override;
    std::optional<GuestFate> effectOnSurvivorGuest(const GuestView &guest, const NodeName &survivor,
                                                   const ClusterSnapshot &snapshot) const override;
    QList<Consequence> nonGuestLosses(const NodeName &survivor,
                                      const ClusterSnapshot &snapshot) const override;
    Problems checks(const ClusterSnapshot &snapshot) const override;
    void describeMaintenance(Problem &mode, const ClusterSnapshot &snapshot) const override
    {
        describeHaMode(mode, snapshot);
    }
    bool isInMaintenance(const NodeName &node, const ClusterSnapshot &snapshot) const override;
    void applyVerb(const Verb &verb, const QList<GuestView> &guests,
                   ClusterSnapshot &snapshot) const override
    {
        applyPveEffects(verb, guests, snapshot);
    }

    QList<Provider> providers() const override
    {
        return withCorosync(
            {QStringLiteral("proxmoxve"), {QStringLiteral("ha-manager")}, {}, {}, pveProbes});
    }
    QString platformName() const override { return QStringLiteral("Proxmox VE"); }
    bool matchesProviders(const QStringList &providers) const override
    {
        return providers.contains(u"proxmoxve");
    }
    QByteArrayList peerQueries() const override;
    Expected<Peers> parsePeers(const QByteArrayList &outputs) const override;
    PlanOfVerb planOf(VerbKind verb) const override { return pvePlannerFor(verb); }

private:
    // How long the survivor cannot write to /etc/pve after the loss of its peer.
    static TimeRange pmxcfsStallOf(const NodeName &survivor, const ClusterSnapshot &snapshot);
};
} // namespace

// The request to keep a guest stopped is stored in /etc/pve/ha/resources.cfg.
PveStack::PveStack()
    : CorosyncStack(
        {{QStringLiteral("ha-manager"), QStringLiteral("corosync.conf"), QStringLiteral("corosync"),
          Message::tr(
              "a node with HA guests self-fences after one minute, and /etc/pve is read-only")},
         {QStringLiteral("/etc/pve/corosync.conf"), QStringLiteral("/etc/pve/corosync.conf.new"),
          QStringLiteral("/etc/corosync/corosync.conf")},
         false,
         false,
         Message::tr("To keep an HA guest off, stop it through ha-manager first (--state stopped). "
                     "The guest will stay stopped until you start it manually"),
         QT_TRANSLATE_NOOP("Core",
                           "without quorum, %1 self-fences after one minute if it has HA guests"),
         {},
         nullptr,
         QStringLiteral("vm:"),
         QStringLiteral("pct"),
         true})
{
}

TimeRange PveStack::pmxcfsStallOf(const NodeName &survivor, const ClusterSnapshot &snapshot)
{
    const ClusterConfig config = loadedConfigOf(survivor, snapshot).value_or(ClusterConfig());
    TimeRange stall = nodeLossDetectionTime(config);
    // The quorum server votes only once it has lost the node too, after 1.2 times its timeout.
    if (config.quorumServer)
        stall.most = std::max(stall.most, config.quorumServer->timeout * 12 / 10);
    return stall;
}

std::optional<FailoverTimes> PveStack::times(const NodeName &lost,
                                             const ClusterSnapshot &snapshot) const
{
    // The lock has already expired in the round that ends the fence delay, and the manager requests
    // it twice in that round.
    if (wasHaMaster(lost, snapshot))
        return FailoverTimes{lockExpiryTime, fenceDelay, guestStartupTime};
    // The fence delay runs while the lock expires, so the longer of the two counts.
    const TimeRange stall = pmxcfsStallOf(peerOf(snapshot, lost), snapshot);
    const TimeRange wait{lockExpiryTime.least - stall.least,
                         std::max(lockExpiryTime.most - stall.most, fenceDelay.most)};
    return FailoverTimes{stall, wait + lockAcquisitionTime, guestStartupTime};
}

QList<Consequence> PveStack::nonGuestLosses(const NodeName &survivor,
                                            const ClusterSnapshot &snapshot) const
{
    const std::chrono::milliseconds stall = pmxcfsStallOf(survivor, snapshot).most;
    const PveHaStatus *status = freshFact(snapshot, survivor, &Machine::pveHa);
    if (stall < longestSafeStall || !status || status->idle || status->disarmed
        || (status->coordinator != survivor && !isWatchdogArmed(survivor, *status)))
        return {};
    return {{VerdictState::Warning,
             Message::tr(
                 "the watchdog may reset %1 too, because corosync needs up to %2 s to "
                 "drop a failed node; lower the timeouts in corosync.conf",
                 {survivor.text(), qint64(std::chrono::ceil<std::chrono::seconds>(stall).count())}),
             QStringLiteral("rule 1"),
             {machineOf(snapshot, survivor).corosyncVersions.evidence}}};
}

std::optional<GuestFate> PveStack::effectOnSurvivorGuest(const GuestView &guest,
                                                         const NodeName &survivor,
                                                         const ClusterSnapshot &snapshot) const
{
    if (nonGuestLosses(survivor, snapshot).isEmpty())
        return std::nullopt;
    return recoveryResult(Fate::Unknown, QT_TRANSLATE_NOOP("Core", "the watchdog may reset %1 too"),
                          {survivor.text()}, guest.evidence);
}

// The reset also stops the guests that are not under HA.
bool PveStack::stopsWithoutQuorum(const GuestView &guest, const ClusterSnapshot &snapshot) const
{
    if (guest.service)
        return true;
    const NodeName host = guest.hosts.value(0);
    const PveHaStatus *status = freshFact(snapshot, host, &Machine::pveHa);
    return status && isWatchdogArmed(host, *status);
}

// The manager writes its file every ten seconds, but only with quorum, so the last timestamp marks
// the loss of quorum. An armed watchdog expires a minute later.
std::optional<QDateTime> PveStack::resetsAt(const NodeName &node,
                                            const ClusterSnapshot &snapshot) const
{
    const PveHaStatus *status = freshFact(snapshot, node, &Machine::pveHa);
    const bool armed = status && isWatchdogArmed(node, *status);
    return armed && status->at.isValid() ? std::optional(status->at.addSecs(watchdogSeconds))
                                         : std::nullopt;
}

Consequence PveStack::fencing(const NodeName &victim, bool, const NodeName &by,
                              const ClusterSnapshot &snapshot) const
{
    const auto line = [&](VerdictState state, const char *text, const QList<Argument> &args = {}) {
        return fencingResult(state, text, args, machineOf(snapshot, by).pveHa.evidence);
    };
    const PveHaStatus *status = freshFact(snapshot, by, &Machine::pveHa);
    if (!status || status->old)
        return line(VerdictState::Unknown,
                    QT_TRANSLATE_NOOP("Core", "the HA manager has not reported its status"));
    if (status->disarmed)
        return line(VerdictState::Warning,
                    QT_TRANSLATE_NOOP("Core", "HA is disarmed: guests will not fail over"));
    return line(VerdictState::Ok,
                QT_TRANSLATE_NOOP("Core", "%1 waits for the watchdog of %2 to expire"),
                {by.text(), victim.text()});
}

GuestFate PveStack::recovery(const GuestView &guest, const NodeName &to,
                             const ClusterSnapshot &snapshot) const
{
    const auto result = [&guest](Fate fate, const char *reason, const QList<Argument> &args = {}) {
        return recoveryResult(fate, reason, args, guest.evidence);
    };
    const PveHaStatus *status = freshFact(snapshot, to, &Machine::pveHa);
    if (!status || status->old) // unknown whether the guest is under HA
        return result(Fate::Unknown,
                      QT_TRANSLATE_NOOP("Core", "the HA manager has not reported its status"));
    if (!guest.service)
        return result(Fate::Unprotected,
                      QT_TRANSLATE_NOOP("Core", "not under HA, down until its node is back"));
    if (guest.service->frozen)
        return result(Fate::StaysDown,
                      QT_TRANSLATE_NOOP("Core", "the guest is frozen, so %1 will not recover it"),
                      {words().haManager});
    if (guest.service->state != ServiceState::Started || !guest.movingTo.isEmpty()
        || guest.mayRunTwice)
        return result(
            Fate::Unknown,
            QT_TRANSLATE_NOOP("Core", "cannot predict whether %1 will recover a guest in state %2"),
            {words().haManager, word(*guest.service)});
    if (mayUseQuorumNode(guest.service->name, *status, snapshot))
        return result(
            Fate::Unknown,
            QT_TRANSLATE_NOOP("Core", "no strict HA rule keeps it off the quorum server"));
    if (const PveHaRule *rule = findRuleAgainstEvacuation(guest.service->name, to, *status))
        return result(Fate::StaysDown, QT_TRANSLATE_NOOP("Core", "a rule bans it from %1: %2"),
                      {to.text(), rule->name});
    return effectOnSurvivorGuest(guest, to, snapshot).value_or(result(Fate::Restarts, ""));
}

Problems PveStack::checks(const ClusterSnapshot &snapshot) const
{
    return haFaultProblems(snapshot) + haFailureProblems(snapshot) + leftoverStopProblems(snapshot)
        + pausedFailbackProblems(snapshot) + haSettingProblems(snapshot)
        + CorosyncStack::checks(snapshot);
}

bool PveStack::isInMaintenance(const NodeName &node, const ClusterSnapshot &snapshot) const
{
    return isInHaMaintenance(node, snapshot);
}

QByteArrayList PveStack::peerQueries() const
{
    return {R"sh([ ! -f "$R/etc/pve/.members" ] || { )sh" + QByteArray(corosyncConfQuery) + "; }",
            pveMembersCommand, ownNodeIdQuery};
}

Expected<Peers> PveStack::parsePeers(const QByteArrayList &outputs) const
{
    Expected<Peers> peers = peersFromCorosyncConf(outputs.at(0));
    if (!peers)
        return peers;
    peers->addresses = pveMemberAddresses(outputs.at(1));
    peers->self = nodeWithOwnId(peers->configuration, outputs.at(2));
    return peers;
}

const Stack &pveStack()
{
    static const PveStack stack;
    return stack;
}
} // namespace Core
