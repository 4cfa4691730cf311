// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/pvehistoryprobes.h"

#include "core/parse/pvehistory.h"
#include "core/provider/answers.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// The last 500 tasks, newest first, and the first error in the logs of the last 30 that failed.
// `active` repeats the end of the index and adds the running tasks.
QByteArray recentTasksScript(const QByteArray &folder)
{
    return "d=" + folder + R"sh(
[ -d "$d" ] || exit 0
cd "$d" || exit 1
set --
for f in index.1 index active; do [ -e $f ] && set -- "$@" $f; done
[ $# -gt 0 ] || exit 0
exec awk '
function printFirstError(upid,  field, file, count, before, line) {
 split(upid, field, ":")
 file = "./" substr(field[5], 8, 1) "/" upid
 while (count++ < 5000 && (getline line <file) > 0) {
  if (line ~ /ERROR: /) {
   print "before " substr(before, 1, 500)
   print "error " substr(line, 1, 500)
   break
  }
  before = line
 }
 close(file)
}
/^UPID:/ && !index($1, "/") && !seen[$1]++ { task[++n] = substr($0, 1, 1000) }
END {
 for (i = n; i > 0 && i > n - 500; i--) {
  print task[i]
  if (split(task[i], word, " ") > 2 && task[i] !~ / (OK|WARNINGS: [0-9]+)$/ && failed++ < 30)
   printFirstError(word[1])
 }
}' "$@"
)sh";
}

// journalctl is expensive, so it runs only while the manager has given up on a guest.
QByteArray haErrorsScript(const MachineContext &context)
{
    return "f=" + rooted(context, u"/etc/pve/ha/manager_status"_s) + R"sh(
[ -e "$f" ] || exit 0
grep -q -E '"state" *: *"(error|recovery)"' "$f"
case $? in 0) ;; 1) exit 0;; *) exit 1;; esac
exec journalctl -q --no-pager -o short-unix -p warning -t pve-ha-crm -t pve-ha-lrm -n 200
)sh";
}

// vzdump overwrites a guest's log at each attempt. If one did not finish, the logs of the last 30
// jobs may show an earlier success. A guest's log outlives the guest, and its id may be reused.
QByteArray backupsScript(const MachineContext &context)
{
    return "d=" + rooted(context, u"/var/log/vzdump"_s) + R"sh(
[ -d "$d" ] || exit 0
cd "$d" || exit 1
set -- *-*.log
[ -e "$1" ] || exit 0
finished='INFO: Finished Backup of VM '
stat -c 'written %Y %n' -- "$@" || exit 1
grep -a -H -e "$finished" -e 'ERROR: Backup of VM ' -- "$@"
[ $? -lt 2 ] || exit 1
unfinished=$(grep -a -L "$finished" -- "$@")
cd ../pve/tasks 2>/dev/null || exit 0
grep -a -h -s -E '^UPID:.*:(qm|vz)destroy:.* (OK|WARNINGS: [0-9]+)$' index.1 index
[ -n "$unfinished" ] || exit 0
ls -t ?/UPID:*:vzdump:* 2>/dev/null | head -n 30 | tr '\n' '\0' |
 xargs -0 -r grep -a -H "^$finished" | awk '!seen[$6]++'
)sh";
}
} // namespace

QList<Probe> pveHistoryProbes(const MachineContext &context)
{
    const QString folder = u"/var/log/pve/tasks"_s;
    const QString index = folder + u"/index"_s;

    Probe tasks;
    tasks.id = ProbeId(u"pve-tasks"_s);
    tasks.source = folder;
    tasks.script = recentTasksScript(rooted(context, folder));
    tasks.period = 2s;
    tasks.outputCap = 1024 * 1024;
    tasks.channel = ProbeChannel::Slow;
    tasks.traces = tracesIn(context, {folder, index, folder + u"/active"_s}, 5min);
    tasks.facts = factsBy<parsePveTasks>;
    tasks.refusal = QT_TRANSLATE_NOOP("Core", "Cannot read the task list on %1");

    Probe haErrors;
    haErrors.id = ProbeId(u"pve-ha-errors"_s);
    haErrors.source = u"journalctl -p warning -t pve-ha-crm -t pve-ha-lrm"_s;
    haErrors.script = haErrorsScript(context);
    haErrors.period = 60s;
    haErrors.timeout = 10s;
    haErrors.channel = ProbeChannel::Heavy;
    haErrors.traces = systemJournal(context, 5min);
    haErrors.facts = factsBy<parsePveHaMessages>;

    Probe backups = haErrors;
    backups.id = ProbeId(u"pve-backups"_s);
    backups.source = u"/var/log/vzdump"_s;
    backups.script = backupsScript(context);
    backups.period = 2min;
    backups.outputCap = 1024 * 1024;
    backups.traces = tracesIn(context, {backups.source, index}, 30min);
    backups.facts = factsBy<parsePveBackups>;
    return {tasks, haErrors, backups};
}
} // namespace Core
