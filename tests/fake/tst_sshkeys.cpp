// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/fake/loginfixture.h"
#include "tests/testmain.h"

#include <QDir>
#include <QFile>
#include <QTest>

using namespace Core;
using namespace LoginTests;

namespace
{
// An ssh-agent for one test, found by SSH_AUTH_SOCK like any other.
class Agent
{
public:
    Agent()
    {
        const QString socket = m_folder.filePath(QStringLiteral("socket"));
        m_process.start(QStringLiteral("ssh-agent"),
                        {QStringLiteral("-D"), QStringLiteral("-a"), socket});
        m_process.waitForReadyRead(deadline); // it prints the socket's name once it is ready
        qputenv("SSH_AUTH_SOCK", QFile::encodeName(socket));
    }
    ~Agent()
    {
        qunsetenv("SSH_AUTH_SOCK");
        m_process.kill();
        m_process.waitForFinished();
    }
    bool add(const QString &key)
    {
        QProcess process;
        process.start(QStringLiteral("ssh-add"), {QStringLiteral("-q"), key});
        return process.waitForFinished() && process.exitCode() == 0;
    }
    // sshd counts each refused key, and ends the connection after six.
    bool addUnauthorizedKeys(const OpenSshServer &server)
    {
        for (int i = 0; i < 7; ++i) {
            const QString stranger = QStringLiteral("stranger%1").arg(i);
            if (!server.makeKey(stranger, QStringLiteral("ed25519")) || !add(server.path(stranger)))
                return false;
        }
        return true;
    }

private:
    QTemporaryDir m_folder;
    QProcess m_process;
};

bool lockKey(const QString &path)
{
    QProcess lock;
    lock.start(QStringLiteral("ssh-keygen"),
               {QStringLiteral("-q"), QStringLiteral("-p"), QStringLiteral("-N"),
                QStringLiteral("sesame"), QStringLiteral("-f"), path});
    return lock.waitForFinished() && lock.exitCode() == 0;
}

// Puts the key at ssh's default location.
QString installAsDefaultKey(const QString &key)
{
    const QString folder = QDir::homePath() + QStringLiteral("/.ssh");
    const QString path = folder + QStringLiteral("/id_ed25519");
    return QDir().mkpath(folder) && QFile::copy(key, path) ? path : QString();
}

qsizetype authLimitHits(const OpenSshServer &server)
{
    return server.log().count("maximum authentication attempts exceeded");
}
} // namespace

// User keys: from files, with their passphrases, and from the agent.
class TstSshKeys : public LoginFixture
{
    Q_OBJECT
private slots:
    void slowServerIsWaitedFor_data();
    void slowServerIsWaitedFor();
    void aLoginWithoutAnyKeyFailsWithAdvice();
    void keyThenPasswordLogsIn();
    void aKeyRefusalListsTheMethodsTried();
    void agentLogsIn();
    void keyInTheAgentNeedsNoPassphrase();
    void theNamedKeyIsTriedBeforeOtherAgentKeys();
    void aDefaultKeyIsTriedBeforeOtherAgentKeys();
    void aPasswordIsAskedWhenTheAgentUsedUpTheTries();
    void theAgentIsNotTriedAgainAfterItUsedUpTheTries();
    void passphraseIsAskedForALockedKey();
    void lockedKeyIsIdentifiedByItsPublicKeyFile();
    void promptsAgainAfterAWrongPassphrase();
    void passphraseIsNotAskedForAKeyTheServerRefuses();
};

void TstSshKeys::slowServerIsWaitedFor_data()
{
    QTest::addColumn<bool>("prompts");
    QTest::addColumn<bool>("keyFirst");
    QTest::addColumn<bool>("byAgent");
    QTest::newRow("password") << false << false << false;
    QTest::newRow("keyboard-interactive") << true << false << false;
    QTest::newRow("key") << false << true << false;
    QTest::newRow("agent") << false << true << true;
}

// The delay exceeds the library's single wait, as PAM's does after a wrong password.
void TstSshKeys::slowServerIsWaitedFor()
{
    QFETCH(bool, prompts);
    QFETCH(bool, keyFirst);
    QFETCH(bool, byAgent);
    SshServer server({.keyboardInteractive = prompts,
                      .passwordOffered = !prompts,
                      .publicKeyFirst = keyFirst,
                      .authDelayMilliseconds = 150});
    trust(server);
    OpenSshServer keys;
    QVERIFY(keys.makeKey(QStringLiteral("user_key"), QStringLiteral("ed25519")));
    std::optional<Agent> agent;
    SshEndpoint endpoint = endpointOf(server);
    endpoint.times.login = std::chrono::seconds(4);
    if (byAgent)
        QVERIFY(agent.emplace().add(keys.identity()));
    else if (keyFirst)
        endpoint.identityFile = keys.identity();
    m_answers = decltype(m_answers){QStringLiteral("right"), QStringLiteral("123456")};
    connectTo(endpoint);
    QCOMPARE(m_session->state(), TransportState::Ready);
}

