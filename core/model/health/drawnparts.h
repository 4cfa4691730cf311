// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/model/prediction/sharedparts.h"

namespace Core
{
// A consumer of a power supply or switch: a machine, or only a node's BMC.
struct PartUser {
    NodeName machine;
    bool bmc = false;
    friend bool operator==(const PartUser &, const PartUser &) = default;
};

// The power supplies and switches being edited by the user. A value type, so earlier states can be
// saved and restored.
class DrawnParts
{
public:
    DrawnParts() = default;
    // Reads the parts from the snapshot. Parts added in `before` with nothing attached are kept.
    explicit DrawnParts(const ClusterSnapshot &snapshot, const DrawnParts &before = {});

    QList<Part> parts() const; // supplies first, by name
    // A node's BMC is on the same part unless it is listed separately.
    QList<PartUser> consumersOf(const Part &part) const;
    bool isAttachedTo(const Part &part, const PartUser &partUser) const;
    // Whether a machine or BMC depends on this part and on no other of its kind.
    bool isSinglePointOfFailure(const Part &part) const;
    const QMap<NodeName, PartConnections> &partMap() const { return m_partMap; } // the data to save

    void add(const Part &part);
    void remove(const Part &part);
    // Fails with Refused if the name is empty, is used by another part, or cannot be stored.
    Expected<void> rename(const Part &part, const QString &name);
    void attachToPart(const PartUser &partUser, const Part &part); // keeps existing attachments
    void detachFromPart(const PartUser &partUser, const Part &part);

    friend bool operator==(const DrawnParts &, const DrawnParts &) = default;

private:
    QMap<NodeName, PartConnections> m_partMap;
    QList<Part> m_added;
};
} // namespace Core
