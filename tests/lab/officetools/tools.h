// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "office/host.h"
#include "render/text.h"

#include <map>

namespace Lab::Office
{
using Words = std::vector<std::string>;

// One command on a node.
struct Invocation {
    Host host;
    Words words; // the program comes first

    std::string at(std::size_t index) const
    {
        return index < words.size() ? words[index] : std::string();
    }
    bool has(const std::string &word) const { return Lab::has(words, word); }
    std::string option(const std::string &name) const { return valueOf(words, name); }
    int node(std::size_t index) const; // 0 if there is no such node
    int
    guest(std::size_t index) const; // of "100", "vm:100" or "100-0"; 0 if there is no such guest
    Answer notSimulated() const;
};

using Tools = std::map<std::string, Answer (*)(const Invocation &)>;

// Each file has one family of commands.
Tools corosyncTools();
Tools guestTools();
Tools haTools();
Tools packageTools();
Tools systemTools();
Tools zfsTools();
Answer qnetdTool(Cluster &cluster);

Answer printed(std::string text);
Answer failed(const std::string &error, int status = 255);
// A command that ends with the operation.
Answer awaitDone(const std::function<void(const Done &)> &operation);

// An unknown command exits with 127, and is noted in the lab's log.
Answer runCommand(Cluster &cluster, const std::string &machine, const Words &words);
Words commandNames(bool onNode);
} // namespace Lab::Office
