// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/pacemakerstack.h"

#include "core/model/firstof.h"
#include "core/stack/corosync/corosyncquestions.h"
#include "core/stack/corosync/corosyncstack.h"
#include "core/stack/pacemaker/pacemakerfindings.h"
#include "core/stack/pacemaker/pacemakerplan.h"
#include "core/stack/pacemaker/pacemakerquestions.h"

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr TimeRange corosyncToken{1s, 3s}; // of corosync 2 and 3, where corosync.conf says nothing
constexpr TimeRange agentCuts{2s, 20s};
constexpr TimeRange resourceStarts{1s, 44s};

const PacemakerBan *banOf(const PacemakerResource &resource, const NodeName &node,
                          const PacemakerStatus &told)
{
    return firstOf(told.bans,
                   [&](const PacemakerBan &one) { return isBanned(resource, node, one); });
}

// It need not be started: a node in standby fences, too.
bool works(const PacemakerResource &device, const PacemakerStatus &told)
{
    return !firstWith(told.failures, &PacemakerFailure::resource, device.id) && !device.failed
        && device.target != PacemakerRole::Stopped;
}

// Whether a device cuts the node is not told. One that a rule keeps off the node that would use it
// is for that node itself, as is usual. None: some of the others work, and some do not; or there is
// no device at all, as where each node resets itself by its watchdog (SBD).
std::optional<bool> canFence(const NodeName &by, const PacemakerStatus &told)
{
    int all = 0;
    int working = 0;
    int broken = 0;
    for (const PacemakerResource &one : told.resources) {
        all += int(isFenceDevice(one));
        if (isFenceDevice(one) && !banOf(one, by, told))
            ++(works(one, told) ? working : broken);
    }
    return all == 0 || (working > 0 && broken > 0) ? std::nullopt : std::optional(working > 0);
}

// Where corosync.conf has addresses alone, Pacemaker calls the nodes by their host names, and tells
// everything under these: "1 node1 member" (crm_node -l).
void nameByPacemaker(ClusterConfig &config, const QByteArray &list)
{
    for (const QByteArray &line : list.split('\n')) {
        const QByteArrayList words = line.simplified().split(' ');
        for (ConfiguredNode &node : config.nodes) {
            if (words.size() > 1 && node.id > 0 && words[0].toInt() == node.id
                && node.name.text() == node.address)
                node.name = NodeName(QString::fromUtf8(words[1]));
        }
    }
}

class PacemakerStack : public CorosyncStack
{
public:
    PacemakerStack();
    std::optional<FailoverTimes> times(const ClusterSnapshot &snapshot) const override;
    bool stopsWithoutQuorum(const GuestView &guest, const ClusterSnapshot &snapshot) const override;
    Consequence fencing(const NodeName &victim, bool bmcDied, const NodeName &by,
                        const ClusterSnapshot &snapshot) const override;
    bool awaitsFencing(const NodeName &victim, const NodeName &by,
                       const ClusterSnapshot &snapshot) const override;
    GuestFate recovery(const GuestView &guest, const NodeName &to,
                       const ClusterSnapshot &snapshot) const override;
    QList<Finding> findings(const ClusterSnapshot &snapshot) const override;
    bool isInMaintenance(const NodeName &node, const ClusterSnapshot &snapshot) const override;
    Message keepsDrbdRole(const NodeName &node, const ClusterSnapshot &snapshot) const override;

    QList<Provider> providers() const override
    {
        return withCorosync(
            {QStringLiteral("pacemaker"), {QStringLiteral("crm_mon")}, {}, {}, pacemakerQuestions});
    }
    // Also corosync alone: what is missing on it is Pacemaker.
    bool runsWith(const QStringList &providers) const override
    {
        return providers.contains(u"pacemaker") || providers.contains(u"corosync");
    }
    QByteArrayList peerQuestions() const override;
    Expected<Peers> peersIn(const QByteArrayList &answers) const override;
    PlanOfVerb planOf(VerbKind verb) const override { return planOnPacemaker(verb); }
};
} // namespace

