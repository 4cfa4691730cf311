// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/pacemakerproblems.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/nodehold.h"
#include "core/model/facts/vm.h"
#include "core/model/health/drbdfencing.h"
#include "core/model/health/problem.h"
#include "core/stack/pacemaker/pacemakerfencing.h"
#include "core/stack/pacemaker/pacemakerstack.h"
#include "core/stack/pacemaker/sbdfencing.h"

#include <QSet>

namespace Core
{
namespace
{
// No other view shows a failed clone, and crm_mon still reports a failed guest as started.
void addFailedResources(ProblemCollector &problems, const PacemakerStatus &status)
{
    for (const PacemakerResource &resource : status.resources) {
        if (isFenceDevice(resource) || !(resource.failed || resource.blocked))
            continue;
        const bool alone = resource.within.isEmpty() || resource.within == resource.id;
        const QString name = alone ? resource.id : resource.within + u'/' + resource.id;
        const bool hasFailedNode = !resource.nodes.isEmpty();
        Problem &problem
            = problems.add(ProblemKind::FailureRecorded, name,
                           message(hasFailedNode ? QT_TRANSLATE_NOOP("Core", "%1 has failed on %2")
                                                 : QT_TRANSLATE_NOOP("Core", "%1 has failed"),
                                   {name, resource.nodes.value(0).text()}));
        if (isGuest(resource))
            problem.guest = idFromGuestName(resource.id);
    }
}

// The resource whose menu offers the cleanup of this failure, or 0 if there is none.
int guestOf(const QString &resource, const PacemakerStatus &status)
{
    const PacemakerResource primitive = resourcesNamed(resource, status).value(0);
    if (primitive.copied && !primitive.top.isEmpty())
        return idFromGuestName(primitive.top);
    return primitive.id.isEmpty() || primitive.onRemote ? 0 : idFromGuestName(primitive.id);
}

void addFencingProblems(ProblemCollector &problems, const PacemakerStatus &status)
{
    if (status.options.fencing == false)
        problems.add(ProblemKind::FencingDisabled, {},
                     Message::tr("Fencing is disabled (stonith-enabled=false). If the nodes "
                                 "lose contact, both may run the same resource"));
    for (const PacemakerFailure &failure : status.failures) {
        const QList<PacemakerResource> devices = resourcesNamed(failure.resource, status);
        if (devices.isEmpty() || !isFenceDevice(devices.first()))
            continue;
        const QList<Argument> names{failure.resource, failure.node.text()};
        Problem &problem = problems.add(
            ProblemKind::FenceDeviceFailed, failure.resource,
            Message::tr("The fence device %1 failed on %2. Fencing of its target node may fail",
                        names));
        problem.guest = guestOf(failure.resource, status);
        if (isBroken(devices.first(), status))
            continue;
        problem.state = VerdictState::Ok;
        problem.consequence
            = Message::tr("The fence device %1 failed on %2 and has recovered", names);
        problem.statusEntry = StatusEntry{problem.code(), Severity::Note};
    }
    for (const PacemakerNode &node : status.nodes) {
        if (!lastFailedFencing(node.name, status))
            continue;
        problems
            .add(ProblemKind::LastFencingFailed, node.name.text(),
                 Message::tr(
                     "The last attempt to fence %1 failed. Fix the device, then fence the node "
                     "again or run “stonith_admin --cleanup --history %1”.",
                     {node.name.text()}))
            .node
            = node.name;
    }
}

// Failed actions and fail counts persist after the failure, and both affect where the resource may
// run.
void addFailureRecordProblems(ProblemCollector &problems, const PacemakerStatus &status)
{
    for (const PacemakerFailure &failure : status.failures) {
        if (isFenceDevice(resourcesNamed(failure.resource, status).value(0)))
            continue;
        problems
            .add(ProblemKind::FailedAction, failure.resource,
                 message(failure.reason.isEmpty()
                             ? QT_TRANSLATE_NOOP("Core", "Failed action: %1 of %2 on %3")
                             : QT_TRANSLATE_NOOP("Core", "Failed action: %1 of %2 on %3 (%4)"),
                         {failure.task, failure.resource, failure.node.text(), failure.reason}))
            .guest
            = guestOf(failure.resource, status);
        problems.all.last().formerSubject = failure.task;
    }
    for (const PacemakerFailCount &count : status.failCounts) {
        if (!count.bansNode() || isFenceDevice(resourcesNamed(count.resource, status).value(0)))
            continue;
        problems
            .add(ProblemKind::FailCountReached, count.resource,
                 Message::tr("%1 has reached its migration-threshold on %2 and needs a cleanup",
                             {count.resource, count.node.text()}))
            .guest
            = guestOf(count.resource, status);
    }
}

// Only the latest confirmed fencing of each node counts.
void addManualFencings(ProblemCollector &problems, const PacemakerStatus &status)
{
    QSet<NodeName> proven;
    for (const FenceEvent &event : status.fencing) {
        if (event.proof == FenceProof::None || proven.contains(event.target))
            continue;
        proven.insert(event.target);
        if (event.proof == FenceProof::Person)
            problems.add(ProblemKind::ManualFencing, event.target.text(),
                         Message::tr("Fencing of %1 was confirmed manually, not by a fence device",
                                     {event.target.text()}));
    }
}

CibVersions cibVersionsIn(const ClusterSnapshot &snapshot)
{
    CibVersions versions;
    for (const Machine &machine : snapshot.machines)
        versions = mergedCibVersions(versions, machine.cibVersions.value.value_or(CibVersions()));
    return versions;
}

// All nodes report the same status.
const Machine *reportingMachine(const ClusterSnapshot &snapshot)
{
    return firstOf(snapshot.machines, [&snapshot](const Machine &machine) {
        return pacemakerStatusOn(machine.name, snapshot);
    });
}

void addHeldNodes(ProblemCollector &problems, const PacemakerStatus &status)
{
    for (const PacemakerNode &node : status.nodes) {
        if (holdOf(node.name, status) == NodeHold::None)
            continue;
        Problem &problem = problems.add(
            ProblemKind::NodeHeld, node.name.text(),
            Message::tr("No resource starts on %1 until its data and its fencing are proved",
                        {node.name.text()}));
        problem.node = node.name;
        problem.nextStep = Message::tr("Run Restore redundancy to finish");
    }
}

void addFenceHandlerBan(ProblemCollector &problems, const PacemakerBan &ban)
{
    Problem &problem = problems.add(
        ProblemKind::DrbdConstraint, ban.resource,
        Message::tr("DRBD's fence-peer handler forbids promoting %1 on %2 (constraint %3)",
                    {ban.resource, ban.node.text(), ban.id}));
    problem.nextStep = Message::tr("Keep this constraint until both copies are in sync. DRBD's "
                                   "unfence handler then removes it");
}
} // namespace

Problems pacemakerProblems(const PacemakerStatus &status, const EvidenceRef &evidence,
                           const CibVersions &versions)
{
    ProblemCollector problems{evidence};
    addFencingProblems(problems, status);
    addManualFencings(problems, status);
    addFailedResources(problems, status);
    addHeldNodes(problems, status);
    addFailureRecordProblems(problems, status);
    for (const PacemakerBan &ban : status.bans) {
        if (isFenceHandlerBan(ban))
            addFenceHandlerBan(problems, ban);
        if (!ban.id.startsWith(u"cli-ban-"))
            continue;
        Problem &problem = problems.add(
            ProblemKind::BanLeft, ban.resource,
            Message::tr(
                "A move or ban command has banned %1 from %2, so it cannot fail over to that node",
                {ban.resource, ban.node.text()}));
        problem.since = findSettingStart(ban.id, versions);
        const PacemakerResource *guest
            = firstOf(status.resources, [&](const PacemakerResource &resource) {
                  return isGuest(resource) && isBanned(resource, ban.node, ban);
              });
        if (guest)
            problem.guest = idFromGuestName(guest->id);
    }
    return problems.all;
}

Problems pacemakerChecks(const ClusterSnapshot &snapshot)
{
    const CibVersions versions = cibVersionsIn(snapshot);
    Problems problems;
    if (const Machine *reporter = reportingMachine(snapshot))
        problems
            = pacemakerProblems(*reporter->pacemaker.value, reporter->pacemaker.evidence, versions);
    EvidenceRef evidence;
    const PacemakerPins pins = pinsIn(snapshot, &evidence);
    return problems + pinProblems(pins, evidence, versions) + sbdDeviceProblems(snapshot);
}

void describePacemakerMode(Problem &mode, const PacemakerStatus &status,
                           const CibVersions &versions)
{
    const PacemakerNode *node = firstWith(status.nodes, &PacemakerNode::name, mode.node);
    if (!node) {
        mode.statusEntry = StatusEntry{QStringLiteral("pacemaker.disarmed")};
        mode.consequence
            = Message::tr("Pacemaker is in maintenance mode. Monitoring, failover and fencing are "
                          "suspended until maintenance mode is turned off");
        mode.since
            = findSettingStart(QStringLiteral("cib-bootstrap-options-maintenance-mode"), versions);
        return;
    }
    const bool isStandby
        = node->standby && !node->pending; // a joining node is reported as in standby
    mode.statusEntry = StatusEntry{QStringLiteral("pacemaker.maintenance")};
    mode.consequence = isStandby
        ? Message::tr("%1 is in standby. No resource starts there until standby ends",
                      {node->name.text()})
        : Message::tr("%1 is in maintenance mode. Its resources are not monitored and none starts "
                      "there until maintenance is ended",
                      {node->name.text()});
    mode.since
        = findSettingStart(QStringLiteral("nodes-%1-%2")
                               .arg(node->id.value_or(0))
                               .arg(QLatin1StringView(isStandby ? "standby" : "maintenance")),
                           versions);
}

void describePacemakerMode(Problem &mode, const ClusterSnapshot &snapshot)
{
    if (const Machine *reporter = reportingMachine(snapshot)) {
        mode.evidence = {reporter->pacemaker.evidence};
        describePacemakerMode(mode, *reporter->pacemaker.value, cibVersionsIn(snapshot));
    }
}

Problems pinProblems(const PacemakerPins &pins, const EvidenceRef &evidence,
                     const CibVersions &versions)
{
    ProblemCollector problems{evidence};
    for (const PacemakerPin &pin : pins) {
        Problem &problem = problems.add(
            ProblemKind::PinLeft, pin.resource,
            message(pin.node.isEmpty() ? QT_TRANSLATE_NOOP(
                        "Core", "A move command left a location constraint that pins %1 to a node")
                                       : QT_TRANSLATE_NOOP(
                                           "Core",
                                           "%1 returns to %2 whenever possible, because a "
                                           "move command left a location constraint"),
                    {pin.resource, pin.node.text()}));
        problem.guest = idFromGuestName(pin.resource);
        problem.since = findSettingStart(QStringLiteral("cli-prefer-") + pin.resource, versions);
    }
    return problems.all;
}
} // namespace Core
