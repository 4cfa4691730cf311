// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/transport/sshsession.h"
#include "tests/fake/opensshserver.h"
#include "tests/fake/sshserver.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

namespace LoginTests
{
using namespace Core;

inline constexpr int deadline = 30'000;

inline bool fill(const QString &path, const QByteArray &text)
{
    QFile file(path);
    return file.open(QIODevice::WriteOnly) && file.write(text) == text.size();
}

// Each test makes one connection to its own server, and answers the prompts from a script.
class LoginFixture : public QObject
{
    Q_OBJECT
private slots:
    void init()
    {
        qunsetenv("SSH_AUTH_SOCK"); // ignore the developer's agent
        m_folder = std::make_unique<QTemporaryDir>();
        qputenv("HOME", QFile::encodeName(m_folder->path())); // no default keys either
        m_knownHosts = m_folder->filePath(QStringLiteral("known_hosts"));
        m_trust = true;
        m_answers.clear();
        m_hostKeys.clear();
        m_secrets.clear();
    }
    void cleanup() { m_session.reset(); }

protected:
    SshEndpoint endpointOf(const SshServer &server) const
    {
        SshEndpoint endpoint;
        endpoint.machine = NodeName(QStringLiteral("node1"));
        endpoint.host = QStringLiteral("127.0.0.1");
        endpoint.port = server.port();
        endpoint.knownHostsFile = m_knownHosts;
        return endpoint;
    }

    SshEndpoint endpointOf(const OpenSshServer &server) const
    {
        SshEndpoint endpoint;
        endpoint.machine = NodeName(QStringLiteral("node1"));
        endpoint.host = server.host();
        endpoint.port = server.port();
        endpoint.user = OpenSshServer::user();
        endpoint.identityFile = server.identity();
        endpoint.knownHostsFile = m_knownHosts;
        server.trustHostKey(m_knownHosts);
        return endpoint;
    }

    void trust(const SshServer &server) const
    {
        const QString line = QStringLiteral("[127.0.0.1]:%1 ").arg(server.port());
        QVERIFY(fill(m_knownHosts, line.toLatin1() + server.hostKeyLine() + '\n'));
    }

    // Answers every prompt as the test specifies. Returns once the connection succeeds or fails.
    void connectTo(const SshEndpoint &endpoint)
    {
        m_session = std::make_unique<SshSession>(endpoint);
        connect(m_session.get(), &SshSession::hostKeyAsked, this,
                [this](const HostKeyQuestion &asked) {
                    m_hostKeys.append(asked);
                    m_session->answerHostKey(asked.id, m_trust);
                });
        connect(
            m_session.get(), &SshSession::secretAsked, this, [this](const SecretQuestion &asked) {
                m_secrets.append(asked);
                if (!m_answers.isEmpty())
                    m_session->answerSecret(
                        asked.id, m_answers.size() > 1 ? m_answers.takeFirst() : m_answers.first());
            });
        m_session->open();
        QTRY_VERIFY_WITH_TIMEOUT(
            m_session->state() == TransportState::Ready || m_session->lastError(), deadline);
        if (m_session->lastError())
            qInfo("%s [%s]", qPrintable(errorText()), qPrintable(m_session->lastError()->detail));
    }

    ErrorKind errorKind() const { return m_session->lastError()->kind; }
    QString errorText() const { return rendered(m_session->lastError()->what); }

    std::unique_ptr<QTemporaryDir> m_folder;
    QString m_knownHosts;
    std::unique_ptr<SshSession> m_session;
    bool m_trust = true;
    QList<std::optional<QString>> m_answers; // for secret prompts, in order; the last is reused
    QList<HostKeyQuestion> m_hostKeys; // prompts received
    QList<SecretQuestion> m_secrets; // prompts received
};
} // namespace LoginTests
