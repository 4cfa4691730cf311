// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve3/rescueplan.h"
#include "tests/testmain.h"
#include "tests/unit/blockerrows.h"
#include "tests/unit/fencesample.h"
#include "tests/unit/migratesample.h"

#include <QTest>

using namespace Core;
using namespace Sample;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
void setRgmanager(ClusterSnapshot &s, int id, bool runs)
{
    for (const int by : {1, 2})
        s.machines[node(by)].ha.value->nodes[id - 1].haManager = runs;
}

// node1 counts node2 as a member, and node2 ignores node1.
ClusterSnapshot withHalfJoinedNode2()
{
    ClusterSnapshot s = haCluster();
    Machine &joining = s.machines[node(2)];
    joining.quorum.value->memberCount = 1;
    joining.members.value->first() = {node(1), 1, MemberState::Dead, 0, {}};
    stopGuests(s, 2);
    return s;
}

ClusterSnapshot withBothNodesOff()
{
    ClusterSnapshot s = haCluster();
    for (const int id : {1, 2}) {
        silence(s, id);
        s.machines[node(id)].bmc.insert(Workstation(), {BmcState{PowerState::Off}, {}, {}});
    }
    for (const int minor : {1, 2})
        setRoles(s, minor, Role::Secondary, Role::Secondary);
    return s;
}

QByteArray clusterConf(int version)
{
    const QByteArray member = "<clusternode name='nodeN' nodeid='N' votes='1'><fence><method "
                              "name='1'><device name='ipmiN'/></method></fence></clusternode>";
    const QByteArray device = "<fencedevice agent='fence_ipmilan' name='ipmiN' ipaddr='192.0.2.N' "
                              "login='a' passwd='b'/>";
    const auto ofBoth = [](const QByteArray &text) -> QByteArray {
        return QByteArray(text).replace('N', '1') + QByteArray(text).replace('N', '2');
    };
    return "<?xml version='1.0'?>\n<cluster name='pve-ha' config_version=\""
        + QByteArray::number(version) + "\">\n<cman two_node='1' expected_votes='1'/><fencedevices>"
        + ofBoth(device) + "</fencedevices><clusternodes>" + ofBoth(member)
        + "</clusternodes></cluster>\n";
}
} // namespace

class TstPve3ActionBlockers : public QObject
{
    Q_OBJECT
private slots:
    void actionsOnNodes_data()
    {
        addBlockerColumns();
        ClusterSnapshot withoutManager = haCluster();
        setRgmanager(withoutManager, 2, false);
        stopGuests(withoutManager, 2);
        BlockerRows(withoutManager, {VerbKind::StartHa, node(2)})
            .add("rgmanager.runs", "it is running",
                 [](ClusterSnapshot &s) { setRgmanager(s, 2, true); });
        setRgmanager(withoutManager, 1, false);
        stopGuests(withoutManager, 1);
        BlockerRows(withoutManager, {VerbKind::StartHa, node(1)})
            .add("start.twice", "an HA guest runs on the other node, by hand",
                 [](ClusterSnapshot &s) { s.machines[node(2)].running.value->ids = {102}; });
        BlockerRows(withHalfJoinedNode2(), {VerbKind::JoinCluster, node(2)})
            .add("node.rejoin.guests", "it runs an HA guest",
                 [](ClusterSnapshot &s) { s.machines[node(2)].running.value->ids = {102}; });
        BlockerRows(withBothNodesOff(), {VerbKind::ColdStart, node(1)})
            .add("power.unknown", "a BMC does not answer",
                 [](ClusterSnapshot &s) { failProbe(s.machines[node(2)].bmc[Workstation()]); });
        const BlockerRows drain(withMigrationFacts(), {VerbKind::EmptyNode, node(2)});
        drain.add("migrate.empty", "no guest runs", [](ClusterSnapshot &s) { stopGuests(s, 2); });
        drain.add("migrate.target", "to itself", Verb{VerbKind::EmptyNode, node(2), node(2)});
        drain.add("cluster.kind", "a verb of another stack", Verb{VerbKind::DisarmHa, node(2)});
    }
    void actionsOnNodes() { verifyBlockerRow(); }

    void actionsOnServices_data()
    {
        addBlockerColumns();
        const BlockerRows relocate(haCluster(), {.kind = VerbKind::Relocate, .vmid = 100});
        relocate.add("service.rgmanager", "not running on the target",
                     [](ClusterSnapshot &s) { setRgmanager(s, 2, false); });
        relocate.add("service.there", "to its own node",
                     Verb{.kind = VerbKind::Relocate, .target = node(1), .vmid = 100});
    }
    void actionsOnServices() { verifyBlockerRow(); }

    void changesOfTheConfiguration_data()
    {
        addBlockerColumns();
        const ActivationRequest request{.text = clusterConf(6), .openedSha256 = "ab12"};
        ClusterSnapshot base = FenceSample::healthy();
        for (Machine &machine : base.machines)
            machine.configFile.value = ConfigFile{request.openedSha256};
        BlockerRows(base, std::bind_front(planActivation, request))
            .add("conf.unread", "no node returns the file", [](ClusterSnapshot &s) {
                for (Machine &machine : s.machines)
                    failProbe(machine.configFile);
            });

        for (Machine &machine : base.machines) {
            machine.quorum = {};
            failProbe(machine.quorum, ErrorKind::CommandFailed);
        }
        const RescueRequest rescue{node(1), clusterConf(6), {}};
        BlockerRows(base, std::bind_front(planRescue, RescueMethod::LocalMode, rescue))
            .add("rescue.unreached", "the chosen node is lost",
                 [](ClusterSnapshot &s) { silence(s, 1); });
    }
    void changesOfTheConfiguration() { verifyBlockerRow(); }
};

BINOME_TEST(TstPve3ActionBlockers)
#include "tst_pve3actionblockers.moc"
