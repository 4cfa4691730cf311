// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/halogs.h"

#include "core/action/steps/steps.h"
#include "core/stack/pve/haservices.h"

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto backupLogReadDelay = 5s;

// $1 is the task type and $2 the guest. Prints the name of the newest log, then its last lines.
constexpr auto lastTaskScript
    = R"sh(f=$(ls -td "$BINOME_ROOT"/var/log/pve/tasks/*/*:"$1":"$2":* 2>/dev/null | head -n 1)
[ -n "$f" ] || exit 0
printf '%s\n' "${f##*/}"
tail -n 60 "$f"
)sh";

QStringList outputLines(const CommandOutput &output)
{
    return QString::fromUtf8(output.out).split(u'\n', Qt::SkipEmptyParts);
}

// The last line is only "migration aborted". The cause is in the first error, or in the preceding
// line from the target: "2026-01-02 03:04:05 [pve2] kvm: ...".
QString taskErrorIn(const QStringList &log)
{
    if (log.isEmpty() || !log.last().startsWith(u"TASK ERROR"))
        return {};
    constexpr QStringView mark = u"ERROR: ";
    for (qsizetype i = 0; i < log.size(); ++i) {
        const qsizetype at = log[i].indexOf(mark);
        if (at < 0)
            continue;
        const QString error = log[i].sliced(at + mark.size()).trimmed();
        const QString before = log.value(i - 1).section(u' ', 2);
        return before.startsWith(u'[') ? before + QStringLiteral("; ") + error : error;
    }
    return log.last();
}
} // namespace

std::optional<MigrationTask> lastMigrationTask(Shell &shell, const PveHaService &service)
{
    const QString type = isContainerService(service.name) ? QStringLiteral("vzmigrate")
                                                          : QStringLiteral("qmigrate");
    const QString guest = QString::number(guestOfHaService(service.name));
    Command command = shellCommand(lastTaskScript, {type, guest});
    command.timeout = backupLogReadDelay;
    command.shownAs = QStringLiteral("tail /var/log/pve/tasks/*/*:%1:%2:*").arg(type, guest);
    const Expected<CommandOutput> output = runChecked(shell, service.node, command);
    if (!output)
        return std::nullopt;
    const QStringList lines = outputLines(*output);
    const QStringList log = lines.mid(1);
    return MigrationTask{lines.value(0), log.value(log.size() - 1), taskErrorIn(log)};
}

QString recentHaWarnings(Shell &shell, std::chrono::seconds time, qsizetype linesPerNode)
{
    using namespace Qt::StringLiterals;
    const Command command{.program = u"journalctl"_s,
                          .arguments = {u"-q"_s, u"--no-pager"_s, u"-o"_s, u"cat"_s, u"-p"_s,
                                        u"warning"_s, u"-t"_s, u"pve-ha-crm"_s, u"-t"_s,
                                        u"pve-ha-lrm"_s, u"--since=-%1s"_s.arg(time.count() + 1)},
                          .timeout = backupLogReadDelay};
    QStringList warnings;
    const SnapshotPtr now = shell.latestSnapshot();
    for (const NodeName &node : nodesOf(*now)) {
        if (!isMachineReachable(machineOf(*now, node)))
            continue;
        const Expected<CommandOutput> output = runChecked(shell, node, command);
        QStringList lines = output ? outputLines(*output) : QStringList();
        lines.removeDuplicates();
        warnings << lines.last(std::min(lines.size(), linesPerNode));
    }
    return warnings.join(u"; "_s);
}
} // namespace Core
