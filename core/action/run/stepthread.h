// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/store/outcome.h"

#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <thread>

namespace Core
{
// Runs one step on its own thread, which the destructor joins. Used by the action's thread.
class StepThread
{
public:
    // Runs the step and returns nullopt if it was verified. May call letNext from its own thread
    // any number of times.
    using StepBody = std::function<std::optional<Outcome>(const std::function<void()> &letNext)>;
    explicit StepThread(StepBody stepBody) : m_thread(runStepBody, m_state, std::move(stepBody)) { }

    void waitUntilNextStepAllowed() // blocks until the step ends or lets the next one start
    {
        std::unique_lock lock(m_state->mutex);
        m_state->changed.wait(lock, [this] { return m_state->free || m_state->over; });
    }
    bool over() const
    {
        const std::lock_guard lock(m_state->mutex);
        return m_state->over;
    }
    std::optional<Outcome> end() // blocks until the step has ended
    {
        std::unique_lock lock(m_state->mutex);
        m_state->changed.wait(lock, [this] { return m_state->over; });
        return m_state->outcome;
    }

private:
    struct State {
        std::mutex mutex;
        std::condition_variable changed;
        bool free = false;
        bool over = false;
        std::optional<Outcome> outcome;
    };
    static void runStepBody(const std::shared_ptr<State> &state, const StepBody &stepBody)
    {
        std::optional<Outcome> outcome = stepBody([&state] {
            const std::lock_guard lock(state->mutex);
            state->free = true;
            state->changed.notify_all();
        });
        const std::lock_guard lock(state->mutex);
        state->outcome = std::move(outcome);
        state->over = true;
        state->changed.notify_all();
    }

    std::shared_ptr<State> m_state = std::make_shared<State>();
    std::jthread m_thread;
};
} // namespace Core
