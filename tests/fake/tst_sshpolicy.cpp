// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/config/safefile.h"
#include "core/session/endpoints.h"
#include "core/transport/revokedkeys.h"
#include "core/transport/sshlibrary.h"
#include "tests/fake/loginfixture.h"
#include "tests/fake/sshsite.h"
#include "tests/testmain.h"

#include <QCryptographicHash>
#include <QDataStream>
#include <QLocalServer>
#include <QLocalSocket>
#include <QRandomGenerator>
#include <QTest>
#include <QtEndian>

using namespace Core;
using namespace LoginTests;
using namespace Qt::StringLiterals;

namespace
{
const QString aliasEntry
    = u"Host lyon\n HostName 127.0.0.1\n Port @node.port\n IdentityFile @node.key\n"_s;

QByteArray sshString(const QByteArray &bytes)
{
    QByteArray length(4, '\0');
    qToBigEndian(quint32(bytes.size()), length.data());
    return length + bytes;
}

constexpr auto fidoKeyType = "sk-ssh-ed25519@openssh.com";

QByteArray opensslOutput(const QStringList &arguments)
{
    QProcess openssl;
    openssl.start(u"openssl"_s, arguments);
    openssl.waitForFinished();
    return openssl.readAllStandardOutput();
}

// Signs as a FIDO token does (PROTOCOL.u2f). `token` is the file of an Ed25519 key.
QByteArray fidoSignature(const QString &token, const QByteArray &challenge)
{
    const auto digestOf = [](const QByteArray &bytes) {
        return QCryptographicHash::hash(bytes, QCryptographicHash::Sha256);
    };
    const QByteArray presenceAndCounter = QByteArray::fromHex("0100000001");
    const QString input = token + u".input"_s;
    if (!fill(input, digestOf("ssh:") + presenceAndCounter + digestOf(challenge)))
        return {};
    const QByteArray signature = opensslOutput(
        {u"pkeyutl"_s, u"-sign"_s, u"-rawin"_s, u"-inkey"_s, token, u"-in"_s, input});
    return sshString(fidoKeyType) + sshString(signature) + presenceAndCounter;
}

// The reply of an SSH agent that holds only this certificate.
QByteArray fidoAgentReply(const QByteArray &request, const QByteArray &certificate,
                          const QString &token)
{
    constexpr char listRequest = 11;
    constexpr char signResponse = 14;
    if (request.startsWith(listRequest))
        return QByteArray::fromHex("0c00000001") + sshString(certificate) + sshString({});
    // The request has its type, the certificate, the challenge and four bytes of flags.
    const QByteArray challenge = request.mid(1 + sshString(certificate).size() + 4).chopped(4);
    return QByteArray(1, signResponse) + sshString(fidoSignature(token, challenge));
}

void serveFidoAgent(QLocalServer &agent, const QByteArray &certificate, const QString &token)
{
    QObject::connect(&agent, &QLocalServer::newConnection, &agent, [&agent, certificate, token] {
        QLocalSocket *client = agent.nextPendingConnection();
        QObject::connect(client, &QLocalSocket::readyRead, client, [client, certificate, token] {
            QDataStream stream(client); // frames a byte array as the agent protocol does
            QByteArray request;
            stream.startTransaction();
            stream >> request;
            if (stream.commitTransaction())
                stream << fidoAgentReply(request, certificate, token);
        });
    });
}
} // namespace

// Policies that OpenSSH also implements are compared with the behaviour of its client.
class TstSshPolicy : public LoginFixture
{
    Q_OBJECT
    ProfileMachine machineAt(const QString &name, const QString &address,
                             const QString &aliasAddress)
    {
        return {.name = NodeName(name),
                .address = address,
                .port = m_site.node().port(),
                .user = OpenSshServer::user(),
                .sshAlias = u"lyon"_s,
                .sshAliasAddress = aliasAddress};
    }
    bool connectsToFirstMachine(const QList<ProfileMachine> &machines)
    {
        connectTo(Core::endpointOf(machines.first(), {.machines = machines}));
        return m_session->state() == TransportState::Ready;
    }
    SshSite m_site;

private slots:
    void initTestCase() { QVERIFY(m_site.start()); }

