// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/unit/pveguests.h"
#include "tests/unit/pvepair.h"

// The Proxmox VE pair, with a third corosync node in place of its QDevice.
namespace Testing
{
inline const Core::NodeName thirdNode(QStringLiteral("pve3"));
inline const QByteArray strictPairRule
    = "node-affinity: pair\n\tnodes pve1,pve2\n\tresources vm:100,vm:101\n\tstrict 1\n";

struct QuorumNode {
    bool isOnline = true;
    bool isMaster = false;

    Core::ClusterSnapshot joinedTo(Core::ClusterSnapshot cluster) const
    {
        const QList<Core::NodeName> pair = Core::nodesOf(cluster);
        Core::Machine third;
        third.name = thirdNode;
        third.kind = Core::MachineKind::QuorumServer;
        third.contact.state = isOnline ? Core::ContactState::Connected : Core::ContactState::Lost;
        cluster.machines.remove(witness);
        cluster.machines.insert(thirdNode, third);
        for (const Core::NodeName &name : pair) {
            Core::Machine &node = cluster.machines[name];
            if (!node.corosync.value)
                continue;
            node.configuration.value.value().quorumServer.reset();
            node.configuration.value.value().nodes << Core::ConfiguredNode{
                .name = thirdNode, .id = 3, .methods = {}, .address = QStringLiteral("10.77.0.13")};
            node.members.value.value() << Core::Member{.name = thirdNode,
                                                       .id = 3,
                                                       .state = isOnline ? Core::MemberState::Member
                                                                         : Core::MemberState::Dead,
                                                       .joined = {}};
            if (isMaster)
                node.pveHa.value.value().coordinator = thirdNode;
            cluster
                = withOutput(cluster, name, "corosync-quorum", quorumOutput(*node.corosync.value));
        }
        return cluster;
    }

private:
    QByteArray quorumOutput(const Core::CorosyncQuorum &pair) const
    {
        QByteArray members;
        for (const Core::CorosyncNode &node : pair.nodes)
            members += "         " + QByteArray::number(node.id) + "          1 "
                + node.name.text().toUtf8() + (node.local ? " (local)\n" : "\n");
        if (isOnline)
            members += "         3          1 pve3\n";
        const QByteArray count = QByteArray::number(members.count('\n'));
        return "Quorum information\n------------------\nQuorum provider:  "
               "corosync_votequorum\nNodes:            "
            + count + "\nNode ID:          " + QByteArray::number(pair.nodeId)
            + "\nRing ID:          1.12\nQuorate:          " + (count == "1" ? "No" : "Yes")
            + "\n\nVotequorum information\n----------------------\nExpected votes:   3\nHighest "
              "expected: 3\nTotal votes:      "
            + count
            + "\nQuorum:           2  \nFlags:            " + (count == "1" ? "" : "Quorate ")
            + "\n\nMembership information\n----------------------\n    Nodeid      Votes Name\n"
            + members;
    }
};
} // namespace Testing
