// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/run/nestedplan.h"
#include "tests/testmain.h"
#include "tests/unit/updatedpair.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
// VM 100 cannot run on pve2. As with the real HA manager, a service leaves the state "error" only
// when it is disabled.
class OneSidedPair : public UpdatedPair
{
public:
    Expected<CommandOutput> run(const NodeName &on, const Command &command) override
    {
        const auto has = [&command](QStringView word) { return command.arguments.contains(word); };
        if (command.program != u"ha-manager")
            return UpdatedPair::run(on, command);
        if (has(u"node-maintenance")) {
            pair.maintenanceOf = has(u"enable") ? "pve1" : "";
            pair.nodeStates[0] = has(u"enable") ? "maintenance" : "online";
            m_node = has(u"enable") ? QByteArray("pve2") : m_node;
        } else if (has(u"disabled")) {
            m_state = "stopped";
        } else if (m_state == "error") {
            return CommandOutput{.exitCode = 255};
        } else if (has(u"started")) {
            m_state = "started";
        } else {
            m_node = command.arguments.last().toUtf8();
        }
        if (m_state == "started" && m_node == "pve2")
            m_state = "error";
        const bool runs = m_state == "started";
        pair.running[0] = runs ? "100\n" : "";
        pair.services = PvePair::service("vm:100", m_node, m_state, runs ? R"("running":1)" : "")
            + ',' + PvePair::service("vm:101", "pve2", "started");
        return CommandOutput{.exitCode = 0};
    }

    SnapshotPtr freshSnapshot() override
    {
        QList<Patch> patches;
        ProbeResult list = answer(
            u"vmlist"_s,
            R"({"version":5,"ids":{"100":{"node":")" + m_node
                + R"(","type":"qemu","version":5},"101":{"node":"pve2","type":"qemu","version":4}}})");
        for (const NodeName &node : {pve1, pve2}) {
            list.machine = node;
            patches << patchOf(list);
        }
        return std::make_shared<const ClusterSnapshot>(
            applied(*UpdatedPair::freshSnapshot(), patches));
    }
    void reportProgress(const StepProgress &progress) override
    {
        log += logText(progress.text) + u'\n';
    }

    QString log;

private:
    QByteArray m_node = "pve1";
    QByteArray m_state = "started";
};
} // namespace

class TstFailedDrain : public QObject
{
    Q_OBJECT
private slots:
    void aFailedDrainRestartsTheGuestOnItsOriginalNode_data()
    {
        QTest::addColumn<int>("verb");
        QTest::newRow("maintenance") << int(VerbKind::Maintenance);
        QTest::newRow("empty") << int(VerbKind::EmptyNode);
        QTest::newRow("update") << int(VerbKind::UpdateNodes);
    }
    void aFailedDrainRestartsTheGuestOnItsOriginalNode()
    {
        QFETCH(int, verb);
        OneSidedPair cluster;
        const Expected<void> done
            = runNested(cluster, FreshPlan{cluster.plan(VerbKind(verb)), cluster.freshSnapshot()});
        QVERIFY(!done);
        QVERIFY2(logText(done.error().what).contains(u"“error” on pve2"),
                 qPrintable(logText(done.error().what)));
        QVERIFY2(cluster.pair.running[0] == "100\n", qPrintable(cluster.log));
        QVERIFY(cluster.pair.maintenanceOf.isEmpty());
        QVERIFY(cluster.changes.isEmpty());
    }

    void aPartlyUpgradedNodeStaysDrained()
    {
        UpdatedPair cluster;
        cluster.nodes[pve1].upgrade.exitCode = 100;
        QVERIFY(!runNested(cluster, FreshPlan{cluster.plan(), cluster.freshSnapshot()}));
        QCOMPARE(cluster.pair.maintenanceOf, "pve1");
    }
};

BINOME_TEST(TstFailedDrain)
#include "tst_faileddrain.moc"
