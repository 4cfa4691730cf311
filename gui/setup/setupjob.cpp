// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/setup/setupjob.h"

#include "core/action/engine/planqueries.h"
#include "core/setup/setupjob.h"
#include "gui/actions/actioncenter.h"

namespace Gui
{
namespace
{
const Core::Stage *stageAfter(const ActionRecord &record, const Core::SetupChecks &checks)
{
    const std::optional<Core::SetupState> &state = checks.state();
    return state ? Core::nextStageOfJob(record.plan(), Core::platformOf(*state)) : nullptr;
}
} // namespace

SetupJob::SetupJob(ActionCenter &center, QObject *parent) : QObject(parent), m_center(center)
{
    connect(&center, &ActionCenter::changed, this, &SetupJob::followRunningAction);
}

void SetupJob::setCluster(Core::SetupChecks *checks, const Core::SnapshotPtr &snapshot)
{
    m_snapshot = snapshot;
    if (checks == m_checks)
        return;
    if (m_checks)
        disconnect(m_checks, nullptr, this, nullptr);
    m_checks = checks;
    m_record = nullptr;
    if (checks)
        connect(checks, &Core::SetupChecks::finished, this, &SetupJob::planNextPart);
    setState(State::Idle);
    followRunningAction();
}

QString SetupJob::status() const
{
    switch (m_state) {
    case State::Idle:
        break;
    case State::Running:
        return tr("The next confirmed plan starts after this one.");
    case State::Surveying:
        return tr("Checking the machines before the next confirmed plan…");
    case State::Stopped:
        return tr("Stopped before the remaining plans. Apply the stage again to continue.");
    case State::Unannounced:
        return tr("Stopped: the next plan differs from what you confirmed. Review it to continue.");
    }
    return {};
}

void SetupJob::setState(State state)
{
    m_state = state;
    ++m_stateSerial;
    emit changed();
}

void SetupJob::followRunningAction()
{
    const ActionRecord *record
        = m_checks ? m_center.runningActionOn(m_checks->profile().name) : nullptr;
    if (!record || record == m_record)
        return;
    m_record = record;
    if (!stageAfter(*record, *m_checks))
        return setState(m_state == State::Surveying ? State::Stopped : State::Idle);
    setState(State::Running);
    connect(
        record, &ActionRecord::ended, this,
        [this, turn = m_stateSerial] {
            if (turn == m_stateSerial)
                onActionFinished();
        },
        Qt::QueuedConnection);
}

void SetupJob::onActionFinished()
{
    if (!m_checks || !m_record)
        return setState(State::Idle);
    const std::optional<Core::Outcome> &outcome = m_record->outcome();
    if (!outcome || outcome->kind != Core::OutcomeKind::Done || m_record->wasCancelRequested())
        return setState(State::Stopped);
    setState(State::Surveying);
    if (!m_checks->isChecking()) // the end of an action usually starts a check
        m_checks->check();
}

void SetupJob::planNextPart()
{
    if (m_state != State::Surveying || !m_checks || !m_record)
        return;
    const Core::Stage *stage = stageAfter(*m_record, *m_checks);
    const std::optional<Core::SetupState> &state = m_checks->state();
    if (!stage || !state || !m_snapshot)
        return setState(State::Stopped);
    Core::completePlan(m_checks->source(), Core::planJob(*stage, {*state, *m_snapshot}), this,
                       [this, stage, turn = m_stateSerial](const Core::ActionPlan &plan) {
                           if (turn == m_stateSerial)
                               startPart(*stage, plan);
                       });
}

// The plan is started like any other, so the engine checks it again and logs it.
void SetupJob::startPart(const Core::Stage &stage, const Core::ActionPlan &plan)
{
    if (!m_checks || !m_record || (m_center.sheet() && m_center.sheet()->isAwaitingConfirmation()))
        return setState(State::Stopped);
    const bool isCovered = Core::jobCovers(m_record->plan(), stage, plan);
    setState(isCovered ? State::Idle : State::Unannounced);
    ActionSheet *sheet = m_center.presentFollowUp(m_checks->profile().name,
                                                  Core::jobPlanner(stage, *m_checks->spec()), plan);
    if (sheet && isCovered)
        sheet->confirm();
}
} // namespace Gui
