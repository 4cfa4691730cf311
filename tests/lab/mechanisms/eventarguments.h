// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "simulation.h"

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

// Argument parsing for events. Only the events_*.cpp files include this header.
namespace Lab
{

using Words = std::vector<std::string>;
using Refusal = std::optional<std::string>;

// The arguments of an event. A missing or invalid argument makes the event fail.
struct Arguments {
    Simulation &simulation;
    const Words &words;

    // Returns an empty string if the index is out of range.
    const std::string &at(std::size_t index) const;
    // Returns the node's ID, or 0 for an unknown name.
    int node(std::size_t index) const;
    Resource *resource(std::size_t index) const;
    // Returns -1 if the argument is not a number. "pvevm:100" is read as 100.
    int number(std::size_t index) const;
};

struct Event {
    const char *usage;
    std::function<Refusal(const Arguments &)> run;
};

using Table = std::map<std::string, Event>;

// Each file adds one group of events.
void addMachines(Table &table);
void addDaemons(Table &table);
void addGuests(Table &table);
void addVolumes(Table &table);
void addFaults(Table &table);
void addReplication(Table &table);

Refusal notRunning(const Arguments &a, int node);
Refusal answer(bool done, const char *refusal);

// An event that is a command on the node. It fails if the node is off or hung.
template <typename Action> Event onNode(const char *usage, Action action)
{
    return {usage, [action](const Arguments &a) -> Refusal {
                const int node = a.node(1);
                if (!node)
                    return "no such node: " + a.at(1);
                if (const Refusal refusal = notRunning(a, node))
                    return refusal;
                action(a, a.simulation.changeWorld().node(node));
                return std::nullopt;
            }};
}

} // namespace Lab
