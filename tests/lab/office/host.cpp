// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "office/host.h"

#include "mechanisms/nodelog.h"
#include "mechanisms/note.h"
#include "mechanisms/tasklog.h"
#include "office/cluster.h"
#include "render/text.h"

namespace Lab::Office
{
World &Host::world() const
{
    return m_cluster->simulation().changeWorld();
}

State &Host::state() const
{
    return m_cluster->state();
}

SharedFiles &Host::shared() const
{
    std::optional<SharedFiles> &stale = local().staleFiles;
    return stale ? *stale : state().shared;
}

Time Host::now() const
{
    return m_cluster->simulation().queue().now();
}

std::string Host::timestamp() const
{
    return formatJoinTime(wall());
}

bool Host::runs(const std::string &unit) const
{
    return machine().running() && memory().units.contains(unit);
}

// pmxcfs blocks while corosync waits for a silent member.
bool Host::canWrite() const
{
    const Corosync &corosync = memory().corosync;
    return corosync.quorate && (!corosync.seesPeer || state().nodesJoined.differsFor == 0s);
}

bool Host::reachesPeer() const
{
    return peer().machine().running() && peer().machine().installed.clustered && drbdPath(world());
}

void Host::after(Time delay, const std::function<void()> &action) const
{
    m_cluster->simulation().queue().after(delay, [host = *this, boot = machine().boots, action] {
        if (host.machine().boots != boot)
            return;
        if (host.machine().hung)
            return host.after(1s, action);
        action();
    });
}

void Host::when(const std::function<bool()> &condition, const std::function<void()> &action) const
{
    if (condition())
        return action();
    after(1s, [host = *this, condition, action] { host.when(condition, action); });
}

void Host::log(const std::string &program, const std::string &text) const
{
    constexpr std::size_t keptLines = 1000;
    std::deque<JournalLine> &journal = local().journal;
    if (journal.size() == keptLines)
        journal.pop_front();
    journal.push_back({wall(), machine().boots, program, text});
    logLine(world(), m_id, now(), program, text);
}

void Host::warn(const std::string &program, const std::string &text) const
{
    log(program, text);
    local().journal.back().isWarning = true;
}

void Host::note(const std::string &text) const
{
    Lab::note(world(), now(), name() + ": " + text);
}

std::string Host::beginTask(const std::string &type, int guestId) const
{
    return Lab::beginTask(world(), m_id, now(), type, guestId);
}

void Host::logTask(const std::string &task, const std::string &line) const
{
    appendTaskLog(world(), m_id, task, line);
}

void Host::endTask(const std::string &task, const std::string &error) const
{
    Lab::endTask(world(), m_id, now(), task, error.empty() ? "OK" : error);
}
} // namespace Lab::Office
