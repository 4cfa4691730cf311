// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/setupchecks.h"

#include <QPointer>

namespace Gui
{
class ActionCenter;
class ActionRecord;

// Starts the plans that a confirmed setup plan has announced, one after the other. The job stops
// unless the previous plan was done and verified and the next one is as announced. It also stops
// if the user turns to another action or another cluster. Nothing is retried. Main thread.
class SetupJob : public QObject
{
    Q_OBJECT
public:
    SetupJob(ActionCenter &center, QObject *parent); // `center` must outlive this object

    // `checks` is null if the current cluster has no setup.
    void setCluster(Core::SetupChecks *checks, const Core::SnapshotPtr &snapshot);
    QString status() const; // empty unless a job is running or was stopped

signals:
    void changed();

private:
    enum class State : quint8 { Idle, Running, Surveying, Stopped, Unannounced };
    void setState(State state);
    void followRunningAction();
    void onActionFinished();
    void planNextPart();
    void startPart(const Core::Stage &stage, const Core::ActionPlan &plan);

    ActionCenter &m_center;
    QPointer<Core::SetupChecks> m_checks;
    Core::SnapshotPtr m_snapshot;
    QPointer<const ActionRecord> m_record; // the latest action on the cluster
    State m_state = State::Idle;
    quint64 m_stateSerial = 0; // changes with the state, so that late results are dropped
};
} // namespace Gui
