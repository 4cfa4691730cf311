// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/diagnostics/redactor.h"
#include "core/parse/clusterlog.h"
#include "core/session/excerptreader.h"
#include "core/store/journal.h"

#include <QMap>
#include <QSet>
#include <QTimer>

#include <functional>

namespace Core
{
class ActionReach;
class Clock;
class IncidentStore;
class MachineTools;
class SnapshotStore;
struct IncidentRecord;

// Reads the nodes' logs and the BMCs' event logs, and merges the incidents found there into the
// store. Read-only on the cluster. Main thread; parsing and reconstruction run on the thread pool.
class IncidentLogReader : public QObject
{
    Q_OBJECT
public:
    static constexpr std::chrono::days period{30};
    static bool needsAnotherReading(const IncidentRecord &record, const QDateTime &now);

    // The referenced objects must outlive the reader.
    struct Parts {
        ActionReach &reach;
        MachineTools &tools;
        const SnapshotStore &snapshots;
        IncidentStore &incidents;
        const Clock &clock;
        Journal &auditLog;
        QString cluster;
        std::function<bool()> settled; // the first probes have finished
        std::function<Redactor()> redactor;
    };
    explicit IncidentLogReader(Parts parts);

    // Starts reading the logs whenever a node becomes reachable or a live incident changes, and
    // every few minutes.
    void follow();
    // Reads now, or after the read in progress. Emits finished() when done.
    void read();

signals:
    // Emitted once the incidents are in the store. `problems` has an error for each node whose logs
    // could not be read.
    void finished(const QList<Core::Error> &problems);
    // A reachable node could not be read several times in a row. Retries continue at a longer
    // interval.
    void readFailedRepeatedly(const Core::Error &error);

private:
    struct NodeEvents {
        ClusterLog log;
        QDateTime readAt;
    };

    void checkNewConnections();
    void readAfter(std::chrono::milliseconds delay);
    void readNode(const NodeName &node);
    void storeNodeLog(const NodeName &node, const ClusterLog &log, const QDateTime &readAt);
    void reconstruct(void (IncidentLogReader::*then)(const QList<IncidentRecord> &));
    void readBmcs(const QList<IncidentRecord> &records);
    void readBmc(const NodeName &node);
    void bmcFinished();
    void readExcerpts(const QList<IncidentRecord> &records);
    void finish(const QList<IncidentRecord> &records);

    const Parts m_parts;
    ExcerptReader m_excerpts{m_parts.reach, m_parts.incidents};
    QList<JournalEntry> m_actions; // the actions on this cluster
    QTimer m_due{this};
    QSet<NodeName> m_connected;
    QMap<NodeName, NodeEvents> m_nodes;
    QMap<NodeName, NodeEvents> m_bmcs;
    QMap<NodeName, Error> m_problems;
    int m_failedReads = 0; // consecutive failures
    qsizetype m_pending = 0; // nodes or BMCs still being read
    bool m_following = false;
    bool m_reading = false;
    bool m_readAgain = false;
};
} // namespace Core
