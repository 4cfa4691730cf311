// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/bmc/ipmiclient.h"
#include "core/bmc/ipmisession.h"
#include "tests/bmc/ipmisim.h"
#include "tests/bmc/strictbmc.h"
#include "tests/testmain.h"

using namespace Core;
using namespace std::chrono_literals;

namespace
{
const QString admin = QStringLiteral("admin");
const QString oper = QStringLiteral("oper");
const QString reader = QStringLiteral("reader");

Password rightPassword()
{
    return Password(QByteArrayView(IpmiSim::password));
}
} // namespace

class TstIpmiClient : public QObject
{
    Q_OBJECT
private slots:
    void initTestCase();
    void init();
    void readsThePowerState();
    void switchesTheMachineOffAndOn();
    void cyclesAndResets();
    void reportsABmcThatCannotControlThePower();
    void refusesAnUnknownPowerState();
    void reportsAWrongPassword();
    void confirmsTheRejectionOfAPasswordThatHasWorked();
    void reportsAnUnknownUserWhenReading();
    void reportsAnUnknownUserWhenSwitching();
    void reportsInsufficientPrivilege_data();
    void reportsInsufficientPrivilege();
    void reportsWhyASessionWasRefused_data();
    void reportsWhyASessionWasRefused();
    void refusesALoginLongerThanTheProtocol();
    void findsAHostByName();
    void prefersIpv4ForADualStackName();
    void aSilentBmcIsUnreachableBeforeTheLibraryTimesOut();
    void closedPortIsUnreachable();
    void keepsOneSessionAndClosesItAfterAPause();
    void closesTheSessionWhenDeleted();
    void opensALostSessionAgain();
    void repliesArriveInOrder();
    void talksToTwoBmcsAtOnce();
    void deletionCompletesPendingCalls();
    void stopCompletesPendingCallsAndAllowsNewOnes();
    void anAlreadyCancelledCallSendsNothing();
    void neverSendsAPowerCommandTwice();

private:
    std::unique_ptr<IpmiClient> client(const QString &user, const IpmiSim &sim,
                                       IpmiTiming timing = {}) const
    {
        return std::make_unique<IpmiClient>(m_loop, sim.address(user), rightPassword(), timing);
    }
    std::unique_ptr<IpmiClient> client(const QString &user, IpmiTiming timing = {}) const
    {
        return client(user, m_sim, timing);
    }
    IpmiLoop m_loop;
    IpmiSim m_sim;
    qsizetype m_before = 0; // commands from earlier tests
    QStringList newCommands() const { return m_sim.chassisCommands().mid(m_before); }
};

void TstIpmiClient::initTestCase()
{
    QVERIFY(m_sim.start());
}

void TstIpmiClient::init()
{
    QVERIFY(awaitBmcResult(client(oper)->setPower(PowerState::On)));
    m_before = m_sim.chassisCommands().size();
}

void TstIpmiClient::readsThePowerState()
{
    const auto bmc = client(reader);
    const auto state = awaitBmcResult(bmc->power());
    QVERIFY(state);
    QCOMPARE(*state, PowerState::On);
}

void TstIpmiClient::switchesTheMachineOffAndOn()
{
    const auto bmc = client(oper);
    QVERIFY(awaitBmcResult(bmc->setPower(PowerState::Off)));
    QCOMPARE(awaitBmcResult(bmc->power()).value_or(PowerState::Unknown), PowerState::Off);
    // The power is off as soon as the command is accepted.
    QVERIFY(awaitBmcResult(bmc->setPower(PowerState::Off)));
    QVERIFY(awaitBmcResult(bmc->setPower(PowerState::On)));
    QCOMPARE(awaitBmcResult(bmc->power()).value_or(PowerState::Unknown), PowerState::On);
    QCOMPARE(newCommands(),
             QStringList({QStringLiteral("power 0"), QStringLiteral("power 0"),
                          QStringLiteral("power 1")}));
}

