// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/recordsteps.h"

#include "core/action/splitbrain/nodecommands.h"
#include "core/model/facts/firstof.h"
#include "core/parse/repairrecordjson.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
constexpr std::chrono::seconds recordTimeout{120};

// $1 folder, $2 file name, $3 size. The size check catches input that a lost connection cut short.
// Read-only logins must be able to read the file, which holds no guest data.
constexpr auto storeRecordScript = R"script(umask 022
d=$BINOME_ROOT$1
mkdir -p "$d" && dd of="$d/.new" conv=fsync 2>/dev/null || { echo "cannot write to $1" >&2; exit 1; }
[ "$(wc -c <"$d/.new")" -eq "$3" ] || { echo "incomplete record" >&2; exit 1; }
mv -f "$d/.new" "$d/$2" && dd if=/dev/null of="$d/$2" conv=notrunc,fsync 2>/dev/null
)script";

QString recordFileName(const RepairRecord &record)
{
    return u"repair-%1-%2.json"_s.arg(
        QString::fromLatin1(record.resource.text().toUtf8().toPercentEncoding()),
        QString::number(record.number));
}

Expected<void> checkRecordStored(const ClusterSnapshot &now, const NodeName &node,
                                 const RepairRecord &record)
{
    const RepairRecords *stored = freshFact(now, node, &Machine::repairRecords);
    if (stored && firstOf(*stored, [&record](const RepairRecord &candidate) {
            return candidate.resource == record.resource && candidate.number == record.number
                && candidate.revision == record.revision;
        }))
        return {};
    return conditionNotMetError(
        Message::tr("The repair record on %1 is not up to date yet", {node.text()}));
}
} // namespace

int nextRecordNumber(const ResourceName &resource, const RepairRecords &records)
{
    int highest = 0;
    for (const RepairRecord &record : records) {
        if (record.resource == resource)
            highest = std::max(highest, record.number);
    }
    return highest + 1;
}

QString recordPreview(const RepairRecord &record)
{
    return u"cat > %1/%2"_s.arg(QString::fromLatin1(repairRecordFolder), recordFileName(record));
}

Command storeRecordCommand(const RepairRecord &record)
{
    const QByteArray line = repairRecordLine(record);
    Command command = shellCommand(storeRecordScript,
                                   {QString::fromLatin1(repairRecordFolder), recordFileName(record),
                                    QString::number(line.size())},
                                   line);
    command.shownAs = recordPreview(record);
    return command;
}

Expected<void> storeRecord(Shell &shell, const QList<NodeName> &nodes, RepairRecord &record)
{
    ++record.revision;
    const Command command = storeRecordCommand(record);
    // Every node is tried, so that a warning is stored on any node that is still reachable.
    Expected<void> result;
    for (const NodeName &node : nodes) {
        const Expected<void> stored = runExpectingSuccess(shell, node, command);
        if (result && !stored)
            result = stored;
    }
    return result;
}

Step recordStep(Message title, const QList<NodeName> &nodes, const QList<SharedRecord> &records,
                std::function<Expected<void>(Shell &)> update)
{
    QStringList previews;
    for (const SharedRecord &record : records)
        previews << recordPreview(*record);
    const auto store = [nodes, records, update = std::move(update)](Shell &shell) {
        Expected<void> done = update(shell);
        for (auto record = records.cbegin(); done && record != records.cend(); ++record)
            done = storeRecord(shell, nodes, **record);
        return done;
    };
    const auto shown = [nodes, records](const ClusterSnapshot &now) -> Expected<void> {
        for (const SharedRecord &record : records) {
            for (const NodeName &node : nodes) {
                if (Expected<void> seen = checkRecordStored(now, node, *record); !seen)
                    return seen;
            }
        }
        return {};
    };
    // After a lost reply, the previous revision could be mistaken for the new one.
    return requireReply({.info = {.title = std::move(title),
                                  .copies = CopyEffects::none(),
                                  .preview = previews.join(u'\n'),
                                  .timeout = recordTimeout,
                                  .effect = {.kind = EffectKind::Record,
                                             .object = records.first()->resource.text()}},
                         .execute = store,
                         .verify = [shown](Shell &shell) { return awaitCondition(shell, shown); }});
}

Expected<void> measureLegacyCopies(Shell &shell, RepairRecord &record)
{
    if (record.revision > 0)
        return {};
    for (SavedCopy &copy : record.copies) {
        for (SavedVolume &volume : copy.volumes) {
            const Expected<Bytes> size = fileSize(shell, record.discarded, volume.file);
            if (!size && size.error().kind != ErrorKind::CommandFailed)
                return tl::unexpected(size.error());
            volume.size = size.value_or(Bytes());
        }
    }
    return {};
}

void finishRecord(RepairRecord &record, const std::function<bool(int guest)> &isWaiting)
{
    // The recorded generations suppress the warning about an automatic discard. Clear them if this
    // repair never requested a discard.
    if (record.stage < RepairStage::Discarding)
        record.generations.clear();
    record.stage = RepairStage::Finished;
    record.stopped.removeIf(
        [&isWaiting](const StoppedGuest &stoppedGuest) { return !isWaiting(stoppedGuest.id); });
    record.demoted.clear();
    record.keptChecksums.clear();
    record.keptStarts.clear();
}
} // namespace Core
