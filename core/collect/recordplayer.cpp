// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/recordplayer.h"

#include "core/collect/acceptancesresult.h"
#include "core/collect/poweranswer.h"
#include "core/stack/stacks.h"

#include <algorithm>

namespace Core
{
namespace
{
bool hasRecordedProbe(const Recording &recording, const ProbeId &probe)
{
    return std::ranges::any_of(recording.records, [&probe](const Record &record) {
        const auto *result = std::get_if<ProbeResult>(&record.what);
        return result && result->probe == probe;
    });
}

// Older releases listed the pools without their status, which a replay would await forever.
bool predatesPoolReports(const Recording &recording)
{
    return hasRecordedProbe(recording, ProbeId(QStringLiteral("zfs-pools")))
        && !hasRecordedProbe(recording, ProbeId(QStringLiteral("zfs-status")));
}
} // namespace

RecordPlayer::RecordPlayer(SnapshotStore &store, const Recording &recording)
    : m_store(store), m_header(recording.header),
      m_predatesPoolReports(predatesPoolReports(recording))
{
    for (const auto &provider : allProviders()) {
        for (const MachineKind kind : {MachineKind::Node, MachineKind::QuorumServer}) {
            for (const Probe &probe : provider->probes({NodeName(), kind, {}}))
                m_known.insert(probe.id, {provider->id, probe});
        }
    }
    reset();
}

void RecordPlayer::reset()
{
    QList<Machine> machines;
    for (const RecordedMachine &known : m_header.machines) {
        Machine machine;
        machine.name = known.name;
        machine.kind = known.kind;
        machine.address = known.address;
        if (m_predatesPoolReports)
            machine.zfsReports.value = ZfsPoolReports();
        machines << machine;
    }
    m_last.clear();
    m_providers.clear();
    m_patches.clear();
    m_store.reset(m_header.cluster, machines);
}

void RecordPlayer::add(const Record &record)
{
    if (const auto *contact = std::get_if<RecordedContact>(&record.what))
        m_patches << Patch{
            contact->machine, Observer(Workstation()), {ContactFact{contact->contact}}};
    else
        addResult(std::get<ProbeResult>(record.what));
}

void RecordPlayer::addResult(const ProbeResult &result)
{
    if (isPowerResult(result)) {
        addPower(result);
        return;
    }
    if (const std::optional<Patch> accepted = acceptancesPatch(result)) {
        m_patches << *accepted;
        return;
    }
    const KnownProbe known = m_known.value(result.probe);
    const bool lost = result.error && result.error->kind != ErrorKind::ParseFailed;
    LastSeen seen{result.at, result.duration, known.probe.period, lost};
    if (lost) // keeps the age of the last result
        seen.at = m_store.lastSeen(result.machine, result.probe).value_or(LastSeen()).at;
    ProbeResult &before = m_last[{result.machine, result.probe}];
    const bool same = hasSameResult(before, result);
    before = result;
    if (same || lost)
        m_store.updateLastSeen(result.machine, result.probe, seen);
    else
        m_store.setEvidence(result, seen);
    if (same && isAwaited(m_store.current()->doubled, result.machine, result.probe))
        m_patches << Patch{result.machine, Observer(result.machine), {}, result.probe};
    if (same || known.provider.isEmpty())
        return;
    addProvider(result.machine, known.provider);
    m_patches << known.probe.read(result);
}

void RecordPlayer::addPower(const ProbeResult &result)
{
    m_store.setEvidence(result, lastSeenOfPowerResult(result));
    m_patches << powerPatch(result);
}

// A machine's providers are not recorded, so they are inferred from the probes it answered.
void RecordPlayer::addProvider(const NodeName &machine, const QString &id)
{
    QStringList &ids = m_providers[machine];
    if (ids.contains(id))
        return;
    ids << id;
    m_patches << Patch{machine, Observer(machine), {ProvidersFact{ids}}};
}

void RecordPlayer::publish()
{
    m_store.apply(std::exchange(m_patches, {}));
}

void RecordPlayer::jumpTo(const QList<Record> &records, const QList<qsizetype> &positions)
{
    reset();
    for (const qsizetype position : positions)
        add(records[position]);
    publish();
}
} // namespace Core
