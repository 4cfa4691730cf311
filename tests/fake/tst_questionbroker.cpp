// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/session/loginprompts.h"
#include "tests/fake/sshserver.h"
#include "tests/testmain.h"
#include "tests/unit/memorysecrets.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;

namespace
{
constexpr int deadline = 30'000;
} // namespace

// The prompts that the user sees when several connections need the same answer. The machines are
// behind one jump host, which forwards nothing here; only its own prompts matter.
class TstQuestionBroker : public QObject
{
    Q_OBJECT
private slots:
    void init();
    void cleanup();

    void machinesBehindOneJumpHostShareOnePrompt();
    void laterMachineNeedsNoPrompt();
    void promptsAgainAfterARejectedSecret();
    void cancellingThePromptEndsEveryLogin();
    void oneTimeCodesAreNotCached_data();
    void oneTimeCodesAreNotCached();
    void aHostKeyIsConfirmedAndRecordedOnce();
    void promptSurvivesAClosedConnection();
    void latePasswordIsUsedForTheNextConnection();
    void aRememberedSecretNeedsNoPrompt();
    void firstNodeSecretIsReusedForItsCluster();

private:
    SshSession &openSessionFor(const SshEndpoint &endpoint);
    SshSession &connectTo(const SshServer &server, const QString &machine);
    SshSession &connectBehind(const SshServer &jump, const QString &machine);
    void trust(const SshServer &server) const;
    int sessionCountIn(TransportState state) const;

    std::unique_ptr<QTemporaryDir> m_folder;
    QString m_knownHosts;
    std::unique_ptr<MemorySecrets> m_secrets;
    std::unique_ptr<LoginPrompts> m_broker;
    std::vector<std::unique_ptr<SshSession>> m_sessions;
    QList<SecretQuestion> m_asked;
    QList<HostKeyQuestion> m_hostKeys;
    QList<std::optional<QString>> m_answers; // used immediately, while any remain
};

void TstQuestionBroker::init()
{
    qunsetenv("SSH_AUTH_SOCK"); // ignore the developer's agent
    m_folder = std::make_unique<QTemporaryDir>();
    qputenv("HOME", QFile::encodeName(m_folder->path())); // no default keys either
    m_knownHosts = m_folder->filePath(QStringLiteral("known_hosts"));
    m_asked.clear();
    m_hostKeys.clear();
    m_answers.clear();
    m_secrets = std::make_unique<MemorySecrets>();
    m_broker = std::make_unique<LoginPrompts>(*m_secrets);
    connect(m_broker.get(), &LoginPrompts::hostKeyAsked, this,
            [this](const HostKeyQuestion &question) { m_hostKeys << question; });
    connect(m_broker.get(), &LoginPrompts::secretAsked, this,
            [this](const SecretQuestion &question) {
                m_asked << question;
                if (!m_answers.isEmpty())
                    m_broker->answerSecret(question.id, m_answers.takeFirst(), question.isOneTime);
            });
}

void TstQuestionBroker::cleanup()
{
    m_broker.reset();
    m_sessions.clear();
}

void TstQuestionBroker::trust(const SshServer &server) const
{
    QFile file(m_knownHosts);
    QVERIFY(file.open(QIODevice::Append));
    file.write("[127.0.0.1]:" + QByteArray::number(server.port()) + ' ' + server.hostKeyLine()
               + '\n');
}

SshSession &TstQuestionBroker::openSessionFor(const SshEndpoint &endpoint)
{
    m_sessions.push_back(std::make_unique<SshSession>(endpoint));
    m_broker->listenTo(*m_sessions.back());
    m_sessions.back()->open();
    return *m_sessions.back();
}

SshSession &TstQuestionBroker::connectTo(const SshServer &server, const QString &machine)
{
    SshEndpoint endpoint;
    endpoint.machine = NodeName(machine);
    endpoint.host = QStringLiteral("127.0.0.1");
    endpoint.port = server.port();
    endpoint.knownHostsFile = m_knownHosts;
    return openSessionFor(endpoint);
}

SshSession &TstQuestionBroker::connectBehind(const SshServer &jump, const QString &machine)
{
    SshEndpoint gate;
    gate.machine = NodeName(QStringLiteral("gate"));
    gate.host = QStringLiteral("127.0.0.1");
    gate.port = jump.port();
    gate.knownHostsFile = m_knownHosts;
    SshEndpoint endpoint = gate;
    endpoint.machine = NodeName(machine);
    endpoint.jump = std::make_shared<const SshEndpoint>(gate);
    return openSessionFor(endpoint);
}

