// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/redactedconf.h"
#include "core/session/bmclogins.h"
#include "core/session/secretkeys.h"
#include "tests/fakecluster/fakebmc.h"
#include "tests/fakecluster/fakeclock.h"
#include "tests/testmain.h"
#include "tests/unit/memorysecrets.h"
#include "tests/unit/sample.h"

#include <QFile>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
const QByteArray conf = R"(<cluster name="pair" config_version="7">
 <clusternodes>
  <clusternode name="node1" nodeid="1"><fence><method name="1"><device name="bmc1"/></method></fence></clusternode>
  <clusternode name="node2" nodeid="2"><fence><method name="1"><device name="bmc2"/></method></fence></clusternode>
 </clusternodes>
 <fencedevices>
  <fencedevice agent="fence_ipmilan" name="bmc1" ipaddr="10.0.0.1" login="fencer" passwd="hunter2"/>
  <fencedevice agent="fence_ipmilan" name="bmc2" ipaddr="10.0.0.2" login="fencer" passwd="hunter2"/>
 </fencedevices>
</cluster>
)";

ClusterSnapshot allNodesDown()
{
    ClusterSnapshot snapshot = Sample::healthy();
    for (const int id : {1, 2})
        snapshot.machines[Sample::node(id)].contact.state = ContactState::Lost;
    return snapshot;
}

QList<ProfileMachine> nodesWithProfileBmcs()
{
    QList<ProfileMachine> machines;
    for (const int id : {1, 2}) {
        ProfileMachine &machine = machines.emplaceBack();
        machine.name = Sample::node(id);
        machine.bmc = u"ADMIN@10.0.0.%1"_s.arg(id);
    }
    return machines;
}

// The BMC-related parts of one run of the program.
struct Console {
    Console(const QString &folder, MemorySecrets &secrets,
            SharedSecrets given = std::make_shared<SecretCache>())
        : history(folder + u"/pair.db"_s), prompts(secrets, std::move(given)),
          watch([this](const BmcAddress &address,
                       const Password &password) { return bmc(address, password); },
                clock),
          logins(u"pair"_s, watch, secrets, prompts)
    {
        QObject::connect(&prompts, &LoginPrompts::secretAsked, &logins,
                         [this](const SecretQuestion &question) { asked << question; });
    }

    std::unique_ptr<Bmc> bmc(const BmcAddress &address, const Password &password)
    {
        auto state = std::make_shared<FakeBmcState>();
        const bool isRight
            = password.view().toByteArray() == passwords.value(address.host, "hunter2");
        if (!isRight)
            state->power = failure(ErrorKind::AuthRefused, message("no"));
        else
            state->power = PowerState::Off;
        reached[address.host] = isRight;
        return std::make_unique<FakeBmc>(state);
    }

    // Starts the console while no node is reachable.
    bool startWithNodesDown()
    {
        logins.restoreFromHistory(history);
        const bool settled = QTest::qWaitFor([this] { return logins.settled(); });
        logins.follow(allNodesDown());
        return settled;
    }

    FakeClock clock;
    ConfHistory history;
    LoginPrompts prompts;
    BmcWatch watch;
    BmcLogins logins;
    QList<SecretQuestion> asked;
    QMap<QString, QByteArray> passwords; // by address, for a BMC that has its own
    QMap<QString, bool> reached; // whether the password was right, by address
};
} // namespace

// After a power failure, the workstation starts while the nodes are still off.
class TstBmclogins : public QObject
{
    Q_OBJECT
private slots:
    void init();
    void bmcsAreReachedWhenAllNodesAreDownAtStartup();
    void passwordIsStoredOnlyInTheKeychain();
    void withoutAKeychainTheUserIsAskedOnce();
    void refusedPasswordIsAskedForAgain();
    void aDismissedPromptIsNotRepeated();
    void aReopenedClusterDoesNotAskAgain();
    void noPromptWhileANodeIsReachable();
    void aProfileBmcPromptsImmediately();
    void aBmcThatRefusesTheSharedPasswordGetsItsOwn();
    void aPasswordThatCannotBeVerifiedIsNotShared();
    void aPasswordRefusedThroughANodeIsAskedForAgain();
    void forgottenClusterLeavesNoPassword();
    void aTrainingPasswordIsUsedOnLoopbackOnly();

private:
    // Simulates an earlier console run while the cluster was up.
    void simulateEarlierSession();

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<MemorySecrets> m_secrets;
    const QMap<QString, bool> m_both{{u"10.0.0.1"_s, true}, {u"10.0.0.2"_s, true}};
};

