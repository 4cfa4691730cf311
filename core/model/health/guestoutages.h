// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/health.h"

#include <QMap>

namespace Core
{
struct GuestOutage {
    int guest = 0;
    QDateTime from; // UTC; if its node was lost, the node's last sign of life
    QDateTime until; // invalid if ongoing
    VmName name = {}; // set if the id is meaningless to users; see shortGuestName()
    NodeName host = {}; // where it ran before
    friend bool operator==(const GuestOutage &, const GuestOutage &) = default;
};

// Pacemaker lists a resource on its node even after its start has failed.
bool isInService(const GuestView &guest);
// The guest has a process, but a disk error has paused it, or DRBD has suspended its I/O.
bool isBlockedByDisk(const GuestView &guest);

// Tracks when each guest was down. Pass snapshots in chronological order. A guest that was merely
// not observable does not count.
class GuestOutages
{
public:
    enum class Scope : quint8 {
        GuestsThatShouldRun,
        AllGuests // also any guest that went down with its node, or that its disk blocks
    };
    explicit GuestOutages(Scope scope = Scope::GuestsThatShouldRun) : m_scope(scope) { }

    void record(const ClusterSnapshot &snapshot, const QDateTime &at);
    // `guests` is sorted by id.
    void record(const QList<GuestView> &guests, const ClusterSnapshot &snapshot,
                const QDateTime &at);
    void forgetEndedBefore(const QDateTime &time);
    QList<GuestOutage> all() const; // by guest, including ongoing ones

private:
    struct Absence {
        QDateTime from;
        NodeName lastHost;
        VmName name;
        bool certain = false; // confirmed down, not merely unobservable
    };
    void updateOutage(const GuestView &guest, const ClusterSnapshot &snapshot, const QDateTime &at);
    bool countsAsOutage(const GuestView &guest, const ClusterSnapshot &snapshot) const;
    void end(const GuestView &guest, const QDateTime &at);

    Scope m_scope;
    QMap<int, NodeName> m_hosts; // where each guest was seen last
    QMap<int, Absence> m_absent;
    QList<GuestOutage> m_ended;
};
} // namespace Core
