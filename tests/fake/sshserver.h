// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayList>
#include <QProcessEnvironment>
#include <QTcpServer>

#include <atomic>
#include <memory>
#include <thread>
#include <vector>

// Behaviour that a real sshd cannot be configured for. Plain values, read by the serving threads.
struct SshServerBehaviour {
    QByteArray noise; // sent before the version line
    bool noiseOnly = false; // sends nothing after the noise
    bool keyboardInteractive = false; // asks "Password: " and "Token: "
    bool publicKeyOffered = false; // offers public key authentication, but refuses every key
    bool passwordOffered = true;
    bool publicKeyFirst = false; // accepts any key, then also requires the password
    QByteArray password = "right"; // if empty, no password is accepted
    QByteArray token = "123456";
    bool tokenShown = true; // the client echoes the token while it is typed
    QByteArray user; // if set, the only user who may log in with a password
    int authDelayMilliseconds = 0; // delay before each authentication reply
    bool neverAnswers = false; // ignores keyboard-interactive and channel requests
    bool stopsReading = false; // reads nothing after login, like a hung machine
    // Runs for each command, which it gets in SSH_ORIGINAL_COMMAND, like sshd's ForceCommand.
    // Empty: nothing is run.
    QString program;
    QProcessEnvironment environment;
    QByteArrayList output; // sent for any command if `program` is empty
    int pieceMilliseconds = 0; // delay between two pieces of `output`
    bool cut = false; // drops the connection after the last piece
    int exitStatus = 0;
    QByteArray version; // follows "SSH-2.0-"; libssh's default if empty
    QByteArray keyAlgorithms; // announced for logins; libssh's default if empty
};

// An SSH server on libssh's server side, on a loopback port that the system chooses, with a host
// key of its own. Each connection is served by a thread, in which its commands' processes live.
class SshServer : public QTcpServer
{
    Q_OBJECT
public:
    explicit SshServer(SshServerBehaviour behaviour = {}, QObject *parent = nullptr);
    ~SshServer() override;
    int port() const { return serverPort(); }
    QByteArray hostKeyLine() const { return m_hostKeyLine; } // "ssh-ed25519 AAAA..."
    int logins() const { return m_logins; }
    void hangUp(); // drops all connections without notice; synchronous

protected:
    void incomingConnection(qintptr fd) override;

private:
    struct Bind;
    const SshServerBehaviour m_behaviour;
    std::unique_ptr<Bind> m_bind;
    QByteArray m_hostKeyLine;
    std::atomic<bool> m_stop{false};
    std::atomic<int> m_logins{0};
    std::vector<std::thread> m_threads;
};
