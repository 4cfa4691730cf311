// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/failoverproofs.h"

#include "core/incidents/membershipconditions.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/membership.h"
#include "core/model/health/raised.h"
#include "core/plan/verbs.h"

#include <QCryptographicHash>

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
QString settingsDigest(QStringList values)
{
    values.sort();
    return QString::fromLatin1(
        QCryptographicHash::hash(values.join(u'\n').toUtf8(), QCryptographicHash::Sha256)
            .toHex()
            .first(16));
}

QStringList fencingSettings(const PacemakerFencer &fencer)
{
    QStringList values{u"watchdog "_s + fencer.watchdogTimeout,
                       u"priority "_s + fencer.priorityDelay};
    for (const StonithDevice &device : fencer.devices)
        values << (QStringList{device.id, device.agent} + device.parameters.keys()
                   + device.parameters.values())
                      .join(u' ');
    for (const FencingLevel &level : fencer.levels)
        values << (QStringList{level.target, level.targetPattern} + level.devices).join(u' ');
    return values;
}

bool isOrderlyLeave(const IncidentRecord &incident)
{
    if (!incident.drill.isEmpty())
        return false;
    return incident.planned || incident.cause == stoppedServicesCause(incident.subject);
}

// An orderly shutdown does not test failover. A node that is lost for any other reason is fenced,
// as after a crash.
std::optional<Failure> failureTestedBy(const IncidentRecord &incident)
{
    if (!incident.until.isValid() || isOrderlyLeave(incident))
        return std::nullopt;
    const bool isNetworkDrill
        = incident.drill == QLatin1StringView(entryOf(VerbKind::DrillNetworkLoss).word);
    switch (incident.type) {
    case IncidentType::NodeFailure:
    case IncidentType::FencingFailure:
        return Failure{isNetworkDrill ? FailureKind::Network : FailureKind::Hang,
                       NodeName(incident.subject)};
    case IncidentType::QuorumServerLost:
        return Failure{FailureKind::QuorumDisk, {}};
    case IncidentType::SplitBrain:
        return Failure{FailureKind::ReplicationLink, {}};
    default:
        return std::nullopt;
    }
}

// Guests outside HA wait for their node, so they count only if no failover was predicted.
std::optional<std::chrono::milliseconds> longestFailoverOutage(const IncidentRecord &incident)
{
    const bool hasPredictions
        = std::ranges::any_of(incident.outages, [](const IncidentOutage &candidate) {
              return candidate.predicted.has_value();
          });
    std::chrono::milliseconds longest{0};
    for (const IncidentOutage &outage : incident.outages) {
        if (hasPredictions && !outage.predicted)
            continue;
        if (!outage.until.isValid() || outage.mayHaveBegunEarlier())
            return std::nullopt;
        longest = std::max(longest, std::chrono::milliseconds(outage.from.msecsTo(outage.until)));
    }
    return longest;
}

bool isLongerThanPredicted(const IncidentOutage &outage)
{
    constexpr std::chrono::seconds pollingTolerance{10};
    return outage.predicted && outage.until.isValid()
        && std::chrono::milliseconds(outage.from.msecsTo(outage.until))
        > *outage.predicted + pollingTolerance;
}

// The topology has a guest's long name, which starts with the short name of its outage.
bool endedOnOtherNode(const IncidentOutage &outage, const IncidentRecord &incident)
{
    return std::ranges::any_of(incident.after.guests, [&](const TopologyItem &guest) {
        return guest.name.section(u' ', 0, 0) == outage.guest && !guest.node.isEmpty()
            && guest.node != incident.subject;
    });
}

// HA may have moved the guests back by the end, but then they ran before their node had returned.
// An incident whose start was not observed has no predictions to identify its HA guests.
bool hasFailedOver(const IncidentRecord &incident)
{
    QList<IncidentOutage> recovered = incident.outages;
    recovered.removeIf([&incident](const IncidentOutage &outage) {
        return !outage.until.isValid() || outage.untilBasis != TimeBasis::Measured
            || (!outage.predicted && incident.before.at.isValid());
    });
    const auto hasMoved
        = [&](const IncidentOutage &outage) { return endedOnOtherNode(outage, incident); };
    const auto precedesReturn = [&incident](const IncidentOutage &outage) {
        return !incident.until.isValid() || outage.until < incident.until;
    };
    return std::ranges::any_of(recovered, hasMoved)
        || (!recovered.isEmpty() && std::ranges::all_of(recovered, precedesReturn));
}

Message failoverTestResultText(const FailoverProof &proof)
{
    if (!proof.drillResult.isEmpty())
        return Message::tr("Result: %1.", {MessageList{proof.drillResult}});
    if (!proof.outage)
        return Message::tr("The length of the outage is unknown.");
    if (proof.outage->count() == 0)
        return Message::tr("No guest outage was recorded.");
    return proof.overran ? Message::tr(
               "The failover was slower than predicted. Longest outage: %1.", {*proof.outage})
                         : Message::tr("Longest outage: %1.", {*proof.outage});
}

// A proof says nothing about a machine that was installed after it.
bool predatesMachine(const IncidentRecord &incident, const QJsonObject &settingsNow)
{
    const QJsonObject &then = incident.before.settings;
    return std::ranges::any_of(then.keys(), [&](const QString &group) {
        return group.startsWith(u"machine ") && settingsNow.contains(group)
            && then[group] != settingsNow[group];
    });
}