void TstSshKeys::aLoginWithoutAnyKeyFailsWithAdvice()
{
    OpenSshServer server;
    QVERIFY(server.start());
    SshEndpoint endpoint = endpointOf(server);
    endpoint.identityFile.clear();
    connectTo(endpoint);
    QCOMPARE(errorKind(), ErrorKind::AuthRefused);
    QVERIFY2(errorText().contains(QLatin1String("publickey")), qPrintable(errorText()));
    QVERIFY2(errorText().contains(QLatin1String("choose a key file")), qPrintable(errorText()));
}

void TstSshKeys::keyThenPasswordLogsIn()
{
    OpenSshServer keys;
    QVERIFY(keys.makeKey(QStringLiteral("user_key"), QStringLiteral("ed25519")));
    SshServer server({.publicKeyFirst = true});
    trust(server);
    SshEndpoint endpoint = endpointOf(server);
    endpoint.identityFile = keys.identity();
    m_answers = decltype(m_answers){QStringLiteral("right")};
    connectTo(endpoint);
    QCOMPARE(m_session->state(), TransportState::Ready);
    QCOMPARE(m_secrets.size(), 1);
    QCOMPARE(m_secrets.first().kind, SecretKind::Password);
}

void TstSshKeys::aKeyRefusalListsTheMethodsTried()
{
    OpenSshServer server;
    QVERIFY(server.start());
    SshEndpoint endpoint = endpointOf(server);
    QVERIFY(server.makeKey(QStringLiteral("stranger"), QStringLiteral("ed25519")));
    endpoint.identityFile = server.path(QStringLiteral("stranger"));
    connectTo(endpoint);
    QCOMPARE(m_session->state(), TransportState::Refused);
    QCOMPARE(errorKind(), ErrorKind::AuthRefused);
    QVERIFY2(errorText().contains(endpoint.identityFile), qPrintable(errorText()));
    QVERIFY2(!errorText().contains(QLatin1String("password")), qPrintable(errorText()));
}

void TstSshKeys::agentLogsIn()
{
    OpenSshServer server;
    QVERIFY(server.start());
    Agent agent;
    QVERIFY(agent.add(server.identity()));
    SshEndpoint endpoint = endpointOf(server);
    endpoint.identityFile.clear();
    connectTo(endpoint);
    QCOMPARE(m_session->state(), TransportState::Ready);
    QCOMPARE(m_secrets.size(), 0);
}

void TstSshKeys::keyInTheAgentNeedsNoPassphrase()
{
    OpenSshServer server;
    QVERIFY(server.start());
    SshEndpoint endpoint = endpointOf(server);
    Agent agent;
    QVERIFY(server.makeKey(QStringLiteral("locked"), QStringLiteral("ed25519")));
    QVERIFY(server.authorise(QStringLiteral("locked.pub")));
    endpoint.identityFile = server.path(QStringLiteral("locked"));
    QVERIFY(agent.add(endpoint.identityFile));
    QVERIFY(lockKey(endpoint.identityFile));
    connectTo(endpoint);
    QCOMPARE(m_session->state(), TransportState::Ready);
    QCOMPARE(m_secrets.size(), 0);
}

void TstSshKeys::theNamedKeyIsTriedBeforeOtherAgentKeys()
{
    OpenSshServer server;
    QVERIFY(server.start());
    SshEndpoint endpoint = endpointOf(server);
    Agent agent;
    QVERIFY(agent.addUnauthorizedKeys(server));
    QVERIFY(agent.add(endpoint.identityFile));
    QVERIFY(lockKey(endpoint.identityFile));
    connectTo(endpoint);
    QCOMPARE(m_session->state(), TransportState::Ready);
    QCOMPARE(m_secrets.size(), 0);
    endpoint.identityFile.clear();
    connectTo(endpoint);
    QCOMPARE(errorKind(), ErrorKind::AuthRefused);
    QVERIFY2(errorText().contains(QLatin1String("offered first")), qPrintable(errorText()));
    QCOMPARE(authLimitHits(server), 1);
}

void TstSshKeys::aDefaultKeyIsTriedBeforeOtherAgentKeys()
{
    OpenSshServer server;
    QVERIFY(server.start());
    SshEndpoint endpoint = endpointOf(server);
    endpoint.identityFile.clear();
    Agent agent;
    QVERIFY(agent.addUnauthorizedKeys(server));
    QVERIFY(agent.add(server.identity()));
    QVERIFY(lockKey(installAsDefaultKey(server.identity())));
    connectTo(endpoint);
    QCOMPARE(m_session->state(), TransportState::Ready);
    QCOMPARE(m_secrets.size(), 0);
    QCOMPARE(authLimitHits(server), 0);
}

void TstSshKeys::aPasswordIsAskedWhenTheAgentUsedUpTheTries()
{
    OpenSshServer server;
    QVERIFY(server.start({QStringLiteral("PasswordAuthentication yes")}));
    SshEndpoint endpoint = endpointOf(server);
    endpoint.identityFile.clear();
    Agent agent;
    QVERIFY(agent.addUnauthorizedKeys(server));
    m_answers = decltype(m_answers){std::nullopt};
    connectTo(endpoint);
    QCOMPARE(errorKind(), ErrorKind::Cancelled);
    QCOMPARE(m_secrets.size(), 1);
    QCOMPARE(m_secrets.first().kind, SecretKind::Password);
}

