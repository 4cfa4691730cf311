// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/lint.h"
#include "core/clusterconf/recipes.h"

// Configuration changes like those of recipes.h, for the corosync.conf of a two-node Proxmox VE
// cluster, or of Pacemaker if `known.byPacemaker` is set. The new version is above
// `known.knownVersions`, and the result is also checked against the running file. Refused if the
// change does not apply, if it introduces a lint error (such as a new address for a running link),
// or if Proxmox VE's own tool must make it; the error then gives the command.
namespace Core
{
// Display names in file order: the name, else the address or number.
QStringList corosyncNodeNames(const QByteArray &file);
QList<int> corosyncLinkNumbers(const QByteArray &file); // the first node's links

// Adds a second link with the lowest free number. Takes one address per node, in file order.
Expected<Recipe> withSecondLink(const QByteArray &file, const QStringList &addresses,
                                const LintContext &known);
// To change a link's address, remove the link in one version and add it again in the next.
Expected<Recipe> withoutLink(const QByteArray &file, int link, const LintContext &known);

// Replaces two_node with the vote of a corosync-qnetd, or the reverse.
Expected<Recipe> withQuorumServer(const QByteArray &file, const QString &host,
                                  const LintContext &known);
Expected<Recipe> withoutQuorumServer(const QByteArray &file, const LintContext &known);
// Variants for Proxmox VE, for a caller that creates the certificates and starts the daemons in
// place of pvecm. Without the device, such a cluster has no two_node.
Expected<Recipe> withQuorumDeviceSection(const QByteArray &file, const QString &host,
                                         const LintContext &known);
Expected<Recipe> withoutQuorumDeviceSection(const QByteArray &file, const LintContext &known);
// Changes only the address, so the votes stay as they are. The caller creates the certificates.
Expected<Recipe> withQuorumServerMoved(const QByteArray &file, const QString &host,
                                       const LintContext &known);
// Sets the node that gets the quorum server's vote if only the link between the nodes fails.
Expected<Recipe> withTieBreaker(const QByteArray &file, const QString &node,
                                const LintContext &known);

// Raises the token timeout, for a network that pauses.
Expected<Recipe> withLongerToken(const QByteArray &file, std::chrono::seconds token,
                                 const LintContext &known);
} // namespace Core
