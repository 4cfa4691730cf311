// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/testmain.h"
#include "tests/unit/actionconsoles.h"

#include <QSignalSpy>
#include <QTest>

using namespace ActionTests;
using namespace Core;
using namespace Testing;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

// The audit log entries of an action, for each kind of outcome.
class TstActionAudit : public QObject
{
    Q_OBJECT
private slots:
    void everyEventIsInTheAuditLog();
    void refusedActionIsNotLogged();
    void noCommandIsSentIfTheAuditLogIsUnwritable();
    void anEmergencyRunsWithoutLocalFiles();
    void anEmergencyIsLoggedAfterTheLogWasDamaged();
    void aCancelledActionIsLoggedAsCancelled();
    void interruptedActionIsFoundAtTheNextStart();
    void theEntryOfAnotherProgramsRunningActionStaysOpen();
};

void TstActionAudit::everyEventIsInTheAuditLog()
{
    Nodes nodes;
    nodes.reach.transport(node2)->close();
    Journal journal(nodes.folder.filePath(u"journal.db"_s));
    Console console(nodes, u"ann"_s, &journal);
    QList<JournalEntry> before;
    console.during = [&](Shell &shell) {
        before = blockingResult(journal.entries()).value_or(QList<JournalEntry>());
        Command command;
        command.program = u"echo"_s;
        command.arguments = QStringList{u"shared-secret \"geheim\";"_s, u"it's done"_s};
        static_cast<void>(shell.run(node1, command));
        shell.reportProgress({message("half of it"), 0.5});
        return Expected<void>();
    };
    QCOMPARE(console.done().kind, OutcomeKind::Done);
    QCOMPARE(before.size(), 1); // written before the step began
    QVERIFY(!before.first().outcome);
    QCOMPARE(before.first().lines.last().event, JournalEvent::StepBegan);
    const auto entries = blockingResult(journal.entries());
    QVERIFY(entries);
    QCOMPARE(entries->size(), 1);
    const JournalEntry entry = entries->first();
    QCOMPARE(entry.user + u'@' + entry.host, u"ann@desk"_s);
    QCOMPARE(entry.cluster, u"a/b c"_s);
    QCOMPARE(entry.outcome->kind, OutcomeKind::Done);
    QList<JournalEvent> events;
    QString printed;
    for (const JournalLine &line : entry.lines) {
        events << line.event;
        printed += line.text;
    }
    QCOMPARE(events,
             QList<JournalEvent>({JournalEvent::Note, JournalEvent::StepBegan, JournalEvent::Output,
                                  JournalEvent::Progress, JournalEvent::StepEnded}));
    QVERIFY(printed.contains(u"it's done"_s));
    QVERIFY(!printed.contains(u"geheim"_s));
}

void TstActionAudit::refusedActionIsNotLogged()
{
    Nodes nodes;
    nodes.setLease(node2, nodes.heldUntil(Nodes::uptime() + 50));
    Journal journal(nodes.folder.filePath(u"journal.db"_s));
    QCOMPARE(Console(nodes, u"ann"_s, &journal).done().kind, OutcomeKind::Refused);
    QVERIFY(blockingResult(journal.entries())->isEmpty());
}

void TstActionAudit::noCommandIsSentIfTheAuditLogIsUnwritable()
{
    Nodes nodes;
    QFile file(nodes.folder.filePath(u"no"_s));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.close();
    Journal journal(nodes.folder.filePath(u"no/journal.db"_s));
    Console console(nodes, u"ann"_s, &journal);
    const Outcome outcome = console.done();
    QCOMPARE(outcome.kind, OutcomeKind::Refused);
    QCOMPARE(outcome.error->kind, ErrorKind::Storage);
    QVERIFY(!console.executed);
    QVERIFY(nodes.waitForLeaseRelease(node1));
}

void TstActionAudit::anEmergencyRunsWithoutLocalFiles()
{
    Nodes nodes;
    QVERIFY(QFile(nodes.folder.filePath(u"ann"_s)).open(QIODevice::WriteOnly)); // the lock folder
    Journal journal(nodes.folder.filePath(u"ann/journal.db"_s));
    Console console(nodes, u"ann"_s, &journal);
    console.approval.needsLocalFiles = false;
    QCOMPARE(console.done().kind, OutcomeKind::Done);
    QVERIFY(console.notes.contains(u"action.unwritten"_s));

    QVERIFY(nodes.waitForLeaseRelease(node1));
    nodes.setLease(node1, nodes.heldUntil(Nodes::uptime() + 600));
    QCOMPARE(console.done().kind, OutcomeKind::Refused);
}

