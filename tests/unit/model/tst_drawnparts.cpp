// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/drawnparts.h"
#include "tests/testmain.h"
#include "tests/unit/provensample.h"

#include <QTest>

using namespace Core;
using namespace Sample;
using namespace Qt::StringLiterals;

namespace
{
const Part supplyA{PartKind::Supply, u"A"_s};
const Part supplyB{PartKind::Supply, u"B"_s};
const Part switch1{PartKind::Switch, u"SW 1"_s};
const PartUser first{node(1), false};
const PartUser bmcOfFirst{node(1), true};
} // namespace

class TstDrawnParts : public QObject
{
    Q_OBJECT
private slots:
    void configuredPartsAreDrawn()
    {
        ClusterSnapshot s = proven();
        s.machines[node(2)].on.supplies = {u"A"_s};
        s.machines[node(2)].on.bmcSwitches = {u"SW 1"_s};
        const DrawnParts drawn(s);
        QCOMPARE(drawn.parts(), (QList{supplyA, switch1}));
        QCOMPARE(drawn.consumersOf(supplyA), (QList{PartUser{node(2), false}}));
        QCOMPARE(drawn.consumersOf(switch1), (QList{PartUser{node(2), true}}));
    }

    void aBmcFollowsItsNodeUntilAssignedSeparately()
    {
        DrawnParts drawn(proven());
        drawn.attachToPart(first, supplyA);
        QVERIFY(drawn.isAttachedTo(supplyA, bmcOfFirst));
        drawn.attachToPart(bmcOfFirst, supplyB);
        QVERIFY(!drawn.isAttachedTo(supplyA, bmcOfFirst));
        QCOMPARE(drawn.partMap()[node(1)].bmcSupplies, QStringList{u"B"_s});
        drawn.detachFromPart(bmcOfFirst, supplyB);
        QVERIFY(drawn.isAttachedTo(supplyA, bmcOfFirst));
    }

    void aMachineMayHaveTwoSupplies()
    {
        DrawnParts drawn(proven());
        drawn.attachToPart(first, supplyA);
        QVERIFY(drawn.isSinglePointOfFailure(supplyA));
        drawn.attachToPart(first, supplyB);
        drawn.attachToPart(first, supplyB);
        QCOMPARE(drawn.partMap()[node(1)].supplies, (QStringList{u"A"_s, u"B"_s}));
        QVERIFY(!drawn.isSinglePointOfFailure(supplyA));
    }

    void invalidPartNamesAreRejected()
    {
        DrawnParts drawn(proven());
        drawn.attachToPart(first, supplyA);
        drawn.add(switch1);
        const DrawnParts before = drawn;
        for (const QString &wrong : {u""_s, u"  "_s, u"A, B"_s, u"SW 1"_s}) {
            const Expected<void> renamed = drawn.rename(supplyA, wrong);
            QVERIFY(!renamed);
            QVERIFY(!renamed.error().what.isEmpty());
            QVERIFY(drawn == before);
        }
        drawn.attachToPart(first, {PartKind::Supply, u"AA"_s}); // contains the old name
        QVERIFY(drawn.rename(supplyA, u" UPS  1 "_s));
        QCOMPARE(drawn.partMap()[node(1)].supplies, (QStringList{u"UPS 1"_s, u"AA"_s}));
    }

    void removingAPartDetachesItsMachines()
    {
        DrawnParts drawn(proven());
        drawn.attachToPart(first, supplyA);
        drawn.attachToPart(bmcOfFirst, supplyB);
        drawn.remove(supplyA);
        drawn.remove(supplyB);
        QVERIFY(drawn.parts().isEmpty());
        QCOMPARE(drawn.partMap()[node(1)], PartConnections());
    }

    void anUnusedPartSurvivesARefresh()
    {
        DrawnParts drawn(proven());
        drawn.add(supplyA);
        QCOMPARE(DrawnParts(proven(), drawn).parts(), QList{supplyA});
    }

    void aRemovedMachineDependsOnNothing()
    {
        DrawnParts drawn(proven());
        const DrawnParts before = drawn;
        drawn.attachToPart({NodeName(u"node9"_s), false}, supplyA);
        drawn.detachFromPart({NodeName(u"node9"_s), false}, supplyA);
        QVERIFY(drawn == before);
    }
};

BINOME_TEST(TstDrawnParts)
#include "tst_drawnparts.moc"
