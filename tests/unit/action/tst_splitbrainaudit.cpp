// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/legacyrepair.h"
#include "core/action/splitbrain/repairplan.h"
#include "core/action/splitbrain/restoreplan.h"
#include "core/model/health/savedcopies.h"
#include "core/plan/verbs.h"
#include "core/stack/pve3/clusvcadm.h"
#include "core/store/journalentry.h"
#include "tests/testmain.h"
#include "tests/unit/repairshell.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

using namespace Core;
using namespace Sample;
using namespace Qt::StringLiterals;

namespace
{
const QString cluster = u"pve-ha"_s;
const QString enable101 = u"clusvcadm -e pvevm:101 -m node2"_s;
const QString writeBack = u"dd 'if=%1' 'of=%2' 'bs=1M' 'count=1024'"_s.arg(copy101, disk101);

// The commands of a repair by release 0.1.
const QStringList legacyCommands{u"clusvcadm -d pvevm:101"_s,
                                 u"lvchange -ay r1vg/vm-101-disk-1"_s,
                                 u"dd 'if=%1' 'of=%2' 'bs=1M' 'count=1024'"_s.arg(disk101, copy101),
                                 u"vgchange -an r1vg"_s,
                                 u"drbdadm secondary r1"_s,
                                 u"drbdadm -- --discard-my-data connect r1"_s,
                                 u"drbdadm connect r1"_s,
                                 u"cat /proc/drbd"_s,
                                 u"drbdadm primary r1"_s,
                                 u"vgscan"_s,
                                 writeBack,
                                 enable101};

// The step that starts with `failing` begins but never ends. If `failing` is empty, all steps end.
JournalEntry entryOf(const Verb &verb, const QStringList &commands, const QString &failing)
{
    JournalEntry entry{.cluster = cluster, .userRequest = requestToJson(verb)};
    entry.outcome = Outcome{failing.isEmpty() ? OutcomeKind::Done : OutcomeKind::Failed, -1, {}};
    for (const QString &command : commands)
        entry.steps << JournalStep{.preview = command};
    for (int i = 0; i < commands.size(); ++i) {
        entry.lines << JournalLine{.event = JournalEvent::StepBegan, .step = i};
        if (!failing.isEmpty() && commands[i].startsWith(failing))
            break;
        entry.lines << JournalLine{.event = JournalEvent::Output, .step = i, .machine = node(2)}
                    << JournalLine{.event = JournalEvent::StepEnded, .step = i};
    }
    return entry;
}

JournalEntry repairUntil(const QString &failing)
{
    return entryOf(verb(VerbKind::Repair, 2), legacyCommands, failing);
}

SplitBrainPast pastOf(const QList<JournalEntry> &newestFirst)
{
    return repairHistoryFromAuditLog(newestFirst, cluster, r1, &clusvcadm());
}

// Guest 101 is disabled, and node2 is Secondary after the resync.
ClusterSnapshot clusterAfterResync()
{
    RepairShell shell(drbdCluster());
    static_cast<void>(shell.run(node(1), {u"clusvcadm"_s, {u"-d"_s, u"pvevm:101"_s}}));
    setRoles(shell.snap, 1, Role::Primary, Role::Secondary);
    return shell.snap;
}

JournalEntry readBack(const QByteArray &line)
{
    JournalReader reader;
    reader.take(1, line);
    return reader.entries().value(0);
}

JournalEntry typedEntryOf(const ActionPlan &plan)
{
    JournalEntry entry = entryOf(verb(VerbKind::Repair, 2), previews(plan), {});
    for (qsizetype i = 0; i < entry.steps.size(); ++i)
        entry.steps[i].effect = plan.steps[size_t(i)].info.effect;
    return entry;
}
} // namespace

