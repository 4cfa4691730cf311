// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/sshworker.h"
#include "tests/fake/loginfixture.h"
#include "tests/testmain.h"

#include <QSignalSpy>
#include <QTest>

using namespace Core;
using namespace LoginTests;

// Passwords and prompts, and the timeouts on both sides.
class TstSshLogin : public LoginFixture
{
    Q_OBJECT
private slots:
    void passwordLogsIn();
    void promptsThreeTimesIfThePasswordIsWrong();
    void cancelledPasswordPromptEndsTheLogin();
    void aDisconnectDuringThePromptIsNotALoginRefusal();
    void aServerThatHangsDuringLoginCausesATimeout();
    void tooManyTriesAreRefused();
    void keyboardInteractiveShowsTheServerPrompts();
    void aUserNameMayIncludeADomain();
    void anAddressMayContainAnUnderscore();
    void theBannerIsShownWithTheFirstQuestion();
    void promptsAgainAfterAWrongToken();
    void closingCancelsAPendingPrompt();
    void deletingCancelsAPendingPrompt();
    void reopenAfterRefusalReconnects();
};

void TstSshLogin::passwordLogsIn()
{
    SshServer server;
    trust(server);
    m_answers = decltype(m_answers){QStringLiteral("right")};
    connectTo(endpointOf(server));
    QCOMPARE(m_session->state(), TransportState::Ready);
    QCOMPARE(m_secrets.size(), 1);
    QCOMPARE(m_secrets.first().kind, SecretKind::Password);
    QCOMPARE(m_secrets.first().user, QStringLiteral("root"));
    QCOMPARE(m_secrets.first().attempt, 1);
}

void TstSshLogin::promptsThreeTimesIfThePasswordIsWrong()
{
    SshServer server;
    trust(server);
    m_answers = decltype(m_answers){QStringLiteral("wrong")};
    connectTo(endpointOf(server));
    QCOMPARE(m_session->state(), TransportState::Refused);
    QCOMPARE(errorKind(), ErrorKind::AuthRefused);
    QCOMPARE(m_secrets.size(), 3);
    QCOMPARE(m_secrets.last().attempt, 3);
    QVERIFY2(errorText().contains(QLatin1String("password")), qPrintable(errorText()));
    QVERIFY2(!errorText().contains(QLatin1String("wrong")), qPrintable(errorText()));
}

void TstSshLogin::cancelledPasswordPromptEndsTheLogin()
{
    SshServer server;
    trust(server);
    m_answers = decltype(m_answers){std::nullopt};
    connectTo(endpointOf(server));
    QCOMPARE(m_session->state(), TransportState::Refused);
    QCOMPARE(errorKind(), ErrorKind::Cancelled);
    QCOMPARE(m_secrets.size(), 1);
}

// sshd waits two minutes for a login (LoginGraceTime), and a user may take longer.
void TstSshLogin::aDisconnectDuringThePromptIsNotALoginRefusal()
{
    SshServer server;
    trust(server);
    m_session = std::make_unique<SshSession>(endpointOf(server));
    connect(m_session.get(), &SshSession::secretAsked, this,
            [this](const SecretQuestion &asked) { m_secrets.append(asked); });
    m_session->open();
    QTRY_COMPARE_WITH_TIMEOUT(m_secrets.size(), 1, deadline);
    server.hangUp();
    m_session->answerSecret(m_secrets.first().id, QStringLiteral("right"));
    QTRY_VERIFY_WITH_TIMEOUT(m_session->lastError(), deadline);
    QCOMPARE(errorKind(), ErrorKind::Unreachable);
    QCOMPARE(m_session->state(), TransportState::Lost); // the login will be retried
}

// Like a server that resolves a name while its name server is down.
void TstSshLogin::aServerThatHangsDuringLoginCausesATimeout()
{
    SshServer server({.keyboardInteractive = true, .passwordOffered = false, .neverAnswers = true});
    trust(server);
    SshEndpoint endpoint = endpointOf(server);
    endpoint.times.login = std::chrono::milliseconds(200);
    connectTo(endpoint);
    QCOMPARE(errorKind(), ErrorKind::Timeout);
    QCOMPARE(m_session->state(), TransportState::Lost);
}

void TstSshLogin::tooManyTriesAreRefused()
{
    OpenSshServer server;
    QVERIFY(server.start({QStringLiteral("MaxAuthTries 1")}));
    SshEndpoint endpoint = endpointOf(server);
    QVERIFY(server.makeKey(QStringLiteral("stranger"), QStringLiteral("ed25519")));
    endpoint.identityFile = server.path(QStringLiteral("stranger"));
    connectTo(endpoint);
    QCOMPARE(errorKind(), ErrorKind::AuthRefused);
}

