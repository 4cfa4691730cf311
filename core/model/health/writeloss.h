// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/copyeffects.h"
#include "core/model/health/volumecopies.h"

// The writes that an action or a piece of advice would lose. Pure.
namespace Core
{
struct WriteLoss {
    QString volume;
    NodeName node; // has, or had, the only copy of the writes
    QStringList owners; // see ownersOf()
    QDateTime since = {}; // invalid if unknown
    bool isCertain = false;
    CopyEffectKind cause = CopyEffectKind::Erases;
    NodeName startsOn = {}; // set if the cause is a start
    bool isReadable = false; // the writes can still be read there
    std::optional<Bytes> amount = {};
    QList<EvidenceRef> evidence = {};
};

// A loss that the user has confirmed. It has no amount, because that grows while a guest runs.
struct AcceptedLoss {
    QString volume;
    NodeName node;
    QDateTime since = {};

    bool covers(const WriteLoss &loss) const;
    friend bool operator==(const AcceptedLoss &, const AcceptedLoss &) = default;
};

// `copies` is the result of copiesOf(). What is unknown counts as a possible loss.
QList<WriteLoss> lossesOf(const CopyEffects &effects, const QList<VolumeCopies> &copies,
                          const ClusterSnapshot &snapshot);
bool isInScope(const VolumeCopies &volume, const CopyScope &scope);

// Names the guests, the node and the time. It has no figure that changes by itself.
Message lossText(const WriteLoss &loss);
Message lostWritesText(const WriteLoss &loss); // the part that describes the writes
Message lossAmountText(const WriteLoss &loss);
} // namespace Core
