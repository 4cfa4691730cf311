// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

#include <memory>
#include <stop_token>

namespace Core
{
// A shell's result if the machines could not be polled in time. Everything in it is unknown.
inline const SnapshotPtr &missingSnapshot()
{
    static const SnapshotPtr empty = std::make_shared<const ClusterSnapshot>();
    return empty;
}

// The shell for one part of a step, such as its execution or its verification.
struct ShellRequest {
    int step = -1;
    std::chrono::milliseconds limit{0}; // for all requests to this shell
    std::stop_token stop = {};
};

// Everything that the engine needs from outside: the machines with their clock, the lease and the
// audit log. Tests replace the environment, never the engine.
class Environment
{
public:
    virtual ~Environment() = default;

    virtual std::unique_ptr<Shell> openShell(const ShellRequest &request) = 0;
    // Whether two steps may use the environment at once, each on its own thread.
    virtual bool allowsOverlap() const { return false; }

    // Called before each step, and with -1 before a recovery. Fails if another console may be
    // acting.
    virtual Expected<void> confirmLease(int index, const StepInfo &next) = 0;
    virtual std::optional<Error> leaseLostError() const { return std::nullopt; }

    // The audit log, and the user. A step is not started if stepBegan() fails.
    virtual Expected<void> stepBegan(int index, const StepInfo &step) = 0;
    virtual void stepEnded(int /*index*/) { } // executed and verified
    virtual void note(const Finding &finding) = 0;
};
} // namespace Core
