// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/jobcourse.h"
#include "core/setup/setupchecks.h"

#include <QPointer>

namespace Gui
{
class ActionCenter;
class ActionRecord;

// Shows the plans that core chooses for a job of the current cluster, one after the other. Each
// waits for its own confirmation. Main thread.
class JobFollower : public QObject
{
    Q_OBJECT
public:
    JobFollower(ActionCenter &center, QObject *parent); // `center` must outlive this object

    // `checks` is null if the cluster has no setup.
    void setCluster(const QString &name, Core::SetupChecks *checks);
    // Returns true if the plan is a restoration that must begin with a stage of the setup.
    bool takeOver(const Core::ActionPlan &plan);
    void resume(const QString &jobId);
    void applyStage(const Core::Stage &stage, const Core::BmcPasswords &passwords);

signals:
    // The stage is being checked, or waits for a setting or a password.
    void stageRequested(const QString &id);

private:
    void followRunningAction();
    void onActionEnded(const ActionRecord &record);
    void begin(const Core::JobCourse &course);
    void onSurveyed();
    Core::NextPlan nextPlan(const Core::BmcPasswords &passwords = {});
    void present(const Core::Planner &planner);
    Core::SnapshotPtr snapshot() const; // null if the cluster is not open

    ActionCenter &m_center;
    QString m_cluster;
    QPointer<Core::SetupChecks> m_checks;
    std::optional<Core::JobCourse> m_course;
    QPointer<const ActionRecord> m_record; // the latest action on the cluster
    bool m_awaitsSurvey = false;
    bool m_isPresenting = false;
};
} // namespace Gui
