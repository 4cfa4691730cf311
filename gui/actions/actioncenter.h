// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/actions/actionsheet.h"
#include "gui/actions/guestoutages.h"

#include <QDialog>
#include <QMap>

#include <vector>

namespace Gui
{
class SheetHost;
class TaskList;
struct Task;

// The actions of this session. It opens the sheet for a plan, starts confirmed plans and keeps
// their records. Main thread.
class ActionCenter : public QObject
{
    Q_OBJECT
public:
    // The theme, the clock and the window must outlive this object.
    ActionCenter(const Theme &theme, const Core::Clock &clock, QWidget &window);
    ~ActionCenter() override;

    SheetHost &host() const { return *m_host; } // the window places it beside the page
    ActionSheet *sheet() const; // null if none is open
    TaskList &tasks() const { return *m_tasks; }

    // Without `actions`, plans are shown but cannot be started. Both sources must stay valid until
    // remove() is called.
    void add(const QString &cluster, ClusterSource &facts, Core::ActionSource *actions);
    void remove(const QString &cluster);
    const ClusterSource *facts(const QString &cluster) const
    {
        return m_clusters.value(cluster).facts;
    }
    int clusterCount() const { return int(m_clusters.size()); }
    // Closes a sheet of another cluster, so that it is never confirmed beside the wrong page.
    void setCurrentCluster(const QString &cluster);
    // Returns the reason why no action can be started, or an empty string.
    QString unavailabilityReason(const QString &cluster) const;
    // Returns nullopt if the cluster has no engine.
    std::optional<Core::UserRole> role(const QString &cluster) const;

    // Plans on the current snapshot and replaces the open sheet. Null if the cluster is not open.
    ActionSheet *presentPlan(const QString &cluster, const Core::Planner &planner);
    // Presents the next plan of a job, which nobody has asked for. `plan` is the planner's complete
    // plan. Returns null if another plan is waiting for its confirmation.
    ActionSheet *presentFollowUp(const QString &cluster, const Core::Planner &planner,
                                 const Core::ActionPlan &plan);
    // `redirect` returns true if it has shown another page instead of the plan.
    using Redirect = std::function<bool(const Core::ActionPlan &plan)>;
    void setRedirect(Redirect redirect) { m_redirect = std::move(redirect); }
    ActionSheet *open(const ActionRecord &record);
    // Opens the sheet of the task, or its audit log entry if it ran in an earlier session.
    void showTask(int id);
    // Shows the running or unresolved task, or the audit log if there is none.
    void showCurrentTask();
    static bool canPlanAgain(const Task &task);
    void planTask(int id);

    int running() const;
    // By cluster: the actions that the nodes report, where this window is not running one.
    QMap<QString, Core::Job> actionsOfOthers() const;
    // Whether the action still has its lease, although it was killed on this computer.
    bool wasInterrupted(const QString &cluster, const Core::Job &action) const;
    const ActionRecord *
    runningActionOn(const QString &cluster) const; // null if no action is running
    bool hasRunningAction(const QString &cluster) const
    {
        return runningActionOn(cluster) != nullptr;
    }
    // Calls `then` at once, or after the user has agreed to abandon a running action. An empty
    // cluster name means all clusters.
    void confirmLeaving(const QString &cluster, std::function<void()> then);
    QList<const ActionRecord *> records() const; // newest first

signals:
    void changed(); // an action began or ended
    void clustersChanged();
    void actionsOfOthersChanged();
    void showClusterRequested(const QString &cluster); // asks the window to show this cluster
    void auditLogRequested(qint64 entry); // 0 selects the newest entry

private:
    struct Cluster {
        ClusterSource *facts = nullptr;
        Core::ActionSource *actions = nullptr;
        std::optional<Core::Job> reported = {};
        QString ownRun = {}; // the nodes still report it for a moment after its end
    };
    struct Entry {
        std::unique_ptr<ActionRecord> record;
        Core::Planner planner;
        QList<int> runningBefore; // guest ids
        GuestOutages outages;
    };
    ActionSheet *openSheet(const QString &cluster, const Core::Planner &planner,
                           const Core::ActionPlan &plan, const ActionRecord *record = nullptr);
    QList<Core::Message> stagesDoneBefore(const QString &cluster, const Core::ActionPlan &plan,
                                          const ActionRecord *record) const;
    void start(ActionSheet &sheet, const Core::ActionPlan &shown, const Core::Approval &approval);
    void onSnapshotChanged(const QString &cluster);
    void offer(ActionSheet &sheet, const Core::ActionPlan &plan);
    void showRecoveryAdvice(const Entry &entry) const;

    const Theme &m_theme;
    const Core::Clock &m_clock;
    QWidget &m_window;
    SheetHost *m_host;
    TaskList *m_tasks;
    QMap<QString, Cluster> m_clusters;
    std::vector<Entry> m_entries;
    Core::Planner m_planner; // the planner of the open sheet
    std::optional<Core::ActionPlan> m_queried; // the last provisional plan that was queried
    QPointer<QDialog> m_question;
    Redirect m_redirect;
};
} // namespace Gui