void TstBmclogins::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    m_secrets = std::make_unique<MemorySecrets>();
}

void TstBmclogins::simulateEarlierSession()
{
    Console before(m_folder->path(), *m_secrets);
    before.watch.loadClusterConf(conf);
    before.history
        .recordObservation(
            {Sample::node(1), ConfPlace::Committed, before.clock.now(), redactedConf(conf)})
        .waitForFinished();
}

void TstBmclogins::bmcsAreReachedWhenAllNodesAreDownAtStartup()
{
    simulateEarlierSession();
    Console console(m_folder->path(), *m_secrets);
    QVERIFY(console.startWithNodesDown());
    QCOMPARE(console.reached, m_both);
    QVERIFY(console.watch.bmc(Sample::node(1)) && console.watch.bmc(Sample::node(2)));
    QVERIFY(console.asked.isEmpty());
}

void TstBmclogins::passwordIsStoredOnlyInTheKeychain()
{
    simulateEarlierSession();
    QCOMPARE(m_secrets->texts(), QStringList({u"hunter2"_s, u"hunter2"_s}));
    for (const QFileInfo &file : QDir(m_folder->path()).entryInfoList(QDir::Files)) {
        QFile kept(file.filePath());
        QVERIFY(kept.open(QIODevice::ReadOnly));
        QVERIFY(!kept.readAll().contains("hunter2"));
    }
}

void TstBmclogins::withoutAKeychainTheUserIsAskedOnce()
{
    m_secrets->missing = true;
    simulateEarlierSession();
    m_secrets->missing = false; // the keychain is now available
    Console console(m_folder->path(), *m_secrets);
    QVERIFY(console.startWithNodesDown());
    QVERIFY(console.reached.isEmpty());
    QCOMPARE(console.asked.size(), 1);
    const SecretQuestion question = console.asked.first();
    QCOMPARE(question.kind, SecretKind::BmcPassword);
    QCOMPARE(question.user, u"fencer"_s);
    console.prompts.answerSecret(question.id, u"hunter2"_s, true);
    QCOMPARE(console.reached, m_both); // both BMCs use the same login
    QTRY_COMPARE(m_secrets->texts().size(), 2);
    console.logins.follow(allNodesDown());
    QCOMPARE(console.asked.size(), 1);
}

void TstBmclogins::refusedPasswordIsAskedForAgain()
{
    simulateEarlierSession();
    m_secrets->write(bmcKey(u"pair"_s, Sample::node(1)), u"old"_s);
    Console console(m_folder->path(), *m_secrets);
    QVERIFY(console.startWithNodesDown());
    const auto askedTimes = [&console](int times) {
        return QTest::qWaitFor([&console, times] {
            console.logins.follow(allNodesDown());
            return console.asked.size() == times;
        });
    };
    QVERIFY(askedTimes(1));
    QCOMPARE(console.asked.last().machine, Sample::node(1));
    console.prompts.answerSecret(console.asked.last().id, u"wrong"_s, true);
    QVERIFY(askedTimes(2));
    QCOMPARE(console.asked.last().attempt, 2);
    QVERIFY(!m_secrets->texts().contains(u"wrong"_s));
}

void TstBmclogins::aReopenedClusterDoesNotAskAgain()
{
    m_secrets->missing = true;
    simulateEarlierSession();
    const auto given = std::make_shared<SecretCache>();
    {
        Console first(m_folder->path(), *m_secrets, given);
        QVERIFY(first.startWithNodesDown());
        QCOMPARE(first.asked.size(), 1);
        first.prompts.answerSecret(first.asked.first().id, u"hunter2"_s, false);
    }
    Console second(m_folder->path(), *m_secrets, given);
    QVERIFY(second.startWithNodesDown());
    QVERIFY(second.asked.isEmpty());
    QTRY_COMPARE(second.reached, m_both);
}

