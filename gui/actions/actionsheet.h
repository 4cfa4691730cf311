// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/actions/actionoffers.h"
#include "gui/actions/actionrecord.h"
#include "gui/base/clustersource.h"
#include "gui/base/theme.h"

#include <QFrame>
#include <QPointer>
#include <QTimer>

class QLabel;
class QLineEdit;
class QPushButton;

namespace Gui
{
class ActionNotice;
class ActionOutput;
class ApprovalFields;
class PlanView;
class RunButtons;

// The effects of an action, which keep changing after the action has ended.
struct ActionAftermath {
    QStringList outages; // one sentence per outage
    QStringList stopped; // guests that ran before the action and are stopped now
    std::optional<ActionOffer> next; // restarts a stopped guest, or continues a repair
};

// A card beside the page that shows one action from its plan to its outcome. Closing it does not
// stop the action. It has no access to the engine and reports a confirmation by a signal.
class ActionSheet : public QFrame
{
    Q_OBJECT
public:
    enum class State : quint8 {
        Simulating, // the plan is provisional
        Planned,
        Outdated, // the cluster has changed, and the user has not seen the new plan
        Running,
        Ended,
        Closed,
    };
    static constexpr int preferredWidth = 415;

    // `facts` provides the evidence and the impact, and may be null.
    ActionSheet(const Theme &theme, QString cluster, const Core::ActionPlan &plan,
                ClusterSource *facts, QWidget *parent = nullptr);
    ~ActionSheet() override;

    // Sets the reason why no action can be started, as in a recording. An empty text clears it.
    void setUnavailabilityReason(const QString &sentence);
    // Passes the plan for the current snapshot. The sheet cannot be confirmed while that plan
    // differs from the displayed one.
    void offer(const Core::ActionPlan &now);
    // Replaces a provisional plan, which cannot be confirmed, by the complete one.
    void complete(const Core::ActionPlan &plan);
    // Shows the progress and the outcome of the record, which may be destroyed first.
    void follow(ActionRecord &record);
    void setAftermath(const ActionAftermath &aftermath);
    // Focuses the first required field, or else the default button.
    void takeFocus();
    // The stages that earlier plans of the same job have done.
    void setEarlierStages(const QList<Core::Message> &titles);
    QList<Core::Message> earlierStages() const; // without those that this plan repeats
    // Lists the steps of this stage of a running job, until the next stage begins.
    void showStage(int stage);
    // Whether the sheet is part of the job page. A blocked plan has no stages to show.
    bool showsJob() const;

    State state() const { return m_state; }
    const QString &cluster() const { return m_cluster; }
    const Core::ActionPlan &plan() const { return m_plan; }
    const ActionRecord *record() const { return m_record; }
    bool isAwaitingConfirmation() const; // open and not confirmed yet
    QString disabledReason() const; // why it cannot be confirmed now; empty if it can
    QSize sizeHint() const override { return {preferredWidth, 620}; }

public slots:
    void confirm(); // highlights a missing field instead, if there is one

signals:
    void confirmed(const Core::ActionPlan &shown, const Core::Approval &approval);
    // Requests a new plan for the same action, based on the current snapshot.
    void newPlanRequested();
    void nextActionRequested(const Core::Planner &planner); // see ActionAftermath::next
    void refreshed();
    void closed();

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void closeEvent(QCloseEvent *event) override;

private:
    void build();
    QLayout *buildButtons();
    void presentPlan(const Core::ActionPlan &plan, std::optional<Core::ActionPlan> before = {});
    State stateOfPlan() const;
    void planAgain();
    void onActionEnded();
    // Rebuilds the widgets that depend on the plan, the language or the theme.
    void refill();
    void refresh();
    void refreshStage();
    void refreshConfirmation();
    void refreshOutcome();
    // Returns true if the plan can be confirmed once the required fields are filled in.
    bool isPlanConfirmable() const;
    bool containsFocus() const;
    QLineEdit *firstMissingField() const;
    void highlightField(QLineEdit *field);

    const Theme &m_theme;
    const QString m_cluster;
    QPointer<ClusterSource> m_facts;
    State m_state = State::Planned;
    Core::ActionPlan m_plan;
    std::optional<Core::ActionPlan> m_before; // the plan that m_plan replaced
    std::optional<Core::ActionPlan> m_newer; // set in State::Outdated
    bool m_changedAfterConfirming = false;
    QString m_unavailabilityReason;
    QPointer<ActionRecord> m_record;
    ActionAftermath m_aftermath;
    QList<Core::Message> m_earlierStages;
    int m_runningStage = -1;
    int m_shownStage = -1;
    QTimer m_second;

    QLabel *m_title = nullptr;
    QLabel *m_clusterLabel = nullptr;
    QLabel *m_summary = nullptr;
    ActionNotice *m_notice = nullptr;
    PlanView *m_planView = nullptr;
    ActionOutput *m_output = nullptr;
    QLabel *m_why = nullptr;
    ApprovalFields *m_fields = nullptr;
    QLayout *m_buttons = nullptr;
    RunButtons *m_runButtons = nullptr;
    QPushButton *m_next = nullptr;
    QPushButton *m_again = nullptr;
    QPushButton *m_close = nullptr;
    QPushButton *m_confirm = nullptr;
};
} // namespace Gui
