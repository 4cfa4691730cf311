// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/guest/guestverbs.h"
#include "tests/testmain.h"
#include "tests/unit/foldernode.h"

#include <QTest>

using namespace Core;
using namespace Sample;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
// 103 is a guest of node2 outside HA.
ClusterSnapshot withNonHaGuest103(bool runs)
{
    ClusterSnapshot s = drbdCluster();
    for (const int by : {1, 2})
        *s.machines[node(by)].placements.value << VmPlacement{103, node(2), false};
    if (runs)
        s.machines[node(2)].running.value->ids << 103;
    return s;
}

// Runs only the step, without verifying the guest's state.
Expected<void> runGuestStep(FolderNode &node, VerbKind kind)
{
    Verb verb;
    verb.kind = kind;
    verb.vmid = 103;
    const ActionPlan plan = planGuest(verb, withNonHaGuest103(kind != VerbKind::StartGuest));
    if (plan.blocked() || plan.steps.empty())
        return failure(ErrorKind::Refused, message("blocked"));
    return plan.steps.back().execute(node);
}

QByteArray stepErrorText(const Expected<void> &result)
{
    return result ? QByteArray() : logText(result.error().what).toUtf8();
}

// The link drops once the command is running, and returns at the third poll.
struct LostLink {
    explicit LostLink(FolderNode &node)
    {
        node.linkHolds = [this, &node] {
            if (lost || !node.has("begun"))
                return true;
            lost = true;
            node.snap.machines[NodeName(u"node2"_s)].contact.state = ContactState::Lost;
            return false;
        };
        node.beforeEachPoll = [this, &node](FakeShell &to) {
            if (!lost || ++pollCount < 3)
                return;
            to.snap.machines[NodeName(u"node2"_s)].contact.state = ContactState::Connected;
            node.touch("back");
        };
    }
    bool lost = false;
    int pollCount = 0;
};
const QByteArray begun = ": >\"$BINOME_ROOT/begun\"\n";
} // namespace

// Like a migration, a guest start or stop runs on the node independently of the connection.
class TstGuestOrder : public QObject
{
    Q_OBJECT
private slots:
    void theCommandSurvivesALostLink_data();
    void theCommandSurvivesALostLink();
    void theResultIsReadAfterReconnecting();
    void aRefusalByQmIsReported();
    void anOpenVzContainerUsesPvectl();
    void anOlderCommandsResultIsNotReused();
    void aCommandLostInARebootFailsAsUnreachable();
};

void TstGuestOrder::theCommandSurvivesALostLink_data()
{
    QTest::addColumn<VerbKind>("kind");
    QTest::addColumn<QByteArray>("words");
    QTest::newRow("start") << VerbKind::StartGuest << QByteArray("start 103");
    QTest::newRow("shut down") << VerbKind::ShutdownGuest << QByteArray("shutdown 103");
    QTest::newRow("stop") << VerbKind::StopGuest << QByteArray("stop 103");
    QTest::newRow("reset") << VerbKind::ResetGuest << QByteArray("reset 103");
}

// The worker would die when it prints a line that has no reader.
void TstGuestOrder::theCommandSurvivesALostLink()
{
    QFETCH(const VerbKind, kind);
    QFETCH(const QByteArray, words);
    FolderNode node(withNonHaGuest103(true));
    node.put(u"qm"_s,
             "[ \"$*\" = '" + words + "' ] || exit 2\n" + begun + waitForFileScript("back")
                 + "echo a line for nobody || exit 1\n: >\"$BINOME_ROOT/done\"\n");
    const LostLink link(node);
    const Expected<void> done = runGuestStep(node, kind);
    QVERIFY2(done, stepErrorText(done).constData());
    QVERIFY(link.lost);
    QVERIFY(node.has("done"));
}

