// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/replicationrun.h"

#include "core/action/steps/steps.h"
#include "core/parse/proxmoxve.h"

#include <utility>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr auto jobPollInterval = 2s;
constexpr auto jobInactivityTimeout = 5min; // the scheduler wakes once a minute

// Fails on the node that does not have the guest.
constexpr auto jobStateScript = R"sh(ls "$BINOME_ROOT"/etc/pve/local/*/"$1.conf" >/dev/null || exit
cat "$BINOME_ROOT"/var/lib/pve-manager/pve-replication-state.json 2>/dev/null || echo '{}')sh";

// The state file keeps the process ID of a run that a crash interrupted.
constexpr auto jobProcessScript = R"sh(for pid in $(grep -o '"pid":"\?[0-9]*' \
 "$BINOME_ROOT"/var/lib/pve-manager/pve-replication-state.json | tr -cd '0-9\n'); do
 [ -d "$BINOME_ROOT/proc/$pid" ] && exit 0
done
exit 1)sh";

bool hasJobProcess(Shell &shell, const NodeName &node)
{
    const Expected<CommandOutput> output = shell.run(node, shellCommand(jobProcessScript));
    return !output || output->exitCode != 1;
}
} // namespace

ReplicationRun::ReplicationRun(int guest, QString job, QList<NodeName> nodes)
    : m_guest(guest), m_job(std::move(job)), m_nodes(std::move(nodes))
{
}

Command ReplicationRun::command() const
{
    return {.program = u"pvesr"_s, .arguments = {u"schedule-now"_s, m_job}, .timeout = 60s};
}

std::optional<ReplicationRun::State> ReplicationRun::read(Shell &shell) const
{
    for (const NodeName &node : m_nodes) {
        const Expected<PveReplicationRuns> copies
            = runChecked(shell, node, shellCommand(jobStateScript, {QString::number(m_guest)}))
                  .and_then([](const CommandOutput &output) {
                      return parsePveReplicationState(output.out);
                  });
        if (!copies)
            continue;
        State state{.source = node};
        for (const PveReplicationRun &copy : *copies) {
            state.schedulerIsBusy = state.schedulerIsBusy || copy.running;
            if (copy.guest == m_guest && copy.target != node && m_nodes.contains(copy.target))
                state.copy = copy;
        }
        state.schedulerIsBusy = state.schedulerIsBusy && hasJobProcess(shell, node);
        state.inProgress = state.copy.running && state.schedulerIsBusy;
        return state;
    }
    return std::nullopt;
}

bool ReplicationRun::hasSucceeded(const PveReplicationRun &copy) const
{
    return m_requested && copy.failures == 0 && copy.last > m_requested->copy.last;
}

void ReplicationRun::report(Shell &shell, const Message &progress)
{
    if (std::exchange(m_progress, progress) != progress)
        shell.reportProgress({progress, {}});
}

Expected<void> ReplicationRun::request(Shell &shell, const State &state)
{
    m_requested = state;
    Expected<void> sent = runExpectingSuccess(shell, state.source, command());
    if (sent || sent.error().kind != ErrorKind::CommandFailed)
        return sent;
    // A scheduled run that has just started holds the guest's lock, and serves the same purpose.
    const std::optional<State> after = read(shell);
    return after && after->inProgress ? Expected<void>() : sent;
}

Expected<void> ReplicationRun::execute(Shell &shell)
{
    m_requested.reset();
    return awaitResult(shell);
}

// awaitResult() repeats a request that could not be made.
void ReplicationRun::requestEarly(Shell &shell)
{
    const std::optional<State> now = read(shell);
    if (!now || now->inProgress || !request(shell, *now))
        m_requested.reset();
}

// pvesr only marks the job as due. The result appears in the state file.
Expected<void> ReplicationRun::awaitResult(Shell &shell)
{
    std::chrono::seconds silence{0};
    std::optional<State> now;
    do {
        now = read(shell);
        silence = now && now->schedulerIsBusy ? 0s : silence + jobPollInterval;
        if (!now)
            continue;
        if (now->inProgress) {
            report(shell,
                   m_requested ? Message::tr("Replicating")
                               : Message::tr("Waiting for the replication in progress"));
        } else if (!m_requested || m_requested->source != now->source) {
            if (Expected<void> sent = request(shell, *now); !sent)
                return sent;
            silence = 0s;
            report(shell, Message::tr("Waiting for the replication scheduler"));
        } else if (now->copy.failures > m_requested->copy.failures) {
            return failure(ErrorKind::CommandFailed,
                           Message::tr("The last replication failed: %1", {now->copy.reason()}));
        } else if (hasSucceeded(now->copy)) {
            return {};
        }
    } while (silence < jobInactivityTimeout && shell.sleepFor(jobPollInterval));
    if (silence < jobInactivityTimeout)
        return conditionNotMetError(Message::tr("The replication has not finished yet."));
    if (!now)
        return undeterminedError(Message::tr("No node reports the replication job %1.", {m_job}));
    return conditionNotMetError(
        Message::tr("The scheduler on %1 has not started the job. Check that "
                    "pvescheduler (pvesr.timer before release 7.1) is running.",
                    {now->source.text()}));
}
} // namespace Core
