// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/pvehistoryprobes.h"

#include "core/base/nodescript.h"
#include "core/parse/pvebackupjobs.h"
#include "core/parse/pvehistory.h"
#include "core/provider/answers.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
QByteArray recentTasksScript(const QByteArray &folder)
{
    return "d=" + folder + "\n" + nodeScript(u"pve-tasks.sh"_s).toUtf8();
}

// journalctl is expensive, so it runs only while the manager has given up on a guest.
QByteArray haErrorsScript(const MachineContext &context)
{
    return "f=" + quotedRootPath(context, u"/etc/pve/ha/manager_status"_s) + R"sh(
[ -e "$f" ] || exit 0
grep -q -E '"state" *: *"(error|recovery)"' "$f"
case $? in 0) ;; 1) exit 0;; *) exit 1;; esac
exec journalctl -q --no-pager -o short-unix -p warning -t pve-ha-crm -t pve-ha-lrm -n 200
)sh";
}

QByteArray backupsScript(const MachineContext &context)
{
    return "d=" + quotedRootPath(context, u"/var/log/vzdump"_s) + "\n"
        + nodeScript(u"pve-backups.sh"_s).toUtf8();
}
} // namespace

QList<Probe> pveHistoryProbes(const MachineContext &context)
{
    const QString folder = u"/var/log/pve/tasks"_s;
    const QString index = folder + u"/index"_s;

    Probe tasks;
    tasks.id = ProbeId(u"pve-tasks"_s);
    tasks.source = folder;
    tasks.script = recentTasksScript(quotedRootPath(context, folder));
    tasks.period = 2s;
    tasks.outputCap = 1024 * 1024;
    tasks.channel = ProbeChannel::Slow;
    tasks.traces = fileTraces(context, {folder, index, folder + u"/active"_s}, 5min);
    tasks.facts = parseFacts<parsePveTasks>;
    tasks.refusal = QT_TRANSLATE_NOOP("Core", "Cannot read the task list on %1");

    Probe haErrors;
    haErrors.id = ProbeId(u"pve-ha-errors"_s);
    haErrors.source = u"journalctl -p warning -t pve-ha-crm -t pve-ha-lrm"_s;
    haErrors.script = haErrorsScript(context);
    haErrors.period = 60s;
    haErrors.timeout = 10s;
    haErrors.channel = ProbeChannel::Heavy;
    haErrors.traces = systemJournalTraces(context, 5min);
    haErrors.facts = parseFacts<parsePveHaMessages>;

    Probe backups = haErrors;
    backups.id = ProbeId(u"pve-backups"_s);
    backups.source = u"/var/log/vzdump"_s;
    backups.script = backupsScript(context);
    backups.period = 2min;
    backups.outputCap = 1024 * 1024;
    backups.traces = fileTraces(context, {backups.source, index}, 30min);
    backups.follows = tasks.id;
    backups.facts = parseFacts<parsePveBackups>;

    Probe jobs;
    jobs.id = ProbeId(u"pve-backup-jobs"_s);
    jobs.source = u"/etc/pve/jobs.cfg"_s;
    jobs.script = "d=" + quotedRootPath(context, u"/var/lib/pve-manager/jobs"_s) + "; cd "
        + quotedRootPath(context, u"/etc/pve"_s) + " || exit 1\n"
        + nodeScript(u"pve-backup-jobs.sh"_s).toUtf8();
    jobs.period = 5min;
    jobs.channel = ProbeChannel::Heavy;
    jobs.setting = true;
    jobs.facts = parseFacts<parsePveBackupJobs>;
    return {tasks, haErrors, backups, jobs};
}
} // namespace Core
