// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pdu.h"

#include "core/setup/setupsteps.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

Setting pduSetting()
{
    return {.key = "pdu",
            .scope = SettingScope::Node,
            .label = Message::tr("PDU (user@address)"),
            .pattern = R"([\w.-]+@\w[\w.-]*(:[1-9][0-9]{0,4})?)",
            .invalid = Message::tr("“%1” must have the form user@address.")};
}

Setting pduOutletSetting()
{
    return {.key = "pduOutlet",
            .scope = SettingScope::Node,
            .label = Message::tr("Outlet"),
            .pattern = R"(\w[\w.:-]{0,31})",
            .invalid = Message::tr("“%1” must be the number or the name of one outlet.")};
}

Setting pduAgentSetting()
{
    return {.key = "pduAgent",
            .label = Message::tr("Fence agent"),
            .defaultValue = "fence_apc",
            .pattern = R"(fence_\w{1,40})",
            .invalid = Message::tr("“%1” must be a fence agent, such as fence_apc.")};
}

Setting pduOptionsSetting()
{
    return {
        .key = "pduOptions",
        .label = Message::tr("Agent options"),
        .example = "ssh=1",
        .pattern
        = R"(((?!\w*(passw|community|secret)|(action|ip|ipport|plug|port|username)=)\w+=[\w./-]+( +|$))+)",
        .invalid = Message::tr("“%1” must be NAME=VALUE pairs, without a password, an address "
                               "or an outlet.")};
}

QString pduDeviceOf(const NodeName &victim)
{
    return u"pdu-"_s + victim.text();
}

QString pduTestRecord(const SetupSpec &spec, const NodeName &victim)
{
    const SettingValues &settings = spec.node(victim).settings;
    return QStringList{spec.settings[pduAgentSetting()], settings[pduSetting()],
                       settings[pduOutletSetting()], spec.settings[pduOptionsSetting()]}
        .join(u' ')
        .simplified();
}

bool isPduRequested(const SetupSpec &spec)
{
    return std::ranges::any_of(
        spec.nodes, [](const SetupNode &node) { return !node.settings[pduSetting()].isEmpty(); });
}

bool haveSameOutlet(const SetupSpec &spec)
{
    const auto outletOf = [](const SetupNode &node) {
        return QStringList{node.settings[pduSetting()].section(u'@', 1).toLower(),
                           node.settings[pduOutletSetting()]};
    };
    const QStringList first = outletOf(spec.nodes[0]);
    return !first.contains(QString()) && first == outletOf(spec.nodes[1]);
}

QString pduPasswordPath(const NodeName &victim)
{
    return u"/etc/binome/"_s + pduDeviceOf(victim);
}

Command pduAgentCommand(const SetupSpec &spec, const QStringList &parameters, const QString &action)
{
    // Fence agents read NAME=VALUE lines on standard input.
    Command command = visibleScript(R"(agent=$1; shift; printf '%s\n' "$@" | "$agent")",
                                    QStringList{spec.settings[pduAgentSetting()]}
                                        << parameters << u"action="_s + action);
    command.timeout = 1min;
    return command;
}

bool isStillOnSameBoot(Shell &shell, const NodeName &victim, const QString &bootId)
{
    Command query = commandLine({u"cat"_s, u"/proc/sys/kernel/random/boot_id"_s});
    query.timeout = 10s;
    const Expected<CommandOutput> boot = shell.run(victim, query);
    return boot && boot->out.trimmed() == bootId.toLatin1();
}
} // namespace Core
