// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/config/profilefile.h"
#include "core/session/sshaliases.h"
#include "core/transport/hostkeys.h"
#include "tests/fake/loginfixture.h"
#include "tests/fake/sshsite.h"
#include "tests/place.h"
#include "tests/testmain.h"

#include <QScopeGuard>
#include <QTcpServer>
#include <QTest>

using namespace Core;
using namespace LoginTests;
using namespace Qt::StringLiterals;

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
    void keyRefusedByAnOldServerComesWithAdvice_data();
    void keyRefusedByAnOldServerComesWithAdvice();
    void theAdviceCoversTheKeysOfTheAgent();
    void aNewerServerNamesItsKeyTypesItself();
    void anUnannouncedRestrictionIsNamedAsACause();
    void oldServerConnectsWithOldAlgorithms();
    void theSshConfigurationAllowsTheAlgorithmsThatItNames_data();
    void theSshConfigurationAllowsTheAlgorithmsThatItNames();
    void binomectlNamesItsOptionAndAddsOldServersWithIt();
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

void TstOldServers::keyRefusedByAnOldServerComesWithAdvice_data()
{
    QTest::addColumn<QString>("type");
    QTest::addColumn<bool>("legacy");
    QTest::addColumn<bool>("asksForPassword");
    QTest::addColumn<QString>("ending");
    const QString wrongType = u"not accept Ed25519 keys. Use an authorized key of one of these "
                              "types: ECDSA, RSA"_s;
    const QString legacyToo = u". RSA also requires legacy algorithms for this machine"_s;
    const QString rsa = u"ECDSA, RSA. For an RSA key, allow legacy algorithms for this machine"_s;
    QTest::newRow("RSA") << u"rsa"_s << false << false << rsa;
    QTest::newRow("RSA, and no password is given") << u"rsa"_s << false << true << rsa;
    QTest::newRow("Ed25519") << u"ed25519"_s << false << false << QString(wrongType + legacyToo);
    QTest::newRow("Ed25519 with legacy algorithms") << u"ed25519"_s << true << false << wrongType;
    QTest::newRow("ECDSA") << u"ecdsa"_s << false << false << u"(PubkeyAcceptedAlgorithms)"_s;
}

// Debian 7 has an ECDSA host key, so that the key exchange passes and only the login fails.
void TstOldServers::keyRefusedByAnOldServerComesWithAdvice()
{
    QFETCH(QString, type);
    QFETCH(bool, legacy);
    QFETCH(bool, asksForPassword);
    QFETCH(QString, ending);
    OpenSshServer keys;
    QVERIFY(keys.makeKey(u"key"_s, type, type == u"rsa" ? 2048 : 0));
    SshServer server(
        {.publicKeyOffered = true, .passwordOffered = asksForPassword, .version = "OpenSSH_6.0p1"});
    trust(server);
    SshEndpoint endpoint = endpointOf(server);
    endpoint.identityFile = keys.path(u"key"_s);
    endpoint.legacyAlgorithms = legacy;
    m_answers = {std::nullopt};
    connectTo(endpoint);
    QCOMPARE(errorKind(), asksForPassword ? ErrorKind::Cancelled : ErrorKind::AuthRefused);
    QVERIFY2(errorText().endsWith(ending), qPrintable(errorText()));
}

void TstOldServers::theAdviceCoversTheKeysOfTheAgent()
{
    OpenSshServer keys;
    QVERIFY(keys.makeKey(u"key"_s, u"ed25519"_s));
    QProcess agent;
    agent.start(u"ssh-agent"_s, {u"-D"_s, u"-a"_s, keys.path(u"agent"_s)});
    const auto stop = qScopeGuard([&agent] {
        agent.kill();
        agent.waitForFinished();
    });
    QTRY_VERIFY_WITH_TIMEOUT(QFile::exists(keys.path(u"agent"_s)), deadline);
    qputenv("SSH_AUTH_SOCK", QFile::encodeName(keys.path(u"agent"_s)));
    QTRY_VERIFY_WITH_TIMEOUT(SshSite::run(u"ssh-add"_s, {keys.path(u"key"_s)}), deadline);
    SshServer server(
        {.publicKeyOffered = true, .passwordOffered = false, .version = "OpenSSH_6.0p1"});
    trust(server);
    connectTo(endpointOf(server));
    QVERIFY2(errorText().contains(u"not accept Ed25519 keys"), qPrintable(errorText()));
}

void TstOldServers::aNewerServerNamesItsKeyTypesItself()
{
    OpenSshServer keys;
    QVERIFY(keys.makeKey(u"key"_s, u"ed25519"_s));
    SshServer server({.publicKeyOffered = true,
                      .passwordOffered = false,
                      .keyAlgorithms = "ecdsa-sha2-nistp256,rsa-sha2-512"});
    trust(server);
    SshEndpoint endpoint = endpointOf(server);
    endpoint.identityFile = keys.path(u"key"_s);
    connectTo(endpoint);
    QVERIFY2(errorText().endsWith(u"one of these types: ECDSA, RSA"), qPrintable(errorText()));
}

