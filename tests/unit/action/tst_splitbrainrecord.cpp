// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/repairplan.h"
#include "core/action/splitbrain/writeorigin.h"
#include "core/parse/repairrecordjson.h"
#include "tests/testmain.h"
#include "tests/unit/repairshell.h"

#include <QJsonDocument>
#include <QTest>

using namespace Core;
using namespace Sample;
using namespace Qt::StringLiterals;

namespace
{
// Nodes keep such files across upgrades. Never edit this one to make a test pass.
constexpr auto formatOne
    = "{'format':1,'resource':'r1','number':2,'revision':5,'stage':'discarding',"
      "'discarded':'node2','kept':'node1','splitAt':'2014-05-13T16:53:20Z',"
      "'savedAt':'2014-05-13T16:54:20Z','folder':'/var/saved','alsoSaved':['vg/a'],"
      "'givenUp':['vg/b'],'wholeDisks':true,'stopped':[{'guest':101,'ha':true,'node':'node2'}],"
      "'demoted':['node2'],'copies':[{'guest':101,'name':'','origin':'discarded','volumes':"
      "[{'path':'vg/vm-101','bytes':8589934592,'file':'/var/saved/a.raw','sha256':'aa',"
      "'baseline':'bb'}],'lastStarts':{'node2':7},'lastTransition':8,'superseded':true,"
      "'restoring':true}],'generations':['f415e1c150eb441a'],'keptGenerations':['a0'],"
      "'writtenKiB':3072,'keptChecksums':{'vg/vm-101':'bb'},'keptWrittenKiB':0,"
      "'keptStarts':{'100':{'node1':9}},'keptChanged':true}";

// moc does not understand raw strings that contain quotation marks.
QByteArray json(QByteArray text)
{
    return text.replace('\'', '"');
}

constexpr qint64 splitSecond = 1'400'000'000;

RepairRecord fullRecord()
{
    const SavedCopy copy{.owner = {.guest = 101},
                         .origin = WriteOrigin::DiscardedSide,
                         .volumes = {{u"vg/vm-101"_s,
                                      Bytes{8LL << 30},
                                      u"/var/saved/a.raw"_s,
                                      u"aa"_s,
                                      u"bb"_s,
                                      {},
                                      {},
                                      true}},
                         .lastStarts = {{node(2), 7}},
                         .lastTransition = 8,
                         .superseded = true,
                         .restoring = true,
                         .startsAtRestore = {{node(2), 7}}};
    return {.resource = r1,
            .number = 2,
            .revision = 5,
            .stage = RepairStage::Discarding,
            .discarded = node(2),
            .kept = node(1),
            .splitAt = QDateTime::fromSecsSinceEpoch(splitSecond, Qt::UTC),
            .savedAt = QDateTime::fromSecsSinceEpoch(splitSecond + 60, Qt::UTC),
            .folder = u"/var/saved"_s,
            .alsoSaved = {u"vg/a"_s},
            .givenUp = {u"vg/b"_s},
            .wholeDisks = true,
            .stopped = {{101, true, node(2)}},
            .demoted = {node(2)},
            .copies = {copy},
            .generations = {0xf415e1c150eb441aULL},
            .keptGenerations = {0xa0},
            .writtenKiB = 3072,
            .keptChecksums = {{u"vg/vm-101"_s, u"bb"_s}},
            .keptWrittenKiB = 0,
            .keptStarts = {{100, {{node(1), 9}}}},
            .keptChanged = true};
}

// "2+" is a start on node2 during the split, "1-" a stop on node1, and "2<" a start before it.
void logTasks(ClusterSnapshot &s, const QString &tasks)
{
    qint64 seconds = 0;
    for (const QString &task : tasks.split(u' ', Qt::SkipEmptyParts)) {
        const qint64 from = task.endsWith(u'<') ? splitSecond - 100 : splitSecond;
        logTask(s, task.front().digitValue(),
                {.guest = 101, .endedAt = from + ++seconds, .isStart = !task.endsWith(u'-')});
    }
}
} // namespace

// The facts that a repair relies on: its record, the origin of writes, the link and the folder.
class TstSplitBrainRecord : public QObject
{
    Q_OBJECT
private slots:
    void recordFormatVersion1StaysReadable()
    {
        QCOMPARE(parseRepairRecords(json(formatOne)).value_or(RepairRecords()),
                 RepairRecords{fullRecord()});
    }

