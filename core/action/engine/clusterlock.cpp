// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/engine/clusterlock.h"

#include "core/action/engine/awaited.h"
#include "core/action/run/actionwarnings.h"
#include "core/base/lockfile.h"
#include "core/base/whendone.h"

#include <QCryptographicHash>
#include <QDateTime>
#include <QDir>
#include <QPromise>
#include <QSysInfo>
#include <QUuid>

#include <functional>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
// While the lease is valid, a node that was just powered off delays a step by at most this time.
constexpr auto validLeaseWait = 1s;
// After a suspend, the SSH sessions have to be opened again.
constexpr auto reconnectWait = 30s;
constexpr auto reconnectPollInterval = 500ms;

using LeaseOutputHandler = std::function<void(const NodeName &, const QByteArray &output)>;

// Runs in the main thread. Skips nodes that are not connected, and calls `finished` after the last
// reply.
void runOnConnectedNodes(ActionReach &reach, const QMap<NodeName, Command> &commands,
                         const LeaseOutputHandler &handle, const std::function<void()> &finished)
{
    const auto pending = std::make_shared<qsizetype>(1);
    const auto finishOne = [pending, finished] {
        if (--*pending == 0 && finished)
            finished();
    };
    for (auto it = commands.cbegin(); it != commands.cend(); ++it) {
        const NodeName &node = it.key();
        Transport *transport = reach.transport(node);
        if (!transport || transport->state() != TransportState::Ready)
            continue;
        ++*pending;
        whenDone(transport->run(wrappedForTransport(*it, reach.context(node), reach.sudo(node))),
                 transport, [node, handle, finishOne](const Expected<CommandOutput> &output) {
                     if (output && handle)
                         handle(node, output->out);
                     finishOne();
                 });
    }
    finishOne();
}

LeaseOutputHandler replyRecorder(const std::shared_ptr<LeaseState> &state,
                                 const LeaseState::Moment &requestedAt)
{
    return [state, requestedAt](const NodeName &node, const QByteArray &output) {
        state->record(node, parseLeaseReply(output), requestedAt);
    };
}

Finding notLockedFinding(const NodeName &node, const QString &reason)
{
    return {.id = QStringLiteral("action.notLocked"),
            .severity = Severity::Note,
            .text = Message::tr("The action lock could not be set on %1. Another workstation could "
                                "run an action at the same time",
                                {node.text()}),
            .source = reason};
}

Finding leaseFolderWarning(const LeaseReply &reply, const NodeName &node)
{
    const char *text = reply.unshared
        ? QT_TRANSLATE_NOOP("Core",
                            "/var/lock on %1 is full or unsafe, so older releases of Binôme cannot "
                            "see the action lock")
        : QT_TRANSLATE_NOOP("Core",
                            "Another account controlled /var/lock/binome on %1. It was renamed to "
                            "binome.untrusted.*; check who created it");
    return {.id = QStringLiteral("action.leaseFolder"),
            .severity = Severity::Warning,
            .text = message(text, {node.text()})};
}

// The holder of the lock file may take over leases that an earlier holder left on the nodes.
QString newLeaseKey(const QString &lockFile, const QString &action)
{
    if (lockFile.isEmpty())
        return action;
    const QByteArray place = QSysInfo::machineUniqueId() + lockFile.toUtf8();
    const QByteArray hash = QCryptographicHash::hash(place, QCryptographicHash::Sha256);
    return QString::fromLatin1(hash.toHex().left(16)) + u'-' + action;
}

tl::unexpected<Error> leaseHeldError(const LeaseReply &reply, const NodeName &node)
{
    return failure(ErrorKind::Refused,
                   Message::tr("%1 has been running an action on this cluster since %2 (reported "
                               "by %3). No command was sent",
                               {reply.owner, reply.since, node.text()}));
}
} // namespace

QString leasePath(const MachineContext &context)
{
    return context.rootPrefix + QStringLiteral("/var/lock/binome/action");
}

QString lockFileOf(const QString &folder, const QString &cluster)
{
    return folder + u'/' + QString::fromLatin1(cluster.toUtf8().toPercentEncoding())
        + QStringLiteral(".lock");
}

ClusterLock::ClusterLock(Setup setup)
    : m_setup(std::move(setup)), m_run(QUuid::createUuid().toString(QUuid::Id128)),
      m_key(newLeaseKey(m_setup.file, m_run)), m_state(std::make_shared<LeaseState>(m_setup.clock))
{
}

void ClusterLock::setJob(const QByteArray &job)
{
    const std::lock_guard lock(m_jobMutex);
    m_job = job;
}

LeaseHolder ClusterLock::holder() const
{
    const std::lock_guard lock(m_jobMutex);
    return {.key = m_key, .owner = m_setup.owner, .job = m_job};
}

Expected<void> ClusterLock::acquire(ActionShell &shell)
{
    Expected<void> done = lockFile();
    // A stale file on a read-only disk looks held. A live holder also has the leases.
    if (!done && !m_setup.needsFile) {
        if (done.error().kind == ErrorKind::Storage)
            m_notes << ActionWarnings::writeWarning(done.error());
        m_key = m_run;
        done = {};
    }
    for (auto it = m_setup.leases.cbegin(); done && it != m_setup.leases.cend(); ++it)
        done = lease(shell, it.key(), it.value());
    m_acquired = done.has_value();
    return done;
}

