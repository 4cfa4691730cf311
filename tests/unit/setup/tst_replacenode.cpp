// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/fencingstage.h"
#include "core/setup/fencingsteps.h"
#include "tests/failedvolumes.h"
#include "tests/stageplans.h"
#include "tests/testmain.h"
#include "tests/unit/setup/drbdpairsample.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace StagePlans;
using SetupSample::n1;
using SetupSample::n2;

namespace
{
// vm1 runs on n1, and n2 has only the system that the installer leaves.
SetupState pairWithBlankNode()
{
    SetupState state = SetupSample::drbdPair("guest");
    MachineSurvey &blank = state.surveys[n2];
    blank.corosyncConf.clear();
    blank.quorum.reset();
    blank.crmMon.reset();
    for (const char *fact : {"stored-resources", "peer-bmc-guid", "authkey", "fence-test"})
        setFact(state, n2, fact, {});
    setFact(state, n2, "program", u"apt-get"_s);
    state.surveys[n1].quorum->nodes.resize(1);
    setFact(state, n1, "shared-file", u"ab12 644 /etc/drbd.d/vm1.res"_s);
    return state;
}

SetupState pairWithHeldNode()
{
    SetupState state = SetupSample::drbdPair("guest");
    for (const NodeName &node : {n1, n2}) {
        state.surveys[node].crmMon->bans
            << PacemakerBan{.id = u"binome-new-vm1"_s, .resource = u"vm1"_s, .node = n2};
        setFact(state, node, "needs-listed", u"yes"_s);
    }
    return state;
}

ActionPlan nodeReplacementPlan(const SetupState &state)
{
    return planOf(u"replace-node"_s, state, StageDirection::Apply, {{n1, Password("throw-away")}});
}
} // namespace

class TstReplaceNode : public QObject
{
    Q_OBJECT
private slots:
    void aHealthyPairHasNoNodeToReplace()
    {
        for (const SetupState &state : {SetupSample::drbdPair("guest"), SetupSample::state("bare")})
            QCOMPARE(checkStage(*stageNamed(u"replace-node"_s), state).state, StageState::Skipped);
    }

    void theNodeIsHeldBeforeItJoins()
    {
        const ActionPlan plan = nodeReplacementPlan(pairWithBlankNode());
        QCOMPARE(blockersOf(plan), QString());
        QCOMPARE(plan.confirmation.expected, u"n2"_s);
        const QString commands = commandsOf(plan);
        qsizetype position = 0;
        for (const char *expected :
             {"binome-new-vm1", "--name standby", "drbd-utils", "<n1:/etc/drbd.d/vm1.res",
              "n2# systemctl enable --now corosync", "n2# systemctl enable --now pacemaker"}) {
            position = commands.indexOf(QLatin1StringView(expected), position);
            QVERIFY2(position >= 0, expected);
        }
        QVERIFY(!commands.contains(u"n1# systemctl") && !commands.contains(u"n1# drbdadm"));
    }

    void anUnsafeReplacementIsRefused()
    {
        const auto blockersAfter = [](const auto &change) {
            SetupState state = pairWithBlankNode();
            change(state);
            return blockersOf(nodeReplacementPlan(state));
        };
        QCOMPARE(
            blockersAfter([](SetupState &state) { state.surveys[n1].quorum->nodes.resize(2); }),
            u"setup.replace.old"_s);
        QCOMPARE(
            blockersAfter([](SetupState &state) { state.surveys[n1].quorum->quorate = false; }),
            u"setup.replace.quorum"_s);
        QCOMPARE(blockersAfter(
                     [](SetupState &state) { state.surveys[n1].crmMon->nodes[1].unclean = true; }),
                 u"setup.replace.fencing"_s);
        QCOMPARE(
            blockersAfter([](SetupState &state) { setFact(state, n2, "system", u"debian 13"_s); }),
            u"setup.replace.release"_s);
        const QByteArray outdated = "disks Outdated/DUnknown\n" + FailedVolumes::good;
        QCOMPARE(blockersAfter([&outdated](SetupState &state) {
                     setFact(state, n1, "drbd-volume", QString::fromLatin1(outdated.toBase64()));
                 }),
                 u"setup.replace.source"_s);
    }

    void aFenceTestBelongsToTheMachinesThatRanIt()
    {
        SetupState state = pairWithHeldNode();
        setFact(state, n2, "machine-id", u"old"_s);
        for (const NodeName &node : {n1, n2})
            setFact(state, node, "fence-test-machines", testedMachinesRecord(state));
        QCOMPARE(logText(nodeReplacementPlan(state).title), u"Allow guests on n2"_s);
        setFact(state, n2, "machine-id", u"new"_s);
        QCOMPARE(logText(nodeReplacementPlan(state).title), u"Test fencing of n2"_s);
        QVERIFY(!hasPassedFenceTest(state, state.spec.node(n1)));
    }

    void noDataIsCopiedToANodeWhoseLvmFilterCannotBeSet()
    {
        SetupState state = pairWithHeldNode();
        state.surveys[n1].crmMon->nodes[1].standby = true;
        setFact(state, n1, "hides-drbd", u"yes"_s);
        const auto setConf = [&state](const QByteArray &text) {
            setFact(state, n2, "unfiltered-lvm-conf", QString::fromLatin1(text.toBase64()));
            setFact(state, n2, "lvm-conf-unread", text.isEmpty() ? u"yes"_s : QString());
        };
        setConf("devices {\n}\n");
        QCOMPARE(blockersOf(nodeReplacementPlan(state)), QString());
        QVERIFY(commandsOf(nodeReplacementPlan(state)).contains(u"r|^/dev/drbd|"));
        for (const char *text : {"global {\n}\n", ""}) {
            setConf(text);
            QCOMPARE(blockersOf(nodeReplacementPlan(state)), u"setup.storage.lvm"_s);
        }
    }

    void theNodeStaysHeldWhileItLacksWhatTheResourcesUse()
    {
        SetupState state = pairWithHeldNode();
        setFact(state, n1, "resource-need", u"postgresql.service"_s);
        const ActionPlan plan = nodeReplacementPlan(state);
        QCOMPARE(blockersOf(plan), u"setup.replace.needs"_s);
        QVERIFY(logText(plan.findings.first().text).endsWith(u"postgresql.service"));
        setFact(state, n2, "resource-need", u"postgresql.service"_s);
        QCOMPARE(blockersOf(nodeReplacementPlan(state)), QString());
        setFact(state, n2, "needs-listed", {});
        QCOMPARE(blockersOf(nodeReplacementPlan(state)), u"setup.replace.needs"_s);
    }
};

BINOME_TEST(TstReplaceNode)
#include "tst_replacenode.moc"