    void recordsSurviveARoundTrip()
    {
        const RepairRecord minimal{
            .resource = r2, .number = 1, .revision = 1, .folder = u"/a\n\"é"_s};
        const QByteArray lines = repairRecordLine(fullRecord()) + repairRecordLine(minimal);
        QCOMPARE(parseRepairRecords(lines).value_or(RepairRecords()),
                 RepairRecords({fullRecord(), minimal}));
        // Older consoles must find every key that they know.
        const QByteArray extended
            = QByteArray(formatOne)
                  .replace("'baseline'",
                           "'mixed':true,'replacedFile':'','replacedSha256':'','baseline'")
                  .replace(
                      "'restoring'",
                      "'disks':[],'startsAtRestore':{'node2':7},'unreplicated':false,'restoring'");
        QCOMPARE(QJsonDocument::fromJson(repairRecordLine(fullRecord())),
                 QJsonDocument::fromJson(json(extended)));
    }

    void anImplausibleRecordIsRefused_data()
    {
        QTest::addColumn<QByteArray>("text");
        const std::pair<const char *, const char *> edits[]{
            {"'format':1", "'format':2"},
            {"'resource':'r1'", "'resource':''"},
            {"'number':2", "'number':0"},
            {"'revision':5", "'revision':2147483647"},
            {"'discarding'", "'later'"},
            {"'path':'vg/vm-101'", "'path':'../sda'"},
            {"'path':'vg/vm-101'", "'path':'-f/vm'"},
            {"'path':'vg/vm-101'", "'path':'sda'"},
            {"8589934592", "-1"},
            {"/var/saved/a.raw", "a.raw"},
            {"'guest':101,'name'", "'guest':0,'name'"},
            {"'guest':101,'ha'", "'guest':-1,'ha'"},
            {"'volumes'", "'none'"},
            {"'keptChanged':true}", "'keptCha"}};
        for (const auto &[from, to] : edits)
            QTest::newRow(to) << json(QByteArray(formatOne).replace(from, to));
    }
    void anImplausibleRecordIsRefused()
    {
        QFETCH(const QByteArray, text);
        const Expected<RepairRecords> records = parseRepairRecords(text);
        QVERIFY(!records);
        QCOMPARE(records.error().kind, ErrorKind::ParseFailed);
    }

    void theOriginOfWritesNeedsEvidence_data()
    {
        QTest::addColumn<int>("runningOn"); // 0: stopped, 3: both nodes
        QTest::addColumn<QString>("tasks");
        QTest::addColumn<QString>("origin");
        QTest::newRow("running on the victim throughout") << 2 << u""_s << u"discarded"_s;
        QTest::newRow("running on the kept side throughout") << 1 << u""_s << u"kept"_s;
        QTest::newRow("running on both") << 3 << u""_s << u"unknown"_s;
        QTest::newRow("stopped, no tasks") << 0 << u""_s << u"unknown"_s;
        QTest::newRow("stopped on the victim") << 0 << u"2< 2-"_s << u"discarded"_s;
        QTest::newRow("stopped on the kept side") << 0 << u"1< 1-"_s << u"kept"_s;
        QTest::newRow("restarted on the victim") << 2 << u"2< 2- 2+"_s << u"discarded"_s;
        QTest::newRow("moved to the victim") << 2 << u"1< 1- 2+"_s << u"unknown"_s;
        QTest::newRow("moved to the kept side") << 1 << u"2< 2- 1+"_s << u"unknown"_s;
        QTest::newRow("crashed on the kept side") << 2 << u"1< 2+"_s << u"unknown"_s;
        QTest::newRow("crashed on the victim") << 1 << u"2< 1+"_s << u"unknown"_s;
    }
    void theOriginOfWritesNeedsEvidence()
    {
        QFETCH(const int, runningOn);
        QFETCH(const QString, tasks);
        QFETCH(const QString, origin);
        ClusterSnapshot s = bothWrote();
        for (const int id : {1, 2})
            s.machines[node(id)].running.value->ids
                = (runningOn & id) != 0 ? QList{101} : QList<int>();
        logTasks(s, tasks);
        const SplitFacts facts{node(2), node(1),
                               QDateTime::fromSecsSinceEpoch(splitSecond, Qt::UTC)};
        QCOMPARE(word(writeOriginOf(101, facts, s)), origin);
    }

    void anUnreadableTaskIndexIsNotUsedAsEvidence()
    {
        ClusterSnapshot s = bothWrote();
        s.machines[node(1)].guestTasks.error = Error{ErrorKind::CommandFailed, {}, {}};
        QCOMPARE(writeOriginOf(101, {node(2), node(1), {}}, s), WriteOrigin::Unknown);
    }

