// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/freshfacts.h"

#include "core/model/facts/firstof.h"

#include <algorithm>

namespace Core
{
namespace
{
// A node reports only the state of its own HA manager, so without one it lists no services.
int reliabilityOf(const HaStatus &reported)
{
    return (reported.quorate ? 2 : 0) + (reported.managerResponds ? 1 : 0);
}

// From the least to the most reliable copy of /etc/pve.
enum class FileAuthority : quint8 { Standalone, NoQuorum, OwnCluster, Quorate };

FileAuthority fileAuthorityOf(const Machine &node)
{
    // pmxcfs lists the configured nodes, whether or not they are online.
    const bool listsNodes = node.members.value && node.providers.contains(u"proxmoxve");
    if (listsNodes && node.members.value->isEmpty())
        return FileAuthority::Standalone;
    const QuorumState *quorum = freshFact(node, node.quorum);
    if (!quorum || !quorum->quorate)
        return FileAuthority::NoQuorum;
    return listsNodes && node.members.value->size() == 1 ? FileAuthority::OwnCluster
                                                         : FileAuthority::Quorate;
}
} // namespace

bool holdsClusterFiles(const Machine &machine, const ClusterSnapshot &snapshot)
{
    const FileAuthority own = fileAuthorityOf(machine);
    return own == FileAuthority::Quorate
        || std::ranges::none_of(snapshot.machines, [own](const Machine &other) {
               return other.kind == MachineKind::Node && fileAuthorityOf(other) > own;
           });
}

const Machine &machineOf(const ClusterSnapshot &snapshot, const NodeName &name)
{
    static const Machine none;
    const auto found = snapshot.machines.constFind(name);
    return found == snapshot.machines.cend() ? none : *found;
}

const HaStatus *mostReliableHaStatus(const ClusterSnapshot &snapshot, EvidenceRef *evidence)
{
    const HaStatus *best = nullptr;
    for (const NodeFact<HaStatus> &report : reportsOfFact(snapshot, &Machine::ha)) {
        if (report.machine.providers.contains(u"proxmoxve")
            && !holdsClusterFiles(report.machine, snapshot))
            continue;
        if (best && reliabilityOf(*best) >= reliabilityOf(report.reported))
            continue;
        best = &report.reported;
        if (evidence)
            *evidence = report.evidence;
    }
    return best;
}

const HaService *serviceOf(int guest, const ClusterSnapshot &snapshot, EvidenceRef *evidence)
{
    const HaStatus *ha = mostReliableHaStatus(snapshot, evidence);
    return !ha
        ? nullptr
        : firstOf(ha->services, [guest](const HaService &item) { return item.guest == guest; });
}
} // namespace Core
