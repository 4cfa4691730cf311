// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/node/restoreplan.h"
#include "core/model/facts/newsystem.h"
#include "core/stack/pacemaker/pacemakerhold.h"
#include "core/stack/stacks.h"
#include "tests/testmain.h"
#include "tests/unit/pacemakerpair.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using PacemakerPair::findingText;
using PacemakerPair::n1;
using PacemakerPair::n2;
using PacemakerPair::Outputs;

namespace
{
ActionPlan restorationOf(const NodeName &node, const ClusterSnapshot &snapshot)
{
    return planVerb({VerbKind::RestoreNode, node}, snapshot);
}

Outputs withHoldOnN2(const QByteArray &prefix)
{
    return Outputs().replace("<bans>",
                             "<bans><ban id=\"" + prefix
                                 + R"(app" resource="app" node="n2" weight="-1000000"/>)");
}

QByteArray constraintOf(const char *resource, NodeHold hold)
{
    const ClusterSnapshot snapshot = Outputs().snapshot();
    const QByteArray xml
        = holdCommand(n2, hold, snapshot.machines[n1].pacemaker.value.value()).value().input;
    for (const QByteArray &line : xml.split('\n')) {
        if (line.contains(" rsc=\""_ba + resource + '"'))
            return line;
    }
    return {};
}
} // namespace

class TstRestorePlan : public QObject
{
    Q_OBJECT
private slots:
    void aHealthyNodeHasNothingToRestore()
    {
        for (const NodeName &node : {n1, n2}) {
            const ActionPlan plan = restorationOf(node, Outputs().snapshot());
            QVERIFY(plan.blocked() && hasNothingToRestore(plan));
        }
    }

    void aHoldForbidsStartsAndPromotionsButNotFencing()
    {
        QVERIFY(constraintOf("nfs", NodeHold::Returning).contains("-INFINITY"));
        QVERIFY(!constraintOf("nfs", NodeHold::Returning).contains("role="));
        QVERIFY(constraintOf("db-clone", NodeHold::Returning).contains("role="));
        QVERIFY(constraintOf("app", NodeHold::NewSystem).contains(R"(resource-discovery="never")"));
        for (const NodeHold hold : {NodeHold::Returning, NodeHold::NewSystem})
            QCOMPARE(constraintOf("fence-n1", hold), QByteArray());
    }

    void aHeldNodeIsAProblemThatTheJobFixes()
    {
        const ClusterSnapshot snapshot = withHoldOnN2("binome-hold-").snapshot();
        const Problems problems = kindOf(snapshot).checks(snapshot);
        const Problem *held = firstWith(problems, &Problem::kind, ProblemKind::NodeHeld);
        QVERIFY(held && held->node == n2);
        QCOMPARE(logText(restorationOf(n2, snapshot).title), u"Allow guests on n2"_s);
        QVERIFY(!findingText(restorationOf(n1, snapshot).findings, "restore.peerHeld").isEmpty());
    }

    void aNewSystemIsAdmittedOnlyByItsStage()
    {
        const ActionPlan plan = restorationOf(n2, withHoldOnN2("binome-new-").snapshot());
        QVERIFY(plan.blocked());
        QCOMPARE(stageBeforeRestoration(plan), u"replace-node"_s);
    }

    void aNodeWithoutTheConfigurationHasANewSystem()
    {
        Outputs outputs;
        QVERIFY(!hasNewSystem(outputs.snapshot().machines[n2], outputs.snapshot()));
        outputs.byNode[n2][u"corosync-conf"_s]
            = "totem {\n cluster_name: debian\n}\nnodelist {\n node {\n  name: node1\n }\n}\n";
        const ClusterSnapshot snapshot = outputs.snapshot();
        QVERIFY(hasNewSystem(snapshot.machines[n2], snapshot));
        QVERIFY(!hasNewSystem(snapshot.machines[n1], snapshot));
        QCOMPARE(stageBeforeRestoration(restorationOf(n2, snapshot)), u"replace-node"_s);
    }
};

BINOME_TEST(TstRestorePlan)
#include "tst_restoreplan.moc"
