// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/transport/questions.h"
#include "core/transport/sshcontrol.h"
#include "core/transport/sshjobs.h"

#include <QElapsedTimer>
#include <QHostInfo>
#include <QSocketNotifier>
#include <QTimer>

#include <atomic>

namespace Core
{
class SshProxy;

// Numbers that the owner reads while the worker runs.
struct SshTraffic {
    std::atomic<qint64> received{0};
    std::atomic<qint64> sent{0};
    std::atomic<bool> told{false}; // that received grew, and nothing else: it is on its way
    std::atomic<qint64> untaken{0}; // bytes of output on their way to the owner
    static constexpr qint64 mostUntaken = 8 * 1024 * 1024; // then the machines wait
};

// One connection, made once: the libssh session and its channels. Lives in its own thread, where
// every function but the constructor is called; it may block there until ready() and never after.
class SshWorker : public QObject
{
    Q_OBJECT
public:
    SshWorker(SshEndpoint endpoint, std::shared_ptr<SshControl> control,
              std::shared_ptr<SshTraffic> traffic);
    ~SshWorker() override;

    // How the blocking part of a login asks a person: blocks until the answer, for as long as it
    // takes. Not trusted, and no secret, also when the connection is closed. Wipe the secret.
    bool trusts(HostKeyQuestion question);
    std::optional<QByteArray> secret(SecretQuestion question); // UTF-8; none: given up
    bool stopped() const { return m_control->stopped(); } // the owner closed the connection

    void connectDirect(); // through the ProxyCommand if there is one, else by TCP
    void connectOver(const std::shared_ptr<OwnedSocket> &socket); // a way that a jump host opened

    void order(const std::function<void(SshJobs &jobs)> &what);
    // Everything that is ready now, then what it brought. Called after each arrival and each
    // order, and when the owner took much of what it was told.
    void pump();
    // By its jobs, also from inside a call: there is something to send; one ended.
    void pumpSoon();
    void end(quint64 id, const Expected<int> &exitCode);

signals:
    void hostKeyAsked(const Core::HostKeyQuestion &question);
    void secretAsked(const Core::SecretQuestion &question);
    void answered();
    void agentInTheWay(); // failed() follows: a connection without it may not
    void ready();
    void failed(const Core::Error &error); // never connected, or the link is lost; nothing follows
    // Everything at once, since each signal wakes the other thread. grew: bytes came in.
    void told(const QList<Core::SshNews> &news, bool grew);
    void ended(quint64 id, const Core::Expected<int> &exitCode);
    void tunnelled(quint64 id, std::shared_ptr<Core::OwnedSocket> socket);

private slots:
    void takeLookup(const QHostInfo &info);

private:
    void connectByProxy(const QString &command);
    void dial(const QList<QHostAddress> &addresses);
    void establish(OwnedSocket socket);
    void goLive(SshHandle session);
    void hangUp();
    void lose(const Error &error);

    bool isGone() const;
    void tell();
    void awaitOwner();
    void keepAlive();

    SshEndpoint m_endpoint;
    std::shared_ptr<SshControl> m_control;
    std::shared_ptr<SshTraffic> m_traffic;
    std::optional<int> m_lookup; // under way
    std::unique_ptr<SshProxy> m_proxy;
    SshHandle m_session;
    ssh_event m_event = nullptr;
    std::unique_ptr<QSocketNotifier> m_readable;
    std::unique_ptr<QSocketNotifier> m_writable;
    std::unique_ptr<SshJobs> m_jobs; // while there is a session
    ssh_counter_struct m_bytes{};
    ssh_counter_struct m_packets{};
    QTimer m_keepalive;
    QElapsedTimer m_silent; // since the last byte that came in
    bool m_pumping = false;
    bool m_waiting = false; // for the owner to take what it was told
};
} // namespace Core
