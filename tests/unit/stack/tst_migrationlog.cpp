// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/guest/migratedraft.h"
#include "core/action/guest/migratesteps.h"
#include "core/stack/pve3/clusvcadm.h"
#include "tests/testmain.h"
#include "tests/unit/foldernode.h"

#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
const QByteArray taskLog
    = "$BINOME_ROOT/var/log/pve/tasks/A/UPID:node1:0:0:5A:qmigrate:100:root@pam:";
const QByteArray firstLines = R"(Oct 22 02:15:00 starting migration of VM 100
Oct 22 02:15:02 starting online/live migration on localhost:60000
Oct 22 02:15:04 migration status: active (transferred 100, remaining 900), total 1000)
)";
const QByteArray lastLines = R"(Oct 22 02:15:09 migration speed: 64.00 MB/s - downtime 54 ms
Oct 22 02:15:09 migration status: completed
Oct 22 02:15:12 migration finished successfuly (duration 00:00:12)
TASK OK
)";

// A script that appends the lines to the task log.
QByteArray taskLogScript(const QByteArray &lines)
{
    return "cat >>\"" + taskLog + "\" <<end\n" + lines + "end\n";
}

Expected<void> runMoveStep(FolderNode &node, bool byRgmanager)
{
    return migrationStep({100, u"intranet"_s, NodeName(u"node1"_s), NodeName(u"node2"_s),
                          byRgmanager ? &clusvcadm() : nullptr})
        .execute(node);
}

QString lastProgressText(const FolderNode &node)
{
    return node.progressReports.isEmpty() ? QString() : logText(node.progressReports.last().text);
}
} // namespace

#define MOVED(done)                                                                                \
    do {                                                                                           \
        const Expected<void> result = done;                                                        \
        QVERIFY2(result, result ? "" : qPrintable(logText(result.error().what)));                  \
    } while (false)

// A migration's progress and result come from its task log, even if the link is lost.
class TstMigrationLog : public QObject
{
    Q_OBJECT
private slots:
    void linesAppendedWhileMeasuringTheLogAreRead();
    void theLogIsFollowedDuringTheMigration();
    void theCommandSurvivesALostLink();
    void aRefusalByQmIsReported();
    void aTaskLostInARebootIsNotDone();
};

void TstMigrationLog::linesAppendedWhileMeasuringTheLogAreRead()
{
    FolderNode node;
    node.put(u"clusvcadm"_s,
             "echo 'Oct 22 02:15:00 starting migration of VM 100' >\"" + taskLog
                 + "\"\n: >\"$BINOME_ROOT/moved\"\n");
    node.put(u"wc"_s,
             R"(command -p wc "$@"
[ -e "$BINOME_ROOT/moved" ] || exit 0
rm "$BINOME_ROOT/moved"
)" + taskLogScript(lastLines));
    MOVED(runMoveStep(node, true));
    QVERIFY2(lastProgressText(node).contains(u"54 ms"_s), qPrintable(lastProgressText(node)));
}

// qm on Proxmox VE 3 buffers its output, so nothing appears before it exits.
void TstMigrationLog::theLogIsFollowedDuringTheMigration()
{
    FolderNode node;
    node.put(u"qm"_s,
             taskLogScript(firstLines) + waitForFileScript("seen")
                 + "mv \"$BINOME_ROOT/seen\" \"$BINOME_ROOT/seen-while-running\"\n"
                 + taskLogScript(lastLines));
    bool seen = false;
    node.linkHolds = [&] {
        if (!node.progressReports.isEmpty() && !std::exchange(seen, true))
            node.touch("seen");
        return true;
    };
    MOVED(runMoveStep(node, false));
    QVERIFY(node.has("seen-while-running"));
    QVERIFY2(lastProgressText(node).contains(u"54 ms"_s), qPrintable(lastProgressText(node)));
}

void TstMigrationLog::theCommandSurvivesALostLink()
{
    FolderNode node;
    node.put(u"qm"_s,
             taskLogScript(firstLines) + waitForFileScript("back")
                 + "echo a line for nobody || exit 1\n" + taskLogScript(lastLines));
    bool lost = false;
    node.linkHolds = [&] { return lost || !(lost = !node.progressReports.isEmpty()); };
    int pollCount = 0;
    node.snap.machines[NodeName(u"node1"_s)].contact.state = ContactState::Lost;
    node.beforeEachPoll = [&](FakeShell &to) {
        if (++pollCount < 3)
            return;
        to.snap.machines[NodeName(u"node1"_s)].contact.state = ContactState::Connected;
        node.touch("back");
    };
    MOVED(runMoveStep(node, false));
    QVERIFY(lost);
    QVERIFY2(lastProgressText(node).contains(u"54 ms"_s), qPrintable(lastProgressText(node)));
}

void TstMigrationLog::aRefusalByQmIsReported()
{
    FolderNode node;
    node.put(u"qm"_s, "echo 'no such cluster node' >&2; exit 255\n");
    const Expected<void> done = runMoveStep(node, false);
    QVERIFY(!done);
    QVERIFY2(logText(done.error().what).contains(u"no such cluster node"_s),
             qPrintable(logText(done.error().what)));
}

// The node rebooted meanwhile, so only the guest's state shows where it is.
void TstMigrationLog::aTaskLostInARebootIsNotDone()
{
    FolderNode node;
    node.put(u"qm"_s, taskLogScript(firstLines) + "rm -r \"$BINOME_ROOT/var/run\"\n");
    const Expected<void> done = runMoveStep(node, false);
    QVERIFY(!done);
    QCOMPARE(done.error().kind, ErrorKind::Unreachable);
}

BINOME_TEST(TstMigrationLog)
#include "tst_migrationlog.moc"
