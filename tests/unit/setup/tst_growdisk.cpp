// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/stageplans.h"
#include "tests/testmain.h"
#include "tests/unit/setup/drbdpairsample.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace StagePlans;
using SetupSample::n1;
using SetupSample::n2;

namespace
{
// vm1 runs on n1 with 32 MiB, and each volume group has 260 MiB free.
SetupState guestGrowingTo(const QString &size)
{
    SetupState state = SetupSample::drbdPair("guest");
    setFact(state, n1, "guest-capacity", QString::number(32 << 20));
    state.spec.settings.given[u"grownDisk"_s] = size;
    return state;
}
} // namespace

class TstGrowDisk : public QObject
{
    Q_OBJECT
private slots:
    void theGuestLearnsItsSizeOnlyWhenBothCopiesHaveIt()
    {
        const ActionPlan plan = planOf(u"grow-disk"_s, guestGrowingTo(u"64M"_s));
        QCOMPARE(blockersOf(plan), QString());
        QCOMPARE(plan.confirmation.expected, u"vm1"_s);
        const QString commands = commandsOf(plan);
        qsizetype position = 0;
        for (const char *expected : {"lvextend", "lvextend", "--ban --promoted", "drbdadm resize",
                                     "drbdadm dstate", "--clear --promoted", "blockresize"}) {
            position = commands.indexOf(QLatin1StringView(expected), position + 1);
            QVERIFY2(position >= 0, expected);
        }
        QVERIFY(!commands.contains(u"assume-"));
    }

    void aDiskNeverShrinks()
    {
        for (const QString &size : {u"16M"_s, u"32M"_s, QString()})
            QCOMPARE(checkStage(*stageNamed(u"grow-disk"_s), guestGrowingTo(size)).state,
                     StageState::Done);
    }

    void eachNodeNeedsTheSpaceAndAGoodCopy()
    {
        for (const NodeName &node : {n1, n2}) {
            SetupState full = guestGrowingTo(u"64M"_s);
            setFact(full, node, "group-free", u"4194304"_s);
            QCOMPARE(blockersOf(planOf(u"grow-disk"_s, full)), u"setup.storage.space"_s);
            SetupState behind = guestGrowingTo(u"64M"_s);
            setFact(behind, node, "drbd-disks", u"UpToDate/Inconsistent"_s);
            QCOMPARE(blockersOf(planOf(u"grow-disk"_s, behind)), u"setup.storage.sync"_s);
        }
    }
};

BINOME_TEST(TstGrowDisk)
#include "tst_growdisk.moc"