// Tools such as fail2ban count each refused login.
void TstSshKeys::theAgentIsNotTriedAgainAfterItUsedUpTheTries()
{
    OpenSshServer server;
    QVERIFY(server.start());
    SshEndpoint endpoint = endpointOf(server);
    endpoint.identityFile.clear();
    Agent agent;
    QVERIFY(agent.addUnauthorizedKeys(server));
    QVERIFY(!installAsDefaultKey(server.identity()).isEmpty());
    connectTo(endpoint);
    QCOMPARE(m_session->state(), TransportState::Ready);
    server.endConnections();
    QTRY_COMPARE_WITH_TIMEOUT(m_session->state(), TransportState::Lost, deadline);
    m_session->open();
    QTRY_COMPARE_WITH_TIMEOUT(m_session->state(), TransportState::Ready, deadline);
    QCOMPARE(authLimitHits(server), 1);
}

void TstSshKeys::passphraseIsAskedForALockedKey()
{
    OpenSshServer server;
    QVERIFY(server.start());
    SshEndpoint endpoint = endpointOf(server);
    QVERIFY(server.makeKey(QStringLiteral("locked"), QStringLiteral("ed25519"), 0,
                           QStringLiteral("sesame")));
    QVERIFY(server.authorise(QStringLiteral("locked.pub")));
    endpoint.identityFile = server.path(QStringLiteral("locked"));
    m_answers = decltype(m_answers){QStringLiteral("sesame")};
    connectTo(endpoint);
    QCOMPARE(m_session->state(), TransportState::Ready);
    QCOMPARE(m_secrets.size(), 1);
    QCOMPARE(m_secrets.first().kind, SecretKind::Passphrase);
    QCOMPARE(m_secrets.first().prompt, endpoint.identityFile);
}

// The older format reveals nothing without the passphrase, so the public key is read from the file
// beside it. The path is a realistic one, not just plain letters.
void TstSshKeys::lockedKeyIsIdentifiedByItsPublicKeyFile()
{
    OpenSshServer server;
    QVERIFY(server.start());
    SshEndpoint endpoint = endpointOf(server);
    const QString name = QStringLiteral("clé d'astreinte");
    QVERIFY(server.makeKey(name, QStringLiteral("ed25519"), 0, QStringLiteral("sesame")));
    QVERIFY(server.authorise(name + QStringLiteral(".pub")));
    QVERIFY(server.makeKey(QStringLiteral("old"), QStringLiteral("rsa"), 2048,
                           QStringLiteral("sesame"), QStringLiteral("PEM")));
    endpoint.identityFile = server.path(QStringLiteral("old"));
    m_answers = decltype(m_answers){QStringLiteral("sesame")};
    connectTo(endpoint);
    QCOMPARE(m_session->state(), TransportState::Refused);
    QCOMPARE(m_secrets.size(), 0);

    QVERIFY(server.authorise(QStringLiteral("old.pub")));
    for (const QString &path : {server.path(QStringLiteral("old")), server.path(name)}) {
        m_secrets.clear();
        m_answers = decltype(m_answers){QStringLiteral("sesame")};
        endpoint.identityFile = path;
        connectTo(endpoint);
        QCOMPARE(m_session->state(), TransportState::Ready);
        QCOMPARE(m_secrets.size(), 1);
    }
}

void TstSshKeys::promptsAgainAfterAWrongPassphrase()
{
    OpenSshServer server;
    QVERIFY(server.start());
    SshEndpoint endpoint = endpointOf(server);
    QVERIFY(server.makeKey(QStringLiteral("locked"), QStringLiteral("ed25519"), 0,
                           QStringLiteral("sesame")));
    QVERIFY(server.authorise(QStringLiteral("locked.pub")));
    endpoint.identityFile = server.path(QStringLiteral("locked"));
    m_answers = decltype(m_answers){QStringLiteral("wrong"), QStringLiteral("sesame")};
    connectTo(endpoint);
    QCOMPARE(m_session->state(), TransportState::Ready);
    QCOMPARE(m_secrets.size(), 2);
    QCOMPARE(m_secrets.last().attempt, 2);
}

void TstSshKeys::passphraseIsNotAskedForAKeyTheServerRefuses()
{
    OpenSshServer server;
    QVERIFY(server.start());
    SshEndpoint endpoint = endpointOf(server);
    QVERIFY(server.makeKey(QStringLiteral("stranger"), QStringLiteral("ed25519"), 0,
                           QStringLiteral("sesame")));
    endpoint.identityFile = server.path(QStringLiteral("stranger"));
    m_answers = decltype(m_answers){QStringLiteral("sesame")};
    connectTo(endpoint);
    QCOMPARE(errorKind(), ErrorKind::AuthRefused);
    QCOMPARE(m_secrets.size(), 0);
}

BINOME_TEST(TstSshKeys)
#include "tst_sshkeys.moc"