const PacemakerStatus *pacemakerOn(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const PacemakerStatus *told = freshFact(snapshot, node, &Machine::pacemaker);
    return told && told->answer.code == 0 ? told : nullptr;
}

PacemakerPins pinsIn(const ClusterSnapshot &snapshot, EvidenceRef *evidence)
{
    for (const Teller<PacemakerPins> &one : tellersOf(snapshot, &Machine::pacemakerPins)) {
        if (evidence)
            *evidence = one.evidence;
        return one.told;
    }
    return {};
}

// To keep a guest off is a wish that is kept with it, in the configuration of the cluster.
PacemakerStack::PacemakerStack()
    : CorosyncStack(
        {{QStringLiteral("Pacemaker"), QStringLiteral("corosync.conf"), QStringLiteral("corosync"),
          Message::tr("Pacemaker stops what runs there, unless it was told otherwise")},
         {QStringLiteral("/etc/corosync/corosync.conf"),
          QStringLiteral("/etc/corosync/corosync.conf.new"),
          QStringLiteral("/etc/corosync/corosync.conf")},
         true,
         false,
         Message::tr("To keep an HA guest off, let Pacemaker stop it first (target-role=Stopped). "
                     "That lasts until somebody starts it"),
         QT_TRANSLATE_NOOP("Core", "without quorum %1 fences nobody and starts nothing")})
{
}

std::optional<FailoverTimes> PacemakerStack::times(const ClusterSnapshot &snapshot) const
{
    if (!snapshot.configuration)
        return std::nullopt;
    // The token, then 1.2 of it until the others agree (corosync.conf(5)).
    const std::optional<std::chrono::milliseconds> token = snapshot.configuration->totemToken;
    return FailoverTimes{TimeRange{token.value_or(corosyncToken.least),
                                   token.value_or(corosyncToken.most) * 22 / 10},
                         agentCuts, resourceStarts};
}

bool PacemakerStack::stopsWithoutQuorum(const GuestView &guest,
                                        const ClusterSnapshot &snapshot) const
{
    const PacemakerStatus *told = pacemakerOn(guest.hosts.value(0), snapshot);
    const QString policy = told ? told->options.withoutQuorum : QString();
    return guest.service && policy != u"ignore" && policy != u"freeze";
}

Consequence PacemakerStack::fencing(const NodeName &victim, bool bmcDied, const NodeName &by,
                                    const ClusterSnapshot &snapshot) const
{
    const auto line = [&](VerdictState state, const char *text) {
        return fencingIs(state, text, {by.text(), victim.text()},
                         machineOf(snapshot, by).pacemaker.evidence);
    };
    const PacemakerStatus *told = pacemakerOn(by, snapshot);
    const std::optional<bool> can = told ? canFence(by, *told) : std::nullopt;
    if (told && told->options.fencing == false)
        return line(VerdictState::Warning,
                    QT_TRANSLATE_NOOP(
                        "Core", "fencing is switched off: both nodes may run the same guest"));
    if (told && told->options.fencing && told->options.maintenance == true)
        return line(VerdictState::Warning,
                    QT_TRANSLATE_NOOP("Core", "HA is disarmed: nothing is started elsewhere"));
    if (!told || !told->options.fencing || (!can && !bmcDied))
        return line(VerdictState::Unknown, QT_TRANSLATE_NOOP("Core", "whether %1 can fence %2"));
    if (bmcDied || !*can)
        return line(
            VerdictState::Warning,
            QT_TRANSLATE_NOOP(
                "Core", "%1 cannot fence %2: it waits until somebody confirms that %2 is off"));
    return line(VerdictState::Ok,
                QT_TRANSLATE_NOOP("Core", "%1 fences %2: its device answered the last check"));
}

bool PacemakerStack::awaitsFencing(const NodeName &victim, const NodeName &by,
                                   const ClusterSnapshot &snapshot) const
{
    const PacemakerStatus *told = pacemakerOn(by, snapshot);
    const PacemakerNode *node
        = told ? firstWith(told->nodes, &PacemakerNode::name, victim) : nullptr;
    return node && node->unclean;
}

