// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/drilllist.h"

#include "core/action/node/lastdrill.h"
#include "core/base/terminal.h"
#include "core/ctl/console.h"
#include "core/ctl/onecluster.h"
#include "core/ctl/output/jsonwriter.h"
#include "core/ctl/output/texttable.h"
#include "core/store/journal.h"

#include <limits>

namespace Ctl
{
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
struct ListedDrill {
    QString action;
    NodeName node; // empty for a drill on the whole cluster
    std::optional<LastDrill> last;
};

QList<ListedDrill> listedDrillsOf(const Subcommand &command, const ClusterProfile &profile,
                                  const QList<JournalEntry> &entries)
{
    QList<NodeName> nodes;
    for (const ProfileMachine &machine : profile.machines) {
        if (machine.kind == ProfileMachineKind::Node)
            nodes << machine.name;
    }
    QList<ListedDrill> drills;
    for (const Form &form : command.forms) {
        if (!form.verb)
            continue;
        const OperandPattern pattern(QString::fromLatin1(form.usage), command);
        const bool takesNode = pattern.placeholderAt(2) == u"NODE";
        for (const NodeName &node : takesNode ? nodes : QList{NodeName()})
            drills << ListedDrill{
                .action = pattern.wordsAt(1).value(0),
                .node = node,
                .last = lastDrill(entries, profile.name, {.kind = *form.verb, .node = node})};
    }
    return drills;
}

QString drillsText(const QList<ListedDrill> &drills)
{
    constexpr qsizetype width = 100;
    QList<QStringList> rows{renderedRow({Message::tr("Drill"), Message::tr("Node"),
                                         Message::tr("Last run"), Message::tr("Result")})};
    for (const ListedDrill &drill : drills) {
        QStringList row{drill.action, drill.node.isEmpty() ? u"-"_s : drill.node.text()};
        if (drill.last)
            row << drill.last->at.toLocalTime().toString(u"yyyy-MM-dd HH:mm"_s)
                << rendered(drill.last->result);
        else
            row << u"-"_s << rendered(Message::tr("none recorded on this computer"));
        rows << row;
    }
    return wrappedTable(rows, width);
}

void writeListedDrill(JsonWriter &json, const ListedDrill &drill)
{
    const auto writeLast = [](JsonWriter &to, const LastDrill &last) {
        to.object({{"at", last.at},
                   {"asPredicted", last.asPredicted},
                   {"message", rendered(last.result)}});
    };
    json.object({{"action", drill.action},
                 {"node", orNull(drill.node)},
                 {"last", orNull(drill.last, writeLast)}});
}
} // namespace

int listDrills(const CommandLine &line)
{
    const std::variant<ClusterProfile, int> profile
        = loadProfileOrExitCode(line.argument("CLUSTER"), "drill");
    if (const int *wrong = std::get_if<int>(&profile))
        return *wrong;
    Journal journal(auditLogPath());
    const Expected<QList<JournalEntry>> entries
        = journal.entries(std::numeric_limits<int>::max()).result();
    if (!entries)
        return ended(NotWell, entries.error().what);
    const QList<ListedDrill> drills
        = listedDrillsOf(line.command(), std::get<ClusterProfile>(profile), *entries);
    JsonWriter json;
    json.object({{"format", "drills"}, {"drills", listOf(drills, writeListedDrill)}});
    writeToTerminal(stdout, line.has(jsonOption) ? json.document() : printable(drillsText(drills)));
    return Done;
}
} // namespace Ctl
