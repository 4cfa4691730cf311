// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/incidentactions.h"
#include "core/incidents/trackedincident.h"
#include "core/store/journal.h"
#include "tests/testmain.h"
#include "tests/unit/incidents/trackedcluster.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using IncidentSample::at;

namespace
{
const char *const formingTitle = "Start the cluster on both nodes";

JournalEntry finishedStage(const char *title, qint64 from, qint64 until)
{
    JournalEntry stage{.cluster = u"lab"_s, .at = at(from), .title = message(title)};
    stage.outcome = Outcome{.kind = OutcomeKind::Done};
    stage.endedAt = at(until);
    return stage;
}

// A cluster whose audit log has one stage of the setup.
struct StagedCluster {
    explicit StagedCluster(const JournalEntry &stage)
    {
        const qint64 id = journal.recordIntent(stage).result().value();
        journal.recordFinalOutcome(id, stage.outcome.value(), stage.endedAt).waitForFinished();
        cluster.monitor.followAuditLog(journal, stage.cluster);
        cluster.show(Sample::proven(), 10);
    }

    // Lets the monitor read the audit log after each second.
    void show(const ClusterSnapshot &state, qint64 seconds)
    {
        for (qint64 i = 0; i < seconds; ++i) {
            cluster.show(state);
            journal.entries().waitForFinished();
            QCoreApplication::processEvents();
        }
    }

    QTemporaryDir folder;
    Journal journal{folder.filePath(u"journal.db"_s)};
    Sample::TrackedCluster cluster;
};
} // namespace

class TstSetupIncidents : public QObject
{
    Q_OBJECT
private slots:
    void aNodeIsNotLostWhileTheClusterForms()
    {
        StagedCluster setup(finishedStage(formingTitle, 0, 20));
        setup.show(Sample::withLostNode(2, 10), 60);
        QCOMPARE(setup.cluster.messages, QStringList());
        setup.show(Sample::withLostNode(2, 10), 20);
        QCOMPARE(setup.cluster.latest().severity, VerdictState::Bad);
        QVERIFY(!setup.cluster.latest().planned);
    }

    void anotherStageDoesNotHideALostNode()
    {
        StagedCluster setup(finishedStage("Install the read-only login", 0, 20));
        setup.show(Sample::withLostNode(2, 10), 3);
        QCOMPARE(setup.cluster.latest().severity, VerdictState::Bad);
    }

    void missingFailoverIsToleratedDuringSetup()
    {
        const IncidentCondition blocked{.type = IncidentType::FailoverNotReady,
                                        .problem = u"failover.blocked:n2"_s};
        const JournalEntry formed = finishedStage(formingTitle, 0, 100);
        const JournalEntry next = finishedStage("Configure the fence devices", 1500, 1600);
        QVERIFY(awaitsSetup(blocked, {formed}, {}, at(1000)));
        QVERIFY(!awaitsSetup(blocked, {formed}, {}, at(2000))); // the setup was abandoned
        QVERIFY(awaitsSetup(blocked, {next, formed}, at(1400), at(3000)));
        // Failover has been ready since the last stage.
        QVERIFY(!awaitsSetup(blocked, {next, formed}, at(1700), at(1800)));
        // The cluster was not formed by this setup.
        QVERIFY(!awaitsSetup(blocked, {next}, {}, at(1700)));
        const IncidentCondition pool{.type = IncidentType::Problem, .problem = u"pool.full:a"_s};
        QVERIFY(!awaitsSetup(pool, {formed}, {}, at(1000)));
    }

    void anEffectThatOutlastsItsStageIsNoLongerPlanned()
    {
        const ClusterView view = viewOf(std::make_shared<const ClusterSnapshot>(Sample::proven()),
                                        [](const EvidenceRef &) { return std::nullopt; });
        const QList<JournalEntry> actions{finishedStage("Add the quorum server", 0, 100)};
        const OutputOf output;
        const IncidentCondition loss{.type = IncidentType::QuorumServerLost,
                                     .severity = VerdictState::Warning,
                                     .problem = u"quorum.serverLost"_s};
        TrackedIncident incident(loss, at(50), {view, at(50), output, actions}, {}, {});
        incident.observe(loss, {view, at(150), output, actions});
        QVERIFY(incident.record().planned);
        incident.observe(loss, {view, at(170), output, actions});
        QVERIFY(!incident.record().planned);
    }
};

BINOME_TEST(TstSetupIncidents)
#include "tst_setupincidents.moc"
