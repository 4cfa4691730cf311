// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/engine/actionreach.h"
#include "core/plan/plan.h"

#include <functional>
#include <stop_token>

namespace Core
{
class Dispatch;

// A command and its result, for the audit log and the window. Secrets are redacted.
struct CommandTrace {
    NodeName on;
    QString command; // as sent to the node's shell, without the common wrapper
    Expected<CommandOutput> result;
};

// A step's access to the machines. Lives on the action's thread and executes requests in the main
// thread. A wait ends with the result, the step's deadline or a stop request.
class ActionShell final : public Shell
{
public:
    struct Callbacks {
        std::function<void(const CommandTrace &)> ran; // called on the action's thread
        std::function<void(const StepProgress &)> progressed; // called on the action's thread
        // Receives each line, redacted. Called in the main thread, possibly after the shell is
        // destroyed.
        std::function<void(const QString &)> printed;
        std::function<bool()> isAbortRequested = {}; // polled on the action's thread
        std::stop_token closed = {}; // the cluster is being closed; do not wait
        // Called on the action's thread before each command or BMC request. On error, nothing is
        // sent.
        std::function<Expected<void>()> maySend = {};
        std::function<void(const Finding &)> found = {};
        std::function<Expected<void>(const StepInfo &)> nestedStepBegins = {};
        std::function<void()> nestedStepEnded = {};
    };
    // `main` is an object in the main thread that outlives the shell.
    ActionShell(QObject &main, ActionReach &reach, std::stop_token stop, Callbacks callbacks);

    // Call before execute() or verify(). `allowed` is the time limit for all requests until the
    // next call.
    void begin(std::chrono::milliseconds allowed);
    // Whether a command or BMC request sent since begin() may have taken effect: a reply is
    // missing, or the last request may have reached its machine.
    bool sent() const override { return m_open || (m_sent && m_lastRequestSent); }
    // Whether the time limit given to begin() has passed.
    bool expired() const { return m_expired; }
    // Whether a fresh snapshot could not be obtained.
    bool snapshotFailed() const { return m_snapshotFailed; }

    // Runs the command like a probe: through `sh` with LC_ALL=C, the sbin directories in PATH, and
    // sudo -n for a non-root login. An absolute program path gets the root prefix, which scripts
    // find in BINOME_ROOT.
    Expected<CommandOutput> run(const NodeName &on, const Command &command) override;
    Expected<CommandOutput> follow(const NodeName &on, const Command &command,
                                   const OutputHandler &onOutput) override;
    Expected<PowerState> power(const BmcRoute &of) override;
    Expected<void> setPower(const BmcRoute &of, PowerState targetState) override;
    Expected<void> order(const BmcRoute &of, BmcOperation order) override;
    // Returns missingSnapshot() after a stop or a timeout.
    SnapshotPtr freshSnapshot() override;
    void relistVolumes() override;
    SnapshotPtr latestSnapshot() override;
    // Also returns false when the deadline passes.
    bool sleepFor(std::chrono::milliseconds time) override;
    bool isAbortRequested() const override
    {
        return m_callbacks.isAbortRequested && m_callbacks.isAbortRequested();
    }
    Expected<void> beginNestedStep(const StepInfo &step) override;
    void endNestedStep() override;
    void reportFinding(const Finding &finding) override;
    void reportProgress(const StepProgress &progress) override;

private:
    // `meanwhile` is called periodically during the wait; it may be empty.
    template <typename T, typename Ask>
    Expected<T> callInMainThread(Ask ask, const std::function<void()> &meanwhile = {});
    template <typename SendFn> Expected<void> callBmc(const BmcRoute &of, SendFn sendBmcRequest);
    Expected<void> maySend() const;
    void note(bool left, bool answered);
    void reportRunningCommand(const NodeName &on, Dispatch &dispatch, Error &error);
    SnapshotPtr awaitSnapshot(QFuture<SnapshotPtr> (*ask)(ActionReach &));
    Error stopOrTimeoutError();

    QObject &m_main;
    ActionReach &m_reach;
    const std::stop_token m_stop;
    const Callbacks m_callbacks;
    std::chrono::steady_clock::time_point m_deadline;
    bool m_sent = false;
    bool m_lastRequestSent = false;
    bool m_open = false;
    bool m_expired = false;
    bool m_snapshotFailed = false;
};

// Returns the command as it is passed to the transport.
Command wrappedForTransport(const Command &command, const MachineContext &context, bool sudo);
} // namespace Core
