// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/guestplan.h"
#include "core/model/health/health.h"
#include "core/model/prediction/clusterkind.h"
#include "core/stack/stacks.h"
#include "tests/unit/machineroot.h"

// Two Proxmox VE 9 nodes and their quorum server, with optional faults. The output follows real
// nodes (captured on pmxcfs 9.1.6, pve-ha-manager 5.2 and corosync 3.1.7).
namespace Testing
{
inline const Core::NodeName pve1(QStringLiteral("pve1"));
inline const Core::NodeName pve2(QStringLiteral("pve2"));
inline const Core::NodeName witness(QStringLiteral("quorum"));

struct PvePair {
    Core::NodeName dead; // the unreachable node
    QByteArray thirdVote = "A,V,NMW";
    bool registered[2] = {true, true}; // whether corosync-qdevice runs on each node
    bool haIsOld = false;
    bool disarmed = false;
    QByteArrayList serviceStates{"started", "started"}; // of vm:100 on pve1 and vm:101 on pve2
    QByteArrayList nodeStates{"online", "online"};
    QByteArray running[2] = {"100\n", "101\n"};
    QByteArray storage = "storage.cfg:nfs: shared\n"
                         "nodes/pve1/qemu-server/100.conf:scsi0: shared:vm-100-disk-0,size=8G\n"
                         "nodes/pve2/qemu-server/101.conf:scsi0: shared:vm-101-disk-0,size=8G\n";

    QByteArray copies; // the state of storage replication on pve2
    QByteArray haRules; // the files in /etc/pve/ha that pin guests to nodes
    QByteArray services; // the members of "service_status", in place of `serviceStates`
    QByteArray maintenanceOf; // the node for which maintenance was requested
    // The LRM status file of each node. An empty value means that the file is missing.
    QByteArray lrm[2] = {lrmStatus("active"), lrmStatus("active")};
    QByteArray moreHaLines; // further output lines of the HA probe
    qint64 managerTime = 1'797'810'029;
    bool secondLink = false;
    QByteArray qnetd = "Cluster \"duo\":\n    Algorithm:\t\tFifty-Fifty split\n";
    int qnetdExit = 0;

