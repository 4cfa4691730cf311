// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/hastatus.h"

#include "core/base/terminal.h"
#include "core/ctl/commands/statelists.h"
#include "core/ctl/console.h"
#include "core/ctl/output/statusjson.h"
#include "core/ctl/output/texttable.h"
#include "core/ctl/pollonce.h"
#include "core/stack/pve/clustertasks.h"

namespace Ctl
{
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
constexpr std::array haManagerWords{"unknown", "active", "idle", "disarming", "disarmed"};
static_assert(haManagerWords.size() == size_t(HaManagerState::Disarmed) + 1);
constexpr std::array haRuleWords{"nodes", "separate", "together"};
static_assert(haRuleWords.size() == size_t(PveRuleKind::Together) + 1);

QString dashIfEmpty(const QString &text)
{
    return text.isEmpty() ? u"-"_s : text;
}

QString haNodesText(const QList<HaNodeOverview> &nodes)
{
    QList<QStringList> rows{
        renderedRow({Message::tr("Node"), Message::tr("HA state"), Message::tr("LRM state"),
                     Message::tr("LRM mode"), Message::tr("Watchdog"), Message::tr("HA guests"),
                     Message::tr("State")})};
    for (const HaNodeOverview &node : nodes)
        rows << QStringList{node.name.text(),
                            dashIfEmpty(node.state),
                            dashIfEmpty(node.lrmState),
                            dashIfEmpty(node.lrmMode),
                            dashIfEmpty(rendered(watchdogTextOf(node))),
                            node.guests ? QString::number(*node.guests) : u"-"_s,
                            rendered(node.summary)};
    return textTable(rows);
}

QString haRulesText(const QList<PveHaRule> &rules)
{
    if (rules.isEmpty())
        return rendered(Message::tr("No HA rule or group is enabled.")) + u'\n';
    QList<QStringList> rows{renderedRow({Message::tr("Rule"), Message::tr("Type"),
                                         Message::tr("Nodes"), Message::tr("HA guests")})};
    for (const PveHaRule &rule : rules)
        rows << QStringList{rule.name, rendered(kindTextOf(rule)), dashIfEmpty(nodesTextOf(rule)),
                            dashIfEmpty(servicesTextOf(rule))};
    return textTable(rows);
}

void writeHaNode(JsonWriter &json, const HaNodeOverview &node)
{
    json.object({{"name", node.name},
                 {"state", orNull(node.state)},
                 {"lrmState", orNull(node.lrmState)},
                 {"lrmMode", orNull(node.lrmMode)},
                 {"watchdogArmed", node.watchdogArmed},
                 {"guests", node.guests},
                 {"verdict", stateKeyword(verdictWords, node.verdict)},
                 {"message", rendered(node.summary)}});
}

void writeHaRule(JsonWriter &json, const PveHaRule &rule)
{
    const auto writePriority = [](JsonWriter &to, auto node) {
        to.object({{"name", node.key()}, {"priority", node.value()}});
    };
    json.object({{"name", rule.name},
                 {"kind", stateKeyword(haRuleWords, rule.kind)},
                 {"group", rule.isGroup},
                 {"strict", rule.strict},
                 {"avoidsNodes", rule.avoidsNodes},
                 {"nodes", listOfEntries(rule.priorities, writePriority)},
                 {"services", rule.services}});
}
} // namespace

QString haStatusText(const HaOverview &overview)
{
    const QList<QStringList> summary{
        {rendered(Message::tr("HA manager")), rendered(textOf(overview.manager))},
        {rendered(Message::tr("Master")), dashIfEmpty(overview.master.text())},
        {rendered(Message::tr("Shutdown policy")), rendered(shutdownPolicyTextOf(overview))}};
    return textTable(summary) + u'\n' + haNodesText(overview.nodes)
        + (overview.rules ? u'\n' + haRulesText(*overview.rules) : QString());
}

QByteArray haStatusDocument(const HaOverview &overview)
{
    const auto writePolicy = [](JsonWriter &to, PveShutdownPolicy it) { to.value(nameOf(it)); };
    JsonWriter json;
    json.object({{"format", "ha-status"},
                 {"manager", stateKeyword(haManagerWords, overview.manager)},
                 {"master", orNull(overview.master)},
                 {"shutdownPolicy", orNull(overview.shutdownPolicy, writePolicy)},
                 {"nodes", listOf(overview.nodes, writeHaNode)},
                 {"rules", optionalListOf(overview.rules, writeHaRule)}});
    return json.document();
}

int printHaStatus(const QString &cluster, bool json)
{
    return pollOnce(cluster, "ha", [json](Session &session) -> int {
        const SnapshotPtr snapshot = session.store().current();
        if (!isProxmoxVe4OrLater(*snapshot))
            return printHaServices(*snapshot, json);
        const HaOverview overview = haOverviewOf(*snapshot);
        if (json)
            writeToTerminal(stdout, haStatusDocument(overview));
        else
            printToStdout(haStatusText(overview));
        const bool ready = std::ranges::all_of(overview.nodes, [](const HaNodeOverview &node) {
            return node.verdict == VerdictState::Ok;
        });
        return ready ? Done : NotWell;
    });
}
} // namespace Ctl
