// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/sshjobs.h"

#include "core/base/dispatch.h"
#include "core/base/log.h"
#include "core/transport/sshplaces.h"
#include "core/transport/sshtunnel.h"
#include "core/transport/sshworker.h"

#include <algorithm>
#include <numeric>

namespace Core
{
namespace
{
Error commandTimeoutError(std::chrono::milliseconds time)
{
    return {ErrorKind::Timeout, Message::tr("The command timed out after %1", {time}), {}};
}
} // namespace

qint64 sizeOf(const QList<SshJobUpdate> &jobUpdates)
{
    return std::accumulate(
        jobUpdates.cbegin(), jobUpdates.cend(), qint64(0),
        [](qint64 sum, const auto &item) { return sum + item.out.size() + item.err.size(); });
}

SshJobs::SshJobs(ssh_session session, const SshEndpoint &endpoint, SshWorker &worker)
    : m_session(session), m_endpoint(endpoint), m_worker(worker)
{
}

SshJobs::~SshJobs() = default;

SshJobs::Job *SshJobs::job(quint64 id)
{
    const auto found = m_jobs.find(id);
    return found == m_jobs.end() ? nullptr : &found->second;
}

void SshJobs::start(quint64 id, const Command &command)
{
    Job &newJob = m_jobs[id];
    newJob.claim = command.claim;
    newJob.dispatch = command.dispatch;
    newJob.sudo = command.program == QLatin1String("sudo");
    const QByteArray line = lineWithPidHeader(command);
    newJob.channel = std::make_unique<SshChannel>(
        m_session, execRequests(id, line, command.timeout), makeChannelReceiver(id));
    if (line.size() > longestCommandLine)
        return newJob.channel->end(tl::unexpected(commandTooLongError(line.size())));
    newJob.channel->hold(m_paused);
    newJob.channel->write(command.input);
    if (!command.input.isEmpty())
        newJob.channel->closeInput();
    if (command.timeout.count() > 0)
        setDeadline(newJob, id, m_endpoint.times.connect, [this](const Job &late) {
            return commandNotSentError(m_endpoint.host, m_endpoint.times.connect,
                                       late.channel->started());
        });
}

std::vector<SshChannel::Request> SshJobs::execRequests(quint64 id, const QByteArray &line,
                                                       std::chrono::milliseconds timeout)
{
    return {[](ssh_channel channel) { return ssh_channel_open_session(channel); },
            [this, id, line, timeout, left = false](ssh_channel channel) mutable {
                left = left || maySendNow(id, timeout);
                return left ? ssh_channel_request_exec(channel, line.constData()) : SSH_AGAIN;
            }};
}

// After this call the command may have reached the machine, and its timeout is running. Returns
// false for a cancelled command, which is dropped later.
bool SshJobs::maySendNow(quint64 id, std::chrono::milliseconds timeout)
{
    Job *leaving = job(id);
    if (!leaving || leaving->channel->ended())
        return false;
    if (leaving->dispatch && !leaving->dispatch->markSent(true))
        return false;
    leaving->left = true;
    leaving->deadline.reset();
    if (timeout.count() > 0)
        setDeadline(*leaving, id, timeout,
                    [timeout](const Job &) { return commandTimeoutError(timeout); });
    return true;
}

SshChannel::Receiver SshJobs::makeChannelReceiver(quint64 id)
{
    SshChannel::Receiver receiver;
    receiver.data = [this, id](const QByteArray &bytes, bool isError) {
        const QByteArray commandOutput = isError ? bytes : job(id)->process.stripPidHeader(bytes);
        if (!commandOutput.isEmpty())
            m_pendingUpdates << (isError ? SshJobUpdate{id, {}, commandOutput}
                                         : SshJobUpdate{id, commandOutput});
    };
    receiver.ended = [this, id](const Expected<int> &exitCode) {
        const QByteArray rest = exitCode ? job(id)->process.rest() : QByteArray();
        if (!rest.isEmpty())
            m_pendingUpdates << SshJobUpdate{id, rest};
        m_worker.end(id, exitCode);
    };
    return receiver;
}

void SshJobs::setDeadline(Job &newJob, quint64 id, std::chrono::milliseconds time,
                          std::function<Error(const Job &)> error)
{
    newJob.deadline = std::make_unique<QTimer>();
    newJob.deadline->setSingleShot(true);
    QObject::connect(newJob.deadline.get(), &QTimer::timeout,
                     [this, id, error = std::move(error)] { endOverdueJob(id, error); });
    newJob.deadline->start(time);
}

void SshJobs::endOverdueJob(quint64 id, const std::function<Error(const Job &)> &error)
{
    Job *late = job(id);
    if (!late)
        return;
    late->channel->deliver();
    late->channel->end(tl::unexpected(error(*late)));
    m_worker.pumpSoon();
}

void SshJobs::tunnel(quint64 id, const QString &host, int port)
{
    Job &newJob = m_jobs[id];
    newJob.tunnel = std::make_unique<SshTunnel>([this] { m_worker.pumpSoon(); });
    SshTunnel *jobTunnel = newJob.tunnel.get();
    SshChannel::Receiver receiver;
    receiver.data = [jobTunnel](const QByteArray &bytes, bool) { jobTunnel->take(bytes); };
    receiver.opened = [this, id, jobTunnel] {
        job(id)->deadline.reset();
        emit m_worker.tunnelled(id, jobTunnel->opened());
    };
    receiver.ended = [this, id](const Expected<int> &result) { m_worker.end(id, result); };
    newJob.channel = std::make_unique<SshChannel>(
        m_session,
        std::vector<SshChannel::Request>{[name = host.toUtf8(), port](ssh_channel channel) {
            return ssh_channel_open_forward(channel, name.constData(), port, "127.0.0.1", 0);
        }},
        std::move(receiver));
    jobTunnel->attach(newJob.channel.get());
    const auto time = m_endpoint.times.connect;
    setDeadline(newJob, id, time, [time](const Job &) { return commandTimeoutError(time); });
}

void SshJobs::write(quint64 id, const QByteArray &bytes)
{
    if (Job *open = job(id))
        open->channel->write(bytes);
}

void SshJobs::closeInput(quint64 id)
{
    if (Job *open = job(id))
        open->channel->closeInput();
}

void SshJobs::hold(quint64 id, bool on)
{
    if (Job *open = job(id)) {
        open->held = on;
        open->channel->hold(on || m_paused);
    }
}

void SshJobs::pause(bool on)
{
    m_paused = on;
    for (auto &[id, open] : m_jobs) {
        if (!open.tunnel)
            open.channel->hold(on || open.held);
    }
}

void SshJobs::drop(quint64 id)
{
    if (Job *open = job(id))
        open->channel->abandon();
}

void SshJobs::deliver()
{
    for (auto &[id, open] : m_jobs) {
        const bool answers = open.channel->hasPendingOutput();
        open.channel->deliver();
        if (open.tunnel)
            open.tunnel->resume();
        else if (const qsizetype bytes = open.channel->takeSentByteCount(answers); bytes > 0)
            m_pendingUpdates << SshJobUpdate{id, {}, {}, bytes};
    }
}

size_t SshJobs::usedSlotCount() const
{
    const auto isTaken
        = [](const auto &entry) { return !entry.second.tunnel && entry.second.channel->started(); };
    return m_abandoned.size() + size_t(std::count_if(m_jobs.cbegin(), m_jobs.cend(), isTaken));
}

// Counts the slots held by commands that do not end by themselves.
size_t SshJobs::longRunningJobCount() const
{
    return size_t(std::count_if(m_jobs.cbegin(), m_jobs.cend(), [](const auto &entry) {
        const Job &open = entry.second;
        return !open.tunnel && open.channel->started() && !open.channel->ended()
            && open.claim != Claim::Acting && open.claim != Claim::Asking;
    }));
}

// Jobs with the same claim start oldest first. If the user closes a log and opens another, the new
// one waits for the first to end instead of being refused.
bool SshJobs::advance()
{
    bool moved = false;
    size_t places = usedSlotCount();
    const size_t longRunningCount = longRunningJobCount();
    for (auto &[id, open] : m_jobs) {
        SshChannel &channel = *open.channel;
        const bool needsSlot = !open.tunnel && !channel.started() && !channel.ended();
        const size_t ending
            = id <= m_lastKill ? 0 : m_pendingKills; // kill jobs do not wait for these
        if (needsSlot && places + ending >= slotLimitFor(open.claim)) {
            if (!mayWaitForSlot(open.claim) && longRunningCount >= slotLimitFor(open.claim))
                channel.end(tl::unexpected(noFreeSlotError(m_endpoint.host)));
            continue;
        }
        places += needsSlot ? 1 : 0;
        moved |= channel.advance();
    }
    for (Job &open : m_abandoned)
        moved |= open.channel->advance();
    return moved;
}

// An ended job must be kept while the server has yet to answer its open request, or while its PID,
// which is needed to kill it, may still arrive.
bool SshJobs::mustKeepJob(const Job &ended)
{
    return ended.channel->isOpenPending()
        || (ended.left && !ended.channel->remoteEnded() && ended.process.isAwaitingPid());
}

// Closing a channel sends data and may read more, which a later pump() handles.
void SshJobs::reap()
{
    for (auto it = m_jobs.begin(); it != m_jobs.end();) {
        if (it->second.channel->ended()) {
            m_abandoned.push_back(std::move(it->second));
            it = m_jobs.erase(it);
        } else {
            ++it;
        }
    }
    for (Job &ended : m_abandoned)
        ended.process.stripPidHeader(ended.channel->takeLateOutput());
    std::vector<Job> endedJobs;
    const auto answered
        = std::stable_partition(m_abandoned.begin(), m_abandoned.end(), mustKeepJob);
    std::move(answered, m_abandoned.end(), std::back_inserter(endedJobs));
    m_abandoned.erase(answered, m_abandoned.end());
    if (!endedJobs.empty())
        release(std::move(endedJobs));
}

void SshJobs::release(std::vector<Job> endedJobs)
{
    for (const Job &open : endedJobs) {
        if (open.process.pid() && !open.channel->remoteEnded())
            killRemoteProcess(open);
    }
    endedJobs.clear();
    m_worker.pumpSoon();
}

// A kill job gets an id below all others, so that it does not wait in the queue.
void SshJobs::killRemoteProcess(const Job &left)
{
    const quint64 id = ++m_lastKill;
    const qint64 pid = *left.process.pid();
    Job &newJob = m_jobs[id];
    SshChannel::Receiver receiver;
    receiver.data = [](const QByteArray &, bool) {};
    ++m_pendingKills;
    receiver.ended = [this, pid, dispatch = left.dispatch](const Expected<int> &exitCode) {
        --m_pendingKills; // even if it survives, because its exit would never be reported
        if (!exitCode)
            return;
        if (*exitCode != 0)
            qCWarning(lcSsh, "%s: process %lld is still running after the kill request",
                      qUtf8Printable(m_endpoint.machine.text()), pid);
        if (dispatch)
            dispatch->noteReply(*exitCode == 0);
    };
    newJob.channel = std::make_unique<SshChannel>(
        m_session, execRequests(id, killLine(pid, left.sudo), std::chrono::seconds(10)),
        std::move(receiver));
}
} // namespace Core
