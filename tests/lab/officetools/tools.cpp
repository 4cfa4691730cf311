// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "officetools/tools.h"

#include "office/cluster.h"
#include "render/commands.h"

#include <memory>
#include <utility>

namespace Lab::Office
{
namespace
{
// These are the same on the machines of both training clusters.
const Words machineCommands{"hostname", "ip", "ping", "uname"};

const Tools &allTools()
{
    static const Tools all = [] {
        Tools tools;
        for (const auto family :
             {corosyncTools, guestTools, haTools, packageTools, systemTools, zfsTools})
            tools.merge(family());
        return tools;
    }();
    return all;
}
} // namespace

int Invocation::node(std::size_t index) const
{
    const Node *found = host.world().nodeNamed(at(index));
    return found ? found->id : 0;
}

int Invocation::guest(std::size_t index) const
{
    const std::string word = at(index);
    for (const auto &[id, config] : host.shared().guests) {
        if (word == std::to_string(id) || word == config.sid() || word == std::to_string(id) + "-0")
            return id;
    }
    return 0;
}

Answer Invocation::notSimulated() const
{
    std::string text = "not simulated:";
    for (const std::string &word : words)
        text += " " + word;
    host.note(text);
    return failed(text, 127);
}

Answer printed(std::string text)
{
    return {.out = std::move(text)};
}

Answer failed(const std::string &error, int status)
{
    return {.exit = status, .err = error + "\n"};
}

Answer awaitDone(const std::function<void(const Done &)> &operation)
{
    const auto result = std::make_shared<std::optional<std::string>>();
    operation([result](const std::string &error) { *result = error; });
    return continueWhen(
        [result] { return result->has_value(); },
        [result] { return result->value().empty() ? Answer() : failed(result->value()); });
}

Answer runCommand(Cluster &cluster, const std::string &machine, const Words &words)
{
    const Node *node = cluster.simulation().changeWorld().nodeNamed(machine);
    const Invocation call{cluster.host(node ? node->id : 1), words};
    if (const auto tool = allTools().find(call.at(0)); node && tool != allTools().end())
        return tool->second(call);
    if (has(machineCommands, call.at(0)))
        return Lab::runCommand(cluster.simulation(), machine, words);
    return !node && words == Words{"corosync-qnetd-tool", "-l"} ? qnetdTool(cluster)
                                                                : call.notSimulated();
}

Words commandNames(bool onNode)
{
    Words names = machineCommands;
    if (!onNode) {
        names.emplace_back("corosync-qnetd-tool");
        return names;
    }
    for (const auto &[name, tool] : allTools())
        names.push_back(name);
    return names;
}
} // namespace Lab::Office
