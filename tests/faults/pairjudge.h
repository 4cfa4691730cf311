// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/clusterview.h"
#include "core/watch/alert.h"
#include "tests/faults/pairsite.h"

namespace Faults
{
// Compares what Binôme does and says with the writes of the simulated guests.
class PairJudge
{
public:
    explicit PairJudge(PairSite &site) : m_site(site) { }

    void tell(const QString &line); // adds to the story
    void complain(const QString &check, const QString &line);
    const QStringList &story() const { return m_story; }
    const QStringList &complaints() const { return m_complaints; } // "CHECK: TEXT"

    // A loss is the operator's from his first step until the next fault, and otherwise the
    // cluster's. So is a failover that an earlier fault has set going.
    void operatorActs();
    void faultStrikes();
    void confirmLoss(const QList<int> &guests);

    void checkWrites();
    void checkStatements(const Core::ClusterView &view, const QString &observer);
    void checkSentence(const QString &sentence, const QString &subject, const QString &observer);
    void noteAlerts(const QList<Watch::Alert> &alerts);
    bool hasOpenAlerts() const { return !m_open.isEmpty(); }
    bool hasLostWrites() const { return !m_lost.empty(); }
    void conclude();

private:
    void checkAnnouncementOfLoss(int guest);

    PairSite &m_site;
    bool m_isOperatorResponsible = false;
    bool m_hasLostDiskWithWrites = false;
    std::set<int> m_confirmed;
    std::set<int> m_lost;
    QList<Watch::Alert> m_alerts;
    QStringList m_open; // incidents
    QStringList m_complaints;
    QStringList m_story;
};
} // namespace Faults
