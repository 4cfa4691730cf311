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

Verdict savedCopyVerdict(const SavedVersion &version)
{
    const MessageList owner{labelOf(version.owner)};
    const QList<Argument> source{version.node.text(), formatLocalDateTime(version.savedAt())};
    if (version.state == CopyState::PartlyRestored)
        return {VerdictState::Bad,
                Message::tr("%1 is partly restored", {owner}),
                Message::tr("The disks contain a mix of two versions. Run the restore again."),
                {}};
    if (version.parts.constFirst().copy.unreplicated)
        return {VerdictState::Warning,
                Message::tr("%1: restored on one node", {owner}),
                Message::tr("Drop the saved copy once both nodes are UpToDate."),
                {}};
    if (version.state == CopyState::Superseded)
        return {VerdictState::Warning,
                Message::tr("%1: saved data not restored", {owner}),
                Message::tr("The current data does not include the writes saved from %1 on %2. "
                            "Recover the data you need, then drop the copy.",
                            source),
                {}};
    const bool newer = version.objection.isEmpty();
    const Message advice
        = Message::tr("The copy was saved from %1 on %2. Restore it or drop it.", source);
    return {VerdictState::Warning,
            newer ? Message::tr("%1 has newer saved data", {owner})
                  : Message::tr("%1 has a saved copy", {owner}),
            version.obstacle.isEmpty() ? advice : version.obstacle,
            {}};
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

void addRecordNotices(QList<RepairNotice> &notices, const RepairRecord &record,
                      const ClusterSnapshot &snapshot)
{
    const QString resource = record.resource.text();
    if (record.keptChanged)
        notices << RepairNotice{
            .kind = NoticeKind::KeptChanged,
            .verdict = {VerdictState::Bad,
                        Message::tr("Unexpected data change in %1", {resource}),
                        Message::tr("The data on %1 is not the same as before the repair. Check "
                                    "the data, then acknowledge this warning.",
                                    {record.kept.text()}),
                        {}},
            .resource = record.resource,
            .node = record.kept};
    if (record.stage != RepairStage::Finished)
        notices << RepairNotice{.kind = NoticeKind::Unfinished,
                                .verdict = {VerdictState::Warning,
                                            Message::tr("Repair of %1 is not finished", {resource}),
                                            remainingRepairText(record, snapshot),
                                            {}},
                                .resource = record.resource,
                                .node = record.discarded};
}

RepairNotice discardNotice(const AutoDiscard &discard)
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
    return {.kind = NoticeKind::AutoDiscard,
            .verdict = {VerdictState::Warning,
                        Message::tr("DRBD discarded changes on %1", {discard.node.text()}),
                        reason,
                        {discard.evidence}},
            .resource = discard.resource,
            .node = discard.node};
}

// A probe that only timed out keeps its last value and produces no notice.
void addUnreadableRecordsNotice(QList<RepairNotice> &notices, const Machine &machine)
{
    const std::optional<Error> &error = machine.repairRecords.error;
    if (!isMachineReachable(machine) || !error
        || (error->kind != ErrorKind::ParseFailed && error->kind != ErrorKind::CommandFailed))
        return;
    notices << RepairNotice{
        .kind = NoticeKind::Unreadable,
        .verdict = {VerdictState::Unknown,
                    Message::tr("Repair records unreadable on %1", {machine.name.text()}),
                    error->what,
                    {machine.repairRecords.evidence}},
        .node = machine.name};
}
} // namespace

QString RepairNotice::findingId() const
{
    static constexpr std::array ids{"repair.unreadable", "repair.unfinished", "repair.copy",
                                    "repair.keptChanged", "drbd.autoDiscard"};
    static_assert(ids.size() == size_t(NoticeKind::AutoDiscard) + 1);
    return QString::fromLatin1(ids.at(size_t(kind)));
}

QList<RepairNotice> repairNotices(const ClusterSnapshot &snapshot)
{
    QList<RepairNotice> notices;
    for (const SavedVersion &version : savedVersions(snapshot))
        notices << RepairNotice{.kind = NoticeKind::SavedCopy,
                                .verdict = savedCopyVerdict(version),
                                .resource = version.parts.constFirst().record.resource,
                                .node = version.node,
                                .guest = version.owner.guest};
    for (const RepairRecord &record : repairRecordsOf(snapshot))
        addRecordNotices(notices, record, snapshot);
    for (RepairNotice &notice : notices)
        notice.verdict.evidence = recordEvidence(snapshot);
    for (const AutoDiscard &discard : autoDiscards(snapshot))
        notices << discardNotice(discard);
    for (const Machine &machine : snapshot.machines)
        addUnreadableRecordsNotice(notices, machine);
    std::ranges::stable_sort(notices, std::ranges::greater(), [](const RepairNotice &candidate) {
        return rank(candidate.verdict.state);
    });
    return notices;
}

} // namespace Core
