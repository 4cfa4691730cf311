// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/lint.h"
#include "core/clusterconf/recipes.h"

// Recipes as in recipes.h, for the corosync.conf of two nodes: of Proxmox VE, or of Pacemaker where
// `known` says so. Its knownVersions are what the new version goes above; what runs is judged
// against as well. Refused beside what does not fit: whatever the checks would call an error in the
// result and not in the file, for example a new address for a link that runs; and what Proxmox VE's
// own tool has to do, with its command.
namespace Core
{
// As people call them: by name, else by address or number; in the order of the file.
QStringList nodesOfCorosync(const QByteArray &file);
QList<int> linksOfCorosync(const QByteArray &file); // of the first node

// A second link, under the lowest number that is free. An address for each node, in the order of
// the file.
Expected<Recipe> withSecondLink(const QByteArray &file, const QStringList &addresses,
                                const LintContext &known);
// The way to another address of a link: away in one version, back in the next.
Expected<Recipe> withoutLink(const QByteArray &file, int link, const LintContext &known);

// From two_node to the vote of a corosync-qnetd, and back.
Expected<Recipe> withQuorumServer(const QByteArray &file, const QString &host,
                                  const LintContext &known);
Expected<Recipe> withoutQuorumServer(const QByteArray &file, const LintContext &known);
// The same on Proxmox VE, for a caller that creates the certificates and starts the daemons in
// place of pvecm. Without the device, such a pair has no two_node.
Expected<Recipe> withQuorumDeviceSection(const QByteArray &file, const QString &host,
                                         const LintContext &known);
Expected<Recipe> withoutQuorumDeviceSection(const QByteArray &file, const LintContext &known);
// Changes only the address, so the votes stay as they are. The caller creates the certificates.
Expected<Recipe> withQuorumServerMoved(const QByteArray &file, const QString &host,
                                       const LintContext &known);
// The node that gets the quorum server's vote when only the nodes lose each other.
Expected<Recipe> withTieBreaker(const QByteArray &file, const QString &node,
                                const LintContext &known);

// A longer one than now, for a network that pauses.
Expected<Recipe> withLongerToken(const QByteArray &file, std::chrono::seconds token,
                                 const LintContext &known);
} // namespace Core
