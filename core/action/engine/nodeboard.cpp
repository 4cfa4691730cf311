// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/engine/nodeboard.h"

#include "core/action/run/jobrecord.h"
#include "core/action/steps/steps.h"
#include "core/model/facts/jobjson.h"

namespace Core
{
void NodeBoard::publish(const Job &job)
{
    m_lock.setJob(jobText(job));
}

Expected<void> NodeBoard::storeRecord(const QString &file, const Job &job)
{
    return runOnNodes(storeJobRecordCommand(file, job));
}

Expected<void> NodeBoard::removeRecord(const QString &file)
{
    return runOnNodes(removeJobRecordCommand(file));
}

Expected<void> NodeBoard::runOnNodes(const Command &command)
{
    constexpr std::chrono::seconds limit{10};
    const auto isReachable = [&](const NodeName &node) {
        m_shell.begin(limit);
        return isMachineReachable(machineOf(*m_shell.latestSnapshot(), node));
    };
    Expected<void> result;
    for (const NodeName &node : m_lock.nodes()) {
        if (!isReachable(node))
            continue;
        if (Expected<void> done = runExpectingSuccess(m_shell, node, command);
            !done && isReachable(node))
            result = std::move(done);
    }
    return result;
}
} // namespace Core