void TstActionAudit::anEmergencyIsLoggedAfterTheLogWasDamaged()
{
    Nodes nodes;
    QFile file(nodes.folder.filePath(u"journal.db"_s));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(QByteArray(4096, 'x'));
    file.close();
    Journal journal(file.fileName());
    Console console(nodes, u"ann"_s, &journal);
    console.approval.needsLocalFiles = false;
    QCOMPARE(console.done().kind, OutcomeKind::Done);
    QCOMPARE(blockingResult(journal.entries()).value_or(QList<JournalEntry>()).size(), 1);
}

void TstActionAudit::aCancelledActionIsLoggedAsCancelled()
{
    Nodes nodes;
    Journal journal(nodes.folder.filePath(u"journal.db"_s));
    Console console(nodes, u"ann"_s, &journal);
    console.plan.steps[0].info.timeout = 10'000s;
    console.during = [](Shell &shell) -> Expected<void> {
        while (shell.sleepFor(1s)) { }
        return failure(ErrorKind::Cancelled, message("stopped"));
    };
    const ActionRunPtr run = console.start();
    QVERIFY(QTest::qWaitFor([&] { return run->step() == 0; }, patience));
    run->cancel();
    QVERIFY(QTest::qWaitFor([&] { return run->outcome().has_value(); }, patience));
    QCOMPARE(blockingResult(journal.entries())->first().outcome->kind, OutcomeKind::Cancelled);
    QVERIFY(nodes.waitForLeaseRelease(node1)); // released even though the action was stopped
}

void TstActionAudit::interruptedActionIsFoundAtTheNextStart()
{
    Nodes nodes;
    Journal journal(nodes.folder.filePath(u"journal.db"_s));
    {
        Console console(nodes, u"ann"_s, &journal);
        console.plan.steps[0].info.pointOfNoReturn = true;
        console.plan.steps[0].info.timeout = 10'000s;
        console.during = [](Shell &shell) -> Expected<void> {
            while (shell.sleepFor(1s)) { }
            return failure(ErrorKind::Cancelled, message("stopped"));
        };
        const ActionRunPtr run = console.start();
        QVERIFY(QTest::qWaitFor([&] { return run->step() == 0; }, patience));
    }
    QVERIFY(!blockingResult(journal.entries())->first().outcome);
    Console next(nodes, u"ann"_s, &journal);
    QSignalSpy found(&next.runner, &ActionRunner::unfinishedFound);
    next.runner.concludeUnfinished();
    QTRY_COMPARE_WITH_TIMEOUT(found.size(), 1, patience);
    const JournalEntry entry = blockingResult(journal.entries())->first();
    QCOMPARE(entry.outcome->kind, OutcomeKind::Unknown);
    QCOMPARE(entry.outcome->step, 0);
    QVERIFY(entry.foundAtStart);
    next.runner.concludeUnfinished();
    QVERIFY(blockingResult(journal.unfinished(u"a/b c"_s))->isEmpty());
}

void TstActionAudit::theEntryOfAnotherProgramsRunningActionStaysOpen()
{
    Nodes nodes;
    Journal journal(nodes.folder.filePath(u"journal.db"_s));
    Console running(nodes, u"ann"_s, &journal);
    std::atomic<bool> go = false;
    running.during = [&](Shell &shell) {
        while (!go && shell.sleepFor(10ms)) { }
        return Expected<void>();
    };
    const ActionRunPtr run = running.start();
    QVERIFY(QTest::qWaitFor([&] { return run->step() == 0; }, patience));
    Console second(nodes, u"ann"_s, &journal);
    second.runner.concludeUnfinished();
    QVERIFY(!blockingResult(journal.entries())->first().outcome);
    go = true;
    QVERIFY(QTest::qWaitFor([&] { return run->outcome().has_value(); }, patience));
    QCOMPARE(blockingResult(journal.entries())->first().outcome->kind, OutcomeKind::Done);
}

BINOME_TEST(TstActionAudit)
#include "tst_actionaudit.moc"
