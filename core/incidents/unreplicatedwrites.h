// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/clusterview.h"

#include <QHash>

namespace Core
{
// Writes of one guest that reached only one copy, and that the guest no longer has.
struct ObservedLoss {
    enum class Kind : quint8 { RanOnOlderCopy, Discarded };

    Kind kind = Kind::RanOnOlderCopy;
    int guest = 0; // 0 if no guest is known to use the volume
    QString owner; // as returned by shortGuestName(), or else the name of the volume
    ResourceName volume; // empty on ZFS
    NodeName node; // it had the writes
    QDateTime since = {}; // when replication stopped; invalid if unknown
    Bytes amount = {}; // of the whole volume; 0 if unknown
};

// Follows the writes that guests make while DRBD is disconnected, until they are replicated or
// lost. A single snapshot cannot show a loss, because the older copy becomes the current one.
class UnreplicatedWrites
{
public:
    QList<ObservedLoss> observe(const ClusterView &view, const QDateTime &now); // the new losses

private:
    enum class State : quint8 { OnDisk, Detached, Saved, Resynced };
    struct Writes {
        ObservedLoss loss;
        State state = State::OnDisk;
        bool areProven = false; // by DRBD's counter or its constraint
        QList<quint64> earlierDiscards = {}; // see AutoDiscard::generation
        QDateTime resyncedAt = {};
        bool isSettled = false;
    };

    using PlaceByOwner = QHash<QString, qsizetype>; // in m_writes, for one volume on one node

    void noteWriters(const ReplicationView &volume, const ClusterView &view);
    void noteWriter(ObservedLoss writer, const ReplicationView &volume, const ClusterView &view,
                    PlaceByOwner &places);
    static std::optional<ObservedLoss::Kind> follow(Writes &writes, const ClusterView &view,
                                                    const QDateTime &now);
    static std::optional<ObservedLoss::Kind> followSavedCopy(Writes &writes,
                                                             const ClusterView &view);

    QList<Writes> m_writes;
};
} // namespace Core
