// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/stageplans.h"
#include "tests/testmain.h"
#include "tests/unit/setup/pvesample.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
// The quorum server no longer votes, and the profile names another server.
SetupState withNewQuorumServer(SetupState state)
{
    for (const NodeName &name : state.spec.nodeNames()) {
        for (CorosyncNode &node : state.surveys[name].quorum->nodes)
            node.qdevice->votes = false;
    }
    state.spec.quorumAddress = u"192.0.2.4"_s;
    state.surveys[SetupSample::qs].qnetdClusters.clear();
    StagePlans::setFact(state, SetupSample::qs, "qnetd-ca", u"another"_s);
    return state;
}

ActionPlan quorumPlanOf(const SetupState &state)
{
    return StagePlans::planOf(u"quorum-server"_s, state);
}
} // namespace

class TstReplaceQuorumServer : public QObject
{
    Q_OBJECT
private slots:
    void onlyTheAddressChangesAndBothDaemonsStopFirst()
    {
        PveSample::Pair pair("complete");
        static_cast<SetupState &>(pair) = withNewQuorumServer(pair);
        const ActionPlan plan = pair.plan("quorum-server");
        QCOMPARE(StagePlans::blockersOf(plan), QString());
        QCOMPARE(plan.confirmation,
                 (Confirmation{ConfirmationKind::TypeName, u"192.0.2.4"_s, false}));
        const QString commands = StagePlans::commandsOf(plan);
        qsizetype position = 0;
        for (const char *expected :
             {"/5403", "systemctl stop corosync-qdevice", "systemctl stop corosync-qdevice",
              "corosync-qnetd-certutil -s", "host: 192.0.2.4", "restart corosync-qdevice"}) {
            position = commands.indexOf(QLatin1StringView(expected), position + 1);
            QVERIFY2(position >= 0, expected);
        }
        QCOMPARE(commands.count(u"\n- "), 2); // the address and the version
        QCOMPARE(commands.count(u"192.0.2.3"), 1);
    }

    void aMissingNodeOrATakenNameBlocks()
    {
        SetupState state = withNewQuorumServer(SetupSample::state("complete"));
        state.surveys[SetupSample::qs].qnetdClusters << u"bare"_s;
        QCOMPARE(StagePlans::blockersOf(quorumPlanOf(state)), u"setup.quorum.name"_s);
        state.surveys[SetupSample::n2].quorum.reset();
        QCOMPARE(StagePlans::blockersOf(quorumPlanOf(state)), u"setup.waiting"_s);
    }

    void aServerThatVotesIsNotReplaced()
    {
        SetupState state = SetupSample::state("complete");
        state.spec.quorumAddress = u"192.0.2.4"_s;
        QCOMPARE(StagePlans::blockersOf(quorumPlanOf(state)), u"setup.done"_s);
    }

    void aFileThatReachedOneNodeIsCopiedToTheOther()
    {
        SetupState state = withNewQuorumServer(SetupSample::state("complete"));
        state.surveys[SetupSample::n1]
            .corosyncConf.replace("192.0.2.3", "192.0.2.4")
            .replace("config_version: ", "config_version: 9");
        QCOMPARE(logText(quorumPlanOf(state).title), u"Copy corosync.conf to n2"_s);
    }

    void aNewServerDoesNotInheritTheClusterAddress()
    {
        ClusterProfile profile = SetupSample::profile();
        setSetupValue(profile.machines[2].unknown, u"clusterAddress"_s, u"198.51.100.3"_s);
        setQuorumServer(profile, u"admin@192.0.2.3"_s);
        QCOMPARE(setupSpecOf(profile)->quorumAddress, u"198.51.100.3"_s);
        setQuorumServer(profile, u"192.0.2.4"_s);
        QCOMPARE(setupSpecOf(profile)->quorumAddress, u"192.0.2.4"_s);
    }
};

BINOME_TEST(TstReplaceQuorumServer)
#include "tst_replacequorumserver.moc"
