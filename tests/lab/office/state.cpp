// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "office/state.h"

#include "mechanisms/world.h"
#include "render/text.h"

#include <algorithm>

namespace Lab::Office
{
const char *word(HaRequest request)
{
    constexpr std::array words{"started", "stopped", "disabled"};
    return words.at(static_cast<std::size_t>(request));
}

const char *word(HaState state)
{
    constexpr std::array words{"request_start", "started", "request_stop", "stopped",  "migrate",
                               "relocate",      "freeze",  "fence",        "recovery", "error"};
    return words.at(static_cast<std::size_t>(state));
}

const char *word(HaNodeState state)
{
    constexpr std::array words{"online", "maintenance", "unknown", "fence"};
    return words.at(static_cast<std::size_t>(state));
}

const char *word(LrmState state)
{
    constexpr std::array words{"wait_for_agent_lock", "active", "maintenance", "lost_agent_lock"};
    return words.at(static_cast<std::size_t>(state));
}

const char *word(LrmMode mode)
{
    constexpr std::array words{"active", "maintenance", "restart", "shutdown", "disarm"};
    return words.at(static_cast<std::size_t>(mode));
}

const char *word(ShutdownPolicy policy)
{
    constexpr std::array words{"conditional", "freeze", "failover", "migrate"};
    return words.at(static_cast<std::size_t>(policy));
}

std::string GuestConfig::sid() const
{
    return (isContainer ? "ct:" : "vm:") + std::to_string(id);
}

std::string GuestConfig::label() const
{
    return (isContainer ? "CT " : "VM ") + std::to_string(id);
}

std::vector<std::string> GuestConfig::volumes() const
{
    std::vector<std::string> names(disksGiB.size());
    for (std::size_t disk = 0; disk < names.size(); ++disk)
        names[disk] = stringPrintf("%s-%d-disk-%zu", isContainer ? "subvol" : "vm", id, disk);
    return names;
}

std::vector<std::string> GuestConfig::replicatedVolumes() const
{
    std::vector<std::string> names = volumes();
    for (const std::size_t disk : unreplicatedDisks)
        std::erase(names, volumes().at(disk));
    return names;
}

bool State::runsOn(int guest, int id) const
{
    const auto process = node(id).memory.guests.find(guest);
    return process != node(id).memory.guests.end() && !process->second.incoming;
}

int State::hostOf(int guest) const
{
    for (const int id : {1, 2}) {
        if (runsOn(guest, id))
            return id;
    }
    return 0;
}

bool State::isReplicated(int guest) const
{
    const GuestConfig &config = shared.guests.at(guest);
    const auto job = node(config.node).jobs.find(guest);
    if (!shared.jobs.contains(guest) || job == node(config.node).jobs.end()
        || job->second.lastSync == 0 || job->second.failures > 0)
        return false;
    const Pool &target = node(World::peerOf(config.node)).pool;
    return std::ranges::all_of(config.replicatedVolumes(), [&target](const std::string &name) {
        return target.volumes.contains(name);
    });
}
} // namespace Lab::Office
