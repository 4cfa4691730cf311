// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/sshsession.h"

#include "core/base/finalcall.h"
#include "core/base/paths.h"
#include "core/transport/sshlookup.h"
#include "core/transport/sshstream.h"
#include "core/transport/sshworker.h"

namespace Core
{
namespace
{
Error closedLocallyError()
{
    return {ErrorKind::Cancelled, Message::tr("The connection was closed"), {}};
}

Error noTunnelError(const SshEndpoint &jump, const SshEndpoint &machine, const QString &detail)
{
    return {ErrorKind::Unreachable,
            Message::tr("The jump host %1 cannot connect to %2, port %3",
                        {jump.host, machine.host, QString::number(machine.port)}),
            detail};
}

bool isTransient(ErrorKind kind)
{
    return kind == ErrorKind::Unreachable || kind == ErrorKind::Timeout;
}

SshEndpoint withEndpointDefaults(SshEndpoint endpoint)
{
    if (endpoint.knownHostsFile.isEmpty())
        endpoint.knownHostsFile = stateFolder() + QStringLiteral("/known_hosts");
    return endpoint;
}

// Preserves the `withoutAgent` flags across a new lookup, for servers that refused the agent's
// keys.
SshEndpoint withPreviousAgentChoice(const SshEndpoint &previous, SshEndpoint endpoint)
{
    endpoint.withoutAgent = previous.withoutAgent;
    if (endpoint.jump && previous.jump)
        endpoint.jump = std::make_shared<const SshEndpoint>(
            withPreviousAgentChoice(*previous.jump, *endpoint.jump));
    return endpoint;
}

Error jumpHostError(const SshEndpoint &machine, Error error)
{
    if (isTransient(error.kind))
        error.what = Message::tr("The jump host of %1 is unreachable. %2",
                                 {machine.host, MessageList{error.what}});
    return error;
}
} // namespace

SshSession::SshSession(SshEndpoint endpoint)
    : m_initialEndpoint(std::move(endpoint)), m_endpoint(withEndpointDefaults(m_initialEndpoint)),
      m_booting(m_endpoint.times.boot, !m_endpoint.identityFile.isEmpty())
{
}

SshSession::~SshSession()
{
    releaseWorker();
    endStreams(closedLocallyError());
    // Wait briefly for the thread to disconnect, so that the program does not exit while it runs.
    // This takes a few milliseconds, unless it is blocked in the agent.
    if (m_thread)
        m_thread->wait(500);
}

void SshSession::open()
{
    using enum TransportState;
    if (m_state != Closed && m_state != Lost && m_state != Refused)
        return;
    m_error.reset();
    if (needsSshLookup(m_initialEndpoint))
        lookUpSettings();
    else
        connectFirstHop();
}

// Runs before every connection, because the configuration may depend on the current network.
void SshSession::lookUpSettings()
{
    m_lookup = std::make_unique<QObject>();
    lookUpSshEndpoint(
        m_initialEndpoint, m_lookup.get(), [this](const Expected<SshEndpoint> &found) {
            if (!found)
                return fail(found.error());
            m_endpoint = withEndpointDefaults(withPreviousAgentChoice(m_endpoint, *found));
            connectFirstHop();
        });
    setState(TransportState::Connecting);
}

void SshSession::connectFirstHop()
{
    if (m_endpoint.jump)
        return openJump();
    connectDirect();
    setState(TransportState::Connecting);
}

void SshSession::connectDirect()
{
    startWorker();
    QMetaObject::invokeMethod(m_worker, &SshWorker::connectDirect, Qt::QueuedConnection);
}

// The choice is remembered until an error requires user action. Otherwise a refused login before
// each successful one would soon get this computer banned.
void SshSession::connectWithoutAgent()
{
    m_endpoint.withoutAgent = true;
    releaseWorker();
    if (m_jump)
        m_jump->tunnelTo(this);
    else
        connectDirect();
}

void SshSession::close()
{
    m_lookup.reset();
    releaseWorker();
    m_jump.reset();
    setState(TransportState::Closed);
    endStreams(closedLocallyError());
}

// The thread ends by itself once the worker is deleted, so the window never waits for a blocked
// worker.
void SshSession::startWorker()
{
    m_control = std::make_shared<SshControl>();
    m_traffic = std::make_shared<SshTraffic>();
    auto *thread = new QThread;
    thread->setObjectName(QStringLiteral("ssh ") + m_endpoint.machine.text());
    m_endpoint.withoutPassword = m_booting.beginAttempt();
    m_question.reset();
    m_worker = new SshWorker(m_endpoint, m_control, m_traffic);
    m_worker->moveToThread(thread);
    connect(m_worker, &QObject::destroyed, thread, &QThread::quit, Qt::DirectConnection);
    connect(thread, &QThread::finished, thread, &QObject::deleteLater);
    m_thread = thread;
    connectWorkerSignals(m_worker);
    thread->start();
}

// A signal still queued when its worker was dismissed must not reach the next connection, whose
// worker may have the same address.
void SshSession::connectWorkerSignals(SshWorker *worker)
{
    const auto current = [this, control = m_control](auto &&handle) {
        return [this, control, handle](const auto &...args) {
            if (m_worker && m_control == control)
                handle(args...);
        };
    };
    using enum TransportState;
    connect(worker, &SshWorker::hostKeyAsked, this,
            current([this](const HostKeyQuestion &pendingQuestion) {
                setState(NeedsAnswer);
                emit hostKeyAsked(pendingQuestion);
            }));
    connect(worker, &SshWorker::secretAsked, this,
            current([this](const SecretQuestion &pendingQuestion) {
                m_question = pendingQuestion;
                setState(NeedsAnswer);
                emit secretAsked(pendingQuestion);
            }));
    connect(worker, &SshWorker::answered, this, current([this] { setState(Connecting); }));
    connect(worker, &SshWorker::agentExhaustedAttempts, this,
            current([this] { connectWithoutAgent(); }));
    connect(worker, &SshWorker::ready, this, current([this] {
                m_booting.noteLoggedIn();
                setState(Ready);
            }));
    connect(worker, &SshWorker::failed, this,
            current([this](const Error &error) { onWorkerFailed(error); }));
    connect(worker, &SshWorker::updatesPosted, this,
            current([this](const QList<SshJobUpdate> &jobUpdates, bool grew) {
                take(jobUpdates, grew);
            }));
    connect(
        worker, &SshWorker::ended, this, current([this](quint64 id, const Expected<int> &exitCode) {
            if (SshStream *stream = m_streams.take(id))
                stream->end(exitCode);
            if (const auto inner = m_tunnels.take(id); inner && !exitCode)
                inner->fail(noTunnelError(m_endpoint, inner->m_endpoint, exitCode.error().detail));
        }));
    connect(worker, &SshWorker::tunnelled, this,
            current([this](quint64 id, const std::shared_ptr<OwnedSocket> &socket) {
                if (const auto inner = m_tunnels.take(id))
                    inner->connectOver(socket);
            }));
}

// A slot connected to one stream may delete the other streams, or this session.
void SshSession::take(const QList<SshJobUpdate> &jobUpdates, bool grew)
{
    const QPointer<SshSession> self(this);
    m_traffic->updatesPosted = false;
    const qint64 backlogBytes = m_traffic->backlogBytes.fetch_sub(sizeOf(jobUpdates));
    if (backlogBytes > SshTraffic::maxBacklogBytes
        && m_traffic->backlogBytes <= SshTraffic::maxBacklogBytes)
        QMetaObject::invokeMethod(m_worker, &SshWorker::pump);
    if (grew)
        emit received();
    for (const SshJobUpdate &piece : jobUpdates) {
        const QPointer<SshStream> stream = self ? m_streams.value(piece.id) : nullptr;
        if (stream && piece.sent > 0)
            stream->sent(piece.sent);
        if (stream && !piece.out.isEmpty())
            emit stream->data(piece.out);
        if (stream && !piece.err.isEmpty())
            emit stream->errorData(piece.err);
    }
}

void SshSession::openJump()
{
    m_jump = std::make_unique<SshSession>(*m_endpoint.jump);
    connect(m_jump.get(), &SshSession::hostKeyAsked, this, &SshSession::hostKeyAsked);
    connect(m_jump.get(), &SshSession::secretAsked, this, &SshSession::secretAsked);
    connect(m_jump.get(), &Transport::stateChanged, this, &SshSession::onJumpHostStateChanged);
    m_jump->open();
}

void SshSession::onJumpHostStateChanged(TransportState jump)
{
    using enum TransportState;
    m_endpoint.jump = std::make_shared<const SshEndpoint>(m_jump->m_endpoint); // keep its updates
    switch (jump) {
    case Connecting:
    case NeedsAnswer:
        return setState(jump);
    case Ready:
        setState(Connecting);
        return m_jump->tunnelTo(this);
    case Lost:
    case Refused:
        return fail(jumpHostError(m_endpoint, *m_jump->lastError()));
    case Closed:
        break;
    }
}

void SshSession::tunnelTo(SshSession *inner)
{
    const quint64 id = ++m_lastId;
    m_tunnels.insert(id, inner);
    dispatchToJobs(
        [id, to = inner->m_endpoint](SshJobs &jobs) { jobs.tunnel(id, to.host, to.port); });
}

void SshSession::connectOver(const std::shared_ptr<OwnedSocket> &socket)
{
    startWorker();
    QMetaObject::invokeMethod(m_worker,
                              [worker = m_worker, socket] { worker->connectOver(socket); });
}

std::unique_ptr<Stream> SshSession::start(const Command &command)
{
    const quint64 id = ++m_lastId;
    auto stream = std::make_unique<SshStream>(id, this);
    m_streams.insert(id, stream.get());
    if (m_state == TransportState::Ready) {
        dispatchToJobs([id, command](SshJobs &jobs) { jobs.start(id, command); });
    } else {
        // Deferred, so that the caller can connect to the signals first.
        const Error error
            = m_error.value_or(Error{ErrorKind::Unreachable, Message::tr("Not connected"), {}});
        QMetaObject::invokeMethod(
            stream.get(), [self = stream.get(), error] { self->end(tl::unexpected(error)); },
            Qt::QueuedConnection);
    }
    return stream;
}

void SshSession::dispatchToJobs(std::function<void(SshJobs &)> what)
{
    if (m_worker)
        QMetaObject::invokeMethod(m_worker, [worker = m_worker, what = std::move(what)] {
            worker->dispatchToJobs(what);
        });
}

void SshSession::drop(quint64 id)
{
    if (m_streams.remove(id) > 0)
        dispatchToJobs([id](SshJobs &jobs) { jobs.drop(id); });
}

void SshSession::answerHostKey(quint64 id, bool trusted)
{
    if (m_jump)
        m_jump->answerHostKey(id, trusted);
    if (m_control)
        m_control->answer(id, trusted);
}

void SshSession::answerSecret(quint64 id, const std::optional<QString> &secret)
{
    if (m_jump)
        m_jump->answerSecret(id, secret);
    if (secret && m_question && m_question->id == id && m_question->kind != SecretKind::Passphrase)
        m_booting.notePasswordSent();
    if (m_control)
        m_control->answer(id, secret ? std::optional(secret->toUtf8()) : std::nullopt);
}

qint64 SshSession::bytesReceived() const
{
    return m_traffic ? m_traffic->received.load() : 0;
}

qint64 SshSession::bytesSent() const
{
    return m_traffic ? m_traffic->sent.load() : 0;
}

// A declined host key or passphrase would be asked for again.
void SshSession::onWorkerFailed(const Error &error)
{
    const bool wasAskedForPassword = m_question && m_question->kind != SecretKind::Passphrase;
    const bool isKeyRefused = wasAskedForPassword
        ? error.kind == ErrorKind::Cancelled
        : error.kind == ErrorKind::AuthRefused && !m_question;
    fail(error, isKeyRefused && m_booting.retriesRefusedKey());
}

void SshSession::fail(const Error &error, bool mayRetry)
{
    if (isTransient(error.kind))
        m_booting.noteUnreachable();
    releaseWorker();
    if (m_jump) {
        m_jump->disconnect(this);
        m_jump.release()->deleteLater(); // we may be inside one of its signals
    }
    m_error = error;
    m_endpoint.withoutAgent = m_endpoint.withoutAgent && isTransient(error.kind);
    setState(mayRetry || isTransient(error.kind) ? TransportState::Lost : TransportState::Refused);
    endStreams(error);
}

void SshSession::setState(TransportState state)
{
    if (std::exchange(m_state, state) != state)
        emit stateChanged(state);
}

void SshSession::releaseWorker()
{
    if (!m_worker)
        return;
    m_control->stop();
    postFinalCall(m_worker, [worker = m_worker] { worker->deleteLater(); });
    m_worker = nullptr;
}

void SshSession::endStreams(const Error &error)
{
    const QHash<quint64, SshStream *> streams = std::exchange(m_streams, {});
    QList<QPointer<SshStream>> open;
    for (SshStream *stream : streams)
        open.append(stream);
    for (const QPointer<SshStream> &stream : open) {
        if (stream)
            stream->end(tl::unexpected(error));
    }
}
} // namespace Core
