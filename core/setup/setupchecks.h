// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/problem.h"
#include "core/setup/stages.h"

#include <QObject>
#include <QTimer>

namespace Core
{
class ActionSource;

struct StageStatus {
    const Stage *stage = nullptr;
    StageReport report;
    std::optional<QDateTime> failingSince; // set if the stage passed earlier and no longer does
};

// Runs the checks of every stage on request, then once a day. Main thread; nothing blocks.
class SetupChecks : public QObject
{
    Q_OBJECT
public:
    // `source` outlives this object.
    SetupChecks(const ClusterProfile &profile, ActionSource &source, QObject *parent = nullptr);

    const ClusterProfile &profile() const { return m_profile; }
    ActionSource &source() const { return m_source; }
    // If this holds an error, no checks can run.
    const Expected<SetupSpec> &spec() const { return m_spec; }
    // False until a node has been read, and on a training cluster that does not simulate setup.
    bool appliesTo(const ClusterSnapshot &snapshot) const;
    // Surveys all machines in parallel. The result of a check that is still running is dropped.
    void check();
    void checkWatcher(); // checks only the watcher, which is much cheaper
    const std::optional<Expected<WatcherState>> &watcher() const { return m_watcher; }
    bool isChecking() const { return m_pending > 0; }
    const QList<StageStatus> &stages() const { return m_stages; } // Unknown before the first result
    const QList<StageStatus> &repairs() const { return m_repairs; } // empty before the first result
    const std::optional<SetupState> &state() const { return m_state; }
    const QDateTime &checkedAt() const { return m_checkedAt; }
    // "Setup: 2 of 5 stages done", without the skipped stages. Empty before the first result.
    Message stagesDoneText() const;
    Message
    progress() const; // stagesDoneText() while the cluster does not exist yet; otherwise empty
    Problems problems() const; // stages that no longer pass, and a missing watcher

signals:
    void started();
    void finished();
    void watcherRead();

private:
    // Returns an empty message if the cluster is watched, or if the advice does not apply.
    Message notWatchedReason() const;
    void readWatcher(const std::function<void()> &onFinished);
    void resetStages(const Platform &platform);
    void finish(const SetupState &state);

    const ClusterProfile m_profile;
    const Expected<SetupSpec> m_spec;
    ActionSource &m_source;
    QList<StageStatus> m_stages;
    QList<StageStatus> m_repairs;
    std::optional<SetupState> m_state;
    std::optional<Expected<WatcherState>> m_watcher;
    QDateTime m_checkedAt;
    QTimer m_daily;
    quint64 m_run = 0;
    qsizetype m_pending = 0;
};
} // namespace Core
