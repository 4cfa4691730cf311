// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/problems.h"
#include "core/ctl/output/checkreport.h"
#include "core/ctl/output/statustext.h"
#include "core/model/health/healthassessment.h"
#include "core/model/health/problemtypes.h"
#include "core/watch/clustermetrics.h"
#include "tests/testmain.h"
#include "tests/unit/incidents/trackedcluster.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

class TstProblemViews : public QObject
{
    Q_OBJECT
private slots:
    void everyViewShowsTheSameProblem_data()
    {
        QTest::addColumn<QString>("code");
        for (const ProblemType &type : problemTypes())
            QTest::newRow(type.code) << QString::fromLatin1(type.code);
    }

    void everyViewShowsTheSameProblem()
    {
        QFETCH(const QString, code);
        static const ClusterSnapshot snapshot = Sample::proven();
        static const HealthAssessment assessment(snapshot);
        Problem problem = makeProblem(problemKindOf(code), u"node2"_s, message("the fault"));
        if (rendered(problem.title) == problem.name) // each check words its own
            problem.title = message("the title");
        const Health health = assessment.health(
            snapshot,
            {.age = [](const EvidenceRef &) { return std::chrono::milliseconds(0); },
             .remembered = {problem}});
        const QString title = rendered(problem.title);
        QVERIFY(Ctl::problemsText(health.problems, snapshot).contains(problem.id()));
        QCOMPARE(Ctl::statusText(snapshot, health, Ctl::Verbosity::Normal).contains(title),
                 !problem.isAdvice());
        Watch::MetricSet metrics;
        Watch::addProblemMetrics(metrics, u"duo"_s, {{problem}}, {});
        QVERIFY(metrics.text().contains(code.toUtf8())
                && metrics.text().contains(severityWord(problem.state).toUtf8()));
        // `check` takes the contact with each machine from the snapshot.
        const bool isAboutContact = code.endsWith(u".unreachable") || code == u"node.silent"
            || code == u"machine.unreadable";
        // It also names what was not checked, although that is only advice.
        const bool isUnchecked = code.endsWith(u"unchecked", Qt::CaseInsensitive);
        // The verdict of a failover that cannot be checked is "Unknown", with the missing fact.
        const QString phrase
            = problem.kind == ProblemKind::FailoverUnknown ? u"the fault"_s : title;
        QCOMPARE(Ctl::nagiosText(Ctl::checkItems(snapshot, health)).contains(phrase),
                 (!problem.isAdvice() || isUnchecked) && !isAboutContact);
    }
};

BINOME_TEST(TstProblemViews)
#include "tst_problemviews.moc"
