// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/collect/recording.h"
#include "core/collect/snapshotstore.h"

namespace Core
{
// Applies records to a store as the collector did when they were recorded. Use it on the store's
// thread.
class RecordPlayer
{
public:
    RecordPlayer(SnapshotStore &store, const Recording &recording);

    void reset(); // returns to the state before the first record
    void add(const Record &record); // takes effect at publish()
    void publish(); // publishes one snapshot if any fact changed
    // Resets the state, applies only the records at these positions (see RecordIndex), and
    // publishes a snapshot.
    void jumpTo(const QList<Record> &records, const QList<qsizetype> &positions);

private:
    struct KnownProbe {
        QString provider; // empty if the probe was recorded by another release
        Probe probe{.period = {}};
    };
    void addResult(const ProbeResult &result);
    void addPower(const ProbeResult &result);
    void addProvider(const NodeName &machine, const QString &id);

    SnapshotStore &m_store;
    const RecordingHeader m_header;
    const bool m_predatesPoolReports;
    QHash<ProbeId, KnownProbe> m_known;
    QHash<std::pair<NodeName, ProbeId>, ProbeResult> m_last; // to skip unchanged results
    QHash<NodeName, QStringList> m_providers; // inferred from the results
    QList<Patch> m_patches;
};
} // namespace Core