    void unreadNodesAreNotReportedFreeOfSplitBrain()
    {
        QVERIFY(dumpPlan(planRepair(saving(2), drbdCluster())).contains("has no split brain"));
        ClusterSnapshot s = bothWrote();
        for (const int id : {1, 2})
            s.machines[node(id)].drbd = {};
        QVERIFY(dumpPlan(planRepair(saving(2), s)).contains("the DRBD state on node1 is unknown"));
    }

    void twoWaitingSidesMeanThatTheLinkIsDown()
    {
        ClusterSnapshot s = bothWrote();
        disconnectDrbd(s, 1, waits, waits);
        VERIFY_FINDING(planRepair(saving(2), s), Blocker, "splitbrain.link");
    }

    void theLinkIsTestedBeforeAnythingChanges()
    {
        RepairShell shell;
        shell.snap.machines[node(1)].drbdNames
            = observedFact(node(1), "drbd-names", DrbdNames{{r1, 1, u"127.0.0.2"_s}});
        shell.answers[u"ping -c 1 -W 3 127.0.0.2"_s].exitCode = 1;
        VERIFY_FAILS(shell.repair(), "replication link is down");
        QCOMPARE(shell.sent.size(), 2);
        shell.answers[u"ip neigh show 127.0.0.2"_s] = {0, "127.0.0.2 dev eth1 REACHABLE\n", {}, {}};
        VERIFY_DONE(shell.repair());
    }

    void aCachedArpEntryDoesNotProveTheLink()
    {
        RepairShell shell;
        shell.snap.machines[node(1)].drbdNames
            = observedFact(node(1), "drbd-names", DrbdNames{{r1, 1, u"127.0.0.2"_s}});
        shell.answers[u"ping -c 1 -W 3 127.0.0.2"_s].exitCode = 1;
        const QString show = u"ip neigh show 127.0.0.2"_s;
        shell.answers[show] = {0, "127.0.0.2 dev eth1 REACHABLE\n", {}, {}};
        shell.beforeCommand = [&show](Testing::FakeShell &self, const QString &line) {
            if (line.contains(u"neigh flush"))
                self.answers[show].out = "127.0.0.2 dev eth1 FAILED\n";
        };
        VERIFY_FAILS(shell.repair(), "replication link is down");
    }

    void anUnsuitableFolderIsRefusedInThePlanAndOnTheNode_data()
    {
        QTest::addColumn<QString>("device");
        QTest::addColumn<QString>("type");
        QTest::addColumn<int>("freeKiB");
        QTest::addColumn<QByteArray>("error");
        constexpr int enough = 8 << 20;
        QTest::newRow("tmpfs") << u"tmpfs"_s << u"tmpfs"_s << enough << QByteArray("in RAM");
        QTest::newRow("ramfs") << u"none"_s << u"ramfs"_s << 0 << QByteArray("in RAM");
        QTest::newRow("zram") << u"/dev/zram0"_s << u"ext4"_s << enough << QByteArray("in RAM");
        QTest::newRow("short") << u"/dev/sda3"_s << u"ext4"_s << enough - 1
                               << QByteArray("Not enough space");
        QTest::newRow("replicated") << u"/dev/mapper/r1vg-backup"_s << u"ext4"_s << enough
                                    << QByteArray("on a DRBD device");
    }
    void anUnsuitableFolderIsRefusedInThePlanAndOnTheNode()
    {
        QFETCH(const QString, device);
        QFETCH(const QString, type);
        QFETCH(const int, freeKiB);
        QFETCH(const QByteArray, error);
        RepairShell shell;
        shell.folderRow
            = u"%1 %2 99 9 %3 10% /var\n"_s.arg(device, type, QString::number(freeKiB)).toUtf8();
        VERIFY_FAILS(shell.repair(), error);
        QVERIFY(shell.runs(2, 101));
        shell.snap.machines[node(2)].fileSystems
            = observedFact(node(2), "file-systems",
                           FileSystems{{u"/dev/sda1"_s, u"ext4"_s, u"/"_s, Bytes{1LL << 40}},
                                       {device, type, u"/var"_s, fromKiB(freeKiB)}});
        const ActionPlan plan = planRepair(saving(2), shell.snap);
        QVERIFY2(plan.blocked() && dumpPlan(plan).contains(error), dumpPlan(plan).constData());
        RepairRequest beside = saving(2);
        beside.folder = u"/various"_s;
        QVERIFY(!planRepair(beside, shell.snap).blocked());
    }
};

BINOME_TEST(TstSplitBrainRecord)
#include "tst_splitbrainrecord.moc"
