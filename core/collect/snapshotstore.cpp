// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/snapshotstore.h"

#include "core/collect/recording.h"
#include "core/stack/stacks.h"

namespace Core
{
namespace
{
// Short outputs, such as counters, change at every poll and are rarely quoted. A long one is masked
// when it is stored, so that the window does not repeat that work.
bool isMaskedWhenRead(const ProbeResult &result)
{
    constexpr qsizetype longestOutput = 4096;
    return result.output.size() + result.errors.size() <= longestOutput;
}

ProbeResult readableEvidence(const ProbeResult &stored)
{
    return isMaskedWhenRead(stored) ? withoutSecrets(stored) : stored;
}

std::optional<std::chrono::milliseconds> ageOfResult(const LastSeen &seen, const QDateTime &now)
{
    if (!seen.at.isValid())
        return std::nullopt;
    // The workstation's clock may be set back; a result from the future gets an age of 0.
    return std::chrono::milliseconds(std::max<qint64>(0, seen.at.msecsTo(now)));
}
} // namespace

SnapshotStore::SnapshotStore(const Clock &clock, QObject *parent)
    : QObject(parent), m_clock(clock),
      m_current(std::make_shared<const ClusterSnapshot>(withDetectedStack({})))
{
}

ProbeResult SnapshotStore::evidence(const NodeName &machine, const ProbeId &probe) const
{
    return readableEvidence(m_evidence.value({machine, probe}));
}

std::optional<LastSeen> SnapshotStore::lastSeen(const NodeName &machine, const ProbeId &probe) const
{
    const auto found = m_seen.constFind({machine, probe});
    return found == m_seen.constEnd() ? std::nullopt : std::optional(*found);
}

std::optional<std::chrono::milliseconds> SnapshotStore::age(const EvidenceRef &evidence) const
{
    return ageOfResult(m_seen.value({evidence.machine, evidence.probe}), m_clock.now());
}

AgeOf SnapshotStore::frozenAges() const
{
    return [seen = m_seen, now = m_clock.now()](const EvidenceRef &evidence) {
        return ageOfResult(seen.value({evidence.machine, evidence.probe}), now);
    };
}

SnapshotStore::EvidenceOf SnapshotStore::frozenEvidence() const
{
    return [stored = m_evidence](const EvidenceRef &evidence) {
        return readableEvidence(stored.value({evidence.machine, evidence.probe}));
    };
}

AgeOf SnapshotStore::ages() const
{
    return [this](const EvidenceRef &evidence) { return age(evidence); };
}

PathState SnapshotStore::path(const NodeName &machine) const
{
    return m_paths.value(machine);
}

void SnapshotStore::reset(const QString &clusterName, const QList<Machine> &machines,
                          const ClusterKind *lastKnown)
{
    ClusterSnapshot next;
    next.revision = m_current->revision + 1;
    next.clusterName = clusterName;
    next.kind = lastKnown;
    for (const Machine &machine : machines)
        next.machines.insert(machine.name, machine);
    m_evidence.clear();
    m_seen.clear();
    m_paths.clear();
    m_current = std::make_shared<const ClusterSnapshot>(withDetectedStack(std::move(next)));
    emit published(m_current, {});
}

void SnapshotStore::apply(const QList<Patch> &patches)
{
    if (patches.isEmpty())
        return;
    ClusterSnapshot next = applied(*m_current, patches);
    if (next == *m_current)
        return;
    next.revision = m_current->revision + 1;
    const SnapshotPtr before = std::exchange(
        m_current, std::make_shared<const ClusterSnapshot>(withDetectedStack(std::move(next))));
    const SnapshotPtr now = m_current;
    emit published(now, diff(*before, *now));
}

void SnapshotStore::setEvidence(const ProbeResult &result, const LastSeen &seen)
{
    m_evidence.insert({result.machine, result.probe},
                      isMaskedWhenRead(result) ? result : withoutSecrets(result));
    updateLastSeen(result.machine, result.probe, seen);
}

void SnapshotStore::updateLastSeen(const NodeName &machine, const ProbeId &probe,
                                   const LastSeen &seen)
{
    m_seen.insert({machine, probe}, seen);
}

void SnapshotStore::setPath(const NodeName &machine, const PathState &path)
{
    m_paths.insert(machine, path);
}
} // namespace Core
