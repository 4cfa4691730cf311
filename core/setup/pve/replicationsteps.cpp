// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve/replicationsteps.h"

#include "core/parse/proxmoxve.h"
#include "core/setup/pve/guestfitness.h"
#include "core/setup/pve/pvesettings.h"
#include "core/setup/setupsteps.h"

#include <utility>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr auto hasJobScript = R"(grep -xF "local: $1" /etc/pve/replication.cfg)";

// Fails on the node that does not have the guest.
constexpr auto jobStateScript = R"sh(ls /etc/pve/local/*/"$1.conf" >/dev/null || exit
cat /var/lib/pve-manager/pve-replication-state.json 2>/dev/null || echo '{}')sh";

constexpr auto hasSnapshotsScript = R"sh(snapshots=$(zfs list -H -t snapshot -o name) || exit
job=$1; shift
for volume; do echo "$snapshots" | grep -F "/$volume@__replicate_${job}_" || exit; done)sh";

struct JobState {
    NodeName source;
    PveCopy copy;
};

// None while neither node reports the guest, as during a move.
std::optional<JobState> readJobState(Shell &shell, const SetupSpec &spec, int guest)
{
    for (const NodeName &node : spec.nodeNames()) {
        const Expected<PveCopies> copies
            = ran(shell, node, visibleScript(jobStateScript, {QString::number(guest)}))
                  .and_then([](const CommandOutput &output) { return parsePveCopies(output.out); });
        if (!copies)
            continue;
        JobState state{node, {}};
        for (const PveCopy &copy : *copies) {
            if (copy.guest == guest && copy.target == spec.peerOf(node).name)
                state.copy = copy;
        }
        return state;
    }
    return std::nullopt;
}

Command scheduleCommand(const QString &job)
{
    return commandLine({u"pvesr"_s, u"schedule-now"_s, job});
}

// pvesr only asks the scheduler, which wakes once a minute. The result is in the state file.
Expected<void> runJob(Shell &shell, const SetupSpec &spec, const ReplicatedGuest &replicated)
{
    std::optional<JobState> requested; // the state when the run was requested
    bool wasRunning = false;
    do {
        const std::optional<JobState> now = readJobState(shell, spec, replicated.guest.id);
        if (!now)
            continue;
        const PveCopy &copy = now->copy;
        if (copy.running && !std::exchange(wasRunning, true))
            shell.tell({Message::tr("Replicating"), {}});
        if (copy.running)
            continue;
        if (!requested || requested->source != now->source) {
            if (Expected<void> sent = executed(shell, now->source, scheduleCommand(replicated.job));
                !sent)
                return sent;
            requested = now;
            wasRunning = false;
            shell.tell({Message::tr("Waiting for the replication scheduler"), {}});
        } else if (copy.failures > requested->copy.failures) {
            return failure(
                ErrorKind::CommandFailed,
                Message::tr("The last replication failed: %1", {copy.error.simplified()}));
        } else if (copy.failures == 0 && copy.last && copy.last != requested->copy.last) {
            return {};
        }
    } while (shell.sleepFor(2s));
    return unseen(Message::tr("The replication has not finished yet."));
}

Expected<void> verifyReplica(Shell &shell, const SetupSpec &spec, const ReplicatedGuest &replicated)
{
    const std::optional<JobState> state = readJobState(shell, spec, replicated.guest.id);
    if (!state || !state->copy.last || state->copy.failures > 0)
        return unseen(Message::tr("The replication has not finished yet."));
    const NodeName &target = spec.peerOf(state->source).name;
    const StateTest hasSnapshots{
        target, visibleScript(hasSnapshotsScript, QStringList{replicated.job} + replicated.volumes),
        Message::tr("%1 has no replica of %2.", {target.text(), replicated.volumes.join(u", ")})};
    return awaitTests(shell, {hasSnapshots}, 10s);
}
} // namespace

ReplicatedGuest replicatedGuestOf(const PveSetupGuest &guest, const SetupState &state)
{
    const std::optional<PveSection> job = pveJobOf(guest, state);
    return {guest, job ? job->name : guest.idText() + u"-0"_s, replicableVolumesOf(guest, state)};
}

Step createJobStep(const SetupSpec &spec, const ReplicatedGuest &replicated)
{
    const NodeName &source = replicated.guest.node;
    const Command create = commandLine({u"pvesr"_s, u"create-local-job"_s, replicated.job,
                                        spec.peerOf(source).name.text(), u"--schedule"_s,
                                        u"*/"_s + spec.settings[replicationMinutesSetting()],
                                        u"--comment"_s, setupJobComment.toString()});
    return testedStep({.title = Message::tr("Create the replication job %1", {replicated.job})},
                      {{source, create}},
                      {{source, visibleScript(hasJobScript, {replicated.job}),
                        Message::tr("The replication job %1 does not exist.", {replicated.job})}});
}

Step replicateNowStep(const SetupSpec &spec, const ReplicatedGuest &replicated)
{
    return {{.title = Message::tr("Replicate guest %1 now", {replicated.guest.idText()}),
             .preview = previewOn(replicated.guest.node, scheduleCommand(replicated.job)),
             .timeout = 12h},
            [=](Shell &shell) { return runJob(shell, spec, replicated); },
            [=](Shell &shell) { return verifyReplica(shell, spec, replicated); }};
}

Step deleteJobStep(const ReplicatedGuest &replicated)
{
    const NodeName &source = replicated.guest.node;
    return testedStep(
        {.title = Message::tr("Delete the replication job %1 and its replica", {replicated.job}),
         .timeout = 10min,
         .pointOfNoReturn = true,
         .mayStopWatching = true},
        {{source, commandLine({u"pvesr"_s, u"delete"_s, replicated.job})}},
        {{source,
          visibleScript(
              R"(test -e /etc/pve/.members && ! grep -xF "local: $1" /etc/pve/replication.cfg)",
              {replicated.job}),
          Message::tr("The replication job %1 still exists.", {replicated.job})}});
}
} // namespace Core
