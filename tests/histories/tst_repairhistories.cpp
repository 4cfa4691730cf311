// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/histories/randomhistory.h"
#include "tests/testmain.h"

#include <QMap>
#include <QTest>

#include <algorithm>

using namespace Histories;
using namespace Qt::StringLiterals;

// Random histories under the rules in oracle.h. BINOME_HISTORIES=20000 runs that many, starting
// from the seed BINOME_HISTORY or from 1. BINOME_HISTORY=SEED alone runs one and prints its log
// with every command.
class TstRepairHistories : public QObject
{
    Q_OBJECT
private slots:
    void noDataIsLostWithoutConfirmation();
    void abandonedRepairsLoseNoData();
    void anOldRepairDoesNotRestartAGuestThatHasMoved();
    void aRestoreThatWasNotReplicatedStartsNoGuestOnThePeer();
    void rareRegressionSeedsLoseNoData_data();
    void rareRegressionSeedsLoseNoData();
};

void TstRepairHistories::noDataIsLostWithoutConfirmation()
{
    constexpr int usualCount = 60;
    const quint64 first = std::max(qEnvironmentVariable("BINOME_HISTORY").toULongLong(), 1ULL);
    const int wanted = qEnvironmentVariableIntValue("BINOME_HISTORIES");
    const bool replay = qEnvironmentVariableIsSet("BINOME_HISTORY") && wanted <= 0;
    int count = wanted > 0 ? wanted : usualCount;
    if (replay)
        count = 1;
    using enum Choice::Kind;
    QMap<Choice::Kind, int> done;
    int failed = 0;
    for (quint64 seed = first; seed < first + quint64(count); ++seed) {
        RandomHistory random(seed);
        if (replay)
            random.history().logCommands();
        const QString faults = random.play();
        if (replay)
            qInfo().noquote() << random.history().logAsText();
        if (!faults.isEmpty())
            qWarning().noquote() << u"BINOME_HISTORY=%1: %2"_s.arg(seed).arg(faults);
        failed += !faults.isEmpty();
        for (const Choice::Kind kind :
             {Repair, Finish, RecommendedRestore, ForcedRestore, Drop, Acknowledge})
            done[kind] += random.history().doneCount(kind);
    }
    qInfo("%d histories. Done: %d repairs, %d finished later, %d recommended restores, %d forced "
          "restores, %d drops, %d acknowledgements",
          count, done[Repair], done[Finish], done[RecommendedRestore], done[ForcedRestore],
          done[Drop], done[Acknowledge]);
    QCOMPARE(failed, 0);
    // Without this check, histories in which every plan is blocked would pass.
    QVERIFY(count < usualCount
            || (done[Repair] > count / 2 && done[RecommendedRestore] > count / 8));
}

void TstRepairHistories::abandonedRepairsLoseNoData()
{
    const int wanted = qEnvironmentVariableIntValue("BINOME_HISTORIES");
    const quint64 first = std::max(qEnvironmentVariable("BINOME_HISTORY").toULongLong(), 1ULL);
    int abandoned = 0;
    int failed = 0;
    for (quint64 seed = first; seed < first + quint64(wanted > 0 ? wanted : 10); ++seed) {
        RandomHistory random(seed, RandomHistory::Unfinished::Abandon);
        if (const QString faults = random.play(); !faults.isEmpty()) {
            qWarning().noquote() << u"BINOME_HISTORY=%1: %2"_s.arg(seed).arg(faults);
            if (++failed == 1)
                qInfo().noquote() << random.history().logAsText();
        }
        abandoned += random.history().doneCount(Choice::Kind::Abandon);
    }
    qInfo("%d repairs were abandoned", abandoned);
    QCOMPARE(failed, 0);
    QVERIFY(abandoned > 0 || qEnvironmentVariableIsSet("BINOME_HISTORY"));
}

// In this history the guest runs on the other side of a second split before the repair is finished.
void TstRepairHistories::anOldRepairDoesNotRestartAGuestThatHasMoved()
{
    QCOMPARE(RandomHistory(1450).play(), QString());
}

// In this history the replication link fails during a restore.
void TstRepairHistories::aRestoreThatWasNotReplicatedStartsNoGuestOnThePeer()
{
    QCOMPARE(RandomHistory(10801).play(), QString());
}

void TstRepairHistories::rareRegressionSeedsLoseNoData_data()
{
    QTest::addColumn<int>("seed");
    QTest::newRow("a guest stops without a trace, then starts on the kept side") << 8736;
    QTest::newRow("the disk of a waiting guest is extended in a second split") << 12475;
    QTest::newRow("the only process of a guest is not where HA expects it") << 14630;
    QTest::newRow("a volume is extended while it is saved") << 18555;
    QTest::newRow("another resource of a guest is demoted before its restart") << 19858;
}

void TstRepairHistories::rareRegressionSeedsLoseNoData()
{
    QFETCH(const int, seed);
    QCOMPARE(RandomHistory(quint64(seed)).play(), QString());
}

BINOME_TEST(TstRepairHistories)
#include "tst_repairhistories.moc"
