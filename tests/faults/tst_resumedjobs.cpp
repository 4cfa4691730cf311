// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/engine/leasescript.h"
#include "core/action/safety/safeguards.h"
#include "core/plan/jobstages.h"
#include "core/setup/jobcourse.h"
#include "core/setup/surveyscript.h"
#include "core/stack/jobplans.h"
#include "tests/faults/articlecluster.h"
#include "tests/faults/faultyconsole.h"
#include "tests/faults/officepairs.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Faults;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// Also answers the surveys of the setup, whose clock check needs the real time.
class SurveyedOffice final : public OfficePairs
{
public:
    SetupState survey()
    {
        SetupState state{replacement().survey().spec};
        for (const int node : {1, 2}) {
            const Command command = surveyCommand(state.spec, nodeName(node));
            state.add(nodeName(node), FaultyConsole(*this).run(nodeName(node), command),
                      QDateTime::currentDateTimeUtc());
        }
        return state;
    }

private:
    Lab::Answer start(int node, const Command &command) override
    {
        if (command != surveyCommand(m_spec, nodeName(node)))
            return OfficePairs::start(node, command);
        std::string text = replacement().surveyOf(office().host(node));
        text.erase(text.rfind("time "));
        if (board().recordsOn(node).contains(u"/var/lib/binome/jobs/setup-replace-node.json"_s))
            text += "replacement-unfinished yes\n";
        return {.out = text + "time " + std::to_string(QDateTime::currentSecsSinceEpoch()) + '\n'};
    }

    const SetupSpec m_spec = replacement().survey().spec;
};

// node1 is lost with `guest`, which the restoration promises to move back.
struct LostNode {
    explicit LostNode(const QString &scene)
    {
        if (scene == u"article") {
            cluster = std::make_unique<ArticleCluster>(1);
            guest = 100;
        } else {
            office = new SurveyedOffice;
            cluster.reset(office);
        }
        if (scene == u"office with a rule")
            office->office().state().shared.preferredNodes[guest] = 1;
        refusal += cluster->play(office ? u"wait 100; power-off node1; wait 400"_s
                                        : u"shutdown node1; wait 400"_s);
        if (scene == u"reinstalled")
            refusal += cluster->play(u"wipe node1; power-on node1; wait 300; trust node1"_s);
    }

    JobCourse request() const
    {
        return JobCourse(
            {.kind = VerbKind::RestoreNode, .node = nodeName(1), .moreGuests = {guest}});
    }

    // The loop of a front end. The fault strikes the job's step with that number, counted over all
    // its plans. Returns the result of the last plan.
    ActionResult follow(JobCourse course, Fault fault = {})
    {
        for (ActionResult result;;) {
            const SnapshotPtr now = cluster->snapshot();
            std::optional<SetupState> state;
            if (!course.stageToSurvey(*now).isEmpty() && office)
                state = office->survey();
            const NextPlan next = course.next({*now, state ? &*state : nullptr});
            if (!next.planner)
                return next.isComplete ? ActionResult{{OutcomeKind::Done}} : result;
            plan = cluster->completed(withSafeguards(next.planner(*now), *now));
            if (plan.blocked())
                return {{OutcomeKind::Refused}, plan.findings};
            const int count = int(plan.steps.size());
            result = FaultyConsole(*cluster, fault.step < count ? fault : Fault()).runJob(plan);
            fault.step = fault.step < count ? -1 : fault.step - count;
            steps += count;
            course.noteEnd(result.outcome.kind);
            if (!course.mayContinue())
                return result;
        }
    }

    // What another console offers, once the lease has expired.
    QStringList unfinishedJobs() const
    {
        cluster->pass(leaseDuration + 5s);
        cluster->reopenConsole();
        const auto noAge = [](const EvidenceRef &) { return 0ms; };
        QStringList ids;
        for (const Problem &problem : healthOf(*cluster->snapshot(), noAge).problems) {
            if (problem.remedy == Remedy::ResumeJob)
                ids << problem.subject;
        }
        return ids;
    }

    QStringList pausedJobs() const
    {
        QStringList guests;
        for (const auto &[id, job] :
             office ? office->state().shared.jobs : std::map<int, Lab::Office::ReplicationJob>()) {
            if (job.disabled)
                guests << u"%1-0"_s.arg(id);
        }
        return guests;
    }