    static QDateTime at() { return QDateTime::fromSecsSinceEpoch(1'797'810'030, Qt::UTC); }

    static QByteArray lrmStatus(const QByteArray &state, const QByteArray &mode = "active",
                                qint64 age = 3)
    {
        return R"({"state":")" + state + R"(","mode":")" + mode + R"(","timestamp":)"
            + QByteArray::number(at().toSecsSinceEpoch() - age) + '}';
    }
    static QByteArray service(const QByteArray &name, const QByteArray &node,
                              const QByteArray &state, const QByteArray &more = R"("running":1)")
    {
        return '"' + name + R"(":{"node":")" + node + R"(","state":")" + state + '"'
            + (more.isEmpty() ? more : ',' + more) + '}';
    }

    Core::ClusterSnapshot snapshot() const
    {
        Core::ClusterSnapshot snap;
        for (const Core::NodeName &name : {pve1, pve2, witness}) {
            Core::Machine one;
            one.name = name;
            one.kind = name == witness ? Core::MachineKind::QuorumServer : Core::MachineKind::Node;
            one.contact.state
                = name == dead ? Core::ContactState::Silent : Core::ContactState::Connected;
            one.contact.since = at();
            snap.machines.insert(name, one);
        }
        QList<Core::Patch> patches;
        for (int node = 0; node < 2; ++node) {
            const Core::NodeName &name = node == 0 ? pve1 : pve2;
            patches << Core::Patch{
                name,
                Core::Observer(name),
                {Core::ProvidersFact{{QStringLiteral("corosync"), QStringLiteral("proxmoxve")}}}};
            if (name != dead)
                patches << answers(node);
        }
        Core::ProbeResult server = answer(QStringLiteral("qnetd"), qnetd, qnetdExit);
        server.machine = witness;
        patches << probeOf(QStringLiteral("qnetd"))->read(server);
        return Core::withDetectedStack(Core::applied(snap, patches));
    }

    static bool found(const Core::Health &health, const QString &id)
    {
        return std::ranges::any_of(health.problems, [&id](const Core::Problem &problem) {
            return problem.statusEntry && problem.statusEntry->id == id;
        });
    }
    static QByteArray planSummaryText(const Core::ActionPlan &plan)
    {
        QStringList lines;
        for (const Core::Finding &finding : plan.findings)
            lines << finding.id + QStringLiteral(": ") + logText(finding.text);
        return lines.join(u'\n').toUtf8();
    }

private:
    QList<Core::Patch> answers(int node) const
    {
        const auto read = [node](const char *probe, const QByteArray &text) {
            Core::ProbeResult result = answer(QString::fromLatin1(probe), text);
            result.machine = node == 0 ? pve1 : pve2;
            return probeOf(result.probe.text())->read(result);
        };
        return {
            read("corosync-quorum", quorum(node)),
            read("corosync-links", links(node)),
            read("corosync-conf", conf()),
            read("pve-members", members(node)),
            read("pve-ha", ha()),
            read("pve-copies", node == 1 ? copies + "\nnow 1797810030 +0100\n" : QByteArray()),
            read("running-guests", running[node]),
            read("guest-storage", storage),
            read("capacity", "MemFree: 64000000 kB\nmodel name\t: One\n"),
            read("vmlist", R"({"version":4,"ids":{"100":{"node":"pve1","type":"qemu","version":2},
"101":{"node":"pve2","type":"qemu","version":4}}})")};
    }
    bool isAlive(int node) const { return dead != (node == 0 ? pve1 : pve2); }
    QByteArray quorum(int asked) const
    {
        const bool votes = thirdVote.contains(",V,") && registered[asked];
        const int total = int(isAlive(0)) + int(isAlive(1)) + int(votes);
        QByteArray text = "Quorum information\n------------------\nQuorum provider:  "
                          "corosync_votequorum\nNodes:            "
            + QByteArray::number(int(isAlive(0)) + int(isAlive(1)))
            + "\nNode ID:          " + QByteArray::number(asked + 1)
            + "\nRing ID:          1.12\nQuorate:          " + (total > 1 ? "Yes" : "No")
            + "\n\nVotequorum information\n----------------------\nExpected votes:   3\nHighest "
              "expected: 3\nTotal votes:      "
            + QByteArray::number(total) + "\nQuorum:           2 "
            + (total > 1 ? " \nFlags:            Quorate Qdevice \n"
                         : "Activity blocked\nFlags:            Qdevice \n")
            + "\nMembership information\n----------------------\n"
              "    Nodeid      Votes    Qdevice Name\n";
        for (int node = 0; node < 2; ++node) {
            if (isAlive(node))
                text += "         " + QByteArray::number(node + 1) + "          1 "
                    + (registered[node] ? thirdVote : "NR").rightJustified(10) + " pve"
                    + QByteArray::number(node + 1) + (node == asked ? " (local)\n" : "\n");
        }
        return text
            + (votes ? "         0          1            Qdevice\n"
                     : "         0          0            Qdevice (votes 1)\n");
    }
    QByteArray links(int asked) const
    {
        const int peer = 2 - asked;
        return "Local node ID " + QByteArray::number(asked + 1)
            + ", transport knet\nnodeid: " + QByteArray::number(peer)
            + " reachable\n   LINK: 0 udp (10.77.0.1" + QByteArray::number(asked + 1)
            + "->10.77.0.1" + QByteArray::number(peer) + ") enabled connected mtu: 1397\n"
            + (secondLink ? "   LINK: 1 udp (10.78.0.1->10.78.0.2) enabled connected mtu: 1397\n"
                          : "");
    }
    static QByteArray conf()
    {
        return R"(totem {
    version: 2
    cluster_name: duo
    config_version: 3
}
nodelist {
    node {
        name: pve1
        nodeid: 1
        ring0_addr: 10.77.0.11
    }
    node {
        name: pve2
        nodeid: 2
        ring0_addr: 10.77.0.12
    }
}
quorum {
    provider: corosync_votequorum
    device {
        model: net
        votes: 1
        net {
            host: qs
            algorithm: ffsplit
        }
    }
}
)";
    }
    QByteArray members(int asked) const
    {
        const auto online = [this](int node) { return QByteArray(isAlive(node) ? "1" : "0"); };
        return R"({"nodename":"pve)" + QByteArray::number(asked + 1)
            + R"(","version":5,"cluster":{"name":"duo","version":3,"nodes":2,"quorate":1},"nodelist":{
"pve1":{"id":1,"online":)"
            + online(0) + R"(,"ip":"10.77.0.11"},"pve2":{"id":2,"online":)" + online(1)
            + R"(,"ip":"10.77.0.12"}}})";
    }
    QByteArray managerStatus() const
    {
        const QByteArray usual = service("vm:100", "pve1", serviceStates[0]) + ','
            + service("vm:101", "pve2", serviceStates[1]);
        return R"({"master_node":"pve1","timestamp":)" + QByteArray::number(managerTime) + ','
            + (disarmed ? R"("disarm":{"mode":"freeze","state":"disarmed"},)" : "")
            + R"("node_request":{")" + maintenanceOf + R"(":{"maintenance":1}},)"
            + R"("node_status":{"pve1":")" + nodeStates[0] + R"(","pve2":")" + nodeStates[1]
            + R"("},"service_status":{)" + (services.isEmpty() ? usual : services) + "}}";
    }
    QByteArray ha() const
    {
        QByteArray text = "now " + QByteArray::number(at().toSecsSinceEpoch() + (haIsOld ? 40 : 0))
            + "\n.members:\"cluster\": { \"quorate\": 1 },\nha/manager_status:" + managerStatus()
            + '\n';
        for (const QByteArray &line : haRules.split('\n'))
            text += "ha/rules.cfg:" + line + '\n';
        for (int node = 0; node < 2; ++node) {
            if (!lrm[node].isEmpty())
                text += "nodes/pve" + QByteArray::number(node + 1) + "/lrm_status:" + lrm[node]
                    + '\n';
        }
        return text + moreHaLines;
    }
};
} // namespace Testing