// Debian 12's sshd announces every type that it knows, whatever its configuration says.
void TstOldServers::anUnannouncedRestrictionIsNamedAsACause()
{
    OpenSshServer server;
    QVERIFY(server.start({u"PubkeyAcceptedAlgorithms ecdsa-sha2-nistp256"_s}));
    connectTo(endpointOf(server));
    QCOMPARE(errorKind(), ErrorKind::AuthRefused);
    QVERIFY2(errorText().endsWith(u"types: ECDSA")
                 || errorText().endsWith(u"allows its type (PubkeyAcceptedAlgorithms)"),
             qPrintable(errorText()));
}

void TstOldServers::theSshConfigurationAllowsTheAlgorithmsThatItNames_data()
{
    QTest::addColumn<QString>("options");
    QTest::addColumn<bool>("connects");
    const QString rsa = u" HostKeyAlgorithms +ssh-rsa\n PubkeyAcceptedAlgorithms +ssh-rsa\n"_s;
    const QString kex = u" KexAlgorithms +diffie-hellman-group14-sha1\n"_s;
    QTest::newRow("all") << QString(rsa + kex + u" Ciphers +aes128-cbc\n"_s) << true;
    QTest::newRow("not the cipher") << QString(rsa + kex) << false;
    QTest::newRow("none") << QString() << false;
}

void TstOldServers::theSshConfigurationAllowsTheAlgorithmsThatItNames()
{
    QFETCH(QString, options);
    QFETCH(bool, connects);
    OpenSshServer server;
    QVERIFY(server.start(oldOptions(), u"rsa"_s, 1024));
    QVERIFY(server.makeKey(u"rsa_key"_s, u"rsa"_s, 1024));
    QVERIFY(server.authorise(u"rsa_key.pub"_s));
    const SshSite site;
    QVERIFY(site.configure(
        u"Host old\n HostName 127.0.0.1\n Port %1\n IdentityFile %2\n"_s.arg(server.port())
            .arg(server.path(u"rsa_key"_s))
        + options));
    server.trustHostKey(SshSite::homePath(u"known_hosts"_s));
    QCOMPARE(site.runSsh({u"old"_s, u"echo in"_s}) == "in", connects);
    connectTo(enteredEndpoint(
        {.name = NodeName(u"old"_s), .address = u"old"_s, .user = OpenSshServer::user()}));
    QCOMPARE(m_session->state() == TransportState::Ready, connects);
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

// The two servers are one sshd, which is in no cluster and has another host name at each address.
void TstOldServers::binomectlNamesItsOptionAndAddsOldServersWithIt()
{
    const QString uname = m_folder->filePath(u"uname"_s);
    QVERIFY(fill(uname, "#!/bin/sh\nset -- $SSH_CONNECTION\necho n${3##*.}\n"));
    QVERIFY(QFile::setPermissions(uname, QFile::ReadOwner | QFile::ExeOwner));
    const QString sudo = m_folder->filePath(u"sudo"_s);
    QVERIFY(fill(sudo, "#!/bin/sh\nshift\nexec \"$@\"\n"));
    QVERIFY(QFile::setPermissions(sudo, QFile::ReadOwner | QFile::ExeOwner));
    OpenSshServer server;
    QVERIFY(server.start(oldOptions()
                             << u"ListenAddress 127.0.0.2"_s
                             << u"SetEnv SHLVL=2 PATH=%1:/usr/bin:/bin"_s.arg(m_folder->path()),
                         u"rsa"_s, 1024));
    const HostKey key{QByteArray::fromBase64(server.hostKeyLine().section(u' ', 1).toLatin1())};
    QStringList arguments{u"cluster"_s, u"old"_s, u"add"_s};
    for (const QString &host : {u"127.0.0.1"_s, u"127.0.0.2"_s})
        arguments << u"%1@%2:%3"_s.arg(OpenSshServer::user(), host).arg(server.port());
    arguments << u"--identity"_s << server.identity() << u"--host-key"_s << key.sha256()
              << u"--lang=en"_s;
    QProcess program;
    program.start(Testing::program("binomectl"), arguments);
    QVERIFY(program.waitForFinished(deadline));
    QCOMPARE(program.exitCode(), 77);
    QCOMPARE(program.readAllStandardError(),
             "binomectl: 127.0.0.1 offers only legacy SSH algorithms. To connect anyway, allow "
             "legacy algorithms for this machine\n"
             "binomectl: To allow legacy algorithms, add --legacy-algorithms\n");

    program.start(Testing::program("binomectl"), arguments << u"--legacy-algorithms"_s);
    QVERIFY(program.waitForFinished(deadline));
    QVERIFY2(program.exitCode() == 0, program.readAllStandardError().constData());
    const Expected<LoadedProfile> saved = loadProfile(profilePath(u"old"_s));
    QVERIFY(saved);
    QCOMPARE(std::ranges::count(saved->profile.machines, true, &ProfileMachine::legacyAlgorithms),
             2);
}

BINOME_TEST(TstOldServers)
#include "tst_oldservers.moc"
