// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <utility>

namespace Lab
{

// Virtual time since the lab started. Nothing in mechanisms/ reads a clock. The driver of the queue
// sets the speed, so the same code serves both live runs and tests.
using Time = std::chrono::milliseconds;

// A queue of discrete events, ordered by time and then by insertion. Single-threaded.
class EventQueue
{
public:
    using Id = std::pair<Time, std::uint64_t>;
    using Action = std::function<void()>;

    // An event in the past runs at the next runUntil(), after the events that are already due.
    Id at(Time when, Action action);
    Id after(Time delay, Action action) { return at(m_now + delay, std::move(action)); }
    void cancel(const Id &id) { m_events.erase(id); }

    Time now() const { return m_now; }
    std::optional<Time> next() const;
    // Runs every event due up to and including `time`; actions may add more. Then advances the
    // clock to `time`. The clock never goes back.
    void runUntil(Time time);
    // Sets hooks that run around each event, at its time. `before` updates time-dependent values
    // under the old state. `after` lets the mechanisms react to the change.
    void setAround(Action before, Action after)
    {
        m_before = std::move(before);
        m_after = std::move(after);
    }

private:
    std::map<Id, Action> m_events;
    Time m_now{0};
    std::uint64_t m_serial = 0;
    Action m_before;
    Action m_after;
};

// A single-shot timer. Its event is cancelled when it is set again, cleared or destroyed.
class Alarm
{
public:
    explicit Alarm(EventQueue &queue) : m_queue(queue) { }
    ~Alarm() { clear(); }
    Alarm(const Alarm &) = delete;
    Alarm &operator=(const Alarm &) = delete;

    void setAt(Time when, EventQueue::Action action);
    void setAfter(Time delay, EventQueue::Action action);
    // Sets the alarm unless it is already set, so that a lasting condition does not restart it.
    void ensureAfter(Time delay, EventQueue::Action action);
    void clear();
    bool isSet() const { return m_id.has_value(); }

private:
    EventQueue &m_queue;
    std::optional<EventQueue::Id> m_id;
};

} // namespace Lab