GuestFate PacemakerStack::recovery(const GuestView &guest, const NodeName &to,
                                   const ClusterSnapshot &snapshot) const
{
    const QString &manager = words().haManager;
    const auto is = [&guest](Fate fate, const char *why, const QList<Argument> &words) {
        return fateIs(fate, why, words, guest.evidence);
    };
    const PacemakerStatus *told = pacemakerOn(to, snapshot);
    if (!told || !guest.service)
        return is(Fate::Unknown, QT_TRANSLATE_NOOP("Core", "what %1 knows of it"), {manager});
    if (guest.service->frozen)
        return is(Fate::StaysDown,
                  QT_TRANSLATE_NOOP("Core", "not managed, so that %1 starts it nowhere"),
                  {manager});
    if (guest.service->state == ServiceState::Failed)
        return is(Fate::Unknown, QT_TRANSLATE_NOOP("Core", "what %1 does with it while it is %2"),
                  {manager, word(guest.service->state)});
    const PacemakerResource *own
        = firstWith(told->resources, &PacemakerResource::id, guest.name.text());
    if (const PacemakerBan *ban = own ? banOf(*own, to, *told) : nullptr)
        return is(Fate::StaysDown, QT_TRANSLATE_NOOP("Core", "a rule bans it from %1: %2"),
                  {to.text(), ban->id});
    const PacemakerNode *node = firstWith(told->nodes, &PacemakerNode::name, to);
    if (node && (node->standby || node->maintenance))
        return is(Fate::StaysDown,
                  QT_TRANSLATE_NOOP("Core", "%1 is in maintenance: nothing starts there"),
                  {to.text()});
    return is(Fate::Restarts, "", {});
}

QList<Finding> PacemakerStack::findings(const ClusterSnapshot &snapshot) const
{
    QList<Finding> findings;
    CibVersions versions;
    for (const Machine &machine : snapshot.machines)
        versions = together(versions, machine.cibVersions.value.value_or(CibVersions()));
    const Machine *told = firstOf(snapshot.machines, [&snapshot](const Machine &machine) {
        return pacemakerOn(machine.name, snapshot); // the others say the same
    });
    if (told)
        findings = pacemakerFindings(*told->pacemaker.value, told->pacemaker.evidence, versions);
    EvidenceRef evidence;
    const PacemakerPins pins = pinsIn(snapshot, &evidence);
    return findings + pinFindings(pins, evidence, versions) + CorosyncStack::findings(snapshot);
}

bool PacemakerStack::isInMaintenance(const NodeName &node, const ClusterSnapshot &snapshot) const
{
    for (const Machine &machine : snapshot.machines) {
        const PacemakerStatus *told = pacemakerOn(machine.name, snapshot);
        if (const auto *one = told ? firstWith(told->nodes, &PacemakerNode::name, node) : nullptr)
            return one->standby || one->maintenance;
    }
    return false;
}

// Its agent would take a role that it did not give for a failure. Which resource an agent is for is
// not told.
Message PacemakerStack::keepsDrbdRole(const NodeName &node, const ClusterSnapshot &snapshot) const
{
    const PacemakerStatus *told = pacemakerOn(node, snapshot);
    for (const PacemakerResource &one : told ? told->resources : QList<PacemakerResource>()) {
        if (one.managed && one.agent.endsWith(QStringLiteral(":drbd")))
            return Message::tr("Pacemaker decides which side is Primary (%1): move "
                               "what runs on it, or leave %1 unmanaged first",
                               {one.within.isEmpty() ? one.id : one.within});
    }
    return {};
}

QByteArrayList PacemakerStack::peerQuestions() const
{
    return {confQuestion, "timeout 5 crm_node -l 2>/dev/null"};
}

Expected<Peers> PacemakerStack::peersIn(const QByteArrayList &answers) const
{
    Expected<Peers> peers = peersByConf(answers.at(0));
    if (peers)
        nameByPacemaker(peers->configuration, answers.at(1));
    return peers;
}

const Stack &pacemakerStack()
{
    static const PacemakerStack stack;
    return stack;
}
} // namespace Core
