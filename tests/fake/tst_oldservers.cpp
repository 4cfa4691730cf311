// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/fake/loginfixture.h"
#include "tests/testmain.h"

#include <QTcpServer>
#include <QTest>

using namespace Core;
using namespace LoginTests;

namespace
{
// Makes a newer sshd offer the best that OpenSSH 6.0 with an RSA key does.
QStringList oldOptions()
{
    // sshd announces SHA-2 signatures whatever it accepts, so they stay allowed for user keys.
    return {QStringLiteral("HostKeyAlgorithms ssh-rsa"),
            QStringLiteral("KexAlgorithms diffie-hellman-group14-sha1"),
            QStringLiteral("Ciphers aes128-cbc"), QStringLiteral("MACs hmac-sha1"),
            QStringLiteral("RequiredRSASize 1024")};
}

QByteArray encodedSshLength(qsizetype size)
{
    const auto number = static_cast<quint32>(size);
    return QByteArray::fromHex(QByteArray::number(number, 16).rightJustified(8, '0'));
}

// SSH_MSG_KEXINIT of an old server, in a packet without encryption (RFC 4253, 6 and 7.1).
QByteArray oldOffer()
{
    QByteArray payload = '\x14' + QByteArray(16, 'c');
    for (const QByteArray &names :
         {QByteArray("diffie-hellman-group1-sha1"), QByteArray("ssh-dss"), QByteArray("3des-cbc"),
          QByteArray("3des-cbc"), QByteArray("hmac-md5"), QByteArray("hmac-md5"),
          QByteArray("none"), QByteArray("none"), QByteArray(), QByteArray()})
        payload += encodedSshLength(names.size()) + names;
    payload += QByteArray(5, '\0');
    const qsizetype padding = 4 + (8 - (payload.size() + 9) % 8) % 8;
    return encodedSshLength(1 + payload.size() + padding) + char(padding) + payload
        + QByteArray(padding, '\0');
}
} // namespace

// Servers that support only old algorithms.
class TstOldServers : public LoginFixture
{
    Q_OBJECT
private slots:
    void oldServerIsRefusedWithAdvice();
    void oldServerWithEarlyOfferIsRefusedWithAdvice();
    void keyRefusedByAnOldServerComesWithAdvice();
    void oldServerConnectsWithOldAlgorithms();
};

void TstOldServers::oldServerIsRefusedWithAdvice()
{
    OpenSshServer server;
    QVERIFY(server.start(oldOptions(), QStringLiteral("rsa"), 1024));
    connectTo(endpointOf(server));
    QCOMPARE(m_session->state(), TransportState::Refused);
    QCOMPARE(errorKind(), ErrorKind::Refused);
    QVERIFY2(errorText().contains(QLatin1String("allow legacy algorithms")),
             qPrintable(errorText()));
}

// This happens when the client is slow: the library then reports a closed socket instead of the
// algorithm mismatch.
void TstOldServers::oldServerWithEarlyOfferIsRefusedWithAdvice()
{
    QTcpServer server;
    QVERIFY(server.listen(QHostAddress::LocalHost));
    connect(&server, &QTcpServer::newConnection, this, [&server] {
        server.nextPendingConnection()->write("SSH-2.0-OpenSSH_4.3\r\n" + oldOffer());
    });
    SshEndpoint endpoint;
    endpoint.host = QStringLiteral("127.0.0.1");
    endpoint.port = server.serverPort();
    endpoint.knownHostsFile = m_knownHosts;
    connectTo(endpoint);
    QCOMPARE(m_session->state(), TransportState::Refused);
    QVERIFY2(errorText().contains(QLatin1String("allow legacy algorithms")),
             qPrintable(errorText()));
}

// Debian 7 has an ECDSA host key, so that the key exchange passes and only the RSA login fails.
void TstOldServers::keyRefusedByAnOldServerComesWithAdvice()
{
    OpenSshServer keys;
    QVERIFY(keys.makeKey(QStringLiteral("rsa_key"), QStringLiteral("rsa"), 2048));
    SshServer server(
        {.publicKeyOffered = true, .passwordOffered = false, .version = "OpenSSH_6.0p1"});
    trust(server);
    SshEndpoint endpoint = endpointOf(server);
    endpoint.identityFile = keys.path(QStringLiteral("rsa_key"));
    connectTo(endpoint);
    QCOMPARE(errorKind(), ErrorKind::AuthRefused);
    QVERIFY2(errorText().contains(QLatin1String("Allow legacy algorithms")),
             qPrintable(errorText()));
}

void TstOldServers::oldServerConnectsWithOldAlgorithms()
{
    OpenSshServer server;
    QVERIFY(server.start(oldOptions(), QStringLiteral("rsa"), 1024));
    QVERIFY(server.makeKey(QStringLiteral("rsa_key"), QStringLiteral("rsa"), 1024));
    QVERIFY(server.authorise(QStringLiteral("rsa_key.pub")));
    SshEndpoint endpoint = endpointOf(server);
    endpoint.identityFile = server.path(QStringLiteral("rsa_key"));
    endpoint.legacyAlgorithms = true;
    connectTo(endpoint);
    QVERIFY2(m_session->state() == TransportState::Ready, server.log().constData());
    const auto future = m_session->run({QStringLiteral("echo"), {QStringLiteral("hello")}});
    QTRY_VERIFY_WITH_TIMEOUT(future.isFinished(), deadline);
    QVERIFY(future.result());
    QCOMPARE(future.result()->out, QByteArray("hello\n"));
}

BINOME_TEST(TstOldServers)
#include "tst_oldservers.moc"
