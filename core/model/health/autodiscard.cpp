// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/autodiscard.h"

#include "core/model/facts/firstof.h"
#include "core/model/health/savedcopies.h"

#include <algorithm>

namespace Core
{
namespace
{
// The kernel logs both sides' UUIDs, then the decision, then the connection. Without the last line
// the handshake was refused and nothing was overwritten.
QList<AutoDiscard> autoDiscardsInLog(const Machine &machine, const DrbdLog &log,
                                     const DrbdResource &volume, const NodeName &peer)
{
    QList<AutoDiscard> found;
    DrbdLogEntry self;
    DrbdLogEntry other;
    std::optional<AutoDiscard> decided;
    for (const DrbdLogEntry &entry : logEntriesForResource(volume.name, volume.minor, log)) {
        if (entry.kind == DrbdLogKind::HandshakeSelf) {
            self = entry;
            decided.reset();
        } else if (entry.kind == DrbdLogKind::HandshakePeer) {
            other = entry;
        } else if (entry.policyLoser != PolicyLoser::None) {
            const bool here = entry.policyLoser == PolicyLoser::ThisNode;
            const DrbdLogEntry &loser = here ? self : other;
            decided = AutoDiscard{.resource = volume.name,
                                  .node = here ? machine.name : peer,
                                  .at = entry.at,
                                  .amount = outOfSyncBytesOf(loser).value_or(Bytes()),
                                  .generation = loser.generation,
                                  .evidence = machine.drbdLog.evidence};
            decided->evidence.firstLine = decided->evidence.lastLine = entry.line;
        } else if (entry.kind == DrbdLogKind::Connected && decided) {
            found << *decided;
            decided.reset();
        }
    }
    return found;
}

bool isAccepted(const AutoDiscard &discard, const RepairRecords &records)
{
    return std::ranges::any_of(records, [&discard](const RepairRecord &record) {
        return record.resource == discard.resource && record.stage >= RepairStage::Discarding
            && record.generations.contains(discard.generation);
    });
}
} // namespace

QList<AutoDiscard> autoDiscards(const ClusterSnapshot &snapshot)
{
    QList<AutoDiscard> all;
    for (const Machine &machine : snapshot.machines) {
        if (!machine.drbdLog.value || !machine.drbd.value)
            continue;
        const DrbdLog &log = *machine.drbdLog.value;
        if (!firstWith(log.entries, &DrbdLogEntry::kind, DrbdLogKind::SplitBrainSolved))
            continue;
        const NodeName peer = peerOf(snapshot, machine.name);
        for (const DrbdResource &volume : machine.drbd.value->resources) {
            for (const AutoDiscard &discard : autoDiscardsInLog(machine, log, volume, peer)) {
                if (discard.amount.value > 0 && !discard.resource.isEmpty()
                    && !firstWith(all, &AutoDiscard::generation, discard.generation))
                    all << discard;
            }
        }
    }
    const RepairRecords records = all.isEmpty() ? RepairRecords() : repairRecordsOf(snapshot);
    all.removeIf([&records](const AutoDiscard &discard) { return isAccepted(discard, records); });
    return all;
}
} // namespace Core