int TstQuestionBroker::sessionCountIn(TransportState state) const
{
    return int(std::count_if(m_sessions.cbegin(), m_sessions.cend(),
                             [state](const auto &session) { return session->state() == state; }));
}

void TstQuestionBroker::machinesBehindOneJumpHostShareOnePrompt()
{
    SshServer gate;
    trust(gate);
    for (const char *name : {"node1", "node2", "quorum"})
        connectBehind(gate, QString::fromLatin1(name));
    QTRY_COMPARE_WITH_TIMEOUT(sessionCountIn(TransportState::NeedsAnswer), 3, deadline);
    QTRY_COMPARE_WITH_TIMEOUT(m_asked.size(), 1, deadline);
    QCOMPARE(m_asked.first().machine, NodeName(QStringLiteral("gate")));
    m_broker->answerSecret(m_asked.first().id, QStringLiteral("right"), false);
    QTRY_COMPARE_WITH_TIMEOUT(gate.logins(), 3, deadline);
    QCOMPARE(m_asked.size(), 1);
}

void TstQuestionBroker::laterMachineNeedsNoPrompt()
{
    SshServer gate;
    trust(gate);
    m_answers = decltype(m_answers){QStringLiteral("right")};
    connectBehind(gate, QStringLiteral("node1"));
    QTRY_COMPARE_WITH_TIMEOUT(sessionCountIn(TransportState::Lost), 1, deadline);
    connectBehind(gate, QStringLiteral("node2"));
    m_sessions.front()->open(); // the first session reconnects
    QTRY_COMPARE_WITH_TIMEOUT(gate.logins(), 3, deadline);
    QCOMPARE(m_asked.size(), 1);
}

void TstQuestionBroker::promptsAgainAfterARejectedSecret()
{
    SshServer gate;
    trust(gate);
    for (const char *name : {"node1", "node2", "quorum"})
        connectBehind(gate, QString::fromLatin1(name));
    QTRY_COMPARE_WITH_TIMEOUT(sessionCountIn(TransportState::NeedsAnswer), 3, deadline);
    QTRY_COMPARE_WITH_TIMEOUT(m_asked.size(), 1, deadline);
    m_answers = decltype(m_answers){QStringLiteral("right")};
    m_broker->answerSecret(m_asked.first().id, QStringLiteral("wrong"), false);
    QTRY_COMPARE_WITH_TIMEOUT(gate.logins(), 3, deadline);
    QCOMPARE(m_asked.size(), 2);
    QCOMPARE(m_asked.last().attempt, 2);
}

void TstQuestionBroker::cancellingThePromptEndsEveryLogin()
{
    SshServer gate;
    trust(gate);
    for (const char *name : {"node1", "node2"})
        connectBehind(gate, QString::fromLatin1(name));
    QTRY_COMPARE_WITH_TIMEOUT(sessionCountIn(TransportState::NeedsAnswer), 2, deadline);
    QTRY_COMPARE_WITH_TIMEOUT(m_asked.size(), 1, deadline);
    m_broker->answerSecret(m_asked.first().id, std::nullopt, false);
    QTRY_COMPARE_WITH_TIMEOUT(sessionCountIn(TransportState::Refused), 2, deadline);
    QCOMPARE(m_asked.size(), 1);
}

// google-authenticator does not echo the codes.
void TstQuestionBroker::oneTimeCodesAreNotCached_data()
{
    QTest::addColumn<bool>("shown");
    QTest::newRow("shown") << true;
    QTest::newRow("hidden") << false;
}

void TstQuestionBroker::oneTimeCodesAreNotCached()
{
    QFETCH(const bool, shown);
    SshServer gate({.keyboardInteractive = true, .passwordOffered = false, .tokenShown = shown});
    trust(gate);
    m_answers = decltype(m_answers){QStringLiteral("right"), QStringLiteral("123456"),
                                    QStringLiteral("123456")};
    connectBehind(gate, QStringLiteral("node1"));
    QTRY_COMPARE_WITH_TIMEOUT(gate.logins(), 1, deadline);
    connectBehind(gate, QStringLiteral("node2"));
    QTRY_COMPARE_WITH_TIMEOUT(gate.logins(), 2, deadline);
    QCOMPARE(m_asked.size(), 3);
    QCOMPARE(m_asked.last().prompt, QStringLiteral("Token: "));
    QCOMPARE(m_secrets->texts(), QStringList());
}

