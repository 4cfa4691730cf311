// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/testmain.h"
#include "tests/unit/pvepair.h"

#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
// Guest 100 runs, and 101 is in the requested state "stopped".
Health healthWithStopList(const QByteArrayList &listed)
{
    PvePair pair;
    pair.running[1].clear();
    pair.serviceStates[1] = "stopped";
    pair.haRules = "vm: 100\nvm: 101\n\tstate stopped";
    for (const QByteArray &service : listed)
        pair.moreHaLines += "binome-stopped-guests:" + service + '\n';
    return healthOf(pair.snapshot());
}
} // namespace

class TstUnfinishedStop : public QObject
{
    Q_OBJECT
private slots:
    void anIntentionallyStoppedGuestIsNotAFault()
    {
        const Health health = healthWithStopList({});
        QCOMPARE(health.service.state, VerdictState::Ok);
        QVERIFY(!PvePair::found(health, u"pve.unfinishedStop"_s));
    }

    void aGuestLeftStoppedIsNotGreen()
    {
        const Verdict service = healthWithStopList({"vm:100", "vm:101", "vm:101"}).service;
        QCOMPARE(service.state, VerdictState::Warning);
        QVERIFY(logText(service.headline).startsWith(u"1 guest"));
    }

    void aStaleStopListIsReportedWithoutDegradingTheService()
    {
        const Health health = healthWithStopList({"vm:100", "ct:999"});
        QCOMPARE(health.service.state, VerdictState::Ok);
        QVERIFY(PvePair::found(health, u"pve.unfinishedStop"_s));
    }
};

BINOME_TEST(TstUnfinishedStop)
#include "tst_unfinishedstop.moc"