void TstBmclogins::aDismissedPromptIsNotRepeated()
{
    m_secrets->missing = true;
    simulateEarlierSession();
    Console console(m_folder->path(), *m_secrets);
    QVERIFY(console.startWithNodesDown());
    console.prompts.answerSecret(console.asked.first().id, std::nullopt, false);
    console.logins.follow(allNodesDown());
    QCOMPARE(console.asked.size(), 1);
}

void TstBmclogins::noPromptWhileANodeIsReachable()
{
    m_secrets->missing = true;
    simulateEarlierSession();
    Console console(m_folder->path(), *m_secrets);
    console.logins.restoreFromHistory(console.history);
    QVERIFY(QTest::qWaitFor([&console] { return console.logins.settled(); }));
    ClusterSnapshot half = allNodesDown();
    half.machines[Sample::node(2)].contact.state = ContactState::Connected;
    console.logins.follow(half);
    QVERIFY(console.asked.isEmpty());
    console.watch.loadClusterConf(conf); // as if a node had reported the file
    console.logins.follow(allNodesDown());
    QVERIFY(console.asked.isEmpty());
}

// If no cluster file names a BMC, no node can ever supply its password.
void TstBmclogins::aProfileBmcPromptsImmediately()
{
    ProfileMachine machine;
    machine.name = Sample::node(2);
    machine.bmc = u"ADMIN@10.0.0.2:6230"_s;
    const auto start = [&machine](Console &console) {
        console.logins.loadProfileBmcs({ProfileMachine(), machine});
        const bool settled = QTest::qWaitFor([&console] { return console.logins.settled(); });
        console.logins.follow(Sample::healthy());
        return settled;
    };
    Console first(m_folder->path(), *m_secrets);
    QList<FenceLogin> given;
    connect(&first.logins, &BmcLogins::loginProvided, this,
            [&given](const NodeName &, const FenceLogin &login) { given << login; });
    QVERIFY(start(first));
    QCOMPARE(first.asked.size(), 1);
    QCOMPARE(first.asked.first().user, u"ADMIN"_s);
    QCOMPARE(first.asked.first().port, 6230);
    first.prompts.answerSecret(first.asked.first().id, u"hunter2"_s, true);
    QVERIFY(first.reached.value(u"10.0.0.2"_s));
    QCOMPARE(given.size(), 1); // also tried through the nodes
    QTRY_COMPARE(m_secrets->texts(), QStringList{u"hunter2"_s});
    Console second(m_folder->path(), *m_secrets);
    QVERIFY(start(second));
    QVERIFY(second.asked.isEmpty() && second.reached.value(u"10.0.0.2"_s));
}

void TstBmclogins::aTrainingPasswordIsUsedOnLoopbackOnly()
{
    QFile file(m_folder->filePath(u"bmc-password"_s));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write("hunter2\n");
    file.close();
    QList<ProfileMachine> machines = nodesWithProfileBmcs();
    for (ProfileMachine &machine : machines)
        machine.rootPrefix = m_folder->filePath(u"nodes/"_s + machine.name.text());
    machines.first().bmc = u"binome@127.9.9.21:6230"_s;
    Console console(m_folder->path(), *m_secrets);
    const QSignalSpy answered(&console.watch, &BmcWatch::answered);
    console.logins.loadProfileBmcs(machines);
    QTRY_VERIFY(console.logins.settled() && !answered.isEmpty());
    console.logins.follow(Sample::healthy());
    QCOMPARE(console.reached, (QMap<QString, bool>{{u"127.9.9.21"_s, true}}));
    QVERIFY(console.asked.isEmpty());
    QCOMPARE(m_secrets->texts(), QStringList());
}

