// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/splitbrain/repairplan.h"
#include "core/action/splitbrain/splitbrain.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/unit/drbdsample.h"

// Two diverged replicas, for the tests of split-brain repair.
namespace Sample
{
inline constexpr auto alone = DrbdConnection::StandAlone;
inline constexpr auto waits = DrbdConnection::WFConnection;
inline const ResourceName r1(QStringLiteral("r1"));
inline const ResourceName r2(QStringLiteral("r2"));
inline constexpr qint64 mib = 1 << 20;

inline void logSplitBrain(ClusterSnapshot &s, int minor)
{
    DrbdLogEntry line;
    line.kind = DrbdLogKind::SplitBrain;
    line.minor = minor;
    DrbdLog log = s.machines[node(1)].drbdLog.value.value_or(DrbdLog());
    log.entries << line;
    s.machines[node(1)].drbdLog = observedFact(node(1), "drbd-log", log);
}
inline void wrote(ClusterSnapshot &s, int minor, qint64 first, qint64 second)
{
    drbd(s, 1, minor).counters.outOfSync = Bytes{first};
    drbd(s, 2, minor).counters.outOfSync = Bytes{second};
}

// Both resources are in split brain and Primary on both nodes. Guests 100 and 101 of r1 run on
// node1, and 102 of r2 on node2. Each home node wrote 40 MiB, and its peer wrote nothing.
inline ClusterSnapshot split()
{
    ClusterSnapshot s = drbdCluster();
    for (const int minor : {1, 2}) {
        disconnectDrbd(s, minor, alone, alone);
        logSplitBrain(s, minor);
        drbd(s, 1, minor).counters.dw = drbd(s, 2, minor).counters.dw = 65536;
        wrote(s, minor, minor == 1 ? 40 * mib : 0, minor == 1 ? 0 : 40 * mib);
    }
    return s;
}
// Guest 101 of r1 was moved to node2 and wrote 3 MiB there.
inline ClusterSnapshot bothWrote()
{
    ClusterSnapshot s = split();
    wrote(s, 1, 40 * mib, 3 * mib);
    s.machines[node(1)].running.value->ids = {100};
    s.machines[node(2)].running.value->ids = {101, 102};
    for (const int id : {1, 2}) {
        s.machines[node(id)].logicalVolumes.value->operator[](1)
            = logicalVolume("vm-101-disk-1", "r1vg", id == 2);
        s.machines[node(id)].placements.value->operator[](1).node = node(2);
        for (HaService &service : s.machines[node(id)].ha.value->services) {
            if (service.name.text() == QStringLiteral("pvevm:101"))
                service.owner = node(2);
        }
    }
    return s;
}

inline RepairRequest discarding(int victim, const ResourceName &resource = r1)
{
    return {.resource = resource, .victim = node(victim)};
}
inline RepairRequest saving(int victim)
{
    return {.resource = r1, .victim = node(victim), .folder = QStringLiteral("/var/saved")};
}

inline QByteArray describeFakeRun(const Testing::FakeRun &run)
{
    return run.error ? logText(run.error->what).toUtf8() : QByteArray("done");
}

inline const QString discard = QStringLiteral("node2# drbdadm -- --discard-my-data connect r1");
} // namespace Sample
