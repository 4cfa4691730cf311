// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/safety/verbcommand.h"
#include "core/store/journalentry.h"
#include "tests/testmain.h"
#include "tests/unit/actionrig.h"

#include <QTest>

using namespace ActionTests;

namespace
{
Step withSafeState(Step made, std::function<Expected<void>(Shell &)> recover)
{
    made.info.safeState = {message("all is back"), u"binomectl node CLUSTER join node1"_s};
    made.recover = std::move(recover);
    return made;
}

struct FinishedActionRun {
    Outcome outcome;
    QStringList notes;
};

FinishedActionRun runToEnd(Rig &rig)
{
    FinishedActionRun ended;
    const QObject listener;
    const ActionRunPtr run = rig.start();
    QObject::connect(run.get(), &ActionRun::noted, &listener,
                     [&](const Finding &note) { ended.notes << logText(note.text); });
    if (Rig::waitForRunEnd(run))
        ended.outcome = *run->outcome();
    return ended;
}
} // namespace

class TstSafeState : public QObject
{
    Q_OBJECT
private slots:
    void recoveryRunsOnlyForTheFailedStep()
    {
        Rig rig;
        QList<int> recovered;
        for (const QString &script : {u"true"_s, u"false"_s, u"true"_s}) {
            rig.plan.steps.push_back(withSafeState(
                shellScriptStep(script), [&recovered, index = int(rig.plan.steps.size())](Shell &) {
                    recovered << index;
                    return Expected<void>();
                }));
        }
        const FinishedActionRun ended = runToEnd(rig);
        QCOMPARE(ended.outcome.kind, OutcomeKind::Failed);
        QCOMPARE(recovered, QList{1});
        QCOMPARE(ended.notes, QStringList{u"Safe state reached: all is back"_s});
    }

    void aFailedRecoveryNamesTheCommand()
    {
        Rig rig;
        rig.plan.steps
            = {withSafeState(shellScriptStep(u"false"_s), shellScriptStep(u"false"_s).execute)};
        QCOMPARE(withClusterName(runToEnd(rig).notes.value(0), u"my pair"_s),
                 u"Not recovered: the command failed. To reach the safe state (all is back), run: "
                 "binomectl node 'my pair' join node1"_s);
    }

    void aStartIsNotSentWithoutFacts()
    {
        Rig rig;
        rig.plan.steps = {shellScriptStep(u"true"_s)};
        rig.plan.steps[0].info.starts.haGuests = true;
        QCOMPARE(runToEnd(rig).outcome.kind, OutcomeKind::Failed);
        QCOMPARE(rig.reach.transport(node1)->started, 0);
    }

    void theAuditLogKeepsTheRecoveryAdviceOfAnInterruptedStep()
    {
        JournalEntry entry;
        entry.steps = {{.title = message("a"), .ifInterrupted = message("run it")},
                       {.title = message("b")}};
        JournalReader reader;
        reader.take(1, intentLine(entry));
        QCOMPARE(reader.entries().value(0).steps, entry.steps);
    }

    void aPlanQueryTimeoutIsNotReportedAsAPlanChange()
    {
        Rig rig;
        rig.plan.steps = {shellScriptStep(u"true"_s)};
        Command hangs = shell(u"exec tail -f /dev/null"_s);
        hangs.timeout = 50ms;
        rig.again = rig.plan;
        rig.again->query = PlanQuery{node1, hangs, [](const auto &) { return ActionPlan(); }};
        const Outcome outcome = runToEnd(rig).outcome;
        QCOMPARE(outcome.kind, OutcomeKind::Refused);
        QCOMPARE(outcome.error->kind, ErrorKind::Timeout);
        QVERIFY(rig.changes.isEmpty());
    }
};

BINOME_TEST(TstSafeState)
#include "tst_safestate.moc"
