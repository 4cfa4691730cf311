// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/guestlocks.h"

#include "core/action/steps/limitedshell.h"
#include "core/action/steps/steps.h"
#include "core/model/facts/freshfacts.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr std::chrono::milliseconds longestLockWait = 1h;
constexpr int maxLockRetries = 5;

struct AwaitedLocks {
    QList<int> guests;
    bool ofReplication = true; // a replication lock prevents only a move
};

// A lock without a running task is stale, and waiting would not release it.
bool isBeingBackedUp(int guest, const ClusterSnapshot &snapshot)
{
    for (const NodeFact<GuestStorage> &node : reportsOfFact(snapshot, &Machine::guestStorage)) {
        if (node.reported.settings.value(guest).lock == u"backup"
            && isBackupRunningOn(node.machine.name, snapshot))
            return true;
    }
    return false;
}

// Returns an empty message if the guest is not locked.
Message lockingTaskOf(int guest, const AwaitedLocks &locks, const ClusterSnapshot &snapshot)
{
    const QList<Argument> id{QString::number(guest)};
    if (isBeingBackedUp(guest, snapshot))
        return Message::tr("The backup of guest %1 is in progress", id);
    for (const NodeFact<PveReplicationRuns> &source :
         reportsOfFact(snapshot, &Machine::pveReplicationRuns)) {
        if (locks.ofReplication && firstOf(source.reported, [guest](const PveReplicationRun &job) {
                return job.guest == guest && job.running;
            }))
            return Message::tr("The replication of guest %1 is in progress", id);
    }
    return {};
}

// Based on the configuration, so that a task that starts or ends does not change the plan.
bool mayBeLocked(const AwaitedLocks &locks, const ClusterSnapshot &snapshot)
{
    return std::ranges::any_of(snapshot.machines, [&](const Machine &node) {
        const QList<GuestReplication> jobs
            = node.guestStorage.value.value_or(GuestStorage()).copies;
        const bool replicates = firstOf(
            jobs, [&](const GuestReplication &job) { return locks.guests.contains(job.guest); });
        return (replicates && locks.ofReplication)
            || !node.pveBackupJobs.value.value_or(PveBackupJobs()).jobs.isEmpty()
            || isBackupRunningOn(node.name, snapshot);
    });
}

// Waits for each guest in turn, because frequent jobs may never all be idle at once.
Expected<void> awaitGuestLocks(Shell &shell, const AwaitedLocks &locks)
{
    LimitedShell limited(shell, longestLockWait);
    SnapshotPtr now = shell.freshSnapshot();
    for (const int guest : locks.guests) {
        Message reported;
        for (Message task = lockingTaskOf(guest, locks, *now); !task.isEmpty();
             task = lockingTaskOf(guest, locks, *now)) {
            if (std::exchange(reported, task) != task)
                shell.reportProgress({task, {}});
            if (!limited.sleepFor(1s))
                return refused(Message::tr("%1. Try again when it has ended", {MessageList{task}}));
            now = shell.latestSnapshot();
        }
    }
    return {};
}

// A task can start between the wait and the command.
void repeatAfterGuestLocks(Step &step, const AwaitedLocks &locks)
{
    step.info.timeout += std::chrono::ceil<std::chrono::seconds>(longestLockWait);
    step.execute = [locks, send = step.execute](Shell &shell) {
        Expected<void> done = send(shell);
        for (int attempt = 1; attempt < maxLockRetries && failedOnGuestLock(done); ++attempt) {
            if (shell.isAbortRequested() || !shell.sleepFor(3s) || !awaitGuestLocks(shell, locks))
                break;
            done = send(shell);
        }
        return done;
    };
}

