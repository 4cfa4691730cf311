// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/engine/actionshell.h"
#include "core/action/engine/leasescript.h"
#include "core/action/engine/leasestate.h"
#include "core/base/clock.h"

#include <QFuture>
#include <QLockFile>

#include <chrono>
#include <memory>
#include <mutex>
#include <optional>
#include <stop_token>

namespace Core
{
// Allows one disruptive action per cluster at a time. Programs on one workstation use a lock file,
// which the system releases when its holder dies. Workstations use a lease on every reachable node:
// a file under /var/lock/binome, written under flock(1), with the owner and the expiry by the
// node's monotonic clock (/proc/uptime). The lease is renewed during the action and removed at its
// end. Anyone may take over an expired lease. The workstation that took it may do so at once,
// because its lock file proves that its last action has ended.
class ClusterLock
{
public:
    struct Setup {
        QString file; // local lock file; empty if none is used
        QMap<NodeName, QString> leases; // path of the lease file on each node
        QString owner; // "user@host", shown to other consoles
        std::shared_ptr<const Clock> clock = std::make_shared<SystemClock>();
        bool needsFile = true; // if false, the leases suffice when the file cannot be locked
    };
    explicit ClusterLock(Setup setup);

    // Call on the action's thread. Fails with Refused, naming the owner, if another action is
    // running; release() is still required. An unreachable node is skipped and noted.
    Expected<void> acquire(ActionShell &shell);
    // Call on the action's thread. Releases all nodes in parallel and blocks for at most
    // leaseReleaseTimeout, so that a node that was just powered off does not delay the outcome. The
    // future finishes when no release command is pending.
    QFuture<bool> release(QObject &main, ActionReach &reach, const std::stop_token &stop);
    static constexpr std::chrono::milliseconds leaseReleaseTimeout{500};
    QList<NodeName> nodes() const { return m_setup.leases.keys(); }
    const QString &owner() const { return m_setup.owner; }
    const QString &run() const { return m_run; } // the end of the lease's key
    void setJob(const QByteArray &job); // sent with each later request; any thread
    const QList<Finding> &notes() const { return m_notes; }

    // The next two functions block the action's or a step's thread, and fail if the action must not
    // continue: Refused if the lease is lost, Unreachable if this console was suspended and no node
    // confirms the lease. An unreachable or rebooted node is not a failure by itself. This function
    // always queries the nodes, and after a suspend waits for the connections to come back.
    Expected<void> confirmBeforeStep(QObject &main, ActionReach &reach,
                                     const std::stop_token &stop);
    // Queries the nodes only if the lease may have expired.
    Expected<void> confirmBeforeCommand(QObject &main, ActionReach &reach,
                                        const std::stop_token &stop);
    std::optional<Error> leaseLostError() const { return m_state->leaseLostError(); }

    // Call in the main thread, at intervals of leaseRefreshInterval.
    void refresh(ActionReach &reach);
    static constexpr std::chrono::seconds leaseRefreshInterval{15};

private:
    LeaseHolder holder() const;
    Expected<void> lockFile();
    Expected<void> lease(ActionShell &shell, const NodeName &node, const QString &path);
    QMap<NodeName, Command> renewalCommands(const LeaseState::Renewal &renewal) const;
    Expected<void> renewAndWait(QObject &main, ActionReach &reach, const std::stop_token &stop);

    const Setup m_setup;
    const QString m_run;
    QString m_key; // constant once a lease has been requested
    mutable std::mutex m_jobMutex;
    QByteArray m_job;
    // Shared with reply handlers that may outlive this object.
    const std::shared_ptr<LeaseState> m_state;
    std::unique_ptr<QLockFile> m_file;
    bool m_acquired = false;
    QList<Finding> m_notes;
};

QString leasePath(const MachineContext &context);
// Returns the path of the cluster's lock file in `folder`.
QString lockFileOf(const QString &folder, const QString &cluster);
} // namespace Core
