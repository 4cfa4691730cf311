// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/stageplans.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace StagePlans;
using SetupSample::n1;
using SetupSample::n2;

namespace
{
SetupState pairWithReinstalled(const NodeName &node)
{
    SetupState state = SetupSample::state("complete");
    state.surveys[node].corosyncConf = SetupSample::state("installed").of(node).corosyncConf;
    state.surveys[node].quorum.reset();
    state.surveys[node].crmMon.reset();
    setFact(state, node, "stored-resources", {});
    setFact(state, node, "qdevice-certificate", {});
    return state;
}

bool setsStandbyBeforeItsStart(const SetupState &state, const NodeName &node)
{
    const ActionPlan plan = planOf(u"cluster"_s, state);
    const QString commands = commandsOf(plan);
    const qsizetype standby = commands.indexOf(
        u"%1# crm_attribute --node %2 --name standby --lifetime forever --update on"_s.arg(
            state.spec.peerOf(node).name.text(), node.text()));
    return !plan.blocked() && standby >= 0
        && standby < commands.indexOf(node.text() + u"# systemctl enable --now pacemaker"_s);
}
} // namespace

class TstStandbyJoin : public QObject
{
    Q_OBJECT
private slots:
    void aReinstalledNodeJoinsInStandby()
    {
        for (const NodeName &node : {n1, n2}) {
            QVERIFY(setsStandbyBeforeItsStart(pairWithReinstalled(node), node));
            const ActionPlan plan = planOf(u"cluster"_s, pairWithReinstalled(node));
            QCOMPARE(plan.findings.size(), 1);
            QVERIFY(logText(plan.findings[0].text).endsWith(u"end-maintenance "_s + node.text()));
            QCOMPARE(logText(plan.changes.failover.value_or(Verdict()).headline),
                     u"No failover yet"_s);
        }
    }

    void aResumedJoinStillSetsStandby()
    {
        SetupState state = pairWithReinstalled(n2);
        state.surveys[n2].corosyncConf = state.of(n1).corosyncConf;
        QVERIFY(setsStandbyBeforeItsStart(state, n2));
    }

    void aStoppedPeerStartsFirst()
    {
        SetupState state = pairWithReinstalled(n1);
        state.surveys[n2].crmMon.reset();
        QVERIFY(setsStandbyBeforeItsStart(state, n1));
        QVERIFY(commandsOf(planOf(u"cluster"_s, state))
                    .contains(u"n2# systemctl enable --now pacemaker\nn2# crm_attribute"));
    }

    void aStoppedMemberReturnsToServiceWithItsQdevice()
    {
        SetupState state = SetupSample::state("complete");
        state.surveys[n2].quorum.reset();
        state.surveys[n2].crmMon.reset();
        const QString commands = commandsOf(planOf(u"cluster"_s, state));
        QVERIFY(!commands.contains(u"standby"));
        QVERIFY(commands.contains(u"n2# systemctl enable corosync-qdevice"));
        QVERIFY(!commands.contains(u"n1# systemctl enable corosync-qdevice"));
    }
};

BINOME_TEST(TstStandbyJoin)
#include "tst_standbyjoin.moc"
