// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/pacemakerfindings.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/vm.h"
#include "core/model/health/drbdfencing.h"
#include "core/stack/pacemaker/pacemakerfencing.h"

#include <QSet>

namespace Core
{
namespace
{
// No other view shows a failed clone, and crm_mon still reports a failed guest as started.
void addFailedResources(FindingCollector &findings, const PacemakerStatus &status)
{
    for (const PacemakerResource &resource : status.resources) {
        if (isFenceDevice(resource) || !(resource.failed || resource.blocked))
            continue;
        const bool alone = resource.within.isEmpty() || resource.within == resource.id;
        const bool hasFailedNode = !resource.nodes.isEmpty();
        Finding &finding
            = findings.add("pacemaker.failed", Severity::Warning,
                           hasFailedNode ? QT_TRANSLATE_NOOP("Core", "%1 has failed on %2")
                                         : QT_TRANSLATE_NOOP("Core", "%1 has failed"),
                           {alone ? resource.id : resource.within + u'/' + resource.id,
                            resource.nodes.value(0).text()});
        if (isGuest(resource))
            finding.guest = idFromGuestName(resource.id);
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

void addFencingFindings(FindingCollector &findings, const PacemakerStatus &status)
{
    if (status.options.fencing == false)
        findings.add("pacemaker.fencing", Severity::Error,
                     QT_TRANSLATE_NOOP("Core",
                                       "Fencing is disabled (stonith-enabled=false). If the nodes "
                                       "lose contact, both may run the same resource"));
    for (const PacemakerFailure &failure : status.failures) {
        const QList<PacemakerResource> devices = resourcesNamed(failure.resource, status);
        if (devices.isEmpty() || !isFenceDevice(devices.first()))
            continue;
        if (isBroken(devices.first(), status))
            findings.add(
                "pacemaker.fencedevice", Severity::Error,
                QT_TRANSLATE_NOOP(
                    "Core",
                    "The fence device %1 failed on %2. Fencing of its target node may fail"),
                {failure.resource, failure.node.text()});
        else
            findings.add(
                "pacemaker.fencedevice", Severity::Note,
                QT_TRANSLATE_NOOP("Core", "The fence device %1 failed on %2 and has recovered"),
                {failure.resource, failure.node.text()});
        findings.all.last().guest = guestOf(failure.resource, status);
    }
    for (const PacemakerNode &node : status.nodes) {
        if (!lastFailedFencing(node.name, status))
            continue;
        findings
            .add("pacemaker.fencefailed", Severity::Error,
                 QT_TRANSLATE_NOOP(
                     "Core",
                     "The last attempt to fence %1 failed. Fix the device, then fence the node "
                     "again or run “stonith_admin --cleanup --history %1”."),
                 {node.name.text()})
            .about
            = node.name;
    }
}

// Failed actions and fail counts persist after the failure, and both affect where the resource may
// run.
void addFailureRecordFindings(FindingCollector &findings, const PacemakerStatus &status)
{
    for (const PacemakerFailure &failure : status.failures) {
        if (isFenceDevice(resourcesNamed(failure.resource, status).value(0)))
            continue;
        findings
            .add("pacemaker.failedaction", Severity::Warning,
                 failure.reason.isEmpty()
                     ? QT_TRANSLATE_NOOP("Core", "Failed action: %1 of %2 on %3")
                     : QT_TRANSLATE_NOOP("Core", "Failed action: %1 of %2 on %3 (%4)"),
                 {failure.task, failure.resource, failure.node.text(), failure.reason})
            .guest
            = guestOf(failure.resource, status);
    }
    for (const PacemakerFailCount &count : status.failCounts) {
        if (!count.bansNode() || isFenceDevice(resourcesNamed(count.resource, status).value(0)))
            continue;
        findings
            .add("pacemaker.failcount", Severity::Warning,
                 QT_TRANSLATE_NOOP(
                     "Core", "%1 has reached its migration-threshold on %2 and needs a cleanup"),
                 {count.resource, count.node.text()})
            .guest
            = guestOf(count.resource, status);
    }
}

void addModeFindings(FindingCollector &findings, const PacemakerStatus &status,
                     const CibVersions &versions)
{
    if (status.options.maintenance == true) {
        findings.add(
            "pacemaker.disarmed", Severity::Warning,
            QT_TRANSLATE_NOOP("Core",
                              "Pacemaker is in maintenance mode. Monitoring, failover and fencing "
                              "are suspended until maintenance mode is turned off"));
        findings.all.last().since
            = findSettingStart(QStringLiteral("cib-bootstrap-options-maintenance-mode"), versions);
    }
    if (status.options.stopsAll)
        findings.add(
            "pacemaker.stopped", Severity::Warning,
            QT_TRANSLATE_NOOP("Core",
                              "Pacemaker keeps every resource stopped (stop-all-resources=true)"));
    for (const PacemakerNode &node : status.nodes) {
        const auto find = [&](const char *text, const char *mode) {
            Finding &finding = findings.add("pacemaker.maintenance", Severity::Warning, text,
                                            {node.name.text()});
            finding.about = node.name;
            finding.since = findSettingStart(
                QStringLiteral("nodes-%1-%2").arg(node.id.value_or(0)).arg(QLatin1StringView(mode)),
                versions);
        };
        if (node.standby && !node.pending) // a joining node is reported as in standby
            find(QT_TRANSLATE_NOOP("Core",
                                   "%1 is in standby. No resource starts there until standby ends"),
                 "standby");
        if (node.maintenance)
            find(QT_TRANSLATE_NOOP("Core",
                                   "%1 is in maintenance mode. Its resources are not monitored and "
                                   "none starts there until maintenance is ended"),
                 "maintenance");
    }
}

// Only the latest confirmed fencing of each node counts.
void addManualFencings(FindingCollector &findings, const PacemakerStatus &status)
{
    QSet<NodeName> proven;
    for (const FenceEvent &event : status.fencing) {
        if (event.proof == FenceProof::None || proven.contains(event.target))
            continue;
        proven.insert(event.target);
        if (event.proof == FenceProof::Person)
            findings.add("pacemaker.proof", Severity::Note,
                         QT_TRANSLATE_NOOP(
                             "Core", "Fencing of %1 was confirmed manually, not by a fence device"),
                         {event.target.text()});
    }
}

void addFenceHandlerBan(FindingCollector &findings, const PacemakerBan &ban)
{
    Finding &finding = findings.add(
        "pacemaker.drbdfence", Severity::Warning,
        QT_TRANSLATE_NOOP("Core",
                          "DRBD's fence-peer handler forbids promoting %1 on %2 (constraint %3)"),
        {ban.resource, ban.node.text(), ban.id});
    finding.reason = Message::tr("Keep this constraint until both copies are in sync. DRBD's "
                                 "unfence handler then removes it");
}
} // namespace

QList<Finding> pacemakerFindings(const PacemakerStatus &status, const EvidenceRef &evidence,
                                 const CibVersions &versions)
{
    FindingCollector findings{evidence};
    addFencingFindings(findings, status);
    addModeFindings(findings, status, versions);
    addManualFencings(findings, status);
    addFailedResources(findings, status);
    addFailureRecordFindings(findings, status);
    for (const PacemakerBan &ban : status.bans) {
        if (isFenceHandlerBan(ban))
            addFenceHandlerBan(findings, ban);
        if (!ban.id.startsWith(u"cli-ban-"))
            continue;
        Finding &finding = findings.add(
            "pacemaker.ban", Severity::Warning,
            QT_TRANSLATE_NOOP(
                "Core",
                "A move or ban command has banned %1 from %2, so it cannot fail over to that node"),
            {ban.resource, ban.node.text()});
        finding.since = findSettingStart(ban.id, versions);
        const PacemakerResource *guest
            = firstOf(status.resources, [&](const PacemakerResource &resource) {
                  return isGuest(resource) && isBanned(resource, ban.node, ban);
              });
        if (guest)
            finding.guest = idFromGuestName(guest->id);
    }
    return findings.all;
}

QList<Finding> pinFindings(const PacemakerPins &pins, const EvidenceRef &evidence,
                           const CibVersions &versions)
{
    FindingCollector findings{evidence};
    for (const PacemakerPin &pin : pins) {
        Finding &finding = findings.add(
            "pacemaker.pin", Severity::Warning,
            pin.node.isEmpty() ? QT_TRANSLATE_NOOP(
                "Core", "A move command left a location constraint that pins %1 to a node")
                               : QT_TRANSLATE_NOOP("Core",
                                                   "%1 returns to %2 whenever possible, because a "
                                                   "move command left a location constraint"),
            {pin.resource, pin.node.text()});
        finding.guest = idFromGuestName(pin.resource);
        finding.since = findSettingStart(QStringLiteral("cli-prefer-") + pin.resource, versions);
    }
    return findings.all;
}
} // namespace Core
