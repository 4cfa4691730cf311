// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/engine/actionrunner.h"
#include "core/action/engine/actionshell.h"
#include "core/store/journal.h"

#include <mutex>

namespace Core
{
// Writes one action to the audit log. Used on the action's thread, which waits for the disk before
// the first step, before each step and at the end. Each step's thread reports that step's activity.
class ActionRecord
{
public:
    explicit ActionRecord(const ActionSetup &setup) : m_setup(setup) { }

    bool isRequired() const { return m_setup.needsLocalFiles; }
    // After a Storage error, no command may be sent if the record is required.
    Expected<void> recordIntent(const ActionPlan &plan, const JobIntent &job,
                                const QString &reason);
    Expected<void> stepBegan(int step);
    void recordCommand(int step, const CommandTrace &trace);
    // Logs at most one progress report per second, and always the last one.
    void progressed(int step, const StepProgress &progress);
    void noted(const Finding &finding);
    void stepEnded(int step);
    Expected<void> recordFinalOutcome(const Outcome &outcome);

private:
    JournalLine makeJournalLine(JournalEvent event, int step) const;
    QFuture<Expected<void>> add(const JournalLine &line);

    const ActionSetup m_setup;
    std::optional<qint64> m_id;
    std::mutex m_mutex; // guards m_progressLoggedAt
    std::chrono::milliseconds m_progressLoggedAt{-10'000};
};
} // namespace Core
