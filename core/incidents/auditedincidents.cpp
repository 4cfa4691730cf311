// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/auditedincidents.h"

#include "core/incidents/incidentactions.h"
#include "core/incidents/incidentguests.h"
#include "core/model/facts/firstof.h"

#include <QMap>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
// A saved copy belongs to a guest, or else to a volume.
QString savedCopyOwnerOf(const StepEffect &effect)
{
    return effect.guest > 0 ? QString::number(effect.guest) : effect.object;
}

// The first time that the event was logged for the step; invalid if it never was.
QDateTime timeOfStep(const JournalEntry &action, qsizetype step, JournalEvent event)
{
    const JournalLine *line = firstOf(action.lines, [&](const JournalLine &entryLine) {
        return entryLine.step == step && entryLine.event == event;
    });
    return line ? line->at : QDateTime();
}

QList<StepEffect> effectsOfStartedSteps(const JournalEntry &action, EffectKind kind)
{
    QList<StepEffect> effects;
    for (qsizetype step = 0; step < action.steps.size(); ++step) {
        if (action.steps[step].effect.kind == kind
            && timeOfStep(action, step, JournalEvent::StepBegan).isValid())
            effects << action.steps[step].effect;
    }
    return effects;
}

const Finding *findCheckResult(const JournalEntry &action, const QString &id)
{
    return firstWith(action.findings, &Finding::id, id);
}

bool hasSucceeded(const JournalEntry &action)
{
    return action.outcome && action.outcome->kind == OutcomeKind::Done;
}

// The actions from the start of the split brain until the next repair, oldest first.
struct RepairHistory {
    QList<JournalEntry> repairs;
    QList<JournalEntry> decisions; // restores and drops
};

RepairHistory repairHistoryOf(const IncidentRecord &splitBrain, QList<JournalEntry> actions)
{
    std::ranges::stable_sort(actions, {}, &JournalEntry::at);
    RepairHistory history;
    for (const JournalEntry &action : std::as_const(actions)) {
        // The resync after a verify uses the same verb as a repair.
        const bool isRepair
            = findCheckResult(action, u"splitbrain.loss"_s) && !action.lines.isEmpty();
        if (action.at < splitBrain.from)
            continue;
        if (isRepair && splitBrain.until.isValid() && action.at > splitBrain.until)
            break;
        if (isRepair)
            history.repairs << action;
        else if (findCheckResult(action, u"drop.loss"_s)
                 || !effectsOfStartedSteps(action, EffectKind::WriteVolume).isEmpty())
            history.decisions << action;
    }
    return history;
}

// The owners of the copies that may hold the only version of some writes.
QStringList ownersAtRisk(const JournalEntry &repair)
{
    const Finding *precaution = findCheckResult(repair, u"splitbrain.precaution"_s);
    const QStringList precautionaryCopies = precaution
        ? logText(message("%1", {precaution->text.args.value(0)})).split(u", "_s)
        : QStringList();
    QStringList owners;
    for (const StepEffect &effect : effectsOfStartedSteps(repair, EffectKind::SaveCopy)) {
        if (!precautionaryCopies.contains(effect.object))
            owners << savedCopyOwnerOf(effect);
    }
    return owners;
}

enum class CopyFate : quint8 { Undecided, Restored, Replaced, Dropped };

CopyFate savedCopyOutcome(const QString &owner, const QList<JournalEntry> &decisions)
{
    for (const JournalEntry &action : decisions) {
        if (!hasSucceeded(action))
            continue;
        const QList<StepEffect> writes = effectsOfStartedSteps(action, EffectKind::WriteVolume);
        // A restore that was not recommended replaces writes from the other node.
        if (firstWith(writes, savedCopyOwnerOf, owner))
            return findCheckResult(action, u"restore.recommended"_s) ? CopyFate::Restored
                                                                     : CopyFate::Replaced;
        const std::optional<Verb> verb = requestFromJson(action.userRequest);
        if (verb && verb->kind == VerbKind::DropCopy && QString::number(verb->vmid) == owner)
            return CopyFate::Dropped;
    }
    return CopyFate::Undecided;
}

void describeSavedCopyOutcomes(IncidentRecord &record, const QStringList &owners,
                               const QList<JournalEntry> &decisions)
{
    QMap<CopyFate, QStringList> byFate;
    for (const QString &owner : owners)
        byFate[savedCopyOutcome(owner, decisions)] << owner;
    const auto names
        = [&](CopyFate fate) { return QList<Argument>{guestTitles(record, byFate.value(fate))}; };
    record.dataLoss = DataLoss::Unknown;
    if (byFate.contains(CopyFate::Dropped)) {
        record.dataLoss = DataLoss::Some;
        record.dataLossDetail
            = Message::tr("The saved copy of %1 was dropped.", names(CopyFate::Dropped));
    } else if (byFate.contains(CopyFate::Replaced)) {
        record.dataLossDetail
            = Message::tr("The restore of %1 replaced another version, which was saved first.",
                          names(CopyFate::Replaced));
    } else if (byFate.contains(CopyFate::Undecided)) {
        record.dataLossDetail = Message::tr(
            "The repair saved a copy of %1. This computer has no record that it was restored.",
            names(CopyFate::Undecided));
    } else if (!owners.isEmpty()) {
        record.dataLoss = DataLoss::None;
        record.dataLossDetail = Message::tr(
            "The writes of %1 were saved by the repair, and restored.", names(CopyFate::Restored));
    } else {
        record.dataLoss = DataLoss::None;
        record.dataLossDetail = Message::tr("No guest had written to the discarded copy.");
    }
}

