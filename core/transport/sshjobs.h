// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/command.h"
#include "core/transport/remoteprocess.h"
#include "core/transport/sshchannel.h"
#include "core/transport/sshendpoint.h"

#include <QTimer>

#include <map>

namespace Core
{
class SshTunnel;
class SshWorker;

// The new data for one command after one poll of the connection.
struct SshJobUpdate {
    quint64 id = 0;
    QByteArray out;
    QByteArray err;
    qint64 sent = 0; // input bytes that were sent
};
qint64 sizeOf(const QList<SshJobUpdate> &jobUpdates); // bytes of output

// The commands and tunnels of one connection. Manages their session slots, their timeouts and the
// cleanup of their remote processes. Worker thread; destroy it before the session.
class SshJobs
{
public:
    SshJobs(ssh_session session, const SshEndpoint &endpoint, SshWorker &worker);
    ~SshJobs();
    Q_DISABLE_COPY_MOVE(SshJobs)

    // Starts once a slot is free for its claim. Emits ended() once, unless it is dropped first.
    void start(quint64 id, const Command &command);
    // Opens a tunnel through this machine. Emits tunnelled() and later ended(), or only ended().
    void tunnel(quint64 id, const QString &host, int port);
    void write(quint64 id, const QByteArray &bytes);
    void closeInput(quint64 id);
    void hold(quint64 id, bool on);
    void drop(quint64 id);
    void pause(bool on); // like hold(), for all jobs

    bool advance(); // returns true if it made progress
    void deliver(); // collects new output, then ends the closed jobs
    QList<SshJobUpdate> takePendingOutput() { return std::exchange(m_pendingUpdates, {}); }
    bool hasPendingOutput() const { return !m_pendingUpdates.isEmpty(); }
    void reap(); // removes ended jobs; closing a channel sends data to the server

private:
    struct Job {
        Claim claim = Claim::Acting;
        std::shared_ptr<Dispatch> dispatch; // may be null
        bool sudo = false;
        bool left = false; // the command may have reached the machine
        bool held = false;
        RemoteProcess process; // unused for a tunnel
        std::unique_ptr<SshChannel> channel;
        std::unique_ptr<SshTunnel> tunnel; // uses `channel`, so it must be destroyed first
        std::unique_ptr<QTimer> deadline;
    };

    Job *job(quint64 id);
    std::vector<SshChannel::Request> execRequests(quint64 id, const QByteArray &line,
                                                  std::chrono::milliseconds timeout);
    bool maySendNow(quint64 id, std::chrono::milliseconds timeout);
    SshChannel::Receiver makeChannelReceiver(quint64 id);
    void setDeadline(Job &job, quint64 id, std::chrono::milliseconds time,
                     std::function<Error(const Job &)> error);
    void endOverdueJob(quint64 id, const std::function<Error(const Job &)> &error);
    size_t usedSlotCount() const;
    size_t longRunningJobCount() const;
    static bool mustKeepJob(const Job &ended);
    void release(std::vector<Job> endedJobs);
    void killRemoteProcess(const Job &left);

    ssh_session m_session;
    const SshEndpoint &m_endpoint;
    SshWorker &m_worker;
    std::map<quint64, Job> m_jobs;
    quint64 m_lastKill = 0; // kill jobs have lower ids than all others
    std::vector<Job> m_abandoned; // see mustKeepJob()
    size_t m_pendingKills = 0; // processes being killed; they hold their sshd slots until they exit
    QList<SshJobUpdate> m_pendingUpdates; // not reported yet
    bool m_paused = false;
};
} // namespace Core
