// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/session/incidentlogreader.h"

#include "core/action/engine/actionreach.h"
#include "core/action/engine/actionshell.h"
#include "core/base/clock.h"
#include "core/base/log.h"
#include "core/base/whendone.h"
#include "core/bmc/bmc.h"
#include "core/collect/snapshotstore.h"
#include "core/diagnostics/machinetools.h"
#include "core/incidents/auditedincidents.h"
#include "core/incidents/incidentmerge.h"
#include "core/incidents/incidentstore.h"
#include "core/incidents/logs/bmcevents.h"
#include "core/incidents/logs/logcommand.h"
#include "core/incidents/logs/loggedsymptoms.h"
#include "core/incidents/logs/logincidents.h"
#include "core/model/facts/freshfacts.h"

#include <QThreadPool>
#include <QtEndian>

#include <algorithm>

using namespace std::chrono_literals;

namespace Core
{
namespace
{
constexpr auto logReadAfterConnecting = 500ms;
constexpr auto logReadAfterIncident = 10s; // the cluster's reaction is logged by then
constexpr auto logReadOverlap = 5min;
constexpr auto logsSettleWithin = 150s;
// Some faults, such as a kernel error, appear only in the logs.
constexpr auto quietLogReadInterval = 5min;
constexpr int quickLogRetries = 3;
constexpr auto slowLogRetryAfter = 15min;

// IPMI 2.0, section 31.10
constexpr quint8 ipmiStorageFunction = 0x0a;
constexpr quint8 ipmiGetSelTime = 0x48;

Expected<ClusterLog> logInOutput(const Expected<CommandOutput> &output, const NodeName &node,
                                 const LogReadTimes &times, const Redactor &redactor)
{
    if (!output)
        return tl::unexpected(output.error());
    if (output->exitCode != 0)
        return failure(
            ErrorKind::CommandFailed,
            Message::tr("the log query ended with status %1", {qint64(output->exitCode)}),
            QString::fromUtf8(redactor(output->err)));
    Expected<ClusterLog> log = parseClusterLog(output->out, node, times);
    if (log) {
        for (LogEvent &event : log->events) {
            event.text = QString::fromUtf8(redactor(event.text.toUtf8()));
            event.detail = QString::fromUtf8(redactor(event.detail.toUtf8()));
        }
    }
    return log;
}

Error logReadError(const NodeName &node, const Error &why)
{
    return {why.kind,
            Message::tr("Cannot read the logs of %1, so incidents may be missing: %2",
                        {node.text(), MessageList{why.what}}),
            why.detail};
}
} // namespace

IncidentLogReader::IncidentLogReader(Parts parts) : m_parts(std::move(parts))
{
    m_due.setSingleShot(true);
    connect(&m_due, &QTimer::timeout, this, [this] {
        if (m_parts.settled())
            read();
        else
            readAfter(logReadAfterConnecting);
    });
}

void IncidentLogReader::follow()
{
    if (std::exchange(m_following, true))
        return;
    connect(&m_parts.snapshots, &SnapshotStore::published, this,
            &IncidentLogReader::checkNewConnections);
    for (const auto change :
         {&IncidentStore::opened, &IncidentStore::worsened, &IncidentStore::ended})
        connect(&m_parts.incidents, change, this, [this] { readAfter(logReadAfterIncident); });
    checkNewConnections();
}

void IncidentLogReader::checkNewConnections()
{
    const SnapshotPtr snapshot = m_parts.snapshots.current();
    QSet<NodeName> connected;
    for (const NodeName &node : nodesOf(*snapshot)) {
        if (isMachineReachable(machineOf(*snapshot, node)))
            connected << node;
    }
    // The delay for later reads also limits the cost of a flapping connection.
    if (std::exchange(m_connected, connected).contains(connected))
        return;
    readAfter(m_nodes.isEmpty() ? logReadAfterConnecting : logReadAfterIncident);
    if (m_nodes.isEmpty())
        m_parts.incidents.setAwaitsLogs(true);
}

void IncidentLogReader::readAfter(std::chrono::milliseconds delay)
{
    if (!m_due.isActive() || m_due.remainingTimeAsDuration() > delay)
        m_due.start(delay);
}

void IncidentLogReader::read()
{
    m_readAgain = m_reading;
    if (std::exchange(m_reading, true))
        return;
    m_due.stop();
    m_problems.clear();
    const QList<NodeName> nodes = nodesOf(*m_parts.snapshots.current());
    m_pending = nodes.size() + 1;
    for (const NodeName &node : nodes)
        readNode(node);
    whenDone(m_parts.auditLog.entries(), this,
             [this](const Expected<QList<JournalEntry>> &entries) {
                 m_actions = entries.value_or(m_actions);
                 m_actions.removeIf([this](const JournalEntry &entry) {
                     return entry.cluster != m_parts.cluster;
                 });
                 if (--m_pending == 0)
                     reconstruct(&IncidentLogReader::readBmcs);
             });
}

void IncidentLogReader::readNode(const NodeName &node)
{
    const QDateTime now = m_parts.clock.now();
    std::chrono::minutes unread = period;
    if (m_nodes.contains(node))
        unread = std::chrono::ceil<std::chrono::minutes>(std::max(now - m_nodes[node].readAt, 0ms))
            + 2 * logReadOverlap;
    const MachineContext context = m_parts.reach.context(node);
    const Command command = wrappedForTransport(clusterLogCommand(unread, context.rootPrefix),
                                                context, m_parts.reach.sudo(node));
    const auto times = std::make_shared<LogReadTimes>(LogReadTimes{now, {}});
    const auto recordReplyTime = [times, clock = &m_parts.clock](const QByteArray &) {
        if (!times->answered.isValid())
            times->answered = clock->now();
    };
    // A silent connection would hold up the other node's incidents until the timeout.
    QFuture<Expected<CommandOutput>> output
        = isMachineReachable(machineOf(*m_parts.snapshots.current(), node))
        ? m_parts.reach.transport(node)->run(command, {}, recordReplyTime)
        : QtFuture::makeReadyFuture(Expected<CommandOutput>(
            failure(ErrorKind::Unreachable, Message::tr("%1 is unreachable", {node.text()}))));
    const auto parse
        = [node, times, redactor = m_parts.redactor()](const Expected<CommandOutput> &text) {
              return logInOutput(text, node, *times, redactor);
          };
    whenDone(output.then(QThreadPool::globalInstance(), parse), this,
             [this, node, now](const Expected<ClusterLog> &log) {
                 if (log)
                     storeNodeLog(node, *log, now);
                 else
                     m_problems.insert(node, logReadError(node, log.error()));
                 if (--m_pending == 0)
                     reconstruct(&IncidentLogReader::readBmcs);
             });
}

// Earlier events keep the clock correction of their own read.
void IncidentLogReader::storeNodeLog(const NodeName &node, const ClusterLog &log,
                                     const QDateTime &readAt)
{
    NodeEvents &known = m_nodes[node];
    const QDateTime oldest = readAt - period;
    const QDateTime cut = known.readAt.isValid() ? known.readAt - logReadOverlap : oldest;
    LogEvents &events = known.log.events;
    events.removeIf([&](const LogEvent &event) { return event.at < oldest || event.at >= cut; });
    for (const LogEvent &event : log.events) {
        if (event.at >= cut)
            events << event;
    }
    events.remove(0, std::max<qsizetype>(events.size() - mostLogEvents, 0));
    known.log.clockAhead = log.clockAhead;
    known.log.sentReplicas = log.sentReplicas;
    known.readAt = readAt;
}

void IncidentLogReader::reconstruct(void (IncidentLogReader::*then)(const QList<IncidentRecord> &))
{
    LogContext context = logContextOf(*m_parts.snapshots.current(), m_parts.clock.now());
    QList<LogEvents> sources;
    for (const auto &[node, known] : m_nodes.asKeyValueRange()) {
        context.clocksAhead.insert(node, known.log.clockAhead);
        if (m_problems.contains(node))
            context.readAt.insert(node, known.readAt);
        else
            context.sentReplicas.insert(node, known.log.sentReplicas);
        sources << known.log.events;
    }
    for (const NodeEvents &known : std::as_const(m_bmcs))
        sources << known.log.events;
    const auto work
        = [sources, context, actions = m_actions, stored = m_parts.incidents.records()] {
              LogEvents events;
              for (const LogEvents &source : sources)
                  events += source;
              QList<IncidentRecord> records = incidentsFromLogs(events, context);
              records.removeIf([&stored](const IncidentRecord &record) {
                  return repeatsKnownIncident(record, stored);
              });
              for (IncidentRecord &record : records) {
                  completeFromAuditLog(record, actions);
                  addGuestNames(record, context); // for the outages of a repair
              }
              return records;
          };
    whenDone(QtFuture::makeReadyFuture().then(QThreadPool::globalInstance(), work), this,
             [this, then](const QList<IncidentRecord> &records) {
                 m_parts.incidents.merge(records);
                 m_parts.incidents.setAwaitsLogs(false);
                 (this->*then)(records);
             });
}

// Reading a BMC is slow, so it is done only once for each node failure.
void IncidentLogReader::readBmcs(const QList<IncidentRecord> &records)
{
    const SnapshotPtr snapshot = m_parts.snapshots.current();
    QSet<NodeName> failed;
    for (const IncidentRecord &record : records) {
        const NodeName node(record.subject);
        const bool isNew = !record.until.isValid() || record.until > m_bmcs.value(node).readAt;
        if (familyOf(record.type) == IncidentFamily::Membership && !record.planned && isNew
            && machineOf(*snapshot, node).bmc.value(Workstation()).known())
            failed << node;
    }
    m_pending = failed.size();
    if (failed.isEmpty())
        readExcerpts(records);
    for (const NodeName &node : std::as_const(failed))
        readBmc(node);
}

void IncidentLogReader::readBmc(const NodeName &node)
{
    Bmc *bmc = m_parts.reach.bmc(node);
    if (!bmc)
        return bmcFinished();
    whenDone(bmc->query(ipmiStorageFunction, ipmiGetSelTime, {}), this,
             [this, node](const Expected<QByteArray> &answer) {
                 if (!answer || answer->size() < 5 || answer->front() != '\0')
                     return bmcFinished();
                 const qint64 bmcNow = qFromLittleEndian<quint32>(answer->constData() + 1);
                 BmcReader *reader = m_parts.tools.bmcReader(node).release();
                 reader->setParent(this);
                 connect(
                     reader, &BmcReader::done, this,
                     [this, node, reader, bmcNow,
                      now = m_parts.clock.now()](const Expected<BmcReport> &report) {
                         if (report)
                             m_bmcs[node] = {{bmcFailureEvents(*report, node, bmcNow, now)}, now};
                         reader->deleteLater();
                         bmcFinished();
                     });
                 reader->start();
             });
}

void IncidentLogReader::bmcFinished()
{
    if (--m_pending == 0)
        reconstruct(&IncidentLogReader::readExcerpts);
}

void IncidentLogReader::readExcerpts(const QList<IncidentRecord> &records)
{
    const auto finishOne = [this, records] {
        if (--m_pending == 0)
            finish(records);
    };
    m_pending = 1;
    for (const auto &[node, known] : m_nodes.asKeyValueRange()) {
        if (m_problems.contains(node))
            continue;
        ++m_pending;
        m_excerpts.read({node, known.log.clockAhead, m_parts.clock.now(), m_parts.redactor()},
                        [this, node = node, finishOne](const Expected<void> &result) {
                            if (!result)
                                m_problems.insert(node, logReadError(node, result.error()));
                            finishOne();
                        });
    }
    finishOne();
}

// The end of some incidents shows only as a lack of new lines, and guests start after their node
// has returned.
bool IncidentLogReader::needsAnotherReading(const IncidentRecord &record, const QDateTime &now)
{
    return (!record.until.isValid() || record.type == IncidentType::NodeFailure)
        && now - lastActivityOf(record) < logsSettleWithin;
}

void IncidentLogReader::finish(const QList<IncidentRecord> &records)
{
    qCDebug(lcStore) << records.size() << "incidents in the logs";
    for (const Error &problem : std::as_const(m_problems))
        qCDebug(lcStore) << logText(problem.what) << problem.detail;
    m_reading = false;
    // An unreachable node is read when it returns.
    const bool mayBeTransient = std::ranges::any_of(
        m_connected, [this](const NodeName &node) { return m_problems.contains(node); });
    m_failedReads = mayBeTransient ? m_failedReads + 1 : 0;
    if (mayBeTransient && m_failedReads <= quickLogRetries)
        readAfter(m_failedReads * logReadAfterIncident);
    else if (mayBeTransient)
        readAfter(slowLogRetryAfter);
    else if (m_following)
        readAfter(quietLogReadInterval);
    for (const auto &[node, problem] : m_problems.asKeyValueRange()) {
        if (m_failedReads == quickLogRetries + 1 && m_connected.contains(node)) {
            qCWarning(lcStore).noquote() << logText(problem.what);
            emit readFailedRepeatedly(problem);
        }
    }
    const auto isUnsettled = [now = m_parts.clock.now()](const IncidentRecord &record) {
        return needsAnotherReading(record, now);
    };
    if (m_following && std::ranges::any_of(records, isUnsettled))
        readAfter(logsSettleWithin);
    if (m_readAgain)
        read();
    else
        emit finished(m_problems.values());
}
} // namespace Core
