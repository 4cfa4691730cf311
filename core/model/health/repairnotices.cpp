// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/repairnotices.h"

#include "core/model/facts/freshfacts.h"
#include "core/model/health/autodiscard.h"
#include "core/model/health/jobs.h"
#include "core/model/health/savedcopies.h"
#include "core/model/health/verdicts.h"

#include <algorithm>

namespace Core
{
namespace
{
QList<EvidenceRef> recordEvidence(const ClusterSnapshot &snapshot)
{
    QList<EvidenceRef> evidence;
    for (const NodeFact<RepairRecords> &node : reportsOfFact(snapshot, &Machine::repairRecords))
        evidence << node.evidence;
    return evidence;
}

void describeSavedCopy(Problem &problem, const SavedVersion &version)
{
    const QList<Argument> owner{MessageList{labelOf(version.owner)}};
    const QList<Argument> source{version.node.text(), formatLocalDateTime(version.savedAt())};
    if (version.state == CopyState::PartlyRestored) {
        problem.state = VerdictState::Bad;
        problem.title = Message::tr("%1 is partly restored", owner);
        problem.consequence
            = Message::tr("The disks contain a mix of two versions. Run the restore again.");
    } else if (version.parts.constFirst().copy.unreplicated) {
        problem.title = Message::tr("%1: restored on one node", owner);
        problem.consequence = Message::tr("Drop the saved copy once both nodes are UpToDate.");
    } else if (version.state == CopyState::Superseded) {
        problem.title = Message::tr("%1: saved data not restored", owner);
        problem.consequence
            = Message::tr("The current data does not include the writes saved from %1 on %2. "
                          "Recover the data you need, then drop the copy.",
                          source);
    } else {
        problem.title = version.objection.isEmpty() ? Message::tr("%1 has newer saved data", owner)
                                                    : problemTitle(problem.kind, owner);
        problem.consequence = version.obstacle.isEmpty()
            ? Message::tr("The copy was saved from %1 on %2. Restore it or drop it.", source)
            : version.obstacle;
    }
}

Problem noticeAbout(ProblemKind kind, const ResourceName &resource, const NodeName &node,
                    const Message &consequence = {})
{
    return {.kind = kind,
            .subject = resource.text(),
            .consequence = consequence,
            .remedy = Remedy::RepairSplitBrain,
            .node = node,
            .resource = resource};
}

// Guests stay stopped until the user decides.
void makeUrgent(Problem &notice)
{
    notice.summary = notice.title;
    notice.nextStep = notice.consequence;
}

Problem savedCopyNotice(const SavedVersion &version, const ClusterSnapshot &snapshot)
{
    Problem notice = noticeAbout(ProblemKind::SavedCopy, version.parts.constFirst().record.resource,
                                 version.node);
    describeSavedCopy(notice, version);
    notice.guest = version.owner.guest;
    if (notice.guest > 0)
        notice.name = notice.subject = QString::number(notice.guest);
    if (waitsForSavedCopy(notice.guest, snapshot))
        makeUrgent(notice);
    return notice;
}

Message remainingRepairText(const RepairRecord &record, const ClusterSnapshot &snapshot)
{
    const std::optional<Job> action = runningAction(snapshot);
    if (action && (isUndescribed(*action) || action->intent.subject == record.resource.text()))
        return runningJobText(*action);
    QStringList guests;
    for (const StoppedGuest &guest : record.stopped) {
        if (!isRunningAnywhere(guest.id, snapshot))
            guests << QString::number(guest.id);
    }
    // Before the discard stage, a new plan can take over the unfinished repair.
    const Message advice = record.stage < RepairStage::Discarding
        ? Message::tr("Restart the repair or finish it with the same options.")
        : Message::tr("Finish the repair.");
    if (guests.isEmpty())
        return advice;
    return Message::tr("Stopped guests: %1. %2",
                       {guests.join(QStringLiteral(", ")), MessageList{advice}});
}

void addRecordNotices(Problems &notices, const RepairRecord &record,
                      const ClusterSnapshot &snapshot)
{
    if (record.keptChanged)
        notices << noticeAbout(
            ProblemKind::KeptChanged, record.resource, record.kept,
            Message::tr("The data on %1 is not the same as before the repair. Check "
                        "the data, then acknowledge this warning.",
                        {record.kept.text()}));
    if (record.stage == RepairStage::Finished)
        return;
    notices << noticeAbout(ProblemKind::RepairUnfinished, record.resource, record.discarded,
                           remainingRepairText(record, snapshot));
    makeUrgent(notices.last());
}

Problem discardNotice(const AutoDiscard &discard)
{
    const QList<Argument> arguments{discard.amount, discard.resource.text(),
                                    formatLocalDateTime(discard.at)};
    const Message reason = discard.at.isValid()
        ? Message::tr("The after-sb policy overwrote up to %1 of %2 on %3, without a backup. Check "
                      "the guests, then acknowledge this warning.",
                      arguments)
        : Message::tr("The after-sb policy overwrote up to %1 of %2, without a backup. Check the "
                      "guests, then acknowledge this warning.",
                      arguments.first(2));
    Problem notice = noticeAbout(ProblemKind::AutoDiscard, discard.resource, discard.node, reason);
    notice.title = problemTitle(notice.kind, {discard.node.text()});
    notice.evidence = {discard.evidence};
    return notice;
}

// A probe that only timed out keeps its last value and produces no notice.
void addUnreadableRecordsNotice(Problems &notices, const Machine &machine)
{
    const std::optional<Error> &error = machine.repairRecords.error;
    if (!isMachineReachable(machine) || !error
        || (error->kind != ErrorKind::ParseFailed && error->kind != ErrorKind::CommandFailed))
        return;
    notices << Problem{.kind = ProblemKind::RepairUnreadable,
                       .subject = machine.name.text(),
                       .consequence = error->what,
                       .evidence = {machine.repairRecords.evidence},
                       .node = machine.name};
}
} // namespace

bool needsAcknowledgement(const Problem &notice)
{
    return notice.kind == ProblemKind::KeptChanged || notice.kind == ProblemKind::AutoDiscard;
}

Problems repairNotices(const ClusterSnapshot &snapshot)
{
    Problems notices;
    for (const SavedVersion &version : savedVersions(snapshot))
        notices << savedCopyNotice(version, snapshot);
    for (const RepairRecord &record : repairRecordsOf(snapshot))
        addRecordNotices(notices, record, snapshot);
    for (Problem &notice : notices)
        notice.evidence = recordEvidence(snapshot);
    for (const AutoDiscard &discard : autoDiscards(snapshot))
        notices << discardNotice(discard);
    for (const Machine &machine : snapshot.machines)
        addUnreadableRecordsNotice(notices, machine);
    std::ranges::stable_sort(notices, std::ranges::greater(),
                             [](const Problem &candidate) { return rank(candidate.state); });
    return notices;
}

} // namespace Core
