// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/safety/verbcommand.h"
#include "core/ctl/output/plantext.h"
#include "core/stack/stacks.h"
#include "tests/testmain.h"
#include "tests/unit/drbdsample.h"
#include "tests/unit/provensample.h"

#include <QRegularExpression>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using Sample::node;

namespace
{
// 100 and 101 run on node1 and share r1. 102 runs on node2.
QString printed(const Verb &verb, Ctl::Verbosity verbosity = Ctl::Verbosity::Normal)
{
    ClusterSnapshot s = Sample::proven();
    Sample::addRgmanager(s);
    s.machines[node(2)].configuration = s.machines[node(1)].configuration;
    const ActionPlan plan = planVerb(verb, s);
    return Ctl::planText(plan, predictEndState(plan, s), s, verbosity);
}
} // namespace

class TstPrintedPlan : public QObject
{
    Q_OBJECT
private slots:
    void theSummaryComesFirst()
    {
        QCOMPARE(
            printed({VerbKind::Fence, node(2)}).section(u'\n', 1, 1),
            u"The power of node2 will be cut. node2 will leave the cluster, then rejoin it."_s);
    }

    void anOutageIsStatedOnce()
    {
        const QString text = printed({VerbKind::Fence, node(2)}).section(u"Steps:"_s, 0, 0);
        QVERIFY2(text.count(u"102"_s) == 1 && text.count(u" s to "_s) == 1, qPrintable(text));
    }

    void aChangedVerdictHasItsReason()
    {
        const QString text = printed({.kind = VerbKind::Migrate, .target = node(2), .vmid = 100});
        QVERIFY2(text.contains(u"At risk if replication fails; currently: Ready")
                     && text.contains(u"guests on both nodes write to r1"),
                 qPrintable(text));
    }

    void aCheckWithoutARuleCitesItsOwnId()
    {
        const QString text
            = printed({.kind = VerbKind::StopGuest, .vmid = 100}, Ctl::Verbosity::Verbose);
        QVERIFY2(text.contains(u"(guest.managed)"), qPrintable(text));
    }

    void onlyVerbosePlansHaveRulesAndSafeStates()
    {
        using enum VerbKind;
        const QRegularExpression internal(uR"(\((rule |P)\d+\)|Safe state)"_s);
        for (const VerbKind kind : {Fence, PowerOff, PowerReset, EmptyNode, StopHa}) {
            QVERIFY(!printed({kind, node(2)}).contains(internal));
            QVERIFY(printed({kind, node(2)}, Ctl::Verbosity::Verbose).contains(internal));
        }
    }

    void theClusterIsNamedOnlyInCommands()
    {
        QCOMPARE(withClusterName(u"echo CLUSTER; binomectl conf rollback CLUSTER 3"_s, u"a\\1"_s),
                 u"echo CLUSTER; binomectl conf rollback 'a\\1' 3"_s);
    }
};

BINOME_TEST(TstPrintedPlan)
#include "tst_printedplan.moc"