void TstSshLogin::keyboardInteractiveShowsTheServerPrompts()
{
    SshServer server({.keyboardInteractive = true, .passwordOffered = false});
    trust(server);
    m_answers = decltype(m_answers){QStringLiteral("right"), QStringLiteral("123456")};
    connectTo(endpointOf(server));
    QCOMPARE(m_session->state(), TransportState::Ready);
    QCOMPARE(m_secrets.size(), 2);
    QCOMPARE(m_secrets[0].prompt, QStringLiteral("Password: "));
    QCOMPARE(m_secrets[0].echo, false);
    QCOMPARE(m_secrets[1].prompt, QStringLiteral("Token: "));
    QCOMPARE(m_secrets[1].echo, true);
    QCOMPARE(m_secrets[1].kind, SecretKind::KeyboardInteractive);
    QVERIFY2(m_secrets[0].serverNotice.contains(QLatin1String("Two answers")),
             qPrintable(m_secrets[0].serverNotice));
    QCOMPARE(m_secrets[1].serverNotice, QString()); // shown only once
    QVERIFY(!m_secrets[0].isOneTime);
    QVERIFY(m_secrets[1].isOneTime);
}

// Directory services use such login names, and the SSH library rejects them in its options.
void TstSshLogin::aUserNameMayIncludeADomain()
{
    SshServer server({.user = "DOMAIN\\ann"});
    trust(server);
    SshEndpoint endpoint = endpointOf(server);
    endpoint.user = QStringLiteral("DOMAIN\\ann");
    m_answers = decltype(m_answers){QStringLiteral("right")};
    connectTo(endpoint);
    QCOMPARE(m_session->state(), TransportState::Ready);
}

// /etc/hosts and OpenSSH accept underscores. No name server is queried here, because the route is
// given.
void TstSshLogin::anAddressMayContainAnUnderscore()
{
    OpenSshServer server;
    QVERIFY(server.start());
    SshEndpoint endpoint = endpointOf(server);
    endpoint.host = QStringLiteral("pve_1");
    QVERIFY(fill(m_knownHosts,
                 "[pve_1]:" + QByteArray::number(server.port()) + ' '
                     + server.hostKeyLine().toLatin1() + '\n'));
    SshWorker worker(endpoint, std::make_shared<SshControl>(), std::make_shared<SshTraffic>());
    QSignalSpy ready(&worker, &SshWorker::ready);
    SocketResult way
        = connectTcpSocket(QHostAddress(QHostAddress::LocalHost), quint16(server.port()),
                           std::chrono::seconds(10), [] { return false; });
    worker.connectOver(std::make_shared<OwnedSocket>(std::move(way.socket)));
    QCOMPARE(ready.size(), 1);
}

void TstSshLogin::theBannerIsShownWithTheFirstQuestion()
{
    OpenSshServer server;
    const QString banner = server.path(QStringLiteral("banner"));
    QVERIFY(fill(banner, "Maintenance tonight\n\x1b[31mred\n"));
    QVERIFY(server.start(
        {QStringLiteral("Banner ") + banner, QStringLiteral("PasswordAuthentication yes")}));
    SshEndpoint endpoint = endpointOf(server);
    endpoint.identityFile.clear();
    m_answers = decltype(m_answers){std::nullopt};
    connectTo(endpoint);
    QCOMPARE(m_secrets.size(), 1);
    QCOMPARE(m_secrets.first().serverNotice, QStringLiteral("Maintenance tonight\n[31mred"));
}

void TstSshLogin::promptsAgainAfterAWrongToken()
{
    SshServer server({.keyboardInteractive = true, .passwordOffered = false});
    trust(server);
    m_answers = decltype(m_answers){QStringLiteral("right"), QStringLiteral("0"),
                                    QStringLiteral("right"), QStringLiteral("123456")};
    connectTo(endpointOf(server));
    QCOMPARE(m_session->state(), TransportState::Ready);
    QCOMPARE(m_secrets.size(), 4);
    QCOMPARE(m_secrets[3].attempt, 2);
}

void TstSshLogin::closingCancelsAPendingPrompt()
{
    SshServer server;
    trust(server);
    m_session = std::make_unique<SshSession>(endpointOf(server));
    m_session->open();
    QTRY_COMPARE_WITH_TIMEOUT(m_session->state(), TransportState::NeedsAnswer, deadline);
    m_session->close();
    QCOMPARE(m_session->state(), TransportState::Closed);
    QVERIFY(!m_session->lastError());
}

void TstSshLogin::deletingCancelsAPendingPrompt()
{
    SshServer server;
    m_session = std::make_unique<SshSession>(endpointOf(server));
    m_session->open();
    QTRY_COMPARE_WITH_TIMEOUT(m_session->state(), TransportState::NeedsAnswer, deadline);
    m_session.reset(); // a thread that still waited would keep the test program from ending
}

void TstSshLogin::reopenAfterRefusalReconnects()
{
    SshServer server;
    trust(server);
    m_answers = decltype(m_answers){std::nullopt, QStringLiteral("right")};
    connectTo(endpointOf(server));
    QCOMPARE(m_session->state(), TransportState::Refused);
    m_session->open();
    QTRY_COMPARE_WITH_TIMEOUT(m_session->state(), TransportState::Ready, deadline);
    QVERIFY(!m_session->lastError());
}

BINOME_TEST(TstSshLogin)
#include "tst_sshlogin.moc"
