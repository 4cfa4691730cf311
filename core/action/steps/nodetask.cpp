// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/steps/nodetask.h"

#include "core/action/steps/memberconditions.h"

#include <QUuid>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto linkPatience = 600s;
constexpr auto linkLooks = 2s;
constexpr int forgotten = 75; // exit status of the script: it knows no such order

// $1 key of this order, $2 guest, $3 type of the log, $4 lines of it that were read before; behind
// them the order, or nothing to follow what was begun with that key. The folder is root's alone and
// goes with a reboot, as the order does; a guest's next order takes those away that have ended. A
// log of before belongs to somebody else, and an empty type to nobody. The log's end may be written
// a moment after the command's, and is waited for two seconds; it is looked for before the lines
// are counted, or those that come in between would stay unprinted.
constexpr auto taskScript = R"script(key=$1 guest=$2 type=$3 n=$4
shift 4
umask 077
run=$BINOME_ROOT/var/run/binome logs=$BINOME_ROOT/var/log/pve/tasks
d=$run/guest-$guest-$key
if [ $# -gt 0 ]; then
 for old in "$run/guest-$guest"-*/end; do rm -rf "${old%/end}"; done
 mkdir -p "$d" || exit
 ls -d "$logs"/*/*:"$type":"$guest":* >"$d/before" 2>/dev/null
 setsid sh -c 'd=$1; shift
"$@" >"$d/out" 2>"$d/err"
echo $? >"$d/code"; mv "$d/code" "$d/end"' sh "$d" "$@" </dev/null >/dev/null 2>&1 &
 echo $! >"$d/pid"
fi
[ -e "$d/pid" ] || exit 75
f= ended=0
while :; do
 over=
 [ ! -e "$d/end" ] && kill -0 "$(cat "$d/pid")" 2>/dev/null || ended=$((ended + 1))
 for t in "$logs"/*/*:"$type":"$guest":*; do
  [ -f "$t" ] && ! grep -qxF "$t" "$d/before" && f=$t
 done
 if [ -n "$f" ]; then
  [ $ended = 0 ] || case $(tail -n 1 "$f") in *"TASK "* | *" finished "* | *" aborted "*) over=1;; esac
  c=$(wc -l <"$f")
  if [ "$c" -gt "$n" ]; then sed -n "$((n + 1)),${c}p" "$f" || exit; n=$c; fi
 fi
 if [ $ended -gt 0 ]; then
  [ -n "$f" ] && [ -z "$over" ] && [ $ended -lt 20 ] || break
  sleep 0.1
 else sleep 0.3; fi
done
[ -n "$f" ] || cat "$d/out"
cat "$d/err" >&2
read r <"$d/end" || r=75
exit "$r"
)script";

// Without words: what was begun with that key.
Command taskCommand(const NodeTask &task, const QString &key, int lines, const QStringList &words)
{
    Command command = shellCommand(
        taskScript,
        QStringList{key, QString::number(task.vmid), task.logType, QString::number(lines)} + words);
    command.timeout = task.order.timeout;
    command.outputCap = task.order.outputCap;
    command.shownAs = previewOf(task.order);
    return command;
}

bool linkComesBack(Shell &shell, const NodeTask &task)
{
    shell.tell({Message::tr("Connection to %1 lost. The command continues on the node, and "
                            "monitoring resumes when %1 is reachable",
                            {task.on.text()}),
                {}});
    for (auto waited = 0s; waited < linkPatience && shell.sleepFor(linkLooks);
         waited += linkLooks) {
        const SnapshotPtr now = shell.latestSnapshot();
        if (answers(now->machines.value(task.on)))
            return true;
        const std::optional<Member> member = memberOf(*now, task.witness, task.on);
        if (member && member->state != MemberState::Member) // it has taken the order with it
            return false;
    }
    return false;
}

} // namespace

Expected<CommandOutput> carriedOut(Shell &shell, const NodeTask &task, const Shell::Heard &heard,
                                   const std::function<int()> &linesHeard)
{
    const QString key = QUuid::createUuid().toString(QUuid::Id128);
    const auto follow = [&](int lines, const QStringList &words) {
        const Command command = taskCommand(task, key, lines, words);
        return heard ? shell.follow(task.on, command, heard) : shell.run(task.on, command);
    };
    Expected<CommandOutput> output
        = follow(0, QStringList{task.order.program} + task.order.arguments);
    while (!output && output.error().kind == ErrorKind::Unreachable && shell.sent()
           && linkComesBack(shell, task))
        output = follow(linesHeard ? linesHeard() : 0, {});
    if (output && output->exitCode == forgotten)
        return untold(Message::tr(
            "%1 has no record of “%2”. The command was never started, or %1 has rebooted since",
            {task.on.text(), previewOf(task.order)}));
    return output;
}

Step taskStep(StepInfo info, const NodeTask &task, Condition condition)
{
    info.effect.guest = task.vmid;
    Step step = commandStep(std::move(info), task.on, task.order, std::move(condition));
    step.execute = [task](Shell &shell) -> Expected<void> {
        return unlessRefused(task.on, task.order, carriedOut(shell, task))
            .map([](const CommandOutput &) {});
    };
    return step;
}
} // namespace Core