std::optional<bool> haveSettingsChanged(const QJsonObject &then, const QJsonObject &now)
{
    std::optional<bool> changed;
    for (const QString &group : then.keys()) {
        if (now.contains(group))
            changed = changed.value_or(false) || then[group] != now[group];
    }
    return changed;
}
} // namespace

QJsonObject failoverSettingsOf(const ClusterSnapshot &snapshot)
{
    QJsonObject digests;
    if (const auto files = reportsOfFact(snapshot, &Machine::configFile); !files.empty())
        digests.insert(u"file"_s,
                       settingsDigest({QString::fromLatin1(files.front().reported.sha256)}));
    if (const auto fencers = reportsOfFact(snapshot, &Machine::pacemakerFencer); !fencers.empty())
        digests.insert(u"fencing"_s, settingsDigest(fencingSettings(fencers.front().reported)));
    if (const HaStatus *ha = mostReliableHaStatus(snapshot); ha && ha->managerResponds) {
        QStringList services;
        for (const HaService &service : ha->services)
            services << service.name.text();
        digests.insert(u"services"_s, settingsDigest(services));
    }
    for (const Machine &node : snapshot.machines) {
        const std::optional<HostSettings> &host = node.hostSettings.value;
        if (node.kind == MachineKind::Node && host && !host->machineId.isEmpty())
            digests.insert(u"machine "_s + node.name.text(), host->machineId);
    }
    return digests;
}

bool isCoveredByDrill(const Failure &failure, const ClusterSnapshot &snapshot)
{
    return failure.kind != FailureKind::Network
        || !hasRedundantLink(machineOf(snapshot, failure.node));
}

std::optional<FailoverProof> lastProofOf(const QList<Failure> &failures,
                                         const QList<IncidentRecord> &incidents,
                                         const ClusterSnapshot &snapshot)
{
    Failure requestedFailure = failures.value(0);
    if (requestedFailure.kind == FailureKind::PowerLoss)
        requestedFailure.kind = FailureKind::Hang;
    const IncidentRecord *incident
        = firstOf(incidents, [&requestedFailure](const IncidentRecord &candidate) {
              return failureTestedBy(candidate) == requestedFailure;
          });
    if (failures.size() != 1 || !incident || !isCoveredByDrill(requestedFailure, snapshot)
        || predatesMachine(*incident, failoverSettingsOf(snapshot)))
        return std::nullopt;
    return FailoverProof{.at = incident->from,
                         .isDrill = !incident->drill.isEmpty(),
                         .title = incident->title,
                         .outage = longestFailoverOutage(*incident),
                         .settingsChanged = haveSettingsChanged(incident->before.settings,
                                                                failoverSettingsOf(snapshot)),
                         .fencingFailed = incident->type == IncidentType::FencingFailure,
                         .overran = std::ranges::any_of(incident->outages, isLongerThanPredicted)};
}

void addDrillResult(FailoverProof &proof, const QDateTime &began, const Message &result)
{
    constexpr qint64 incidentLeadTime
        = 5; // in seconds; an incident starts at the last sign of life
    constexpr qint64 maxDrillPreparation = 3600;
    const qint64 later = began.secsTo(proof.at);
    if (proof.isDrill && later >= -incidentLeadTime && later <= maxDrillPreparation)
        proof.drillResult = result;
}

Message sentenceOf(const FailoverProof &proof)
{
    Message outage = failoverTestResultText(proof);
    if (proof.fencingFailed)
        outage = Message::tr("Failover failed, because fencing failed. %1", {MessageList{outage}});
    Message settings = Message::tr("The configuration of that time is unknown.");
    if (proof.settingsChanged)
        settings = *proof.settingsChanged
            ? Message::tr("The configuration has changed since.")
            : Message::tr("The cluster file, the fencing and the HA list are unchanged.");
    const Message event = proof.isDrill
        ? Message::tr("Last drill: %1.", {proof.at})
        : Message::tr("Last incident: %1 (%2).", {proof.at, MessageList{proof.title}});
    return message("%1 %2 %3", {MessageList{event}, MessageList{outage}, MessageList{settings}});
}

std::optional<QDateTime> lastFailoverTime(const QList<IncidentRecord> &incidents,
                                          const ClusterSnapshot &snapshot)
{
    std::optional<QDateTime> last;
    for (const IncidentRecord &incident : incidents) {
        if (incident.type == IncidentType::NodeFailure && incident.from > last
            && !isOrderlyLeave(incident) && hasFailedOver(incident)
            && !predatesMachine(incident, failoverSettingsOf(snapshot)))
            last = incident.from;
    }
    return last;
}

Problems untestedFailoverProblems(const QList<IncidentRecord> &incidents, const ClusterView &view,
                                  const QDateTime &now)
{
    const GuestView *guest = firstOf(view.guests, [](const GuestView &item) {
        return item.highlyAvailable && !item.hosts.isEmpty();
    });
    if (!guest || lastFailoverTime(incidents, *view.snapshot) > now.addYears(-1))
        return {};
    return raiseProblems(
        {{.kind = ProblemKind::FailoverUntested,
          .consequence
          = Message::tr("Binôme has no record of a drill or a real failover in the last year"),
          .nextStep = Message::tr("Run a drill from the Failover page"),
          .remedy = VerbKind::DrillPowerLoss,
          .node = guest->hosts.first()}});
}
} // namespace Core
