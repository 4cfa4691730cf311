// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <atomic>
#include <mutex>
#include <stop_token>

namespace Core
{
// Resolves the race between a cancel and the point of no return. Thread-safe.
class Cancellation
{
public:
    std::stop_token token() const { return m_stop.get_token(); } // triggered on cancel or exit
    // For work that only observes, which can also be stopped after the point of no return.
    std::stop_token watchToken() const { return m_watch.get_token(); }
    std::stop_token endToken() const { return m_end.get_token(); } // triggered on exit
    bool open() const { return !m_committed && !m_watch.stop_requested(); }
    // No effect once committed.
    void cancel()
    {
        const std::lock_guard lock(m_mutex);
        if (m_committed || m_stop.stop_requested())
            return;
        m_cancelled = true;
        m_stop.request_stop();
        m_watch.request_stop();
    }
    bool commit() // returns false if the action was already stopped
    {
        const std::lock_guard lock(m_mutex);
        m_committed = m_committed || !m_stop.stop_requested();
        return m_committed;
    }
    bool committed() const { return m_committed; }
    bool cancelled() const { return m_cancelled; }
    void abandon()
    {
        m_stop.request_stop();
        m_watch.request_stop();
        m_end.request_stop();
    }
    // After the point of no return, an action may still stop between two independent steps.
    bool mayStopBetweenSteps() const
    {
        return m_committed && !m_stopBetween && !m_watch.stop_requested();
    }
    void requestStopBetweenSteps() { m_stopBetween = true; }
    bool willStopBetweenSteps() const { return m_stopBetween; }
    // Stops monitoring the commands already sent. No further step starts.
    void stopWatching()
    {
        const std::lock_guard lock(m_mutex);
        m_unwatched = m_unwatched || !m_watch.stop_requested();
        m_watch.request_stop();
    }
    bool isMonitoringStopped() const { return m_unwatched; }
    // Requests an abort of this step only, even after the point of no return.
    void recall(int step) { m_recalled = step; }
    bool isStepAbortRequested(int step) const { return m_recalled == step; }
    // Set while a nested plan runs a step that has an abort command.
    void setNestedStepAbortable(bool abortable) { m_nestedStepAbortable = abortable; }
    bool isNestedStepAbortable() const { return m_nestedStepAbortable; }
    bool abandoned() const { return m_end.stop_requested(); }

private:
    std::mutex m_mutex; // guards decisions; each flag is set before its stop is requested
    std::stop_source m_stop;
    std::stop_source m_watch; // stopped together with m_stop
    std::stop_source m_end;
    std::atomic_bool m_committed = false;
    std::atomic_bool m_cancelled = false;
    std::atomic_bool m_stopBetween = false;
    std::atomic_bool m_unwatched = false;
    std::atomic_bool m_nestedStepAbortable = false;
    std::atomic_int m_recalled = -1;
};
} // namespace Core