// Repairs in the audit log: typed effects, and what release 0.1 left unfinished.
class TstSplitBrainAudit : public QObject
{
    Q_OBJECT
private slots:
    void effectsAreStoredInTheAuditLog()
    {
        const JournalEntry entry = typedEntryOf(planRepair(saving(2), bothWrote()));
        QList<StepEffect> effects;
        for (const JournalStep &step : readBack(intentLine(entry)).steps)
            effects << step.effect;
        QCOMPARE(effects.size(), entry.steps.size());
        QVERIFY(effects.contains(StepEffect{EffectKind::StopGuest, node(2), 101}));
        QVERIFY(effects.contains(
            StepEffect{EffectKind::SaveCopy, node(2), 101, u"r1vg/vm-101-disk-1"_s, copy101}));
        QVERIFY(effects.contains(StepEffect{EffectKind::Demote, node(2), 0, u"r1"_s}));
        QVERIFY(effects.contains(StepEffect{EffectKind::Discard, node(2), 0, u"r1"_s}));
    }

    void aMissingOrUnrecognizedEffectIsReadAsUnknown()
    {
        QJsonObject line = QJsonDocument::fromJson(intentLine(repairUntil({}))).object();
        line[u"steps"]
            = QJsonArray{QJsonObject{{u"preview"_s, u"vgscan"_s}},
                         QJsonObject{{u"effect"_s, QJsonObject{{u"kind"_s, u"later"_s}}}}};
        const JournalEntry entry = readBack(QJsonDocument(line).toJson(QJsonDocument::Compact));
        QCOMPARE(entry.steps.size(), 2);
        for (const JournalStep &step : entry.steps)
            QCOMPARE(step.effect.kind, EffectKind::Unknown);
    }

    void aCompletedRepairLeavesNoPendingRecord()
    {
        const SplitBrainPast past = pastOf({repairUntil({})});
        QVERIFY(!legacyRecord(past, r1, clusterAfterResync()));
        QCOMPARE(past.files, QStringList{copy101});
    }

    void aFailedCopyLeavesTheGuestStopped()
    {
        const SplitBrainPast past = pastOf({repairUntil(u"dd"_s)});
        QCOMPARE(past.stopped, QList<StoppedGuest>({{101, true, node(2)}}));
        QVERIFY(past.lowered.isEmpty() && past.returns.isEmpty());
    }

    void theNextRepairUsesNewFilesAndRestoresTheRole()
    {
        RepairShell shell;
        static_cast<void>(shell.run(node(2), {u"clusvcadm"_s, {u"-d"_s, u"pvevm:101"_s}}));
        drbd(shell.snap, 2, 1).role = Role::Secondary;
        RepairRequest request = saving(2);
        request.past = pastOf({repairUntil(u"drbdadm -- --discard"_s)});
        VERIFY_DONE(shell.repair(request));
        QVERIFY(!shell.hasSent("of=/var/saved/r1-node2-r1vg-vm-101-disk-1.raw"));
        QVERIFY(shell.hasSent("of=/var/saved/r1-node2-r1vg-vm-101-disk-1-2.raw"));
        QCOMPARE(drbd(shell.snap, 2, 1).role, Role::Primary);
        QVERIFY(waitsForSavedCopy(101, shell.snap));
    }

    void finishingRecordsTheCopyForAnExplicitRestore()
    {
        RepairShell shell(clusterAfterResync());
        shell.write(node(2), copy101, "saved");
        VERIFY_DONE(shell.repair({.resource = r1, .past = pastOf({repairUntil(u"cat"_s)})}));
        QVERIFY(!shell.hasSent("of=/dev/") && !shell.hasSent("--discard-my-data"));
        QCOMPARE(drbd(shell.snap, 2, 1).role, Role::Primary);
        QVERIFY(waitsForSavedCopy(101, shell.snap));
        VERIFY_FINDING(planRestore({.owner = {.guest = 101}}, shell.snap), Blocker,
                       "restore.notRecommended");
        VERIFY_DONE(
            shell.perform(planRestore({.owner = {.guest = 101}, .force = true}, shell.snap)));
        QCOMPARE(shell.read(node(1), disk101), "saved");
        QVERIFY(shell.runs(2, 101));
    }

    void aRecordOnTheNodesOverridesTheAuditLog()
    {
        const JournalEntry legacy = repairUntil(u"cat"_s);
        const ActionPlan plan
            = planRepair({.resource = r1, .past = pastOf({legacy})}, clusterAfterResync());
        QVERIFY(!legacyRecord(pastOf({typedEntryOf(plan), legacy}), r1, clusterAfterResync()));
    }

