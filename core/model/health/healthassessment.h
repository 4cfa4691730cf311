// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/health.h"

namespace Core
{
// Caches the expensive part of a snapshot's health assessment. The remainder depends on the current
// time.
class HealthAssessment
{
public:
    HealthAssessment() = default;
    explicit HealthAssessment(const ClusterSnapshot &snapshot);

    // Gives the same result as assessing `after`, where `before` is the assessed snapshot. It keeps
    // the predictions if only a resync or a migration has advanced, as it does at every poll.
    void advance(const ClusterSnapshot &before, const ClusterSnapshot &after);

    // `snapshot` must equal the assessed snapshot, except for its counters.
    Health health(const ClusterSnapshot &snapshot, const HealthContext &context) const;

    const QList<GuestView> &guests() const { return m_guests; }
    const QList<ReplicationView> &replication() const { return m_replication; }
    const QList<Apart> &apart() const { return m_apart; }

private:
    void findOtherProblems(const ClusterSnapshot &snapshot);

    QList<GuestView> m_guests;
    QList<ReplicationView> m_replication;
    QList<Apart> m_apart;
    QList<Prediction> m_failures;
    // Predicted as if every unchecked setting were accepted. Empty if there is none.
    QList<Prediction> m_failuresIfAccepted;
    QList<Prediction> m_risks;
    Problems m_guestProblems;
    Problems m_fitProblems;
    Problems m_otherProblems; // includes m_fitProblems
    Verdict m_goodService;
    Verdict m_goodData;
};
} // namespace Core
