// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/problem.h"
#include "core/monitor/clustersummary.h"
#include "gui/base/clusterview.h"
#include "gui/base/subject.h"
#include "gui/base/theme.h"
#include "gui/incidents/incidentreminder.h"

#include <QWidget>

class QPushButton;

namespace Gui
{
class ActionNotice;
class ActionRecord;
class VerdictCell;

// The three verdicts on one line, below the incident banner while there is one.
class HealthBanner : public QWidget
{
    Q_OBJECT
public:
    explicit HealthBanner(const Theme &theme, QWidget *parent = nullptr);
    void show(const Core::ClusterSummary &summary); // its verdicts
    // Shows the main problem, or the reminder of past incidents if there is none.
    void showProblem(const std::optional<Core::TrackedProblem> &leading,
                     const IncidentReminder &reminder);
    // Replaces a problem that is an expected effect of the action.
    void showProgress(const ActionRecord &action);
    // A job that this window is not running. If it was interrupted, only its lease is left.
    void showJob(const Core::Job &job, bool wasInterrupted);
    const ActionNotice &incident() const { return *m_notice; }
    void showOnlyVerdicts(bool only);
    // Makes a click on the Data verdict open the split-brain repair.
    void setRepairAvailable(bool offered);

signals:
    void picked(const Gui::Subject &verdict);
    void repairPlanRequested();
    void problemFixRequested(const Core::Problem &problem);
    void acknowledged(const QStringList &ids);
    void detailsRequested(const QString &id);
    void actionRequested(); // the one whose progress is shown

private:
    void updateNotice();

    std::optional<Core::TrackedProblem> m_leading;
    bool m_showsProgress = false;
    IncidentReminder m_reminder; // empty while there is a problem
    ActionNotice *m_notice;
    QPushButton *m_remedy;
    QPushButton *m_details;
    VerdictCell *m_cells[3];
    bool m_repair = false;
};
} // namespace Gui
