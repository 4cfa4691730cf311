// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/bmcwatch.h"
#include "tests/fakecluster/fakebmc.h"
#include "tests/fakecluster/fakeclock.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Testing;
using namespace std::chrono_literals;

class TstBmcWatch : public QObject
{
    Q_OBJECT
private slots:
    void init();
    void pollingDoesNotFloodTheBmcLog();
    void aMistypedPasswordIsRarelyRetried();
    void aRefreshRetriesAMistypedPassword();
    void aRefusedLoginFromClusterConfIsStillPolled();
    void aRecoveredBmcIsDetectedSoon();
    void pollingIsFasterDuringTrouble();

private:
    int queriesWithin(std::chrono::seconds time);
    void setRefusedLogin(const FenceLogin &login);

    const NodeName m_node{QStringLiteral("node1")};
    FakeClock m_clock;
    std::shared_ptr<FakeBmcState> m_bmc;
    std::unique_ptr<BmcWatch> m_watch;
    QList<Expected<PowerState>> m_answers;
};

void TstBmcWatch::init()
{
    m_bmc = std::make_shared<FakeBmcState>();
    m_answers.clear();
    m_watch = std::make_unique<BmcWatch>(
        [this](const BmcAddress &, const Password &) { return std::make_unique<FakeBmc>(m_bmc); },
        m_clock);
    connect(m_watch.get(), &BmcWatch::answered, this,
            [this](const NodeName &, const Expected<PowerState> &power) { m_answers << power; });
    m_watch->setBmcLogin(m_node, FenceLogin());
    QTRY_COMPARE(m_answers.size(), 1);
}

int TstBmcWatch::queriesWithin(std::chrono::seconds time)
{
    const int before = m_bmc->asked;
    for (auto passed = 0s; passed < time; ++passed) {
        m_clock.advance(1s);
        m_watch->tick();
        QCoreApplication::processEvents();
    }
    return m_bmc->asked - before;
}

void TstBmcWatch::setRefusedLogin(const FenceLogin &login)
{
    m_bmc->power = failure(ErrorKind::AuthRefused, message("wrong password"));
    m_watch->setBmcLogin(m_node, login);
    QTRY_COMPARE(m_answers.size(), 2);
}

// A BMC logs each login and drops its oldest entries, such as who powered a node off last week.
void TstBmcWatch::pollingDoesNotFloodTheBmcLog()
{
    QVERIFY(queriesWithin(24h) < 300);
    m_bmc->power = failure(ErrorKind::AuthRefused, message("wrong password"));
    QVERIFY(queriesWithin(5min) > 0);
    QTRY_VERIFY(!m_answers.last());
    QCOMPARE(m_answers.last().error().kind, ErrorKind::AuthRefused);
    QVERIFY(queriesWithin(1h) < 13);
}

void TstBmcWatch::aMistypedPasswordIsRarelyRetried()
{
    setRefusedLogin(FenceLogin());
    QCOMPARE(queriesWithin(29min), 0);
    QCOMPARE(queriesWithin(2min), 1);
    QCOMPARE(queriesWithin(13h), 2);
}

void TstBmcWatch::aRefreshRetriesAMistypedPassword()
{
    setRefusedLogin(FenceLogin());
    m_bmc->power = PowerState::On;
    m_watch->pollAll();
    QTRY_VERIFY(m_answers.last());
    QCOMPARE(queriesWithin(11min), 2);
}

void TstBmcWatch::aRefusedLoginFromClusterConfIsStillPolled()
{
    setRefusedLogin({.fromClusterConf = true});
    QCOMPARE(queriesWithin(31min), 6);
}

void TstBmcWatch::aRecoveredBmcIsDetectedSoon()
{
    m_bmc->power = failure(ErrorKind::Unreachable, message("silent"));
    QVERIFY(queriesWithin(5min) > 0);
    QTRY_VERIFY(!m_answers.last());
    m_bmc->power = PowerState::On;
    QVERIFY(queriesWithin(61s) > 0);
}

void TstBmcWatch::pollingIsFasterDuringTrouble()
{
    m_watch->pollSoon(m_node);
    QVERIFY(queriesWithin(30s) >= 14);
    QVERIFY(queriesWithin(60s) <= 2);
}

BINOME_TEST(TstBmcWatch)
#include "tst_bmcwatch.moc"
