// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/tasks.h"

#include "core/base/terminal.h"
#include "core/base/whendone.h"
#include "core/ctl/commandline.h"
#include "core/ctl/console.h"
#include "core/ctl/output/texttable.h"
#include "core/ctl/pollonce.h"
#include "core/diagnostics/machinetools.h"

#include <QEventLoop>

namespace Ctl
{
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
constexpr Option failedOption{"--failed", "",
                              QT_TRANSLATE_NOOP("Core", "List only the failed tasks.")};
constexpr Option guestOption{"--guest", "VMID",
                             QT_TRANSLATE_NOOP("Core", "List only the tasks of this guest.")};

constexpr std::array taskStateWords{"unknown", "running", "ok", "warning", "error"};
static_assert(taskStateWords.size() == size_t(PveTaskState::Failed) + 1);

struct TaskFilter {
    bool failedOnly = false;
    int guest = 0; // 0 for all guests
};

void writeTask(JsonWriter &json, const ClusterTask &entry)
{
    const PveTask &task = entry.task;
    json.object({{"upid", task.upid},
                 {"node", entry.node},
                 {"type", task.type},
                 {"id", orNull(task.object)},
                 {"vmid", task.guest > 0 ? std::optional(task.guest) : std::nullopt},
                 {"user", task.user},
                 {"started", task.started},
                 {"ended", task.ended},
                 {"state", stateKeyword(taskStateWords, task.state)},
                 {"status", orNull(task.status)},
                 {"cause", orNull(task.cause)}});
}

int listTasks(const ClusterSnapshot &snapshot, const TaskFilter &filter, bool json)
{
    QList<ClusterTask> tasks = tasksOf(snapshot);
    tasks.removeIf([&filter](const ClusterTask &entry) {
        return (filter.failedOnly && entry.task.state != PveTaskState::Failed)
            || (filter.guest != 0 && entry.task.guest != filter.guest);
    });
    const MessageList gaps = taskListGaps(snapshot);
    if (json)
        writeToTerminal(stdout, tasksDocument(tasks, gaps));
    else
        printToStdout(tasksText(tasks));
    for (const Message &gap : gaps)
        printErrorLine(gap);
    return gaps.isEmpty() ? Done : CannotReach;
}

int printTaskLog(Session &session, const QString &upid, bool json)
{
    Expected<TaskLog> log;
    QEventLoop loop;
    whenDone(session.machineTools().taskLog(nodeOfTask(upid), upid), &loop,
             [&](const Expected<TaskLog> &result) {
                 log = result;
                 loop.quit();
             });
    if (const int interrupted = loop.exec())
        return interrupted;
    if (!log) {
        const Error &error = log.error();
        printErrorLine(rendered(error.what)
                       + (error.detail.isEmpty() ? QString() : u": "_s + error.detail));
        return error.kind == ErrorKind::CommandFailed ? NotWell : CannotReach;
    }
    if (json) {
        JsonWriter writer;
        writer.object({{"format", "task-log"},
                       {"upid", upid},
                       {"truncated", log->truncated},
                       {"lines", log->lines}});
        writeToTerminal(stdout, writer.document());
        return Done;
    }
    if (log->truncated)
        printErrorLine(Message::tr("The log is long, so only its end is shown."));
    for (const QString &line : std::as_const(log->lines))
        printToStdout(line + u'\n');
    return Done;
}
} // namespace

QString tasksText(const QList<ClusterTask> &tasks)
{
    if (tasks.isEmpty())
        return rendered(Message::tr("No tasks.")) + u'\n';
    QList<QStringList> rows{
        renderedRow({Message::tr("Start time"), Message::tr("Node"), Message::tr("Task"),
                     Message::tr("ID"), Message::tr("User"), Message::tr("Result")})};
    // The ID is printed below a failed task, because the user will probably request its log next.
    for (const ClusterTask &entry : tasks) {
        const PveTask &task = entry.task;
        rows << QStringList{task.started.toLocalTime().toString(u"yyyy-MM-dd HH:mm:ss"),
                            entry.node.text(),
                            rendered(titleOf(task)),
                            task.object,
                            task.user,
                            rendered(resultOf(task))};
        if (task.state != PveTaskState::Succeeded)
            rows << QStringList{{}, {}, {}, {}, {}, task.upid};
    }
    return textTable(rows);
}

QByteArray tasksDocument(const QList<ClusterTask> &tasks, const MessageList &gaps)
{
    const auto writeGap = [](JsonWriter &json, const Message &gap) { json.value(rendered(gap)); };
    JsonWriter json;
    json.object({{"format", "tasks"},
                 {"tasks", listOf(tasks, writeTask)},
                 {"incomplete", listOf(gaps, writeGap)}});
    return json.document();
}

namespace
{
int runTasks(const CommandLine &line)
{
    const QStringList &operands = line.operands();
    const bool json = line.has(jsonOption);
    const TaskFilter filter{.failedOnly = line.has(failedOption),
                            .guest = line.value(guestOption).value_or(QString()).toInt()};
    if (line.has(guestOption) && filter.guest <= 0)
        return wrongUsage(Message::tr("--guest requires a guest ID"), "tasks");
    const bool showsLog = operands.size() == 3 && operands.at(1) == u"log";
    if (operands.size() != 1 && !showsLog)
        return wrongUsage(Message::tr("expected CLUSTER, or CLUSTER, log and a UPID"), "tasks");
    const QString upid = operands.value(2);
    if (const Expected<Command> command = taskLogCommand(upid); showsLog && !command)
        return wrongUsage(command.error().what, "tasks");
    return pollOnce(operands.at(0), "tasks", [&](Session &session) {
        const SnapshotPtr snapshot = session.store().current();
        if (const std::optional<int> refused = refuseOtherStacks(*snapshot))
            return *refused;
        return showsLog ? printTaskLog(session, upid, json) : listTasks(*snapshot, filter, json);
    });
}
} // namespace

Subcommand tasksSubcommand()
{
    return {.name = "tasks",
            .run = runTasks,
            .summary = QT_TRANSLATE_NOOP("Core", "list Proxmox VE tasks and read their logs"),
            .manual = "binomectl-tasks",
            .forms
            = {{"CLUSTER",
                QT_TRANSLATE_NOOP(
                    "Core", "List the recent tasks of both nodes, wherever they were started.")},
               {"CLUSTER log UPID", QT_TRANSLATE_NOOP("Core", "Print the log of one task."),
                QList<Option>{jsonOption}}},
            .options = {failedOption, guestOption, jsonOption},
            .notes = QT_TRANSLATE_NOOP("Core", "Requires Proxmox VE 4 to 9."),
            .example = "tasks production --failed --guest 101"};
}
} // namespace Ctl
