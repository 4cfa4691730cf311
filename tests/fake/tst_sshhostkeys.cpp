// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/hostkeys.h"
#include "tests/fake/loginfixture.h"
#include "tests/testmain.h"

#include <QFile>
#include <QTest>

using namespace Core;
using namespace LoginTests;

namespace
{
QByteArray contents(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}
} // namespace

// Host key verification.
class TstSshHostKeys : public LoginFixture
{
    Q_OBJECT
private slots:
    void knownHostNeedsNoPrompt();
    void anUnknownHostKeyIsConfirmedAndRemembered();
    void anAcceptedKeyThatCannotBeStoredIsConfirmedAgain();
    void declinedHostKeyIsNotRemembered();
    void changedHostKeyFailsWithoutAPrompt();
    void aConfirmedFingerprintReplacesAndRevokesTheOldKey();
    void otherRecordedKeyTypeStopsTheLogin();
    void brokenKnownHostsStopsTheLogin();
    void recordedKeyTypeIsPreferred();
};

void TstSshHostKeys::knownHostNeedsNoPrompt()
{
    SshServer server;
    trust(server);
    m_answers = decltype(m_answers){QStringLiteral("right")};
    connectTo(endpointOf(server));
    QCOMPARE(m_session->state(), TransportState::Ready);
    QCOMPARE(m_hostKeys.size(), 0);
}

void TstSshHostKeys::anUnknownHostKeyIsConfirmedAndRemembered()
{
    SshServer server;
    m_answers = decltype(m_answers){QStringLiteral("right")};
    connectTo(endpointOf(server));
    QCOMPARE(m_session->state(), TransportState::Ready);
    QCOMPARE(m_hostKeys.size(), 1);
    const HostKey key{QByteArray::fromBase64(server.hostKeyLine().split(' ').at(1))};
    QCOMPARE(m_hostKeys.first().sha256, key.sha256());
    QCOMPARE(m_hostKeys.first().keyType, QStringLiteral("ssh-ed25519"));
    QCOMPARE(m_hostKeys.first().machine, NodeName(QStringLiteral("node1")));
    connectTo(endpointOf(server));
    QCOMPARE(m_session->state(), TransportState::Ready);
    QCOMPARE(m_hostKeys.size(), 1);
}

void TstSshHostKeys::anAcceptedKeyThatCannotBeStoredIsConfirmedAgain()
{
    SshServer server;
    const QString plainFile = m_knownHosts;
    QVERIFY(fill(plainFile, "\n"));
    m_knownHosts += QStringLiteral("/unwritable");
    const SshEndpoint endpoint = endpointOf(server);
    m_knownHosts = plainFile;
    m_answers = decltype(m_answers){QStringLiteral("right")};
    for (const int questions : {1, 2}) {
        connectTo(endpoint);
        QCOMPARE(m_session->state(), TransportState::Ready);
        QCOMPARE(m_hostKeys.size(), questions);
    }
}

void TstSshHostKeys::declinedHostKeyIsNotRemembered()
{
    SshServer server;
    m_trust = false;
    connectTo(endpointOf(server));
    QCOMPARE(m_session->state(), TransportState::Refused);
    QCOMPARE(errorKind(), ErrorKind::HostKeyChanged);
    QCOMPARE(contents(m_knownHosts), QByteArray());
    QCOMPARE(m_secrets.size(), 0);
}

void TstSshHostKeys::changedHostKeyFailsWithoutAPrompt()
{
    SshServer server;
    SshServer before;
    const QByteArray line
        = "[127.0.0.1]:" + QByteArray::number(server.port()) + ' ' + before.hostKeyLine() + '\n';
    QVERIFY(fill(m_knownHosts, line));
    connectTo(endpointOf(server));
    QCOMPARE(m_session->state(), TransportState::Refused);
    QCOMPARE(errorKind(), ErrorKind::HostKeyChanged);
    QCOMPARE(m_hostKeys.size(), 0);
    QCOMPARE(m_secrets.size(), 0);
    QCOMPARE(contents(m_knownHosts), line);
    for (const SshServer *one : {&server, &before}) {
        const HostKey key{QByteArray::fromBase64(one->hostKeyLine().split(' ').at(1))};
        QVERIFY2(errorText().contains(key.sha256()), qPrintable(errorText()));
    }
    QVERIFY2(errorText().contains(m_knownHosts), qPrintable(errorText())); // the file to fix
}

