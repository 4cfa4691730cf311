// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tasklog.h"

#include "nodelog.h"

#include <algorithm>
#include <array>
#include <cstdio>

namespace Lab
{

namespace
{

const std::string tasksFolder = "var/log/pve/tasks/";
constexpr std::size_t mostActive = 25;
constexpr std::size_t mostKept
    = 100; // a limit of the lab, which compares every file at each update

std::string nameOfTask(const World &world, int node, Time now, const std::string &type, int vmid,
                       int pid)
{
    std::array<char, 128> text{};
    const auto ticks = static_cast<unsigned>((now - world.node(node).upSince).count() / 10);
    std::snprintf(text.data(), text.size(),
                  "UPID:%s:%08X:%08X:%08X:%s:%s:root@pam:", world.nameOf(node).c_str(),
                  static_cast<unsigned>(pid), ticks, static_cast<unsigned>(world.wallOn(node, now)),
                  type.c_str(), vmid == 0 ? "" : std::to_string(vmid).c_str());
    return text.data();
}

std::string endOf(const World &world, int node, const NodeTask &task)
{
    std::array<char, 16> text{};
    std::snprintf(text.data(), text.size(), "%08X ",
                  static_cast<unsigned>(world.wallOn(node, task.ended)));
    return text.data() + task.status;
}

bool isRunning(const Node &node, const NodeTask &task)
{
    return task.ended < Time{0} && task.boots == node.boots;
}

// Starting or ending any task updates the lists for all. A task that died with its node has no
// final line.
void updateTaskIndex(World &world, Node &node, Time now)
{
    std::string running;
    std::string others;
    std::size_t listed = 0;
    for (auto task = node.tasks.rbegin(); task != node.tasks.rend(); ++task) {
        if (isRunning(node, *task)) {
            running += task->name + " 0\n";
            continue;
        }
        if (task->ended < Time{0}) {
            task->ended = now;
            task->status = "unexpected status";
        }
        if (!task->archived)
            node.logs[tasksFolder + "index"]
                += task->name + " " + endOf(world, node.id, *task) + "\n";
        task->archived = true;
        if (++listed <= mostActive)
            others += task->name + " 1 " + endOf(world, node.id, *task) + "\n";
    }
    node.logs[tasksFolder + "active"] = running + others;
    while (node.tasks.size() > mostKept) {
        node.logs.erase(taskFile(node.tasks.front().name));
        node.tasks.pop_front();
    }
}

NodeTask *taskNamed(Node &node, const std::string &name)
{
    const auto it = std::find_if(node.tasks.begin(), node.tasks.end(),
                                 [&](const NodeTask &one) { return one.name == name; });
    return it == node.tasks.end() || !isRunning(node, *it) ? nullptr : &*it;
}

} // namespace

std::string taskFile(const std::string &task)
{
    std::size_t colon = 0;
    for (int i = 0; i < 5; ++i)
        colon = task.find(':', colon) + 1;
    return tasksFolder + task[colon - 2] + "/" + task;
}

std::string beginTask(World &world, int id, Time now, const std::string &type, int vmid)
{
    Node &node = world.node(id);
    const std::string name = nameOfTask(world, id, now, type, vmid, world.nextPid += 37);
    node.tasks.push_back({name, node.boots, Time{-1}, {}, false});
    if (!node.rootFull) {
        node.logs[taskFile(name)];
        updateTaskIndex(world, node, now);
    }
    logLine(world, id, now, "qm", "<root@pam> starting task " + name);
    return name;
}

void appendTaskLog(World &world, int id, const std::string &task, const std::string &line)
{
    Node &node = world.node(id);
    if (taskNamed(node, task) && node.running() && !node.rootFull)
        node.logs[taskFile(task)] += line + "\n";
}

void endTask(World &world, int id, Time now, const std::string &name, const std::string &status)
{
    Node &node = world.node(id);
    NodeTask *task = taskNamed(node, name);
    if (!task)
        return;
    appendTaskLog(world, id, name, status == "OK" ? "TASK OK" : "TASK ERROR: " + status);
    task->ended = now;
    task->status = status;
    if (!node.rootFull)
        updateTaskIndex(world, node, now);
    logLine(world, id, now, "qm", "<root@pam> end task " + name + " " + status);
}

void logShutdownTask(World &world, int id, Time now, int vmid)
{
    const std::string name = nameOfTask(world, id, now, "qmshutdown", vmid, world.nextPid);
    logLine(world, id, now, "qm", "<root@pam> end task " + name + " OK");
}

} // namespace Lab