ClusterSnapshot withoutBackupLocks(const ClusterSnapshot &snapshot)
{
    ClusterSnapshot unlocked = snapshot;
    for (const NodeFact<GuestStorage> &node : reportsOfFact(snapshot, &Machine::guestStorage)) {
        for (const auto &[guest, settings] : node.reported.settings.asKeyValueRange()) {
            if (settings.lock == u"backup" && isBeingBackedUp(guest, snapshot))
                unlocked.machines[node.machine.name]
                    .guestStorage.value->settings[guest]
                    .lock.clear();
        }
    }
    return unlocked;
}

void addLockNote(ActionPlan &plan, const AwaitedLocks &locks, const ClusterSnapshot &snapshot)
{
    Message state = Message::tr("A backup or replication may delay this action");
    for (const int guest : locks.guests) {
        if (const Message task = lockingTaskOf(guest, locks, snapshot); !task.isEmpty())
            state = task;
    }
    note(plan, "guest.busy",
         Message::tr("%1. The action waits for up to %2", {MessageList{state}, longestLockWait}));
}

Step lockWaitStep(const AwaitedLocks &locks)
{
    return readOnlyStep(
        {.title = Message::tr("Wait for running backups and replications of %1",
                              {joinedIds(locks.guests)}),
         .copies = CopyEffects::none(),
         .preview = u"pvenode task list --source active\npvesr status"_s,
         .timeout = std::chrono::ceil<std::chrono::seconds>(longestLockWait + 1min)},
        [locks](Shell &shell) { return awaitGuestLocks(shell, locks); });
}
} // namespace

bool isBackupRunningOn(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const PveTasks *tasks = freshFact(snapshot, node, &Machine::pveTasks);
    return tasks && firstOf(*tasks, [](const PveTask &task) {
               return task.type == u"vzdump" && task.state == PveTaskState::Running;
           });
}

QString unlockAfterKilledBackup(const GuestView &guest, const ClusterSnapshot &snapshot)
{
    const GuestStorage *files = freshFact(snapshot, guest.home, &Machine::guestStorage);
    if (!files || files->settings.value(guest.id).lock != u"backup"
        || !freshFact(snapshot, guest.home, &Machine::pveTasks)
        || isBackupRunningOn(guest.home, snapshot))
        return {};
    return (guest.isContainer ? u"pct unlock %1"_s : u"qm unlock %1"_s).arg(guest.id);
}

void noteGuestLocks(ActionPlan &plan, const ClusterSnapshot &snapshot)
{
    if (const AwaitedLocks locks{plan.changes.guests.keys()}; mayBeLocked(locks, snapshot))
        addLockNote(plan, locks, snapshot);
}

bool failedOnGuestLock(const Expected<void> &result)
{
    if (result
        || (result.error().kind != ErrorKind::CommandFailed
            && result.error().kind != ErrorKind::Refused))
        return false;
    // The reason in a task's log is an argument of the message.
    const QString output = logText(result.error().what) + result.error().detail;
    return output.contains(u"is locked (backup)") || output.contains(u"lock: backup")
        || (output.contains(u"/pve-migrate-") && output.contains(u"' - got timeout"));
}

ActionPlan planWithLockWaits(PlanOfVerb planner, const Verb &verb, const ClusterSnapshot &snapshot)
{
    using enum VerbKind;
    ActionPlan plan = planner(verb, withoutBackupLocks(snapshot));
    AwaitedLocks locks{.guests = plan.changes.guests.keys(),
                       .ofReplication = verb.kind != ShutdownGuest && verb.kind != DisableService};
    if (verb.vmid != 0 && !locks.guests.contains(verb.vmid))
        locks.guests << verb.vmid;
    if (plan.steps.empty() || locks.guests.isEmpty() || !mayBeLocked(locks, snapshot))
        return plan;
    if (verb.kind == Migrate || verb.kind == Relocate) {
        for (Step &step : plan.steps)
            repeatAfterGuestLocks(step, locks);
    }
    addLockNote(plan, locks, snapshot);
    plan.steps.insert(plan.steps.begin(), lockWaitStep(locks));
    return plan;
}
} // namespace Core
