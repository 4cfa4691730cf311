// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/pvestack.h"

#include "core/model/health/poolhealth.h"
#include "core/model/prediction/loadedconfig.h"
#include "core/model/prediction/takeover.h"
#include "core/parse/proxmoxve.h"
#include "core/stack/corosync/corosyncprobes.h"
#include "core/stack/corosync/corosyncstack.h"
#include "core/stack/pve/backupproblems.h"
#include "core/stack/pve/guestfailures.h"
#include "core/stack/pve/harules.h"
#include "core/stack/pve/haservices.h"
#include "core/stack/pve/pveplan.h"
#include "core/stack/pve/pveprobes.h"
#include "core/stack/pve/unfinishedstop.h"

namespace Core
{
using namespace std::chrono_literals;

namespace
{
// PVE::HA::NodeStatus waits a minute before it gives up on a node, whose lock expires two minutes
// after its last renewal. If the lost node ran the manager, a new one must take over first.
constexpr TimeRange givenUp{60s, 75s};
constexpr TimeRange lockRunsOut{60s, 95s};
constexpr TimeRange guestBoots{10s, 44s};
constexpr int watchdogSeconds = 67; // measured on a pair of release 9

// The mode changes logged by all nodes. Empty if a node has not been queried, since it may have
// logged a later change.
PveModeTurns modeChangesIn(const ClusterSnapshot &snapshot)
{
    PveModeTurns turns;
    for (const NodeName &name : nodesOf(snapshot)) {
        const auto &readout = snapshot.machines.constFind(name)->pveModes.value;
        if (!readout)
            return {};
        turns.list << readout->list;
    }
    return turns;
}

// The manager's status is the same on every node.
QList<Finding> modesIn(const ClusterSnapshot &snapshot)
{
    const PveModeTurns turns = modeChangesIn(snapshot);
    for (const NodeFact<PveHaStatus> &node : reportsOfFact(snapshot, &Machine::pveHa)) {
        AnswerFindings findings{node.evidence};
        if (!node.readout.old && node.readout.disarmed) {
            findings.add("pve.disarmed", Severity::Warning,
                         QT_TRANSLATE_NOOP("Core",
                                           "HA is disarmed. Guests are not monitored or recovered "
                                           "until it is armed again"));
            findings.all.last().since = modeSince({}, turns);
        }
        for (const PveHaNode &one : node.readout.old ? QList<PveHaNode>() : node.readout.nodes) {
            if (one.state != PveNodeState::Maintenance && !one.maintenanceAsked)
                continue;
            Finding &finding = findings.add(
                "pve.maintenance", Severity::Warning,
                QT_TRANSLATE_NOOP("Core",
                                  "%1 is in maintenance, which persists across reboots. No HA "
                                  "guest starts there until maintenance is ended"),
                {one.name.text()});
            finding.about = one.name;
            finding.since = modeSince(one.name, turns);
        }
        if (!findings.all.isEmpty())
            return findings.all;
    }
    return {};
}

QList<Finding> haFaultsIn(const ClusterSnapshot &snapshot)
{
    QList<Finding> findings;
    for (const NodeName &node : nodesOf(snapshot)) {
        const Machine &machine = machineOf(snapshot, node);
        const std::optional<Error> &error = machine.pveHa.error;
        if (answers(machine) && error && error->detail.contains(u"Permission denied"))
            findings << findingOf(
                "pve.permissions", Severity::Warning,
                QT_TRANSLATE_NOOP(
                    "Core",
                    "The user on %1 has no permission to read /etc/pve, so the cluster state is "
                    "unknown. Log in as root, or allow this user to use sudo"),
                {node.text()}, machine.pveHa.evidence);
        const Message fault = haDaemonFaultOf(node, snapshot);
        const PveHaStatus *status = freshFact(machine, machine.pveHa);
        // Some sites stop the HA daemons on purpose while no guest is under HA.
        if (fault.isEmpty() || !status
            || (status->services.isEmpty() && status->resources.isEmpty()))
            continue;
        findings << findingOf("pve.services", Severity::Warning,
                              QT_TRANSLATE_NOOP("Core", "HA cannot recover guests on %1: %2"),
                              {node.text(), MessageList{fault}}, machine.pveHa.evidence);
        findings.last().about = node;
    }
    return findings;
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
    Consequence fencing(const NodeName &victim, bool bmcDied, const NodeName &by,
                        const ClusterSnapshot &snapshot) const override;
    Problems problems(const ClusterSnapshot &snapshot) const override
    {
        return unfinishedStopProblems(snapshot) + backupProblems(snapshot);
    }
    Consequence haManager(const NodeName &node, const ClusterSnapshot &snapshot) const override
    {
        return haServicesOf(node, snapshot);
    }
    GuestFate storage(const GuestRestart &restart) const override
    {
        return restart.takeover.disksOn(restart.to, restart.guest, restart.replicationCut);
    }
    GuestFate network(const GuestRestart &restart) const override
    {
        return restart.takeover.networksOn(restart.to, restart.guest);
    }
    Consequence memory(const QList<GuestView> &guests, const NodeName &to, const Takeover &takeover,
                       const ClusterSnapshot &) const override
    {
        return takeover.memoryFor(guests, to);
    }
    GuestFate recovery(const GuestView &guest, const NodeName &to,
                       const ClusterSnapshot &snapshot) const override;
    QList<Finding> findings(const ClusterSnapshot &snapshot) const override;
    bool isInMaintenance(const NodeName &node, const ClusterSnapshot &snapshot) const override;

    QList<Provider> providers() const override
    {
        return withCorosync(
            {QStringLiteral("proxmoxve"), {QStringLiteral("ha-manager")}, {}, {}, pveProbes});
    }
    bool runsWith(const QStringList &providers) const override
    {
        return providers.contains(u"proxmoxve");
    }
    QByteArrayList peerQueries() const override;
    Expected<Peers> peersIn(const QByteArrayList &answers) const override;
    PlanOfVerb planOf(VerbKind verb) const override { return planOnPve(verb); }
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

std::optional<FailoverTimes> PveStack::times(const NodeName &lost,
                                             const ClusterSnapshot &snapshot) const
{
    // The manager cannot work until corosync has formed the new membership.
    const ClusterConfig config
        = loadedConfigOf(peerOf(snapshot, lost), snapshot).value_or(ClusterConfig());
    const std::chrono::milliseconds slower
        = lossNoticedAfter(config).most - lossNoticedAfter({}).most;
    return FailoverTimes{givenUp + TimeRange{0s, std::max(slower, 0ms)}, lockRunsOut, guestBoots};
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
    const PveHaStatus *readout = freshFact(snapshot, node, &Machine::pveHa);
    const bool armed = readout && isWatchdogArmed(node, *readout);
    return armed && readout->at.isValid() ? std::optional(readout->at.addSecs(watchdogSeconds))
                                          : std::nullopt;
}

Consequence PveStack::fencing(const NodeName &victim, bool, const NodeName &by,
                              const ClusterSnapshot &snapshot) const
{
    const auto line = [&](VerdictState state, const char *text, const QList<Argument> &words = {}) {
        return fencingResult(state, text, words, machineOf(snapshot, by).pveHa.evidence);
    };
    const PveHaStatus *readout = freshFact(snapshot, by, &Machine::pveHa);
    if (!readout || readout->old)
        return line(VerdictState::Unknown,
                    QT_TRANSLATE_NOOP("Core", "the HA manager has not reported its status"));
    if (readout->disarmed)
        return line(VerdictState::Warning,
                    QT_TRANSLATE_NOOP("Core", "HA is disarmed: guests will not fail over"));
    return line(VerdictState::Ok,
                QT_TRANSLATE_NOOP("Core", "%1 waits for the watchdog of %2 to expire"),
                {by.text(), victim.text()});
}

GuestFate PveStack::recovery(const GuestView &guest, const NodeName &to,
                             const ClusterSnapshot &snapshot) const
{
    const auto is = [&guest](Fate fate, const char *why, const QList<Argument> &words = {}) {
        return recoveryResult(fate, why, words, guest.evidence);
    };
    const PveHaStatus *readout = freshFact(snapshot, to, &Machine::pveHa);
    if (!readout || readout->old) // unknown whether the guest is under HA
        return is(Fate::Unknown,
                  QT_TRANSLATE_NOOP("Core", "the HA manager has not reported its status"));
    if (!guest.service)
        return is(Fate::Unprotected,
                  QT_TRANSLATE_NOOP("Core", "not under HA, down until its node is back"));
    if (guest.service->frozen)
        return is(Fate::StaysDown,
                  QT_TRANSLATE_NOOP("Core", "the guest is frozen, so %1 will not recover it"),
                  {words().haManager});
    if (guest.service->state != ServiceState::Started || !guest.movingTo.isEmpty()
        || guest.mayRunTwice)
        return is(
            Fate::Unknown,
            QT_TRANSLATE_NOOP("Core", "cannot predict whether %1 will recover a guest in state %2"),
            {words().haManager, word(*guest.service)});
    if (const PveHaRule *rule = ruleAgainst(guest.service->name, to, *readout))
        return is(Fate::StaysDown, QT_TRANSLATE_NOOP("Core", "a rule bans it from %1: %2"),
                  {to.text(), rule->name});
    return is(Fate::Restarts, "");
}

QList<Finding> PveStack::findings(const ClusterSnapshot &snapshot) const
{
    return modesIn(snapshot) + haFaultsIn(snapshot) + haFailureFindings(snapshot)
        + unfinishedStopFindings(snapshot) + poolFindings(snapshot)
        + CorosyncStack::findings(snapshot);
}

bool PveStack::isInMaintenance(const NodeName &node, const ClusterSnapshot &snapshot) const
{
    return isInHaMaintenance(node, snapshot);
}

QByteArrayList PveStack::peerQueries() const
{
    return {R"sh([ ! -f "$R/etc/pve/.members" ] || { )sh" + QByteArray(confQuestion) + "; }",
            pveMembersQuestion};
}

Expected<Peers> PveStack::peersIn(const QByteArrayList &answers) const
{
    Expected<Peers> peers = peersByConf(answers.at(0));
    if (peers)
        peers->addresses = pveMemberAddresses(answers.at(1));
    return peers;
}

const Stack &pveStack()
{
    static const PveStack stack;
    return stack;
}
} // namespace Core