    bool isFailbackPaused() const
    {
        return office && !office->state().shared.withoutFailback.empty();
    }

    QStringList brokenPromises() const
    {
        QStringList broken = cluster->troubles() + cluster->volumesWithLostWrites() + pausedJobs();
        if (cluster->hostsOfGuests().at(guest) != 1)
            broken << u"the guest is not back"_s;
        if (isFailbackPaused())
            broken << u"failback is paused"_s;
        return broken + unfinishedJobs();
    }

    std::unique_ptr<FaultyCluster> cluster;
    SurveyedOffice *office = nullptr; // the same cluster, unless it is Article
    int guest = 101;
    QString refusal;
    ActionPlan plan; // the latest
    int steps = 0; // of all plans so far
};

void addRowForEachStep(const QStringList &scenes)
{
    QTest::addColumn<QString>("scene");
    QTest::addColumn<int>("step");
    for (const QString &scene : scenes) {
        LostNode lost(scene);
        QCOMPARE(lost.refusal, QString());
        const ActionResult result = lost.follow(lost.request());
        QVERIFY2(result.outcome.kind == OutcomeKind::Done, qPrintable(scene + result.text()));
        QCOMPARE(lost.brokenPromises(), QStringList());
        for (int step = 0; step < lost.steps; ++step)
            QTest::addRow("%s, step %d", qPrintable(scene), step + 1) << scene << step;
    }
}
} // namespace

class TstResumedJobs : public QObject
{
    Q_OBJECT
private slots:
    void anotherConsoleKeepsThePromisesOfAKilledOne_data()
    {
        addRowForEachStep({u"article"_s, u"office"_s, u"office with a rule"_s, u"reinstalled"_s});
    }

    void anotherConsoleKeepsThePromisesOfAKilledOne()
    {
        QFETCH(const QString, scene);
        QFETCH(const int, step);
        LostNode lost(scene);
        lost.follow(lost.request(), {.step = step, .kind = FaultKind::KilledConsole});
        lost.cluster->pass(10min); // whatever the cluster does by itself is over
        const QStringList unfinished = lost.unfinishedJobs();
        // A job that has not even recorded itself has changed nothing, and is requested again.
        const bool hasBegun
            = step > 0 || lost.plan.steps.front().info.effect.kind != EffectKind::Record;
        QCOMPARE(unfinished.size(), hasBegun ? 1 : 0);
        const ActionResult result = lost.follow(
            hasBegun ? JobCourse::resuming(unfinished.first(), *lost.cluster->snapshot())
                     : lost.request());
        QVERIFY2(result.outcome.kind == OutcomeKind::Done, qPrintable(result.text()));
        QCOMPARE(lost.brokenPromises(), QStringList());
    }

    void cancelAndAbandonListWhatRemains_data()
    {
        addRowForEachStep({u"office"_s, u"office with a rule"_s});
    }

    void cancelAndAbandonListWhatRemains()
    {
        QFETCH(const QString, scene);
        QFETCH(const int, step);
        LostNode lost(scene);
        const ActionResult result
            = lost.follow(lost.request(), {.step = step, .kind = FaultKind::Cancel});
        // After the point of no return, the job runs up to a step that can be left out.
        if (result.outcome.kind == OutcomeKind::Done) {
            QVERIFY(lost.plan.pointOfNoReturnStep() <= step);
            QCOMPARE(lost.brokenPromises(), QStringList());
            return;
        }
        QStringList texts{result.text()};
        for (const QString &id : lost.unfinishedJobs()) {
            texts << ActionResult{{}, planJobAbandonment(id, *lost.cluster->snapshot()).findings}
                         .text();
        }
        QCOMPARE(texts.size(), step == 0 ? 1 : 2); // nothing is recorded before the first change
        for (const QString &text : std::as_const(texts)) {
            const QString last = logText(stagesOf(lost.plan).last().title);
            QVERIFY2(text.contains(u"Still to do") && text.contains(last), qPrintable(text));
            const QString paused = text.section(u"stay paused: "_s, 1).section(u'|', 0, 0);
            QCOMPARE(paused.trimmed(), lost.pausedJobs().join(u", "));
            QCOMPARE(text.contains(u"Failback stays paused"), lost.isFailbackPaused());
        }
    }
};

BINOME_TEST(TstResumedJobs)
#include "tst_resumedjobs.moc"
