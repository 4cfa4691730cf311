// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/engine/planqueries.h"
#include "core/session/session.h"
#include "core/setup/setupchecks.h"
#include "core/setup/setuphistory.h"
#include "core/setup/stages.h"
#include "tests/setupsample.h"
#include "tests/testmain.h"

#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>

using namespace Core;
using namespace Qt::StringLiterals;

class TstSetupChecks : public QObject
{
    Q_OBJECT
private slots:
    void aStageIsReportedAsFailingOnlyIfItPassedBefore()
    {
        QFile::remove(setupHistoryPath(SetupSample::profile().name));
        SetupSample::Machines machines("fenced");
        const auto quorumFailingSince = [&machines] {
            SetupChecks checks(SetupSample::profile(), machines);
            checks.check();
            QSignalSpy(&checks, &SetupChecks::finished).wait();
            const QList<StageStatus> stages = checks.stages();
            const auto quorum = std::ranges::find(
                stages, stageNamed(QStringLiteral("quorum-server")), &StageStatus::stage);
            return quorum == stages.end() ? QDateTime()
                                          : quorum->failingSince.value_or(QDateTime());
        };
        QVERIFY(!quorumFailingSince().isValid());
        machines.moment = "complete";
        QVERIFY(!quorumFailingSince().isValid());
        machines.unreachable = SetupSample::n1;
        QVERIFY(!quorumFailingSince().isValid());
        machines.unreachable = {};
        machines.moment = "fenced";
        QVERIFY(quorumFailingSince().isValid());
        machines.moment = "complete";
        QVERIFY(!quorumFailingSince().isValid());
    }

    void aFailedCheckIsListedByProgramsThatRunNoChecks()
    {
        const ClusterProfile profile = SetupSample::profile();
        QFile::remove(setupHistoryPath(profile.name));
        const auto failuresIn = [](Problems problems) {
            problems.removeIf(
                [](const Problem &problem) { return problem.kind != ProblemKind::SetupFailed; });
            QStringList texts;
            for (const Problem &problem : std::as_const(problems))
                texts << logText(problem.title) + u": "_s + logText(problem.consequence);
            return texts;
        };
        QList<bool> isListed;
        for (const char *moment : {"complete", "fenced", "complete"}) {
            SetupSample::Machines machines(moment);
            SetupChecks checks(profile, machines);
            checks.check();
            QVERIFY(QSignalSpy(&checks, &SetupChecks::finished).wait());
            const QStringList listed
                = failuresIn(Session(profile).monitor().view().health.problems);
            QCOMPARE(listed, failuresIn(checks.problems()));
            isListed << listed.join(u' ').contains(u"Quorum server");
        }
        QCOMPARE(isListed, (QList{false, true, false}));
    }

    void theFirstFailureKeepsItsTimeUntilTheSettingsChange()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"history.json"_s);
        ClusterProfile profile = SetupSample::profile();
        const QDateTime first = QDateTime::fromSecsSinceEpoch(1'800'000'000);
        const auto record = [&](StageState state, const QDateTime &at) {
            return SetupHistory(path, profile)
                .record(*stageNamed(u"fencing"_s), {.state = state}, at);
        };
        QVERIFY(record(StageState::Done, first.addDays(-1)));
        QVERIFY(record(StageState::Ready, first));
        QVERIFY(record(StageState::Blocked, first.addDays(1)));
        QCOMPARE(SetupHistory(path, profile).failingSince(u"fencing"_s).value_or(QDateTime()),
                 first);
        profile.machines[0].bmc = u"fence@192.0.2.99"_s;
        QVERIFY(!SetupHistory(path, profile).failingSince(u"fencing"_s));
    }

    void aNewerHistoryIsNotOverwritten()
    {
        const QTemporaryDir folder;
        QFile file(folder.filePath(u"history.json"_s));
        const QByteArray newer = "{\"formatVersion\": 2}";
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(newer) > 0);
        file.close();
        QVERIFY(SetupHistory(file.fileName(), {})
                    .record(*stageNamed(u"fencing"_s), {.state = StageState::Done}, {}));
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(file.readAll(), newer);
    }

    void eachPlanSurveysTheMachinesAgain()
    {
        SetupSample::Machines machines("bare");
        const Planner planner = stagePlanner(*stageNamed(u"servers"_s), StageDirection::Apply,
                                             setupSpecOf(SetupSample::profile()).value());
        QList<ActionPlan> plans;
        const auto keep = [&plans](const ActionPlan &plan) { plans << plan; };
        completePlan(machines, planner(SetupSample::snapshot()), this, keep);
        QTRY_COMPARE(plans.size(), 1);
        machines.moment = "installed";
        completePlan(machines, planner(SetupSample::snapshot()), this, keep);
        QTRY_COMPARE(plans.size(), 2);
        QCOMPARE(plans[0].steps.size(), 2U);
        QVERIFY(!plans[0].query && !plans[0].blocked());
        QVERIFY(plans[1].blocked());
    }
};

BINOME_TEST(TstSetupChecks)
#include "tst_setupchecks.moc"
