// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "labhelp.h"

#include "mechanisms/events.h"
#include "officetools/events.h"

#include <algorithm>
#include <iterator>
#include <numeric>
#include <utility>

namespace Lab
{
namespace
{

struct DocumentedOption {
    const char *name;
    const char *value;
    const char *help;
};

constexpr DocumentedOption documentedOptions[]{
    {"--dir", "DIR", "Use the lab in this folder."},
    {"--speed", "1..10", "up: accelerate the simulated time."},
    {"--boot-time", "SECONDS", "up: set how long a machine takes to boot."},
    {"--foreground", "", "up: do not detach from the terminal."},
    {"--office", "", "up: start the Office cluster: Proxmox VE 9 with ZFS."},
    {"--bare", "", "up: start newly installed machines, without a cluster."},
    {"--redfish", "", "up: reach the BMCs by Redfish instead of IPMI."},
    {"--json", "", "up, status: print one JSON document."},
    {"--with-bmc", "", "power-cut: also cut the power of the BMC."},
    {"--virtual", "", "run: use virtual time, without a running lab."},
    {"--seed", "N", "run: set the random seed in virtual time."},
    {"--help", "", "Show this help."},
};

// Insertions, deletions, replacements, and swaps of two neighbours. The lab cannot link core.
std::size_t typingDistance(const std::string &from, const std::string &to)
{
    std::vector<std::size_t> row(to.size() + 1);
    std::iota(row.begin(), row.end(), std::size_t{0});
    std::vector<std::size_t> previous = row;
    for (std::size_t i = 1; i <= from.size(); ++i) {
        const std::vector<std::size_t> beforePrevious = std::exchange(previous, row);
        row.assign(to.size() + 1, i);
        for (std::size_t j = 1; j <= to.size(); ++j) {
            const std::size_t replaced = previous[j - 1] + (from[i - 1] == to[j - 1] ? 0U : 1U);
            row[j] = std::min({replaced, previous[j] + 1, row[j - 1] + 1});
            if (i > 1 && j > 1 && from[i - 1] == to[j - 2] && from[i - 2] == to[j - 1])
                row[j] = std::min(row[j], beforePrevious[j - 2] + 1);
        }
    }
    return row[to.size()];
}

} // namespace

std::string labHelp()
{
    constexpr std::size_t helpColumn = 23;
    std::string text = "usage: binome-lab up|down|status|facts|scenarios [OPTION...]\n"
                       "       binome-lab kill|power-cut|boot MACHINE [OPTION...]\n"
                       "       binome-lab cut|heal LINK [OPTION...]\n"
                       "       binome-lab do EVENT... [OPTION...]\n"
                       "       binome-lab run SCENARIO [OPTION...]\n"
                       "\noptions:\n";
    for (const DocumentedOption &option : documentedOptions) {
        std::string start = std::string("  ") + option.name + " " + option.value;
        start.resize(helpColumn, ' ');
        text.append(start).append(option.help).append("\n");
    }
    text += "\nexample:\n"
            "  binome-lab up --speed 5\n"
            "  binome-lab cut drbd\n"
            "  binome-lab down\n"
            "\nmachines: node1 node2 quorum\n"
            "links: lan drbd lan:MACHINE ipmi:NODE iscsi:NODE ssh:MACHINE\nevents:\n";
    text += eventHelp() + "\nevents of the Office cluster, whose link sync replaces drbd:\n";
    for (const std::string &usage : Office::eventUsages())
        text += "  " + usage + "\n";
    return text;
}

std::vector<std::string> allEventNames()
{
    std::vector<std::string> names = eventNames();
    for (const std::string &usage : Office::eventUsages())
        names.push_back(usage.substr(0, usage.find(' ')));
    return names;
}

std::vector<std::string> labOptionNames()
{
    std::vector<std::string> names;
    names.reserve(std::size(documentedOptions));
    for (const DocumentedOption &option : documentedOptions)
        names.emplace_back(option.name);
    return names;
}

std::vector<std::string> labCommandNames()
{
    std::vector<std::string> names{"up",        "down", "status", "facts",
                                   "scenarios", "do",   "run",    "help"};
    const std::vector<std::string> others = allEventNames();
    names.insert(names.end(), others.begin(), others.end());
    return names;
}

std::string spellingHint(const std::string &word, const std::vector<std::string> &candidates)
{
    std::string best;
    std::size_t bestDistance = 3;
    for (const std::string &candidate : candidates) {
        const std::size_t distance = typingDistance(word, candidate);
        if (distance < bestDistance && distance <= (candidate.size() + 1) / 3) {
            best = candidate;
            bestDistance = distance;
        }
    }
    return best.empty() ? best : "; did you mean " + best + "?";
}

} // namespace Lab
