// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/engine/actionshell.h"

#include "core/action/engine/awaited.h"
#include "core/action/run/environment.h"
#include "core/base/dispatch.h"
#include "core/base/log.h"
#include "core/base/whendone.h"
#include "core/bmc/ipmierrors.h"

#include <mutex>

namespace Core
{
using namespace std::chrono;

namespace
{
constexpr auto outputPollInterval = 200ms; // polls the output of a running command
constexpr auto abortGracePeriod
    = 3s; // after this delay, an aborted command is reported as still running

// Wraps every command. The arguments are passed as "$@", so nothing is quoted twice.
const QString commandWrapperScript
    = QStringLiteral("LC_ALL=C; export LC_ALL; unset LANGUAGE; "
                     "[ \"$BINOME_FIXED_PATH\" ] || "
                     "PATH=$PATH:/usr/local/sbin:/usr/sbin:/sbin:/usr/local/bin:/usr/bin:/bin; "
                     "export PATH; umask go-w; exec \"$@\"");

tl::unexpected<Error> notConnectedError(const NodeName &to)
{
    return failure(ErrorKind::Unreachable,
                   Message::tr("%1 is not connected. No command was sent", {to.text()}));
}

// Splits incoming output into lines.
class PrintedLines
{
public:
    explicit PrintedLines(std::function<void(const QString &)> take) : m_take(std::move(take)) { }
    void add(const QByteArray &bytes)
    {
        m_rest += bytes;
        for (qsizetype end = m_rest.indexOf('\n'); end >= 0; end = m_rest.indexOf('\n')) {
            deliverText(m_rest.left(end));
            m_rest.remove(0, end + 1);
        }
    }
    void end() { deliverText(std::exchange(m_rest, {})); }
    void deliverText(const QByteArray &line)
    {
        if (m_take && !line.isEmpty())
            m_take(QString::fromUtf8(redacted(line)));
    }

private:
    std::function<void(const QString &)> m_take;
    QByteArray m_rest;
};

// Buffers output received in the main thread until the action's thread takes it.
class OutputMailbox
{
public:
    void put(const QByteArray &bytes)
    {
        const std::lock_guard lock(m_mutex);
        m_waiting += bytes;
    }
    void deliverTo(const Shell::OutputHandler &onOutput)
    {
        QByteArray bytes;
        {
            const std::lock_guard lock(m_mutex);
            bytes.swap(m_waiting);
        }
        if (!bytes.isEmpty())
            onOutput(bytes);
    }

private:
    std::mutex m_mutex;
    QByteArray m_waiting;
};

// A cancellation that we did not request means that the session was closed to reconnect.
template <typename T>
Expected<T> withDisconnectAsError(Expected<T> answer, const std::stop_token &stop)
{
    if (!answer && answer.error().kind == ErrorKind::Cancelled && !stop.stop_requested())
        answer.error().kind = ErrorKind::Unreachable;
    return answer;
}

CommandOutput redactedCommandOutput(CommandOutput output)
{
    output.out = Core::redacted(output.out);
    output.err = Core::redacted(output.err);
    return output;
}
} // namespace

Command wrappedForTransport(const Command &command, const MachineContext &context, bool sudo)
{
    Command wrapped = command;
    const bool absolute = command.program.startsWith(u'/');
    wrapped.program = sudo ? QStringLiteral("sudo") : QStringLiteral("sh");
    wrapped.arguments
        = sudo ? QStringList{QStringLiteral("-n"), QStringLiteral("sh")} : QStringList();
    if (!context.rootPrefix.isEmpty()) { // scripts find the machine's files under this prefix
        const QString root = QStringLiteral("BINOME_ROOT=") + context.rootPrefix;
        wrapped.arguments = sudo
            ? QStringList{QStringLiteral("-n"), QStringLiteral("env"), root, QStringLiteral("sh")}
            : QStringList{root, QStringLiteral("sh")};
        wrapped.program = sudo ? QStringLiteral("sudo") : QStringLiteral("env");
    }
    wrapped.arguments << QStringLiteral("-c") << commandWrapperScript << QStringLiteral("sh")
                      << (absolute ? context.rootPrefix + command.program : command.program)
                      << command.arguments;
    return wrapped;
}

ActionShell::ActionShell(QObject &main, ActionReach &reach, std::stop_token stop,
                         Callbacks callbacks)
    : m_main(main), m_reach(reach), m_stop(std::move(stop)), m_callbacks(std::move(callbacks))
{
}

void ActionShell::begin(milliseconds allowed)
{
    m_deadline = steady_clock::now() + allowed;
    m_sent = m_lastRequestSent = m_open = m_expired = m_snapshotFailed = false;
}

Error ActionShell::stopOrTimeoutError()
{
    if (m_stop.stop_requested())
        return {ErrorKind::Cancelled, Message::tr("Cancelled"), {}};
    m_expired = true;
    return {ErrorKind::Timeout, Message::tr("This step timed out"), {}};
}

// `left`: the request was sent to its machine. `answered`: its result is known.
void ActionShell::note(bool left, bool answered)
{
    m_sent = m_sent || left;
    m_lastRequestSent = left;
    m_open = m_open || (left && !answered);
}

Expected<void> ActionShell::maySend() const
{
    return m_callbacks.maySend ? m_callbacks.maySend() : Expected<void>();
}

// ask(stop) runs in the main thread and returns the future, or an error.
template <typename T, typename Ask>
Expected<T> ActionShell::callInMainThread(Ask ask, const std::function<void()> &meanwhile)
{
    const auto awaited = std::make_shared<Awaited<Expected<T>>>();
    std::stop_source stop;
    const auto put = [main = &m_main, awaited, ask = std::move(ask), token = stop.get_token()] {
        if (!awaited->begin())
            return;
        const Expected<QFuture<Expected<T>>> future = ask(token);
        if (!future)
            return awaited->setResult(tl::unexpected(future.error()));
        whenDone(*future, main,
                 [awaited](const Expected<T> &answer) { awaited->setResult(answer); });
    };
    QMetaObject::invokeMethod(&m_main, put, Qt::QueuedConnection);
    std::optional<Expected<T>> answer;
    while (meanwhile && !answer && !m_stop.stop_requested() && steady_clock::now() < m_deadline) {
        answer = awaited->tryTake(m_stop,
                                  std::min(m_deadline, steady_clock::now() + outputPollInterval));
        meanwhile();
    }
    if (!answer)
        answer = awaited->take(m_stop, m_deadline);
    if (answer)
        return std::move(*answer);
    stop.request_stop(); // ends the command if it is still running on the machine
    return tl::unexpected(stopOrTimeoutError());
}

Expected<CommandOutput> ActionShell::run(const NodeName &on, const Command &command)
{
    return follow(on, command, {});
}

Expected<CommandOutput> ActionShell::follow(const NodeName &on, const Command &command,
                                            const OutputHandler &onOutput)
{
    if (const Expected<void> allowed = maySend(); !allowed) {
        // Marks the request as unsent. Otherwise the interrupted step would count as sent, and
        // would be verified.
        note(false, false);
        return tl::unexpected(allowed.error());
    }
    const auto left = duration_cast<milliseconds>(m_deadline - steady_clock::now());
    const auto dispatch = std::make_shared<Dispatch>();
    Command bounded = command;
    bounded.timeout = std::max(1ms, std::min(command.timeout, left));
    bounded.claim = Claim::Acting;
    bounded.dispatch = dispatch;
    const auto lines = std::make_shared<PrintedLines>(m_callbacks.printed);
    const auto letters = onOutput ? std::make_shared<OutputMailbox>() : nullptr;
    using Answer = Expected<QFuture<Expected<CommandOutput>>>;
    Expected<CommandOutput> result = callInMainThread<CommandOutput>(
        [reach = &m_reach, on, bounded, lines, letters](const auto &stop) -> Answer {
            Transport *transport = reach->transport(on);
            if (!transport || transport->state() != TransportState::Ready)
                return notConnectedError(on);
            lines->deliverText(on.text().toUtf8() + "# " + shownLine(bounded));
            return transport->run(wrappedForTransport(bounded, reach->context(on), reach->sudo(on)), stop,
                                  [lines, letters](const QByteArray &bytes) {
                                      lines->add(bytes);
                                      if (letters)
                                          letters->put(bytes);
                                  });
        },
        onOutput ? [this, &onOutput, letters] {
            letters->deliverTo(onOutput);
            if (isAbortRequested())
                onOutput({});
        } : std::function<void()>());
    note(!dispatch->tryWithdraw(), result.has_value());
    result = withDisconnectAsError(std::move(result), m_stop);
    if (!result)
        reportRunningCommand(on, *dispatch, result.error());
    QMetaObject::invokeMethod(
        &m_main, [lines] { lines->end(); }, Qt::QueuedConnection);
    if (m_callbacks.ran)
        m_callbacks.ran({on, QString::fromUtf8(redacted(shownLine(command))),
                         result.map([](auto &&out) { return redactedCommandOutput(out); })});
    return result;
}

// An abandoned command is terminated on the node. The error says so if it keeps running.
void ActionShell::reportRunningCommand(const NodeName &on, Dispatch &dispatch, Error &error)
{
    const bool givenUp = error.kind == ErrorKind::Timeout || error.kind == ErrorKind::Cancelled;
    if (givenUp
        && dispatch.awaitEnd(steady_clock::now() + abortGracePeriod, m_callbacks.closed) == false)
        error.what = Message::tr(
            "The command is still running on %1 despite a request to terminate", {on.text()});
}

Expected<PowerState> ActionShell::power(const BmcRoute &of)
{
    using Answer = Expected<QFuture<Expected<PowerState>>>;
    return withDisconnectAsError(
        callInMainThread<PowerState>([reach = &m_reach, of](const auto &stop) -> Answer {
            Bmc *bmc = reach->bmc(of);
            if (!bmc)
                return tl::unexpected(noBmcRouteError(of));
            return bmc->power(stop);
        }),
        m_stop);
}

// The callable (bmc, stop) sends the request, in the main thread.
template <typename SendFn>
Expected<void> ActionShell::callBmc(const BmcRoute &of, SendFn sendBmcRequest)
{
    if (Expected<void> allowed = maySend(); !allowed) {
        note(false, false);
        return allowed;
    }
    using Answer = Expected<QFuture<Expected<void>>>;
    const auto dispatch = std::make_shared<Dispatch>();
    Expected<void> answer = callInMainThread<void>(
        [reach = &m_reach, of, sendBmcRequest, dispatch](const auto &stop) -> Answer {
            Bmc *bmc = reach->bmc(of);
            if (!bmc)
                return tl::unexpected(noBmcRouteError(of));
            dispatch->markSent();
            return sendBmcRequest(*bmc, stop);
        });
    const auto endedAs = [&](ErrorKind kind) { return !answer && answer.error().kind == kind; };
    note(!dispatch->tryWithdraw() && !endedAs(ErrorKind::Unreachable),
         !endedAs(ErrorKind::Timeout) && !endedAs(ErrorKind::Cancelled));
    return withDisconnectAsError(std::move(answer), m_stop);
}

Expected<void> ActionShell::setPower(const BmcRoute &of, PowerState targetState)
{
    return callBmc(
        of, [targetState](Bmc &bmc, const auto &stop) { return bmc.setPower(targetState, stop); });
}

Expected<void> ActionShell::order(const BmcRoute &of, BmcOperation order)
{
    return callBmc(of, [order](Bmc &bmc, const auto &stop) { return bmc.order(order, stop); });
}

SnapshotPtr ActionShell::freshSnapshot()
{
    return awaitSnapshot([](ActionReach &reach) { return reach.fresh(); });
}

void ActionShell::relistVolumes()
{
    QMetaObject::invokeMethod(
        &m_main, [reach = &m_reach] { reach->relistVolumes(); }, Qt::QueuedConnection);
}

SnapshotPtr ActionShell::latestSnapshot()
{
    return awaitSnapshot(
        [](ActionReach &reach) { return QtFuture::makeReadyFuture(reach.latest()); });
}

SnapshotPtr ActionShell::awaitSnapshot(QFuture<SnapshotPtr> (*ask)(ActionReach &))
{
    const auto awaited = std::make_shared<Awaited<SnapshotPtr>>();
    QMetaObject::invokeMethod(
        &m_main,
        [main = &m_main, reach = &m_reach, ask, awaited] {
            if (awaited->begin())
                whenDone(ask(*reach), main,
                         [awaited](const SnapshotPtr &seen) { awaited->setResult(seen); });
        },
        Qt::QueuedConnection);
    if (std::optional<SnapshotPtr> seen = awaited->take(m_stop, m_deadline); seen && *seen)
        return *seen;
    static_cast<void>(stopOrTimeoutError());
    m_snapshotFailed = true;
    return missingSnapshot();
}

bool ActionShell::sleepFor(milliseconds time)
{
    Awaited<bool> never;
    const auto wake = steady_clock::now() + time;
    static_cast<void>(never.take(m_stop, std::min(wake, m_deadline)));
    if (m_stop.stop_requested())
        return false;
    m_expired = m_expired || wake > m_deadline;
    return wake <= m_deadline;
}

Expected<void> ActionShell::beginNestedStep(const StepInfo &step)
{
    if (m_stop.stop_requested())
        return tl::unexpected(stopOrTimeoutError());
    return m_callbacks.nestedStepBegins ? m_callbacks.nestedStepBegins(step) : Expected<void>();
}

void ActionShell::endNestedStep()
{
    if (m_callbacks.nestedStepEnded)
        m_callbacks.nestedStepEnded();
}

void ActionShell::reportFinding(const Finding &finding)
{
    if (m_callbacks.found)
        m_callbacks.found(finding);
}

void ActionShell::reportProgress(const StepProgress &progress)
{
    if (m_callbacks.progressed)
        m_callbacks.progressed(progress);
}
} // namespace Core
