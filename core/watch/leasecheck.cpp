// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/watch/leasecheck.h"

#include "core/action/engine/actionshell.h"
#include "core/action/engine/clusterlock.h"
#include "core/base/whendone.h"
#include "core/model/facts/freshfacts.h"

#include <QTimer>

namespace Watch
{
using namespace Core;

LeaseCheck::LeaseCheck(ActionReach &reach) : m_reach(reach)
{
}

void LeaseCheck::start(Replies awaited)
{
    if (m_pending > 0)
        return;
    const SnapshotPtr snapshot = m_reach.latest();
    const quint64 round = ++m_round;
    for (const NodeName &node : nodesOf(*snapshot)) {
        Transport *transport = m_reach.transport(node);
        if (!transport || !isMachineReachable(machineOf(*snapshot, node)))
            continue;
        ++m_pending;
        const MachineContext context = m_reach.context(node);
        const Command command = leaseHeldCommand(leasePath(context));
        whenDone(transport->run(wrappedForTransport(command, context, m_reach.sudo(node))), this,
                 [this, round, awaited](const Expected<CommandOutput> &output) {
                     if (round == m_round && m_pending > 0)
                         handleLeaseReply(
                             output ? std::optional(output->exitCode == 0) : std::nullopt, awaited);
                 });
    }
    if (m_pending == 0) {
        emit finished(false);
        return;
    }
    // A command's own timeout starts only when it is sent.
    QTimer::singleShot(leaseCommandTimeout, this, [this, round] {
        if (round == m_round && std::exchange(m_pending, 0) > 0)
            emit finished(false);
    });
}

void LeaseCheck::handleLeaseReply(std::optional<bool> held, Replies awaited)
{
    const bool isConclusive = held == true || (held.has_value() && awaited == Replies::First);
    m_pending = isConclusive ? 0 : m_pending - 1;
    if (m_pending == 0)
        emit finished(held == true);
}
} // namespace Watch
