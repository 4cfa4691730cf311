// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/engine/actionrunner.h"
#include "core/base/wholefile.h"
#include "core/collect/bmcwatch.h"
#include "core/stack/pve3/bothnodesplan.h"
#include "core/stack/pve3/nodeplan.h"
#include "tests/corelab/ctlrun.h"
#include "tests/corelab/guestping.h"
#include "tests/corelab/midway.h"
#include "tests/corelab/openlab.h"
#include "tests/testmain.h"

#include <QRegularExpression>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

// Tests taking a node out of the cluster and back, and down and up, with healthy daemons.
class TstLabNode : public QObject
{
    Q_OBJECT
private slots:
    void maintenanceKeepsTheGuestsRunning();
    void nodeShutsDownAndRebootsCleanly();
    void theWholeClusterStopsAndStarts();
    void powerFailureShutdownContinuesAfterAFailedStop();
    void powerFailureNeedsNoDataFolder();
    void refusesUnsafeNodeActions();
    void theBmcIsReachedThroughTheOtherNode();
};

void TstLabNode::maintenanceKeepsTheGuestsRunning()
{
    OpenLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    GuestPing ping(lab, 102); // normally on node2
    QVERIFY(ping.answers());
    const CtlRun out = act(lab, {u"node"_s, u"maintenance"_s, u"node2"_s});
    ENDED(out, 0);
    QVERIFY2(out.out.contains("service cman stop"), out.out.constData());
    QVERIFY(lab.settled());
    QVERIFY(OpenLab::within([&] {
        const auto members = lab.machine(u"node1"_s).members.value.value_or(Members());
        const auto gone = std::find_if(members.cbegin(), members.cend(),
                                       [](const Member &m) { return m.name.text() == u"node2"_s; });
        return gone != members.cend() && gone->state != MemberState::Member
            && lab.machine(u"node1"_s).running.value->ids == QList<int>({100, 101, 102, 103});
    }));
    QCOMPARE(lab.machine(u"node1"_s).fenceDomain.value->victimCount, 0); // not considered dead
    ENDED(act(lab, {u"node"_s, u"maintenance"_s, u"node2"_s}), 77);
    ENDED(act(lab, {u"node"_s, u"end-maintenance"_s, u"node2"_s}), 0);
    ENDED(act(lab, {u"migrate"_s, u"102"_s, u"node2"_s}), 0);
    QVERIFY(ping.answers());
    qInfo("longest ping outage of guest 102: %lld ms", ping.longestSilence());
    QVERIFY(ping.longestSilence() < 2000);
}

void TstLabNode::nodeShutsDownAndRebootsCleanly()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    ENDED(act(lab, {u"node"_s, u"reboot"_s, u"node2"_s}), 0);
    ENDED(act(lab, {u"node"_s, u"stop-rgmanager"_s, u"node2"_s}), 0);
    ENDED(act(lab, {u"node"_s, u"leave"_s, u"node2"_s}), 0);
    ENDED(act(lab, {u"node"_s, u"join"_s, u"node2"_s}), 0);
    ENDED(act(lab, {u"node"_s, u"start-rgmanager"_s, u"node2"_s}), 0);
    ENDED(act(lab, {u"node"_s, u"shutdown"_s, u"node2"_s}), 0);
    ENDED(act(lab, {u"node"_s, u"end-maintenance"_s, u"node2"_s}), 77); // the node is off
    ENDED(act(lab, {u"power"_s, u"node2"_s, u"on"_s}), 0);
}

