// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/names.h"
#include "core/clusterconf/edit.h"

#include <chrono>

// One-time changes to a two-node cluster. Each takes a cluster.conf and returns the edited text and
// the steps around its activation; nothing is activated here. The new version is one above
// `highestKnown` (running, committed or pending), or one above the file's own if that is 0. A
// version that is already higher stays, so several changes to one draft make one version. Fails
// with Refused and the reason if the change does not apply to this cluster.conf.
namespace Core
{
struct Recipe {
    QByteArray text; // the new cluster.conf, including its passwords
    QList<Message> steps; // instructions, in order, without passwords
};

struct BmcOfNode {
    NodeName node;
    QString address;
    QString login;
    QString password;
};
// Adds a fence_ipmilan device and a method for each listed node. None of the nodes may have a
// method yet.
Expected<Recipe> withBmcFencing(const Document &document, const QList<BmcOfNode> &bmcs,
                                quint32 highestKnown = 0);

struct QuorumDiskRequest {
    QString label; // as given to mkqdisk
    std::chrono::milliseconds token{54'000}; // raised when the disk needs more
    bool masterWins = true;
};
// Replaces two_node with a quorum disk: sets expected_votes to 3, adds <quorumd> with its label,
// and sets a token timeout that outlasts the disk's. Requires two nodes that can be fenced.
Expected<Recipe> withQuorumDisk(const Document &document, const QuorumDiskRequest &diskRequest,
                                quint32 highestKnown = 0);

Expected<Recipe> withGuestUnderHa(const Document &document, int vmid, quint32 highestKnown = 0);
Expected<Recipe> withoutGuestUnderHa(const Document &document, int vmid, quint32 highestKnown = 0);

// Sets a fence delay for the node that runs the guests, and none for the other. Requires two nodes.
Expected<Recipe> withFenceDelayOnNode(const Document &document, const NodeName &node,
                                      std::chrono::seconds delay = std::chrono::seconds(15),
                                      quint32 highestKnown = 0);

struct PowerStrip {
    QString name; // of its fence device, which may already exist
    QString agent; // "fence_apc_snmp"
    QString address;
    QString login; // empty if the agent needs no login
    QString password;
};
struct OutletsOfNode {
    NodeName node;
    QList<std::pair<QString, QString>> outlets; // PDU name and outlet, one per power supply
};
// Adds a second method to each listed node. It switches all the node's outlets off and then all on,
// so that both power supplies are off at the same time.
Expected<Recipe> withSecondMethod(const Document &document, const QList<PowerStrip> &strips,
                                  const QList<OutletsOfNode> &nodes, quint32 highestKnown = 0);

// Appends a method to a node, named after the first free number, such as "2".
TextEdit fenceMethodInsertEdit(const Document &document, int node,
                               const QList<NewElement> &devices);
QString freeMethodName(const Document &document, int node);
} // namespace Core