void TstBmclogins::aBmcThatRefusesTheSharedPasswordGetsItsOwn()
{
    Console console(m_folder->path(), *m_secrets);
    console.logins.loadProfileBmcs(nodesWithProfileBmcs());
    QVERIFY(QTest::qWaitFor([&console] { return console.logins.settled(); }));
    const auto askedTimes = [&console](int times) {
        return QTest::qWaitFor([&console, times] {
            console.logins.follow(Sample::healthy());
            return console.asked.size() == times;
        });
    };
    QVERIFY(askedTimes(1));
    console.passwords[u"10.0.0.2"_s] = "second";
    console.prompts.answerSecret(console.asked.last().id, u"hunter2"_s, true);
    QVERIFY(askedTimes(2));
    QCOMPARE(console.asked.last().machine, Sample::node(2));
    console.prompts.answerSecret(console.asked.last().id, u"second"_s, true);
    QCOMPARE(console.reached, m_both);
    QTRY_COMPARE(m_secrets->texts().size(), 2);
    QVERIFY(m_secrets->texts().contains(u"hunter2"_s) && m_secrets->texts().contains(u"second"_s));
}

void TstBmclogins::aPasswordThatCannotBeVerifiedIsNotShared()
{
    Console console(m_folder->path(), *m_secrets);
    BmcWatch withoutAccess(BmcFactory(), console.clock);
    BmcLogins logins(u"pair"_s, withoutAccess, *m_secrets, console.prompts);
    logins.loadProfileBmcs(nodesWithProfileBmcs());
    QVERIFY(QTest::qWaitFor([&logins] { return logins.settled(); }));
    for (const int id : {1, 2}) {
        logins.follow(Sample::healthy());
        QCOMPARE(console.asked.size(), id);
        QCOMPARE(console.asked.last().machine, Sample::node(id));
        console.prompts.answerSecret(console.asked.last().id, QString::number(id), true);
    }
    QTRY_COMPARE(m_secrets->texts().size(), 2);
    QVERIFY(m_secrets->texts().contains(u"1"_s) && m_secrets->texts().contains(u"2"_s));
}

void TstBmclogins::aPasswordRefusedThroughANodeIsAskedForAgain()
{
    Console console(m_folder->path(), *m_secrets);
    BmcWatch withoutAccess(BmcFactory(), console.clock);
    FencePathWatch paths([](const NodeName &) { return std::optional<NodeShell>(); },
                         console.clock);
    BmcLogins logins(u"pair"_s, withoutAccess, *m_secrets, console.prompts);
    logins.listenTo(paths);
    QList<FenceLogin> provided;
    connect(&logins, &BmcLogins::loginProvided, &paths,
            [&provided](const NodeName &, const FenceLogin &login) { provided << login; });
    const auto refuseThroughPeer = [&](const FenceLogin &login) {
        paths.setBmcLogin(Sample::node(1), login, {Sample::node(2)});
        emit paths.answered(Sample::node(2), Sample::node(1),
                            failure(ErrorKind::AuthRefused, message("no")), {});
        logins.follow(Sample::healthy());
    };
    logins.loadProfileBmcs(nodesWithProfileBmcs().mid(0, 1));
    QVERIFY(QTest::qWaitFor([&logins] { return logins.settled(); }));
    logins.follow(Sample::healthy());
    QCOMPARE(console.asked.size(), 1);
    console.prompts.answerSecret(console.asked.last().id, u"wrong"_s, false);
    QCOMPARE(provided.size(), 1);

    FenceLogin ofTheCluster = provided.constFirst();
    ofTheCluster.fromClusterConf = true;
    refuseThroughPeer(ofTheCluster);
    QCOMPARE(console.asked.size(), 1);

    refuseThroughPeer(provided.constFirst());
    QCOMPARE(console.asked.size(), 2);
    QCOMPARE(console.asked.last().attempt, 2);
    QCoreApplication::processEvents(); // a cached answer would arrive now
    QCOMPARE(provided.size(), 1);
    console.prompts.answerSecret(console.asked.last().id, u"hunter2"_s, false);
    QCOMPARE(provided.constLast().password.view().toByteArray(), QByteArray("hunter2"));
}

void TstBmclogins::forgottenClusterLeavesNoPassword()
{
    simulateEarlierSession();
    ClusterProfile profile;
    profile.name = u"pair"_s;
    for (const int id : {1, 2}) {
        profile.machines.emplaceBack();
        profile.machines.last().name = Sample::node(id);
    }
    forgetPasswords(profile, *m_secrets);
    QVERIFY(m_secrets->texts().isEmpty());
}

BINOME_TEST(TstBmclogins)
#include "tst_bmclogins.moc"
