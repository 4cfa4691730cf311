// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/engine/clusterlock.h"
#include "core/action/run/runjob.h"

namespace Core
{
// Publishes a job beside its lease, on the nodes that take a lease.
class NodeBoard final : public JobBoard
{
public:
    NodeBoard(ClusterLock &lock, ActionShell &shell) : m_lock(lock), m_shell(shell) { }

    void publish(const Job &job) override;
    Expected<void> storeRecord(const QString &file, const Job &job) override;
    Expected<void> removeRecord(const QString &file) override;

private:
    Expected<void> runOnNodes(const Command &command);

    ClusterLock &m_lock;
    ActionShell &m_shell;
};
} // namespace Core
