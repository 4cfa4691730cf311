// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/monitor/assessmentqueue.h"

namespace Core
{
void AssessmentQueue::add(const AssessmentRequest &request)
{
    const bool needsOwnTurn = m_waiting.isEmpty()
        || (request.snapshot && !m_waiting.last().events.isEmpty() && m_waiting.size() < capacity);
    if (needsOwnTurn) {
        m_waiting << request;
        return;
    }
    AssessmentRequest &last = m_waiting.last();
    if (request.snapshot) {
        last.snapshot = request.snapshot;
        last.output = request.output;
    }
    last.events << request.events;
    last.advancesIncidents = last.advancesIncidents || request.advancesIncidents;
    last.announcesChange = last.announcesChange || request.announcesChange;
    last.refreshesAges = last.refreshesAges || request.refreshesAges;
}
} // namespace Core