void TstQuestionBroker::aHostKeyIsConfirmedAndRecordedOnce()
{
    SshServer gate;
    m_answers = decltype(m_answers){QStringLiteral("right")};
    for (const char *name : {"node1", "node2"})
        connectBehind(gate, QString::fromLatin1(name));
    QTRY_COMPARE_WITH_TIMEOUT(sessionCountIn(TransportState::NeedsAnswer), 2, deadline);
    QCOMPARE(m_hostKeys.size(), 1);
    m_broker->answerHostKey(m_hostKeys.first().id, true);
    QTRY_COMPARE_WITH_TIMEOUT(gate.logins(), 2, deadline);
    QCOMPARE(m_hostKeys.size(), 1);
    QFile file(m_knownHosts);
    QVERIFY(file.open(QIODevice::ReadOnly));
    QCOMPARE(file.readAll().count('\n'), 1);
}

void TstQuestionBroker::promptSurvivesAClosedConnection()
{
    SshServer gate;
    trust(gate);
    SshSession &first = connectBehind(gate, QStringLiteral("node1"));
    connectBehind(gate, QStringLiteral("node2"));
    QTRY_COMPARE_WITH_TIMEOUT(sessionCountIn(TransportState::NeedsAnswer), 2, deadline);
    QTRY_COMPARE_WITH_TIMEOUT(m_asked.size(), 1, deadline);
    first.close();
    m_broker->answerSecret(m_asked.first().id, QStringLiteral("right"), false);
    QTRY_COMPARE_WITH_TIMEOUT(gate.logins(), 1, deadline);
    QCOMPARE(m_asked.size(), 1);
}

void TstQuestionBroker::latePasswordIsUsedForTheNextConnection()
{
    SshServer node;
    trust(node);
    SshSession &session = connectTo(node, QStringLiteral("node1"));
    QTRY_COMPARE_WITH_TIMEOUT(m_asked.size(), 1, deadline);
    node.hangUp();
    m_broker->answerSecret(m_asked.first().id, QStringLiteral("right"), true);
    QTRY_COMPARE_WITH_TIMEOUT(session.state(), TransportState::Lost, deadline);
    session.open();
    QTRY_COMPARE_WITH_TIMEOUT(session.state(), TransportState::Ready, deadline);
    QCOMPARE(m_asked.size(), 1);
    QCOMPARE(m_secrets->texts(), QStringList{QStringLiteral("right")}); // saved, as requested
}

void TstQuestionBroker::aRememberedSecretNeedsNoPrompt()
{
    SshServer node;
    trust(node);
    const QString login = QStringLiteral("127.0.0.1:%1").arg(node.port());
    QVERIFY(
        m_secrets
            ->write({QStringLiteral("ssh"), login, QStringLiteral("root")}, QStringLiteral("right"))
            .result());
    const SshSession &session = connectTo(node, QStringLiteral("node1"));
    QTRY_COMPARE_WITH_TIMEOUT(session.state(), TransportState::Ready, deadline);
    QCOMPARE(m_asked.size(), 0);
}

// A cluster is added by address, but its session uses names and starts with no cached secrets.
void TstQuestionBroker::firstNodeSecretIsReusedForItsCluster()
{
    SshServer node;
    trust(node);
    const SshSession &first = connectTo(node, QStringLiteral("127.0.0.1"));
    QTRY_COMPARE_WITH_TIMEOUT(m_asked.size(), 1, deadline);
    m_broker->answerSecret(m_asked.first().id, QStringLiteral("right"), true);
    QTRY_COMPARE_WITH_TIMEOUT(first.state(), TransportState::Ready, deadline);

    m_broker = std::make_unique<LoginPrompts>(*m_secrets);
    const SshSession &later = connectTo(node, QStringLiteral("node1"));
    QTRY_COMPARE_WITH_TIMEOUT(later.state(), TransportState::Ready, deadline);
    QCOMPARE(m_asked.size(), 1);
}

BINOME_TEST(TstQuestionBroker)
#include "tst_questionbroker.moc"
