// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/drbdadmstate.h"

#include <QStringList>

#include <algorithm>

namespace Core
{
namespace
{
// "OWN/PEER" or "OWN".
template <typename State> std::pair<State, State> splitLocalAndPeerState(const QString &printed)
{
    return {stateFromName<State>(printed.section(u'/', 0, 0)),
            stateFromName<State>(printed.section(u'/', 1))};
}

QString valueOfVolume(const QStringList &values, qsizetype volume)
{
    return values.value(values.size() == 1 ? 0 : volume);
}
} // namespace

bool DrbdadmState::isReplicating() const
{
    return isConnected(connection) && connection != DrbdConnection::Ahead
        && connection != DrbdConnection::Behind;
}

bool DrbdadmState::isResyncing() const
{
    return connection >= DrbdConnection::StartingSyncS && connection <= DrbdConnection::PausedSyncT;
}

bool DrbdadmState::isInSync() const
{
    return isReplicating() && !isResyncing() && hasDisks(DiskState::UpToDate, DiskState::UpToDate);
}

bool DrbdadmState::isMissingDisk() const
{
    return disk == DiskState::Diskless || peerDisk == DiskState::Diskless;
}

QList<DrbdadmState> parseDrbdadmStates(const QString &output)
{
    QStringList connections;
    QStringList roles;
    QStringList disks;
    for (const QString &printed : output.simplified().split(u' ', Qt::SkipEmptyParts)) {
        if (splitLocalAndPeerState<Role>(printed).first != Role::Unknown)
            roles << printed;
        else if (printed.contains(u'/') || drbdDisk(printed) != DiskState::Unknown)
            disks << printed;
        else
            connections << printed;
    }
    const qsizetype volumes
        = std::max({qsizetype(1), connections.size(), roles.size(), disks.size()});
    QList<DrbdadmState> states;
    for (qsizetype volume = 0; volume < volumes; ++volume) {
        const auto [role, peerRole] = splitLocalAndPeerState<Role>(valueOfVolume(roles, volume));
        const auto [disk, peerDisk]
            = splitLocalAndPeerState<DiskState>(valueOfVolume(disks, volume));
        states << DrbdadmState{.connection = drbdConnection(valueOfVolume(connections, volume)),
                               .role = role,
                               .peerRole = peerRole,
                               .disk = disk,
                               .peerDisk = peerDisk};
    }
    return states;
}
} // namespace Core