    void revokedKeysMatchOpenSsh_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<bool>("asKrl");
        const QString key = m_site.node().hostKeyLine().trimmed();
        const QString other = m_site.gate().hostKeyLine().trimmed();
        QTest::newRow("listed") << u"# keys\n%1\n%2 comment\n"_s.arg(other, key) << false;
        QTest::newRow("not listed") << other << false;
        QTest::newRow("missing file") << QString() << false;
        QTest::newRow("not listed in a KRL") << u"sha256: %1\nkey: %1"_s.arg(other) << true;
        for (const QString &kind : {u"key"_s, u"sha1"_s, u"sha256"_s})
            QTest::newRow(qPrintable(kind)) << u"%1: %2\n%1: %3"_s.arg(kind, other, key) << true;
    }
    void revokedKeysMatchOpenSsh()
    {
        QFETCH(QString, text);
        QFETCH(bool, asKrl);
        const QString list = m_folder->filePath(u"list"_s);
        const QString file = asKrl ? m_folder->filePath(u"krl"_s) : list;
        QVERIFY(text.isEmpty() || fill(list, text.toLatin1() + '\n'));
        QVERIFY(!asKrl || SshSite::run(u"ssh-keygen"_s, {u"-q"_s, u"-k"_s, u"-f"_s, file, list}));
        QVERIFY(m_site.configure(aliasEntry + u" RevokedHostKeys %1\n"_s.arg(file)));
        const bool sshLogsIn = m_site.runSsh({u"lyon"_s, u"echo $MACHINE"_s}) == "node";
        QCOMPARE(sshLogsIn, QByteArrayView(QTest::currentDataTag()).startsWith("not listed"));
        QCOMPARE(connectsToFirstMachine({machineAt(u"a"_s, u"127.0.0.1"_s, {})}), sshLogsIn);
        QVERIFY(m_hostKeys.isEmpty());

        const QByteArray content = readSmallFile(file).value_or(QByteArray());
        const HostKey unlisted{sshString("ssh-ed25519") + sshString(QByteArray(32, 'x'))};
        QRandomGenerator random(20'261'231);
        for (int round = 0; round < 500 && !content.isEmpty(); ++round) {
            QByteArray damaged = content.left(random.bounded(1, int(content.size()) + 1));
            damaged[random.bounded(int(damaged.size()))] = char(random.bounded(256));
            QVERIFY(!isKeyRevoked(damaged, unlisted).value_or(false));
        }
    }

    // Nothing listens on 127.0.0.9 or 127.0.0.8.
    void aChangedAliasAddressAppliesOnlyToItsOwnMachine()
    {
        QVERIFY(m_site.configure(aliasEntry));
        const QString old = u"127.0.0.9"_s;
        const ProfileMachine owner = machineAt(u"a"_s, old, old);
        const ProfileMachine borrower = machineAt(u"b"_s, u"127.0.0.8"_s, old);
        QVERIFY(connectsToFirstMachine({owner, borrower}));
        QVERIFY(!connectsToFirstMachine({borrower, owner}));
        QVERIFY(!connectsToFirstMachine({owner, machineAt(u"b"_s, u"127.0.0.1"_s, old)}));
        // Profiles as version 0.1.0 stored them.
        QVERIFY(
            !connectsToFirstMachine({machineAt(u"b"_s, old, {}), {.name = NodeName(u"lyon"_s)}}));
        QVERIFY(connectsToFirstMachine({machineAt(u"a"_s, old, {})}));
        QVERIFY(!connectsToFirstMachine(
            {machineAt(u"a"_s, old, {}), machineAt(u"b"_s, u"127.0.0.8"_s, {})}));
    }

    void aPostQuantumServerIsNotReportedAsLegacy()
    {
        OpenSshServer server;
        QVERIFY(server.start({u"KexAlgorithms sntrup761x25519-sha512@openssh.com"_s}));
        connectTo(endpointOf(server));
        if (ssh_version(SSH_VERSION_INT(0, 12, 0)))
            QCOMPARE(m_session->state(), TransportState::Ready);
        else
            QVERIFY2(errorText().contains(u"too new"), qPrintable(errorText()));
    }

    void aFidoKeyFileNeedsTheAgent()
    {
        const QByteArray publicKey
            = sshString(fidoKeyType) + sshString(QByteArray(32, 'x')) + sshString("ssh:");
        const QByteArray key = QByteArray("openssh-key-v1", 15) + sshString("none")
            + sshString("none") + sshString({}) + QByteArray("\0\0\0\1", 4) + sshString(publicKey);
        SshEndpoint endpoint = endpointOf(m_site.node());
        endpoint.identityFile = m_folder->filePath(u"id_sk"_s);
        QVERIFY(fill(endpoint.identityFile,
                     "-----BEGIN OPENSSH PRIVATE KEY-----\n" + key.toBase64()
                         + "\n-----END OPENSSH PRIVATE KEY-----\n"));
        connectTo(endpoint);
        QCOMPARE(errorKind(), ErrorKind::AuthRefused);
        QVERIFY2(errorText().contains(u"ssh-add"), qPrintable(errorText()));
    }

    void aFidoCertificateInTheAgentLogsIn()
    {
        const QString token = m_folder->filePath(u"token"_s);
        QVERIFY(fill(token, opensslOutput({u"genpkey"_s, u"-algorithm"_s, u"ed25519"_s})));
        const QByteArray der
            = opensslOutput({u"pkey"_s, u"-in"_s, token, u"-pubout"_s, u"-outform"_s, u"DER"_s});
        const QByteArray publicKey
            = sshString(fidoKeyType) + sshString(der.right(32)) + sshString("ssh:");
        const QString publicFile = token + u".pub"_s;
        QVERIFY(fill(publicFile, QByteArray(fidoKeyType) + ' ' + publicKey.toBase64() + '\n'));
        const QString authority = m_site.gate().identity();
        QVERIFY(SshSite::run(u"ssh-keygen"_s,
                             {u"-q"_s, u"-s"_s, authority, u"-I"_s, u"fido"_s, u"-n"_s,
                              OpenSshServer::user(), publicFile}));
        const QByteArray line = readSmallFile(token + u"-cert.pub"_s).value_or(QByteArray());

        QLocalServer agent;
        serveFidoAgent(agent, QByteArray::fromBase64(line.split(' ').value(1)), token);
        QVERIFY(agent.listen(m_folder->filePath(u"agent"_s)));
        qputenv("SSH_AUTH_SOCK", QFile::encodeName(agent.fullServerName()));
        OpenSshServer server;
        QVERIFY(server.start({u"TrustedUserCAKeys %1.pub"_s.arg(authority)}));
        SshEndpoint endpoint = endpointOf(server);
        endpoint.identityFile.clear();
        connectTo(endpoint);
        QCOMPARE(m_session->state(), TransportState::Ready);
        QTRY_VERIFY(server.log().contains("ED25519-SK-CERT"));
    }
};

BINOME_TEST(TstSshPolicy)
#include "tst_sshpolicy.moc"
