// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/actions/actionoffers.h"
#include "gui/actions/actionrecord.h"
#include "gui/base/clustersource.h"
#include "gui/base/theme.h"

#include <QDialog>
#include <QPointer>
#include <QTimer>

class QLabel;
class QLineEdit;
class QPlainTextEdit;
class QPushButton;

namespace Gui
{
class ActionNotice;
class ApprovalFields;
class PlanView;
class RunButtons;

// One action from its plan to its end: shown, confirmed, followed. Not modal, and closing it does
// not end what runs. Knows no engine: what a person confirms leaves by a signal.
class ActionDialog : public QDialog
{
    Q_OBJECT
public:
    // facts: where evidence is quoted from; may be null.
    ActionDialog(const Theme &theme, const Core::ActionPlan &plan, ClusterSource *facts,
                 QWidget *parent = nullptr);
    ~ActionDialog() override;

    // No action at all may be started here, for instance in a recording; empty: it may.
    void setWhyNever(const QString &sentence);
    // The picture has moved and the plan would be another one now: said, and nothing can be
    // confirmed until it was looked at. The plan that is shown takes that back.
    void offer(const Core::ActionPlan &now);
    // Replaces a provisional plan, which cannot be confirmed, by the complete one.
    void complete(const Core::ActionPlan &plan) { ask(plan); }
    // It ended otherwise than wished: guests that ran when it began and stand still now, by name,
    // and what starts the first of them.
    void showStopped(const QStringList &guests, const std::optional<ActionOffer> &start);
    // From now on what this run tells; one that has ended is shown as it ended. It may go first.
    void follow(ActionRecord &record);

    const Core::ActionPlan &plan() const { return m_plan; }
    const ActionRecord *record() const { return m_record; }
    bool asking() const { return !m_following; }
    QString whyNot() const; // why it cannot be confirmed now; empty: it can

public slots:
    void confirm(); // while whyNot() says something, that is pointed out instead

signals:
    void confirmed(const Core::ActionPlan &shown, const Core::Approval &approval);
    void planWanted(); // again, on what is true now
    void startWanted(const Core::Planner &planner); // of a guest that it left stopped

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    bool mayRun() const; // nothing but what is typed stands between the person and the action
    bool isHarmless() const; // one click: nothing can be lost
    QLineEdit *missing() const; // the field that keeps it from being confirmed; null: none does
    void focusFirst();
    void goOn();
    void pointOut(QLineEdit *field); // null: nothing any more
    void ask(const Core::ActionPlan &plan, std::optional<Core::ActionPlan> before = {});
    void refill(); // everything that depends on plan, language and theme
    void retranslate();
    void update();
    void updateAsking();
    void updateRunning(const QString &ofButtons);
    void updateEnded();
    void planAgain();
    void takeEnd();
    void append(const OutputLine &line);
    void build();
    QLayout *buildButtons();

    const Theme &m_theme;
    QPointer<ClusterSource> m_facts;
    Core::ActionPlan m_plan;
    std::optional<Core::ActionPlan> m_before; // that it took the place of
    std::optional<Core::ActionPlan> m_newer;
    QString m_whyNever;
    QPointer<ActionRecord> m_record;
    QStringList m_stopped;
    std::optional<ActionOffer> m_startOffer;
    bool m_following = false;
    bool m_changedInBetween = false;
    int m_outputStep = -1; // of the last line shown
    QTimer m_second;

    QLabel *m_title = nullptr;
    QLabel *m_summary = nullptr;
    ActionNotice *m_notice = nullptr;
    PlanView *m_planView = nullptr;
    QLabel *m_outputLabel = nullptr;
    QPlainTextEdit *m_output = nullptr;
    ApprovalFields *m_fields = nullptr;
    QLabel *m_why = nullptr;
    QPushButton *m_start = nullptr;
    QPushButton *m_again = nullptr;
    RunButtons *m_runButtons = nullptr;
    QPushButton *m_close = nullptr;
    QPushButton *m_confirm = nullptr;
};
} // namespace Gui