    void aFailedStartKeepsTheCopy()
    {
        const JournalEntry repair = repairUntil(u"cat"_s);
        const JournalEntry start
            = entryOf({.kind = VerbKind::EnableService}, {enable101}, enable101);
        QCOMPARE(pastOf({repair}).returns.size(), 1);
        QCOMPARE(pastOf({start, repair}), pastOf({repair}));
    }

    void aSuccessfulStartClearsThePendingRestart()
    {
        const JournalEntry start = entryOf({.kind = VerbKind::EnableService}, {enable101}, {});
        const SplitBrainPast past = pastOf({start, repairUntil(u"cat"_s)});
        QVERIFY(past.stopped.isEmpty() && past.returns.isEmpty());
        QCOMPARE(past.lowered, QList<NodeName>{node(2)});
    }

    void anInterruptedWriteBackIsListedAsPartlyRestored()
    {
        JournalEntry repair = repairUntil(writeBack);
        repair.lines << JournalLine{.event = JournalEvent::Output,
                                    .step = int(legacyCommands.indexOf(writeBack)),
                                    .text = u"$ "_s + writeBack};
        RepairShell shell(drbdCluster()); // guest 101 has been started by hand
        VERIFY_DONE(shell.repair({.resource = r1, .past = pastOf({repair})}));
        QCOMPARE(savedVersions(shell.snap).size(), 1);
        QCOMPARE(savedVersions(shell.snap).constFirst().state, CopyState::PartlyRestored);
    }

    void aCopyStaysOnTheNodeThatSavedIt()
    {
        const JournalEntry other
            = entryOf(verb(VerbKind::Repair, 1), legacyCommands, u"clusvcadm"_s);
        const SplitBrainPast past = pastOf({other, repairUntil(u"cat"_s)});
        QCOMPARE(past.returns.size(), 1);
        QCOMPARE(past.returns.first().on, node(2));
    }

    void laterRepairsKeepTheListOfStoppedGuests()
    {
        const JournalEntry repair = repairUntil(u"cat"_s);
        const QString look = u"cat /proc/drbd"_s;
        for (const QString &command : {u"drbdadm connect r1"_s, u"drbdadm primary r1"_s}) {
            const JournalEntry later = entryOf(verb(VerbKind::Repair, 2), {command, look}, {});
            QCOMPARE(pastOf({later, repair}).stopped, pastOf({repair}).stopped);
        }
    }

    void aGuestStartsOnlyWhereItsResourceIsPrimary_data()
    {
        QTest::addColumn<bool>("service");
        QTest::addColumn<Role>("there");
        QTest::addColumn<QStringList>("start");
        QTest::newRow("Primary") << false << Role::Primary << QStringList{u"qm start 101"_s};
        QTest::newRow("Secondary") << false << Role::Secondary << QStringList();
        QTest::newRow("HA, Secondary") << true << Role::Secondary << QStringList{enable101};
    }
    // The guest was moved to node1 while it was stopped.
    void aGuestStartsOnlyWhereItsResourceIsPrimary()
    {
        QFETCH(const bool, service);
        QFETCH(const Role, there);
        QFETCH(const QStringList, start);
        ClusterSnapshot now = drbdCluster();
        setRoles(now, 1, there, Role::Primary);
        stopGuests(now, 1);
        const SplitBrainPast past{.stopped = {{101, service, node(service ? 1 : 2)}},
                                  .victim = node(2)};
        const ActionPlan plan = planRepair({.resource = r1, .past = past}, now);
        QVERIFY2(!plan.blocked(), dumpPlan(plan).constData());
        QCOMPARE(previews(plan).filter(u"101"_s), start);
        QCOMPARE(has(plan, Severity::Warning, "splitbrain.notstarted"), start.isEmpty());
    }

    void anotherClusterIsIgnored()
    {
        QCOMPARE(
            repairHistoryFromAuditLog({repairUntil(u"cat"_s)}, u"training"_s, r1, &clusvcadm()),
            SplitBrainPast());
    }
};

BINOME_TEST(TstSplitBrainAudit)
#include "tst_splitbrainaudit.moc"
