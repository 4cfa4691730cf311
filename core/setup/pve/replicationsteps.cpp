// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve/replicationsteps.h"

#include "core/setup/pve/guestfitness.h"
#include "core/setup/pve/pvesettings.h"
#include "core/setup/setupsteps.h"
#include "core/stack/pve/replicationrun.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr auto hasJobScript = R"(grep -xF "local: $1" /etc/pve/replication.cfg)";

constexpr auto hasSnapshotsScript = R"sh(snapshots=$(zfs list -H -t snapshot -o name) || exit
job=$1; shift
for volume; do echo "$snapshots" | grep -F "/$volume@__replicate_${job}_" || exit; done)sh";

ReplicationRun replicationRunOf(const SetupSpec &spec, const ReplicatedGuest &replicated)
{
    return {replicated.guest.id, replicated.job, spec.nodeNames()};
}

Expected<void> verifyReplica(Shell &shell, const SetupSpec &spec, const ReplicatedGuest &replicated)
{
    const auto state = replicationRunOf(spec, replicated).read(shell);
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
    return {
        {.title = Message::tr("Replicate guest %1 now", {replicated.guest.idText()}),
         .preview = previewOn(replicated.guest.node, replicationRunOf(spec, replicated).command()),
         .timeout = 12h},
        [=](Shell &shell) { return replicationRunOf(spec, replicated).execute(shell); },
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