void TstSshHostKeys::aConfirmedFingerprintReplacesAndRevokesTheOldKey()
{
    SshServer server;
    SshServer before;
    const auto fingerprintOf = [](const SshServer &one) {
        return HostKey{QByteArray::fromBase64(one.hostKeyLine().split(' ').at(1))}.sha256();
    };
    const QByteArray host = "[127.0.0.1]:" + QByteArray::number(server.port()) + ' ';
    const QByteArray old = host + before.hostKeyLine() + '\n';
    const auto isAccepted = [&](const QStringList &confirmed) {
        SshEndpoint endpoint = endpointOf(server);
        endpoint.confirmedHostKeys = confirmed;
        m_answers = decltype(m_answers){QStringLiteral("right")};
        connectTo(endpoint);
        return m_session->state() == TransportState::Ready;
    };
    QVERIFY(fill(m_knownHosts, old));
    QVERIFY(!isAccepted({fingerprintOf(before)}));
    QCOMPARE(contents(m_knownHosts), old);
    QVERIFY(isAccepted({fingerprintOf(server)}));
    QVERIFY(contents(m_knownHosts).contains("@revoked " + old));
    QVERIFY(isAccepted({}));

    // Neither the old system nor the other node can take the place of the new one.
    const QByteArray own = server.hostKeyLine() + '\n';
    for (const QByteArray &line : QByteArrayList{"@revoked " + host + own, "node2 " + own}) {
        QVERIFY(fill(m_knownHosts, old + line));
        QVERIFY2(!isAccepted({fingerprintOf(server)}), line.constData());
    }
    QCOMPARE(m_hostKeys.size(), 0);
}

void TstSshHostKeys::otherRecordedKeyTypeStopsTheLogin()
{
    OpenSshServer server;
    QVERIFY(server.start());
    QVERIFY(server.makeKey(QStringLiteral("other"), QStringLiteral("ecdsa")));
    const SshEndpoint endpoint = endpointOf(server);
    const QByteArrayList words = contents(server.path(QStringLiteral("other.pub"))).split(' ');
    QVERIFY(fill(m_knownHosts,
                 "[127.0.0.1]:" + QByteArray::number(server.port()) + ' ' + words[0] + ' '
                     + words[1] + '\n'));
    connectTo(endpoint);
    QCOMPARE(m_session->state(), TransportState::Refused);
    QCOMPARE(errorKind(), ErrorKind::HostKeyChanged);
    QCOMPARE(m_hostKeys.size(), 0);
}

void TstSshHostKeys::brokenKnownHostsStopsTheLogin()
{
    SshServer server;
    QVERIFY(fill(m_knownHosts, "node9 ssh-ed25519 ~~~~\n"));
    connectTo(endpointOf(server));
    QCOMPARE(m_session->state(), TransportState::Refused);
    QCOMPARE(errorKind(), ErrorKind::Storage);
    QCOMPARE(m_hostKeys.size(), 0);
}

void TstSshHostKeys::recordedKeyTypeIsPreferred()
{
    // The server has an ed25519 key, which is normally preferred, and the recorded ecdsa key.
    OpenSshServer server;
    QVERIFY(server.makeKey(QStringLiteral("other"), QStringLiteral("ecdsa")));
    QVERIFY(server.start({QStringLiteral("HostKey ") + server.path(QStringLiteral("other"))}));
    const SshEndpoint endpoint = endpointOf(server);
    const QByteArrayList words = contents(server.path(QStringLiteral("other.pub"))).split(' ');
    QVERIFY(fill(m_knownHosts,
                 "[127.0.0.1]:" + QByteArray::number(server.port()) + ' ' + words[0] + ' '
                     + words[1] + '\n'));
    connectTo(endpoint);
    QCOMPARE(m_session->state(), TransportState::Ready);
}

BINOME_TEST(TstSshHostKeys)
#include "tst_sshhostkeys.moc"