void TstLabNode::theWholeClusterStopsAndStarts()
{
    OpenLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    QVERIFY(lab.settled());
    ENDED(act(lab, {u"node"_s, u"cold-start"_s, u"node2"_s}), 77); // the node is running
    QFile conf(lab.folder() + u"/nodes/node1/etc/pve/cluster.conf"_s);
    QVERIFY(conf.open(QIODevice::ReadOnly));
    const std::map<NodeName, FenceLogin> logins = fenceLogins(conf.readAll());
    ENDED(act(lab, {u"node"_s, u"stop-both"_s, u"node1"_s}), 0);
    // A new console knows the BMCs from the last cluster.conf that it saw. Their passwords come
    // from a keychain, which a test lacks, or from a prompt, which a script cannot answer.
    const CtlRun blind = act(lab, {u"node"_s, u"cold-start"_s, u"node2"_s});
    QVERIFY2(blind.exit == 77, blind.outputTail().constData());
    QVERIFY2(blind.err.contains("the BMC password is missing"), blind.outputTail().constData());
    QByteArray lines;
    for (const auto &[node, login] : logins)
        lines += login.password.view().toByteArray() + "\r\n";
    QVERIFY(writeAtomically(lab.folder() + u"/passwords"_s, lines));
    const QString option = u"--bmc-password-file=%1/passwords"_s.arg(lab.folder());
    ENDED(act(lab, {u"node"_s, u"cold-start"_s, u"node2"_s, u"--plan"_s, option}), 0);
    lab.close();
    QVERIFY(lab.open());
    const auto givePasswords = [&] {
        connect(&lab.session(), &Session::secretAsked, this, [&](const SecretQuestion &asked) {
            const QByteArrayView password = logins.at(asked.machine).password.view();
            lab.session().answerSecret(asked.id, QString::fromUtf8(password), false);
        });
    };
    givePasswords();
    Verb verb;
    verb.kind = VerbKind::ColdStart;
    verb.node = NodeName(u"node2"_s);
    const Planner planner = [verb](const ClusterSnapshot &now) { return planBothNodes(verb, now); };
    const ActionRunPtr run = lab.startAction(planner);
    QVERIFY(OpenLab::within([&] { return run->step() == 2 || run->outcome(); }));
    QVERIFY(!run->outcome());
    lab.close(); // the program ends while the nodes boot
    QVERIFY(lab.open());
    givePasswords();
    const std::optional<JournalEntry> entry = waitForRecheckedEntry(lab);
    QVERIFY(entry);
    QCOMPARE(entry->outcome->kind, OutcomeKind::Unknown);
    QCOMPARE(entry->outcome->step, 2);
    const QString truth = logText(entry->lines.constLast().message);
    for (const QString &node : {u"node1"_s, u"node2"_s})
        QVERIFY2(truth.contains(u"the BMC reports that %1 is powered on"_s.arg(node)),
                 qPrintable(truth));
    QVERIFY(OpenLab::within([&] {
        const auto quorum = [&](const QString &node) { return lab.machine(node).quorum; };
        return quorum(u"node1"_s).known() && quorum(u"node1"_s).value->quorate
            && quorum(u"node2"_s).known() && quorum(u"node2"_s).value->quorate;
    }));
}

void TstLabNode::powerFailureShutdownContinuesAfterAFailedStop()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    const auto shows = [&lab](const QString &pattern) {
        return lab.lab({u"status"_s})
            && QString::fromUtf8(lab.lastOutput()).contains(QRegularExpression(pattern));
    };
    QVERIFY(lab.lab({u"do"_s, u"service-stop-fails"_s, u"100"_s}));
    ENDED(act(lab, {u"power-failure"_s, u"--deadline"_s, u"90"_s}), 1);
    QVERIFY2(shows(u"node1 +off"_s) && shows(u"node2 +off"_s), lab.lastOutput().constData());
    QVERIFY(lab.lab({u"boot"_s, u"node1"_s}) && lab.lab({u"boot"_s, u"node2"_s}));
    for (const int guest : {100, 101, 102})
        QVERIFY2(OpenLab::within([&] { return shows(u"%1 .*running"_s.arg(guest)); }),
                 lab.lastOutput().constData());
}

