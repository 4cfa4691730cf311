// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "office/cluster.h"
#include "office/systemd.h"
#include "officetools/tools.h"
#include "render/commands.h"

#include <algorithm>
#include <cstdlib>
#include <regex.h>

namespace Lab::Office
{
namespace
{
Answer runOnMachine(const Invocation &call)
{
    return Lab::runCommand(call.host.cluster().simulation(), call.host.name(), call.words);
}

Answer changeUnits(Host host, const std::string &verb, const Words &units)
{
    Words starting = verb == "stop" ? Words() : units;
    if (has(starting, "corosync") && host.runs("corosync-qdevice"))
        starting.emplace_back("corosync-qdevice");
    const Words stopping = verb == "start" ? Words() : units;
    for (const std::string &unit : stopping)
        stopUnit(host, unit);
    const auto isReady = [=] {
        return !host.memory().corosyncHeld
            && std::ranges::none_of(stopping,
                                    [host](const std::string &unit) { return host.runs(unit); });
    };
    return awaitDone([&](const Done &done) {
        host.when(isReady, [=] {
            for (const std::string &unit : starting)
                startUnit(host, unit);
            done({});
        });
    });
}

Answer systemControl(const Invocation &call)
{
    const Host host = call.host;
    const std::string verb = call.at(1);
    if (verb == "is-system-running")
        return printed(host.memory().shuttingDown ? "stopping\n" : "running\n");
    if (verb == "daemon-reload")
        return {};
    if (verb == "reboot" && std::ranges::count(call.words, "--force") == 2) {
        host.cluster().simulation().chassisReset(host.id());
        return {};
    }
    if (verb == "is-active")
        return host.runs(call.at(2)) ? printed("active\n") : Answer{.exit = 3, .out = "inactive\n"};
    if (verb != "start" && verb != "stop" && verb != "restart")
        return call.notSimulated();
    const Words units(call.words.begin() + 2, call.words.end());
    for (const std::string &unit : units) {
        if (std::ranges::count(unitNames, unit) == 0 || unit == "pve-cluster"
            || unit == "watchdog-mux")
            return call.notSimulated();
    }
    return changeUnits(host, verb, units);
}

Answer journalTool(const Invocation &call)
{
    const Host host = call.host;
    std::time_t since = 0;
    for (const std::string &word : call.words) {
        if (word.starts_with("--since=-"))
            since = host.wall() + std::strtol(word.c_str() + word.find('=') + 1, nullptr, 10);
    }
    regex_t pattern{};
    if (call.has("-f") || call.has("-u")
        || regcomp(&pattern, call.option("-g").c_str(), REG_EXTENDED | REG_NOSUB) != 0)
        return call.notSimulated();
    const bool ofAllPrograms = !call.has("-t");
    const bool ofAllPriorities = !call.has("-p");
    const bool ofAllBoots = !call.has("-b");
    std::string text;
    for (const JournalLine &line : host.local().journal) {
        const bool isSelected = line.time >= since && (ofAllPriorities || line.isWarning)
            && (ofAllBoots || line.boot == host.machine().boots)
            && (ofAllPrograms || call.has(line.program));
        if (!isSelected || regexec(&pattern, line.text.c_str(), 0, nullptr, 0) != 0)
            continue;
        if (!call.has("cat"))
            text += stringPrintf("%lld.000000 %s %s[1]: ", static_cast<long long>(line.time),
                                 host.name().c_str(), line.program.c_str());
        text += line.text + "\n";
    }
    regfree(&pattern);
    return printed(text);
}

Answer ipTool(const Invocation &call)
{
    const auto object = std::ranges::find(call.words, "rule");
    if (object == call.words.end())
        return runOnMachine(call);
    std::set<std::string> &rules = call.host.memory().routingRules;
    std::string text;
    if (call.has("show")) {
        for (const std::string &rule : rules)
            text += "32765:\tfrom all" + rule + "\n";
        return printed("0:\tfrom all lookup local\n" + text
                       + "32766:\tfrom all lookup main\n32767:\tfrom all lookup default\n");
    }
    const std::string verb = call.option("rule");
    if (verb != "add" && verb != "del")
        return call.notSimulated();
    if (call.has("-6"))
        return failed("Error: Rule family not supported.", 2);
    for (auto word = object + 2; word != call.words.end(); ++word)
        text += " " + *word;
    if (verb == "add")
        rules.insert(text);
    else if (rules.erase(text) == 0)
        return failed("RTNETLINK answers: No such file or directory", 2);
    return {};
}

Answer scanHostKey(const Invocation &call)
{
    const bool replies = runOnMachine({call.host, {"ping", call.words.back()}}).exit == 0;
    return replies ? printed(call.words.back() + " ssh-ed25519 AAAAC3NzaC1lZDI1NTE5\n")
                   : Answer{.exit = 1};
}
} // namespace

Tools systemTools()
{
    return {{"ip", ipTool},
            {"journalctl", journalTool},
            {"shutdown", runOnMachine},
            {"ssh-keyscan", scanHostKey},
            {"systemctl", systemControl}};
}
} // namespace Lab::Office
