// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/corelab/openlab.h"

// Helpers for tests that add a quorum disk to the lab's cluster.
namespace Testing
{
// Starts a two-node cluster that does not use the quorum disk. The disk exists and is labelled.
inline bool startWithoutQuorumDisk(OpenLab &lab)
{
    const auto set = [&lab](const char *key, const char *value) {
        return lab.lab({QStringLiteral("do"), QStringLiteral("set"), QString::fromLatin1(key),
                        QString::fromLatin1(value)});
    };
    return lab.started() && set("qdisk", "0") && set("two-node", "1") && set("expected-votes", "1");
}

inline const QString &labQuorumDiskLabel()
{
    static const QString label = QStringLiteral("pve_quorum");
    return label;
}

inline bool done(OpenLab &lab, const char *event, const QString &node)
{
    return lab.lab({QStringLiteral("do"), QString::fromLatin1(event), node});
}

// Returns the quorate node that reports having the disk's vote, or an empty string.
inline QString quorumDiskMaster(OpenLab &lab)
{
    for (const QString &node : {QStringLiteral("node1"), QStringLiteral("node2")}) {
        const auto &quorum = lab.machine(node).quorum;
        if (quorum.value && !quorum.error && quorum.value->quorate
            && quorum.value->quorumDeviceVotes == 1 && quorum.value->totalVotes == 3)
            return node;
    }
    return {};
}

inline bool isQuorate(OpenLab &lab, const QString &node)
{
    const auto &quorum = lab.machine(node).quorum;
    return quorum.value && !quorum.error && quorum.value->quorate;
}

// Starts qdiskd on both nodes, before any restart. With master_wins, one of them gets the vote.
inline bool startQdiskdAndAwaitVote(OpenLab &lab)
{
    return done(lab, "qdiskd-start", QStringLiteral("node1"))
        && done(lab, "qdiskd-start", QStringLiteral("node2"))
        && OpenLab::within([&] { return !quorumDiskMaster(lab).isEmpty(); });
}

// Restarts cman on a node, and waits until both nodes are quorate and the disk votes.
inline bool restartCmanAndWait(OpenLab &lab, const QString &node)
{
    return done(lab, "cman-stop", node) && OpenLab::within([&] { return !isQuorate(lab, node); })
        && done(lab, "cman-start", node) && OpenLab::within([&] {
               return isQuorate(lab, QStringLiteral("node1"))
                   && isQuorate(lab, QStringLiteral("node2")) && !quorumDiskMaster(lab).isEmpty();
           });
}

// Restarts both nodes in the order of the recipe: the master last, after its vote has moved.
inline bool restartNodesMasterLast(OpenLab &lab)
{
    const QString master = quorumDiskMaster(lab);
    const QString other
        = master == QStringLiteral("node1") ? QStringLiteral("node2") : QStringLiteral("node1");
    return restartCmanAndWait(lab, other) && quorumDiskMaster(lab) == master
        && done(lab, "qdiskd-stop", master)
        && OpenLab::within([&] { return quorumDiskMaster(lab) == other; })
        && restartCmanAndWait(lab, master);
}

// Whether the master's latest `clustat -f -x` output lists the disk as an online member.
inline bool clustatShowsTheDisk(OpenLab &lab)
{
    return OpenLab::within([&] {
        const QByteArray clustatXml = lab.session()
                                          .store()
                                          .evidence(Core::NodeName(quorumDiskMaster(lab)),
                                                    Core::ProbeId(QStringLiteral("clustat")))
                                          .output;
        return clustatXml.contains(R"(<node name="/dev/block/8:33" state="1")");
    });
}
} // namespace Testing