void TstLabNode::powerFailureNeedsNoDataFolder()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    const CtlRun run = ctl(actionArguments(lab, {u"power-failure"_s, u"--deadline"_s, u"300"_s}),
                           lab.folder() + u"/profile.json/no folder"_s);
    ENDED(run, 0);
    QVERIFY2(run.err.count("The shutdown continues") == 1, run.err.constData());
    QVERIFY2(run.out.contains("Stop and disable pvevm:100, pvevm:101"), run.out.constData());
    QVERIFY(lab.lab({u"status"_s}));
    QCOMPARE(QString::fromUtf8(lab.lastOutput()).count(QRegularExpression(u"node[12] +off"_s)), 2);
}

void TstLabNode::refusesUnsafeNodeActions()
{
    OpenLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    QVERIFY(lab.lab({u"do"_s, u"guest-lock"_s, u"103"_s, u"backup"_s}));
    // Guest 103 runs on that node.
    const CtlRun locked = act(lab, {u"node"_s, u"maintenance"_s, u"node2"_s});
    QVERIFY2(locked.exit == 77, locked.outputTail().constData());
    QVERIFY2(locked.out.contains("is locked (backup)"), locked.out.constData());
    QVERIFY(lab.lab({u"do"_s, u"guest-lock"_s, u"103"_s}));
    const CtlRun reset = act(lab, {u"power"_s, u"node2"_s, u"reset"_s});
    QVERIFY2(reset.exit == 77, reset.outputTail().constData());
    QVERIFY2(reset.out.contains("Restart it cleanly instead"), reset.out.constData());
    QVERIFY(lab.settled()); // call before the fault, because it waits for unreachable machines
    QVERIFY2(lab.lab({u"do"_s, u"power-cut"_s, u"quorum"_s}), lab.lastOutput().constData());
    QVERIFY(OpenLab::within([&] {
        const auto &quorum = lab.machine(u"node1"_s).quorum;
        return quorum.value && quorum.value->totalVotes == 2;
    }));
    QVERIFY(lab.dropStalledConnection(u"quorum"_s));
    for (const VerbKind kind : {VerbKind::Maintenance, VerbKind::LeaveCluster, VerbKind::RebootNode,
                                VerbKind::ShutDownNode}) {
        Verb verb;
        verb.kind = kind;
        verb.node = NodeName(u"node2"_s);
        const Planner planner = [verb](const ClusterSnapshot &now) { return planNode(verb, now); };
        const QByteArray plan = describePlanFindings(planner(*lab.snapshot()));
        QVERIFY2(plan.contains("would lose quorum"), plan.constData());
        const Outcome outcome = outcomeOf(lab.startNow(planner));
        QVERIFY2(outcome.kind == OutcomeKind::Refused, describeLabOutcome(outcome).constData());
    }
}

void TstLabNode::theBmcIsReachedThroughTheOtherNode()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    QFile file(lab.folder() + u"/profile.json"_s);
    QVERIFY(file.open(QIODevice::ReadWrite));
    QByteArray profile = file.readAll();
    profile.replace("\"formatVersion\": 1,",
                    "\"formatVersion\": 1, \"ipmiFromWorkstation\": false,");
    file.resize(0);
    file.seek(0);
    file.write(profile);
    file.close();
    const CtlRun lamp = act(lab, {u"power"_s, u"node2"_s, u"identify"_s});
    QVERIFY2(lamp.exit == 1, lamp.outputTail().constData()); // accepted but unverifiable
    QVERIFY2(lamp.err.contains("The BMC accepted the command"), lamp.err.constData());
    const CtlRun down = act(lab, {u"node"_s, u"shutdown"_s, u"node2"_s});
    ENDED(down, 0);
    const CtlRun on = act(lab, {u"power"_s, u"node2"_s, u"on"_s});
    ENDED(on, 0);
    QVERIFY2(on.out.contains("node1# ipmitool chassis power on"), on.out.constData());
}

BINOME_TEST(TstLabNode)
#include "tst_labnode.moc"