void addRepairOutages(IncidentRecord &record, const QList<JournalEntry> &actions)
{
    for (const JournalEntry &action : actions) {
        for (qsizetype step = 0; step < action.steps.size(); ++step) {
            const StepEffect &effect = action.steps[step].effect;
            const QDateTime done = timeOfStep(action, step, JournalEvent::StepEnded);
            IncidentOutage *ongoing
                = firstOf(record.outages, [&effect](const IncidentOutage &outage) {
                      return outage.guest == savedCopyOwnerOf(effect) && !outage.until.isValid();
                  });
            if (effect.kind == EffectKind::StopGuest && done.isValid() && !ongoing)
                record.outages << IncidentOutage{.guest = savedCopyOwnerOf(effect), .from = done};
            else if (effect.kind == EffectKind::StartGuest && ongoing)
                ongoing->until = done;
        }
        record.timeline << timelineOf(action);
        if (record.until.isValid() && action.endedAt.isValid())
            record.until = std::max(record.until, action.endedAt);
    }
}

// An inferred start can precede the drill by a part of a timeout. A drill starts only on a healthy
// cluster, so it explains a loss that was noticed while it ran.
const JournalEntry *findCausingDrill(const IncidentRecord &record,
                                     const QList<JournalEntry> &actions)
{
    const IncidentCondition loss{.type = record.type, .subject = record.subject};
    const QDateTime noticed = record.causeEvidence.constFirst().at;
    return firstOf(actions, [&](const JournalEntry &action) {
        return !drillCodeOf(action).isEmpty() && action.at <= noticed
            && (!action.endedAt.isValid() || action.foundAtStart || noticed <= action.endedAt)
            && findPlannedActionFor({action}, loss, noticed) != nullptr;
    });
}

const JournalEntry *findActionCausingLoss(const IncidentRecord &record,
                                          const QList<JournalEntry> &actions)
{
    const IncidentCondition loss{.type = IncidentType::NodeFailure, .subject = record.subject};
    const JournalEntry *action = findPlannedActionFor(actions, loss, record.from);
    // If the peer logged nothing, only the boot proves the reset, and the last log line before the
    // boot predates the action.
    if (!action && record.causeEvidence.last().machine == record.subject)
        action = findPlannedActionFor(actions, loss, record.causeEvidence.last().at);
    // A successful drill has seen its node return, so a later loss is a real one.
    const bool isAfterDrill = action && !drillCodeOf(*action).isEmpty() && hasSucceeded(*action)
        && record.causeEvidence.constFirst().at > action->endedAt;
    return action && !isAfterDrill ? action : findCausingDrill(record, actions);
}

// The logs date a failure by the last line before it, which may be long before the action.
void attributeToAction(IncidentRecord &record, const QList<JournalEntry> &actions)
{
    if (record.causeEvidence.isEmpty())
        return;
    const bool isNodeLoss = record.type == IncidentType::NodeFailure;
    const JournalEntry *action
        = isNodeLoss ? findActionCausingLoss(record, actions) : findCausingDrill(record, actions);
    if (!action)
        return;
    record.planned = true;
    record.severity = VerdictState::Warning;
    if (isNodeLoss)
        record.title = Message::tr("%1 taken offline", {record.subject});
    record.cause = plannedCause(*action);
    record.drill = drillCodeOf(*action);
    record.causeEvidence = {timelineOf(*action).constFirst()};
    record.from = std::max(record.from, action->at);
    for (IncidentOutage &outage : record.outages)
        outage.from = std::max(outage.from, record.from);
    record.outages.removeIf([](const IncidentOutage &candidate) {
        return candidate.until.isValid() && candidate.until <= candidate.from;
    });
    record.timeline.removeIf([&record](const TimelineEntry &entry) {
        return entry.basis == TimeBasis::Inferred && entry.at < record.from;
    });
    record.timeline << timelineOf(*action);
}
} // namespace

bool setDataLossFromRepair(IncidentRecord &splitBrain, const QList<JournalEntry> &actions)
{
    const RepairHistory history = repairHistoryOf(splitBrain, actions);
    QStringList owners;
    const Finding *givenUp = nullptr;
    bool hasDiscarded = false;
    for (const JournalEntry &repair : history.repairs) {
        const bool discards = !effectsOfStartedSteps(repair, EffectKind::Discard).isEmpty();
        hasDiscarded = hasDiscarded || discards;
        owners << ownersAtRisk(repair);
        if (discards && !givenUp)
            givenUp = findCheckResult(repair, u"splitbrain.givenup"_s);
    }
    if (!hasDiscarded)
        return false;
    owners.removeDuplicates();
    if (splitBrain.dataLossIsObserved)
        return true;
    describeSavedCopyOutcomes(splitBrain, owners, history.decisions);
    if (givenUp) {
        splitBrain.dataLoss = DataLoss::Some;
        splitBrain.dataLossDetail
            = Message::tr("The changes to %1 were discarded without a saved copy.",
                          {givenUp->text.args.value(1)});
    }
    // Another console may have more information about a copy, so only a definite result takes
    // precedence over other records.
    splitBrain.dataLossIsAudited = splitBrain.dataLoss != DataLoss::Unknown;
    return true;
}

void completeFromAuditLog(IncidentRecord &record, const QList<JournalEntry> &actions)
{
    if (record.type == IncidentType::NodeFailure || record.type == IncidentType::QuorumServerLost) {
        attributeToAction(record, actions);
    } else if (record.type == IncidentType::SplitBrain && setDataLossFromRepair(record, actions)) {
        const RepairHistory history = repairHistoryOf(record, actions);
        addRepairOutages(record, history.repairs + history.decisions);
    }
    std::ranges::stable_sort(record.timeline, std::less(), &TimelineEntry::at);
}
} // namespace Core