void TstGuestOrder::theResultIsReadAfterReconnecting()
{
    FolderNode node(withNonHaGuest103(true));
    node.put(u"qm"_s,
             begun + waitForFileScript("back")
                 + "echo 'VM quit/powerdown failed - got timeout' >&2\n"
                   "exit 255\n");
    const LostLink link(node);
    const Expected<void> done = runGuestStep(node, VerbKind::ShutdownGuest);
    QVERIFY(link.lost && !done);
    QCOMPARE(done.error().kind, ErrorKind::CommandFailed);
    QVERIFY2(stepErrorText(done).contains("got timeout"), stepErrorText(done).constData());
}

void TstGuestOrder::aRefusalByQmIsReported()
{
    FolderNode node(withNonHaGuest103(false));
    node.put(u"qm"_s, "echo 'VM is locked (backup)' >&2; exit 255\n");
    const Expected<void> done = runGuestStep(node, VerbKind::StartGuest);
    QVERIFY(!done);
    QCOMPARE(stepErrorText(done),
             QByteArray("“qm start 103” failed on node2: VM is locked (backup)"));
}

void TstGuestOrder::anOpenVzContainerUsesPvectl()
{
    const auto preview = [](VerbKind kind, int vmid) {
        ClusterSnapshot s = withNonHaGuest103(kind != VerbKind::StartGuest);
        for (const int by : {1, 2}) {
            for (VmPlacement &one : *s.machines[node(by)].placements.value)
                one.container = true;
            // The service of guest 102.
            s.machines[node(by)].ha.value->services[2].state = ServiceState::Failed;
        }
        Verb verb;
        verb.kind = kind;
        verb.vmid = vmid;
        const ActionPlan plan = planGuest(verb, s);
        return plan.steps.empty() ? QString() : plan.steps.back().info.preview;
    };
    QCOMPARE(preview(VerbKind::StartGuest, 103), u"pvectl start 103"_s);
    QCOMPARE(preview(VerbKind::ShutdownGuest, 103), u"pvectl shutdown 103"_s);
    QCOMPARE(preview(VerbKind::StopGuest, 103), u"pvectl stop 103"_s);
    QCOMPARE(preview(VerbKind::StopGuest, 102), u"pvectl shutdown 102 --timeout 1 --forceStop 1"_s);
}

// A shutdown that the guest ignores is still pending when the user forces a stop.
void TstGuestOrder::anOlderCommandsResultIsNotReused()
{
    FolderNode node(withNonHaGuest103(true));
    node.put(u"qm"_s,
             "if [ $1 = shutdown ]; then\n" + begun + waitForFileScript("cut")
                 + ": >\"$BINOME_ROOT/gave-up\"\nexit 255\nfi\n: >\"$BINOME_ROOT/cut\"\n"
                 + waitForFileScript("seen") + ": >\"$BINOME_ROOT/done\"\n");
    node.linkHolds = [&node] { return !node.has("begun") || node.has("cut"); };
    node.snap.machines[NodeName(u"node2"_s)].contact.state = ContactState::Lost;
    node.patience = 3;
    const Expected<void> waits = runGuestStep(node, VerbKind::ShutdownGuest);
    QVERIFY(!waits);
    QCOMPARE(waits.error().kind, ErrorKind::Unreachable);
    // There are 20 polls per second. The older command is checked 3 times per second.
    int pollCount = 0;
    node.linkHolds = [&] {
        if (node.has("gave-up") && ++pollCount == 10)
            node.touch("seen");
        return true;
    };
    const Expected<void> done = runGuestStep(node, VerbKind::StopGuest);
    QVERIFY2(done, stepErrorText(done).constData());
    QVERIFY(node.has("done"));
}

// The node rebooted meanwhile, so only the guest's state shows the result.
void TstGuestOrder::aCommandLostInARebootFailsAsUnreachable()
{
    FolderNode node(withNonHaGuest103(true));
    node.put(u"qm"_s, "rm -r \"$BINOME_ROOT/var/run\"\n");
    const Expected<void> done = runGuestStep(node, VerbKind::StopGuest);
    QVERIFY(!done);
    QCOMPARE(done.error().kind, ErrorKind::Unreachable);
}

BINOME_TEST(TstGuestOrder)
#include "tst_guestorder.moc"
