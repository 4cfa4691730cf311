// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/messagejson.h"
#include "core/model/prediction/drill.h"
#include "tests/testmain.h"
#include "tests/unit/sample.h"

#include <QTest>

using namespace Core;
using namespace Sample;

namespace
{
const QDateTime lostAt = QDateTime::fromSecsSinceEpoch(1'400'000'000, Qt::UTC); // see silence()

Prediction prediction(Fate fate, const std::optional<TimeRange> &after)
{
    Prediction predictedResult;
    predictedResult.failures = {{FailureKind::PowerLoss, node(1)}};
    predictedResult.guests = {{100, QStringLiteral("100"), fate, {}, {}, {}}};
    Consequence line;
    line.turn = Turn::Guests;
    line.guests = {100};
    line.after = after;
    predictedResult.timeline = {line};
    return predictedResult;
}

ClusterSnapshot withNode1Lost()
{
    ClusterSnapshot s = healthy();
    silence(s, 1);
    s.machines[node(2)].members.value->first().state = MemberState::Dead;
    return applied(s, QList<Patch>());
}

ClusterSnapshot withGuestsRecovered()
{
    ClusterSnapshot s = withNode1Lost();
    for (HaService &service : s.machines[node(2)].ha.value->services)
        service.owner = node(2);
    s.machines[node(2)].running.value->ids = {100, 101, 102};
    return s;
}

// The guest of node1 returns after `seconds`, or never.
Drill simulateDrill(const Prediction &predictedResult, int seconds, bool comesBack)
{
    Drill drill(predictedResult, healthy(), lostAt);
    drill.record(withNode1Lost(), lostAt.addSecs(10));
    drill.record(comesBack ? withGuestsRecovered() : withNode1Lost(), lostAt.addSecs(seconds));
    drill.record(comesBack ? withGuestsRecovered() : withNode1Lost(), drill.predictedEndTime());
    return drill;
}
} // namespace

class TstDrill : public QObject
{
    Q_OBJECT
private slots:
    void theResultIsComparedWithThePrediction_data()
    {
        QTest::addColumn<Fate>("fate");
        QTest::addColumn<int>("most"); // in seconds; 0 if no time was predicted
        QTest::addColumn<bool>("comesBack");
        QTest::addColumn<VerdictState>("wanted");
        QTest::newRow("in time") << Fate::Restarts << 90 << true << VerdictState::Ok;
        QTest::newRow("later") << Fate::Restarts << 70 << true << VerdictState::Warning;
        QTest::newRow("too early") << Fate::Restarts << 220 << true << VerdictState::Warning;
        QTest::newRow("never") << Fate::Restarts << 90 << false << VerdictState::Warning;
        QTest::newRow("should go on") << Fate::GoesOn << 0 << true << VerdictState::Warning;
        QTest::newRow("stays down") << Fate::StaysDown << 0 << false << VerdictState::Ok;
        QTest::newRow("helped") << Fate::StaysDown << 0 << true << VerdictState::Warning;
        QTest::newRow("unprotected") << Fate::Unprotected << 0 << true << VerdictState::Ok;
    }
    void theResultIsComparedWithThePrediction()
    {
        QFETCH(Fate, fate);
        QFETCH(int, most);
        QFETCH(bool, comesBack);
        QFETCH(VerdictState, wanted);
        const std::chrono::seconds end(most);
        const Drill drill = simulateDrill(
            prediction(fate, most ? std::optional(TimeRange{end / 2, end}) : std::nullopt),
            most ? 80 : 20, comesBack);
        QVERIFY(drill.isOver());
        QCOMPARE(drill.guests().first().state, wanted);
        QCOMPARE(drill.state(), wanted);
        QVERIFY(drill.guests().first().down);
        QCOMPARE(drill.guests().first().down->from, lostAt);
    }

    void theResultIsRecognizedAfterItWasStored()
    {
        const std::chrono::seconds end(90);
        Drill drill = simulateDrill(prediction(Fate::Restarts, TimeRange{end / 2, end}), 80, true);
        QCOMPARE(isAsPredicted(messageFromJson(toJson(drillResultText(drill)))), true);
        drill.setMeasuredOutages({{100, GuestOutage{100, lostAt, lostAt.addSecs(96)}}});
        QCOMPARE(isAsPredicted(messageFromJson(toJson(drillResultText(drill)))), false);
    }

    void aGuestOutsideHaIsNotReportedAsStillDown()
    {
        const Drill drill = simulateDrill(prediction(Fate::Unprotected, std::nullopt), 20, false);
        QVERIFY(logText(drillResultText(drill)).contains(u"100 was down for at least 30 s"));
    }

    void aResultStoredWithoutCodeIsRecognized()
    {
        const auto stored = [](const char *sentence) {
            return messageFromJson({{QStringLiteral("source"), QString::fromLatin1(sentence)}});
        };
        QCOMPARE(isAsPredicted(stored("as foretold, %1")), true);
        QCOMPARE(isAsPredicted(stored("not as foretold, %1")), false);
        QCOMPARE(isAsPredicted(stored("no guest was down")), std::nullopt);
    }

    void aMeasuredOutageOverridesTheClusterState()
    {
        const std::chrono::seconds end(90);
        Drill drill = simulateDrill(prediction(Fate::Restarts, TimeRange{end / 2, end}), 80, true);
        QCOMPARE(logText(drillResultText(drill)),
                 QStringLiteral("as predicted, according to the cluster, 100 was down for 80 s "
                                "(predicted: 45 s to 90 s)"));
        drill.setMeasuredOutages({{100, GuestOutage{100, lostAt, lostAt.addSecs(96)}}});
        QCOMPARE(logText(drillResultText(drill)),
                 QStringLiteral("not as predicted, 100 was unreachable from this computer for 96 s "
                                "(predicted: 45 s to 90 s)"));
        // Another machine replies at the guest's address.
        drill.setMeasuredOutages({{100, std::nullopt}});
        QVERIFY(!drill.guests().first().isMeasured);
        QCOMPARE(drill.state(), VerdictState::Ok);
    }

    // Rounded to "2 min", the overrun would appear to be within "70 s to 2 min".
    void anOverrunIsVisibleInTheFigures()
    {
        const TimeRange wanted{std::chrono::seconds(70), std::chrono::seconds(120)};
        QCOMPARE(
            logText(drillResultText(simulateDrill(prediction(Fate::Restarts, wanted), 145, true))),
            QStringLiteral("not as predicted, according to the cluster, 100 was down for 145 "
                           "s (predicted: 70 s to 120 s)"));
    }

    void thereIsNoResultBeforeTheDrillEnds()
    {
        const std::chrono::seconds end(90);
        Drill drill(prediction(Fate::Restarts, TimeRange{end, end}), healthy(), lostAt);
        drill.record(withNode1Lost(), lostAt.addSecs(60));
        QVERIFY(!drill.isOver());
        QCOMPARE(drill.state(), VerdictState::Unknown);
        QCOMPARE(drill.guests().first().expected, std::optional(TimeRange{end, end}));
    }

    void aNodeUnreachableOnlyFromTheConsoleIsNotAnOutage()
    {
        Drill drill(prediction(Fate::GoesOn, {}), healthy(), lostAt);
        ClusterSnapshot notSeen = healthy();
        silence(notSeen, 1);
        drill.record(applied(notSeen, QList<Patch>()), lostAt.addSecs(5));
        drill.record(healthy(), drill.predictedEndTime());
        QCOMPARE(drill.state(), VerdictState::Ok);
    }
};

BINOME_TEST(TstDrill)
#include "tst_drill.moc"
