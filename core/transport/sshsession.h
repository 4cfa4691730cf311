// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/transport/bootinglogin.h"
#include "core/transport/questions.h"
#include "core/transport/sshendpoint.h"
#include "core/transport/transport.h"

#include <QHash>
#include <QPointer>
#include <QThread>

#include <optional>

namespace Core
{
class OwnedSocket;
class SshControl;
class SshJobs;
class SshStream;
class SshWorker;
struct SshJobUpdate;
struct SshTraffic;

// An SSH connection to one machine, through the endpoint's jump hosts if it has any. Each open()
// makes one connection in its own thread. The only retry is a single one without the agent, if its
// keys used up the server's attempts. Main thread.
// The state becomes Lost after Unreachable and Timeout, which are worth retrying later, and after
// a refusal by a machine that may be booting. It becomes
// Refused after errors that the user must resolve: AuthRefused, HostKeyChanged, Refused (no common
// algorithm), Storage (known hosts), Cancelled (a prompt was declined). See lastError(). The
// prompts of a jump host's login are also emitted here.
class SshSession final : public Transport
{
    Q_OBJECT
public:
    explicit SshSession(SshEndpoint endpoint);
    ~SshSession() override; // streams close with Cancelled

    TransportState state() const override { return m_state; }
    std::optional<Error> lastError() const override { return m_error; }
    void open() override;
    void close() override; // streams close with Cancelled, and open prompts end
    std::unique_ptr<Stream> start(const Command &command) override;
    qint64 bytesReceived() const override; // counted since the connection became Ready
    qint64 bytesSent() const override;
    const SshEndpoint &endpoint() const { return m_endpoint; }

public slots:
    // An unknown or outdated id is ignored.
    void answerHostKey(quint64 id, bool trusted);
    void answerSecret(quint64 id, const std::optional<QString> &secret); // nullopt cancels

signals:
    void hostKeyAsked(const Core::HostKeyQuestion &question);
    void secretAsked(const Core::SecretQuestion &question);

private:
    friend class SshStream;
    void dispatchToJobs(std::function<void(SshJobs &jobs)> what); // runs it in the worker thread
    void drop(quint64 id);

    void lookUpSettings();
    void connectFirstHop();
    void startWorker();
    void connectDirect();
    void connectWithoutAgent();
    void connectWorkerSignals(SshWorker *worker);
    void take(const QList<SshJobUpdate> &jobUpdates, bool grew);
    void openJump();
    void onJumpHostStateChanged(TransportState state);
    void connectOver(const std::shared_ptr<OwnedSocket> &socket);
    void tunnelTo(SshSession *inner);
    void onWorkerFailed(const Error &error);
    void fail(const Error &error, bool mayRetry = false);
    void setState(TransportState state);
    void releaseWorker();
    void endStreams(const Error &error);

    const SshEndpoint m_initialEndpoint;
    SshEndpoint m_endpoint; // m_initialEndpoint, completed from the OpenSSH configuration
    BootingLogin m_booting;
    std::optional<SecretQuestion> m_question; // the latest one of this hop
    std::unique_ptr<QObject> m_lookup; // receives the result of a running lookup
    TransportState m_state = TransportState::Closed;
    std::optional<Error> m_error;
    std::unique_ptr<SshSession> m_jump;
    SshWorker *m_worker = nullptr; // lives in its thread, and is deleted with it
    QPointer<QThread> m_thread; // the latest one; deletes itself
    std::shared_ptr<SshControl> m_control;
    std::shared_ptr<SshTraffic> m_traffic;
    QHash<quint64, SshStream *> m_streams;
    QHash<quint64, QPointer<SshSession>> m_tunnels; // requested by sessions that jump through here
    quint64 m_lastId = quint64(1) << 32; // smaller ids are reserved for the worker
};
} // namespace Core