Expected<void> ClusterLock::lockFile()
{
    if (m_setup.file.isEmpty())
        return {};
    QDir().mkpath(QFileInfo(m_setup.file).path());
    m_file = std::make_unique<QLockFile>(m_setup.file);
    // The lock never expires by age. After a crash, it is stale because its process is gone.
    m_file->setStaleLockTime(0);
    if (acquireLockFile(*m_file, 1s))
        return {};
    qint64 pid = 0;
    QString host, program;
    const bool held = m_file->error() == QLockFile::LockFailedError;
    m_file->getLockInfo(&pid, &host, &program);
    m_file.reset();
    if (held)
        return failure(ErrorKind::Refused,
                       Message::tr("Another Binôme instance is running an action on this cluster "
                                   "(process %1 on %2). No command was sent",
                                   {QString::number(pid), host}));
    return failure(ErrorKind::Storage,
                   Message::tr("The lock file cannot be written: %1", {m_setup.file}));
}

Expected<void> ClusterLock::lease(ActionShell &shell, const NodeName &node, const QString &path)
{
    shell.begin(leaseCommandTimeout);
    const LeaseState::Moment requestedAt = m_state->now();
    const Expected<CommandOutput> answer
        = shell.run(node, leaseCommand(path, holder(), LeaseRequest::Take));
    const LeaseReply reply = answer ? parseLeaseReply(answer->out) : LeaseReply();
    if (reply.kind == LeaseReply::Kind::Held)
        return leaseHeldError(reply, node);
    m_state->record(node, reply, requestedAt);
    const bool taken = reply.kind == LeaseReply::Kind::Granted;
    // The lease may have been granted even though the reply was lost. A node that is off gets the
    // lease once it has booted.
    if (taken || !answer)
        m_state->addNode(node);
    if (reply.replacedFolder || reply.unshared)
        m_notes << leaseFolderWarning(reply, node);
    if (!taken) {
        m_notes << notLockedFinding(
            node, answer ? QString::fromUtf8(answer->err) : answer.error().detail);
    }
    return {};
}

QFuture<bool> ClusterLock::release(QObject &main, ActionReach &reach, const std::stop_token &stop)
{
    const LeaseRelease releaseMode = m_acquired ? LeaseRelease::Used : LeaseRelease::Unused;
    QMap<NodeName, Command> commands;
    for (const NodeName &node : m_state->takeNodes())
        commands.insert(node, releaseCommand(m_setup.leases.value(node), holder(), releaseMode));
    const auto completion = std::make_shared<Awaited<bool>>();
    const auto released = std::make_shared<QPromise<bool>>();
    released->start();
    const auto onFinished = [completion, released] {
        completion->setResult(true);
        released->addResult(true);
        released->finish();
    };
    // A lease that cannot be released expires by itself.
    const auto releaseOnNodes = [reach = &reach, commands, onFinished] {
        runOnConnectedNodes(*reach, commands, {}, onFinished);
    };
    if (commands.isEmpty()) {
        onFinished();
    } else {
        QMetaObject::invokeMethod(&main, releaseOnNodes, Qt::QueuedConnection);
        completion->take(stop, std::chrono::steady_clock::now() + leaseReleaseTimeout);
    }
    m_file.reset();
    return released->future();
}

QMap<NodeName, Command> ClusterLock::renewalCommands(const LeaseState::Renewal &renewal) const
{
    QMap<NodeName, Command> commands;
    for (const NodeName &node : renewal.nodes)
        commands.insert(node, leaseCommand(m_setup.leases.value(node), holder(), renewal.request));
    return commands;
}

void ClusterLock::refresh(ActionReach &reach)
{
    const LeaseState::Renewal renewal = m_state->beginRenewal();
    runOnConnectedNodes(reach, renewalCommands(renewal), replyRecorder(m_state, renewal.startedAt),
                        {});
}

Expected<void> ClusterLock::renewAndWait(QObject &main, ActionReach &reach,
                                         const std::stop_token &stop)
{
    const LeaseState::Renewal renewal = m_state->beginRenewal();
    if (!renewal.nodes.isEmpty()) {
        const auto replied = std::make_shared<Awaited<bool>>();
        const auto renew = [reach = &reach, commands = renewalCommands(renewal),
                            record = replyRecorder(m_state, renewal.startedAt), replied] {
            if (replied->begin())
                runOnConnectedNodes(*reach, commands, record,
                                    [replied] { replied->setResult(true); });
        };
        const auto wait = m_state->isValid() ? validLeaseWait : leaseCommandTimeout;
        QMetaObject::invokeMethod(&main, renew, Qt::QueuedConnection);
        replied->take(stop, std::chrono::steady_clock::now() + wait);
    }
    if (const std::optional<Error> lost = m_state->leaseLostError())
        return tl::unexpected(*lost);
    if (m_state->isInDoubt())
        return failure(
            ErrorKind::Unreachable,
            Message::tr("Binôme stopped the action because its lock could not be verified after "
                        "the computer resumed from sleep. Check the cluster before you continue."));
    return {};
}

Expected<void> ClusterLock::confirmBeforeStep(QObject &main, ActionReach &reach,
                                              const std::stop_token &stop)
{
    const std::chrono::milliseconds deadline = m_setup.clock->elapsed() + reconnectWait;
    for (;;) {
        Expected<void> confirmed = renewAndWait(main, reach, stop);
        if (confirmed || leaseLostError() || stop.stop_requested()
            || m_setup.clock->elapsed() >= deadline)
            return confirmed;
        Awaited<bool> pause;
        pause.take(stop, std::chrono::steady_clock::now() + reconnectPollInterval);
    }
}

Expected<void> ClusterLock::confirmBeforeCommand(QObject &main, ActionReach &reach,
                                                 const std::stop_token &stop)
{
    if (m_state->isValid() && !leaseLostError())
        return {};
    return renewAndWait(main, reach, stop);
}
} // namespace Core