void TstIpmiClient::cyclesAndResets()
{
    const auto bmc = client(oper);
    QVERIFY(awaitBmcResult(bmc->order(BmcOperation::Reset)));
    QCOMPARE(newCommands(), QStringList({QStringLiteral("reset 1")}));
    QVERIFY(awaitBmcResult(bmc->setPower(PowerState::Cycling)));
    // The simulator switches off, and on again by itself a second later.
    QTRY_COMPARE_WITH_TIMEOUT(newCommands().mid(1),
                              QStringList({QStringLiteral("power 0"), QStringLiteral("power 1")}),
                              20'000);
}

void TstIpmiClient::reportsABmcThatCannotControlThePower()
{
    const auto bmc = client(oper);
    m_sim.breakChassis(true);
    const auto state = awaitBmcResult(bmc->power());
    const auto answer = awaitBmcResult(bmc->setPower(PowerState::Off));
    m_sim.breakChassis(false);
    QVERIFY(!state && !answer);
    QCOMPARE(state.error().kind, ErrorKind::CommandFailed);
    QCOMPARE(answer.error().kind, ErrorKind::CommandFailed);
    QCOMPARE(awaitBmcResult(bmc->power()).value_or(PowerState::Unknown), PowerState::On);
}

void TstIpmiClient::refusesAnUnknownPowerState()
{
    const auto answer = awaitBmcResult(client(oper)->setPower(PowerState::Unknown));
    QVERIFY(!answer);
    QCOMPARE(answer.error().kind, ErrorKind::Internal);
}

void TstIpmiClient::reportsAWrongPassword()
{
    IpmiClient bmc(m_loop, m_sim.address(oper), Password("wrong"));
    const auto state = awaitBmcResult(bmc.power());
    QVERIFY(!state);
    QCOMPARE(state.error().kind, ErrorKind::AuthRefused);
    QCOMPARE(state.error().what.source, "The BMC %1 rejected the password.");
}

void TstIpmiClient::confirmsTheRejectionOfAPasswordThatHasWorked()
{
    for (const int spoiled : {1, 1000}) {
        StrictBmc proxy(StrictBmc::Refuses::Nothing, m_sim.address(oper));
        IpmiClient bmc(m_loop, proxy.address(), rightPassword());
        QVERIFY(awaitBmcResult(bmc.power()));
        proxy.corruptNextLogins(spoiled);
        const auto answer = awaitBmcResult(bmc.setPower(PowerState::On)); // uses a new session
        QCOMPARE(answer.has_value(), spoiled == 1);
        QVERIFY(answer || answer.error().kind == ErrorKind::AuthRefused);
    }
}

void TstIpmiClient::reportsAnUnknownUserWhenReading()
{
    const auto state = awaitBmcResult(client(QStringLiteral("nobody"))->power());
    QVERIFY(!state);
    QCOMPARE(state.error().kind, ErrorKind::AuthRefused);
    QCOMPARE(state.error().what.source, "The BMC %1 does not recognize this user.");
}

void TstIpmiClient::reportsAnUnknownUserWhenSwitching()
{
    const auto answer = awaitBmcResult(client(QStringLiteral("nobody"))->setPower(PowerState::Off));
    QVERIFY(!answer);
    QCOMPARE(answer.error().kind, ErrorKind::AuthRefused);
    QCOMPARE(answer.error().what.source, "The BMC %1 does not recognize this user.");
}

void TstIpmiClient::reportsInsufficientPrivilege_data()
{
    QTest::addColumn<StrictBmc::Refuses>("refuses");
    QTest::newRow("of the user") << StrictBmc::Refuses::Operator;
    QTest::newRow("of the channel") << StrictBmc::Refuses::OperatorOnChannel;
}

void TstIpmiClient::reportsInsufficientPrivilege()
{
    QFETCH(StrictBmc::Refuses, refuses);
    const StrictBmc strict(refuses, m_sim.address(reader));
    IpmiClient bmc(m_loop, strict.address(), rightPassword());
    const auto answer = awaitBmcResult(bmc.setPower(PowerState::Off));
    QVERIFY(!answer);
    QCOMPARE(answer.error().kind, ErrorKind::Refused);
    QVERIFY(QByteArrayView(answer.error().what.source)
                .startsWith("The user has insufficient privileges"));
    QCOMPARE(newCommands(), QStringList());
    QVERIFY(awaitBmcResult(bmc.power())); // reading still works
}

void TstIpmiClient::reportsWhyASessionWasRefused_data()
{
    QTest::addColumn<StrictBmc::Refuses>("refuses");
    QTest::addColumn<QString>("words");
    QTest::newRow("suite 17 only")
        << StrictBmc::Refuses::Suite3 << QStringLiteral("does not accept cipher suite 3");
    QTest::newRow("IPMI 1.5 only")
        << StrictBmc::Refuses::Version2 << QStringLiteral("only supports IPMI 1.5");
    QTest::newRow("every session taken")
        << StrictBmc::Refuses::Sessions << QStringLiteral("has reached its session limit");
}

void TstIpmiClient::reportsWhyASessionWasRefused()
{
    QFETCH(StrictBmc::Refuses, refuses);
    QFETCH(QString, words);
    const StrictBmc strict(refuses, m_sim.address(oper));
    IpmiClient bmc(m_loop, strict.address(), rightPassword());
    for (const Error &error : {awaitBmcResult(bmc.power()).error(),
                               awaitBmcResult(bmc.setPower(PowerState::Off)).error()}) {
        QCOMPARE(error.kind, ErrorKind::Refused);
        QVERIFY2(rendered(error.what).contains(words), qPrintable(rendered(error.what)));
    }
    QCOMPARE(newCommands(), QStringList());
}

void TstIpmiClient::refusesALoginLongerThanTheProtocol()
{
    const auto longUser = awaitBmcResult(client(QStringLiteral("seventeen-bytes-x"))->power());
    QVERIFY(!longUser);
    QCOMPARE(longUser.error().kind, ErrorKind::AuthRefused);
    IpmiClient bmc(m_loop, m_sim.address(oper), Password("twenty-one-bytes-long"));
    const auto longPassword = awaitBmcResult(bmc.power());
    QVERIFY(!longPassword);
    QCOMPARE(longPassword.error().kind, ErrorKind::AuthRefused);
}

void TstIpmiClient::findsAHostByName()
{
    BmcAddress address = m_sim.address(reader);
    address.host = QStringLiteral("localhost");
    IpmiClient bmc(m_loop, address, rightPassword());
    const auto state = awaitBmcResult(bmc.power());
    QVERIFY2(state, state ? "" : qPrintable(state.error().detail));
}

// On Ubuntu 24.04, "localhost" resolves to ::1 first, but the simulator listens only on 127.0.0.1.
void TstIpmiClient::prefersIpv4ForADualStackName()
{
    const QHostAddress six(QStringLiteral("2001:db8::5"));
    const QHostAddress four(QStringLiteral("192.0.2.5"));
    QCOMPARE(preferredBmcAddress({six, four}), four);
    QCOMPARE(preferredBmcAddress({four, six}), four);
    QCOMPARE(preferredBmcAddress({six}), six);
    QVERIFY(preferredBmcAddress({}).isNull());
}

void TstIpmiClient::aSilentBmcIsUnreachableBeforeTheLibraryTimesOut()
{
    LoopbackSocket silent;
    QVERIFY(silent.bind(QHostAddress::LocalHost));
    IpmiClient bmc(m_loop, {QStringLiteral("127.0.0.1"), silent.localPort(), oper}, rightPassword(),
                   {.silence = 100ms});
    // This request starts first, and ends when the library gives up.
    LoopbackSocket otherSilent;
    QVERIFY(otherSilent.bind(QHostAddress::LocalHost));
    IpmiClient patient(m_loop, {QStringLiteral("127.0.0.1"), otherSilent.localPort(), oper},
                       rightPassword(), {.silence = 1h});
    const auto byTheLibrary = patient.power();
    const auto state = awaitBmcResult(bmc.power());
    QVERIFY(!state);
    QCOMPARE(state.error().kind, ErrorKind::Unreachable);
    QVERIFY(!byTheLibrary.isFinished());
    QVERIFY(silent.hasPendingDatagrams());
    // A power command that was never sent also fails as unreachable, not as an unknown outcome.
    const auto answer = awaitBmcResult(bmc.setPower(PowerState::Off));
    QVERIFY(!answer);
    QCOMPARE(answer.error().kind, ErrorKind::Unreachable);
}

void TstIpmiClient::closedPortIsUnreachable()
{
    IpmiClient bmc(m_loop, {QStringLiteral("127.0.0.1"), freeUdpPort(), oper}, rightPassword(),
                   {.silence = 100ms});
    const auto state = awaitBmcResult(bmc.power());
    QVERIFY(!state);
    QCOMPARE(state.error().kind, ErrorKind::Unreachable);
}

void TstIpmiClient::keepsOneSessionAndClosesItAfterAPause()
{
    IpmiSim sim;
    QVERIFY(sim.start());
    const auto kept = client(oper, sim);
    for (int i = 0; i < 5; ++i)
        QVERIFY(awaitBmcResult(kept->power()));
    QCOMPARE(sim.sessions(), 1);
    QVERIFY(
        awaitBmcResult(kept->setPower(PowerState::On))); // a higher privilege replaces the session
    QVERIFY(awaitBmcResult(kept->power()));
    QCOMPARE(sim.sessions(), 1);

    const auto brief = client(reader, sim, {.idle = 50ms});
    QVERIFY(awaitBmcResult(brief->power()));
    QTRY_COMPARE_WITH_TIMEOUT(sim.sessions(), 1, 20'000); // only the first client's session is left
    QVERIFY(awaitBmcResult(brief->power()));
}

void TstIpmiClient::closesTheSessionWhenDeleted()
{
    IpmiSim sim;
    QVERIFY(sim.start());
    auto bmc = client(oper, sim);
    QVERIFY(awaitBmcResult(bmc->power()));
    QCOMPARE(sim.sessions(), 1);
    bmc.reset();
    QTRY_COMPARE_WITH_TIMEOUT(sim.sessions(), 0, 20'000);
}

void TstIpmiClient::opensALostSessionAgain()
{
    const auto bmc = client(oper, {.silence = 500ms});
    QVERIFY(awaitBmcResult(bmc->power()));
    m_sim.stop();
    QVERIFY(m_sim.start());
    m_before = 0;
    QTRY_VERIFY_WITH_TIMEOUT(awaitBmcResult(bmc->power()).has_value(), 20'000);
}

void TstIpmiClient::repliesArriveInOrder()
{
    const auto bmc = client(oper);
    QList<int> order;
    QList<QFuture<void>> all;
    for (int i = 0; i < 8; ++i) {
        const auto call = i % 2 == 0
            ? bmc->power().then(this, [](const auto &) {})
            : bmc->setPower(PowerState::On).then(this, [](const auto &) {});
        all.append(QFuture<void>(call).then(this, [&order, i] { order.append(i); }));
    }
    QTRY_COMPARE_WITH_TIMEOUT(order.size(), 8, 30'000);
    QCOMPARE(order, QList<int>({0, 1, 2, 3, 4, 5, 6, 7}));
}

void TstIpmiClient::talksToTwoBmcsAtOnce()
{
    IpmiSim other;
    QVERIFY(other.start());
    const auto here = client(oper);
    IpmiClient there(m_loop, other.address(oper), rightPassword());
    QVERIFY(awaitBmcResult(there.setPower(PowerState::Off)));
    auto first = here->power();
    auto second = there.power();
    QCOMPARE(awaitBmcResult(first).value_or(PowerState::Unknown), PowerState::On);
    QCOMPARE(awaitBmcResult(second).value_or(PowerState::Unknown), PowerState::Off);
    QCOMPARE(newCommands(), QStringList());
}

void TstIpmiClient::deletionCompletesPendingCalls()
{
    LoopbackSocket silent;
    QVERIFY(silent.bind(QHostAddress::LocalHost));
    QFuture<Expected<PowerState>> active;
    QFuture<Expected<void>> waiting;
    {
        IpmiClient bmc(m_loop, {QStringLiteral("127.0.0.1"), silent.localPort(), oper},
                       rightPassword(), {.silence = 1h});
        active = bmc.power();
        waiting = bmc.setPower(PowerState::Off);
        QTRY_VERIFY_WITH_TIMEOUT(silent.hasPendingDatagrams(), 20'000);
    }
    QCOMPARE(awaitBmcResult(active).error().kind, ErrorKind::Cancelled);
    QCOMPARE(awaitBmcResult(waiting).error().kind, ErrorKind::Cancelled);
}

void TstIpmiClient::stopCompletesPendingCallsAndAllowsNewOnes()
{
    const auto bmc = client(oper, {.silence = 1h, .control = 1h});
    QVERIFY(awaitBmcResult(bmc->power()));
    m_sim.freeze();
    std::stop_source stop;
    const auto stopped = bmc->power(stop.get_token());
    const auto queued = bmc->setPower(PowerState::Off, stop.get_token());
    stop.request_stop();
    QCOMPARE(awaitBmcResult(stopped).error().kind, ErrorKind::Cancelled);
    QCOMPARE(awaitBmcResult(queued).error().kind, ErrorKind::Cancelled);
    m_sim.thaw();
    QCOMPARE(awaitBmcResult(bmc->power()).value_or(PowerState::Unknown), PowerState::On);
    QCOMPARE(newCommands(), QStringList());
}

void TstIpmiClient::anAlreadyCancelledCallSendsNothing()
{
    LoopbackSocket silent;
    QVERIFY(silent.bind(QHostAddress::LocalHost));
    IpmiClient bmc(m_loop, {QStringLiteral("127.0.0.1"), silent.localPort(), oper},
                   rightPassword());
    std::stop_source stop;
    stop.request_stop();
    const auto answer = awaitBmcResult(bmc.setPower(PowerState::Off, stop.get_token()));
    QVERIFY(!answer);
    QCOMPARE(answer.error().kind, ErrorKind::Cancelled);
    QVERIFY(!silent.hasPendingDatagrams());
}

void TstIpmiClient::neverSendsAPowerCommandTwice()
{
    // The library would resend the command after 1 s.
    const auto bmc = client(oper, {.control = 3s});
    QVERIFY(awaitBmcResult(bmc->setPower(PowerState::On)));
    m_sim.freeze();
    const auto answer = awaitBmcResult(bmc->setPower(PowerState::Off));
    QVERIFY(!answer);
    QCOMPARE(answer.error().kind, ErrorKind::Timeout); // the outcome is unknown
    m_sim.thaw();
    QCOMPARE(awaitBmcResult(bmc->power()).value_or(PowerState::Unknown), PowerState::Off);
    QCOMPARE(newCommands(), QStringList({QStringLiteral("power 1"), QStringLiteral("power 0")}));
}

BINOME_TEST(TstIpmiClient)
#include "tst_ipmiclient.moc"
