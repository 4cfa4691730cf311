// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/guesthomes.h"
#include "tests/testmain.h"
#include "tests/unit/sample.h"

#include <QTest>

using namespace Core;
using namespace Sample;

namespace
{
const QDateTime start = QDateTime::fromSecsSinceEpoch(1'400'000'000, Qt::UTC);

QList<GuestView> guestsHostedOn(int id)
{
    GuestView guest;
    guest.id = 100;
    guest.hosts = {node(id)};
    return {guest};
}
} // namespace

class TstGuestHomes : public QObject
{
    Q_OBJECT
private slots:
    void homeIsTheNodeWhereAGuestWasFirstSeen()
    {
        GuestHomes homes;
        homes.record(guestsHostedOn(1), start);
        QVERIFY(!homes.all()[100].isAway());
        homes.record(guestsHostedOn(2), start.addSecs(60));
        const GuestHome away{node(1), node(2), start.addSecs(60)};
        QCOMPARE(homes.all()[100], away);
        homes.record(guestsHostedOn(1), start.addSecs(120));
        QVERIFY(!homes.all()[100].isAway());
    }

    void homeChangesAfterAWeekElsewhere()
    {
        GuestHomes homes;
        homes.record(guestsHostedOn(1), start);
        homes.record(guestsHostedOn(2), start);
        homes.record(guestsHostedOn(2), start.addDays(6));
        QVERIFY(homes.all()[100].isAway());
        homes.record(guestsHostedOn(2), start.addDays(7));
        QVERIFY(!homes.all()[100].isAway());
        QCOMPARE(homes.all()[100].node, node(2));
    }

    // A failover during the night is reported in the morning, when the program starts.
    void aStoredHomeTakesPrecedence()
    {
        GuestHomes homes;
        homes.record(guestsHostedOn(2), start);
        homes.restoreStored({{100, {node(1), node(1), start.addDays(-90)}}});
        const GuestHome away{node(1), node(2), start};
        QCOMPARE(homes.all()[100], away);
        QCOMPARE(homes.takeChanges().value(100), away);
        QVERIFY(homes.takeChanges().isEmpty());
    }

    void aRunningMigrationIsNotANewLocation()
    {
        GuestHomes homes;
        homes.record(guestsHostedOn(1), start);
        QList<GuestView> moving = guestsHostedOn(1);
        moving[0].hosts << node(2);
        moving[0].movingTo = node(2);
        homes.record(moving, start.addSecs(60));
        QVERIFY(!homes.all()[100].isAway());
    }
};

BINOME_TEST(TstGuestHomes)
#include "tst_guesthomes.moc"
