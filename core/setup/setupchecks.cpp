// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/setupchecks.h"

#include "core/action/engine/actionrunner.h"
#include "core/base/log.h"
#include "core/base/whendone.h"
#include "core/model/health/raised.h"
#include "core/setup/setuphistory.h"
#include "core/setup/surveyscript.h"
#include "core/stack/pve/clustertasks.h"

#include <algorithm>

namespace Core
{
SetupChecks::SetupChecks(const ClusterProfile &profile, ActionSource &source, QObject *parent)
    : QObject(parent), m_profile(profile), m_spec(setupSpecOf(profile)), m_source(source)
{
    resetStages(m_spec ? platformOf({*m_spec}) : allPlatforms().first());
    m_daily.setInterval(std::chrono::hours(24));
    m_daily.setTimerType(Qt::VeryCoarseTimer);
    connect(&m_daily, &QTimer::timeout, this, &SetupChecks::check);
}

void SetupChecks::resetStages(const Platform &platform)
{
    m_stages.clear();
    for (const Stage &stage : platform.stages) {
        if (!stage.isRepair)
            m_stages << StageStatus{.stage = &stage,
                                    .report = {.summary = Message::tr("Not checked")}};
    }
}

bool SetupChecks::appliesTo(const ClusterSnapshot &snapshot) const
{
    if (m_spec && m_spec->isTraining() && isProxmoxVe4OrLater(snapshot))
        return false;
    return isSetupSupported(snapshot);
}

void SetupChecks::check()
{
    if (!m_spec)
        return;
    m_daily.start();
    const quint64 run = ++m_run;
    const auto state = std::make_shared<SetupState>(SetupState{*m_spec});
    m_pending = m_spec->machines().size() + 1;
    readWatcher([this, run, state] {
        state->watcher = m_watcher;
        if (run == m_run && --m_pending == 0)
            finish(*state);
    });
    for (const NodeName &machine : m_spec->machines()) {
        whenDone(m_source.answer({machine, surveyCommand(*m_spec, machine), {}}), this,
                 [this, run, state, machine](const Expected<CommandOutput> &output) {
                     if (run != m_run)
                         return;
                     state->add(machine, output, QDateTime::currentDateTimeUtc());
                     if (--m_pending == 0)
                         finish(*state);
                 });
    }
    emit started();
}

void SetupChecks::checkWatcher()
{
    readWatcher([] {});
}

void SetupChecks::readWatcher(const std::function<void()> &onFinished)
{
    if (m_profile.watcher.isEmpty() || (m_spec && m_spec->isTraining()))
        return onFinished();
    whenDone(m_source.answer({NodeName(m_profile.watcher), watcherSurveyCommand(), {}}), this,
             [this, onFinished](const Expected<CommandOutput> &output) {
                 m_watcher = output.and_then(parseWatcherState);
                 emit watcherRead();
                 onFinished();
             });
}

// A name in the profile does not prove that the watcher was ever set up.
Message SetupChecks::notWatchedReason() const
{
    if (!m_spec || m_spec->isTraining())
        return {};
    if (m_profile.watcher.isEmpty())
        return Message::tr("No watcher is known for this cluster");
    if (!m_watcher || !m_profile.watcherData.isEmpty()) // not read yet, or managed by hand
        return {};
    if (!*m_watcher)
        return Message::tr("The watcher on %1 cannot be read", {m_profile.watcher});
    if ((*m_watcher)->watches(m_profile.name))
        return {};
    return Message::tr("%1 does not watch this cluster", {m_profile.watcher});
}

Problems SetupChecks::problems() const
{
    Problems problems;
    if (const Message title = notWatchedReason(); !title.isEmpty())
        problems << Problem{
            .kind = ProblemKind::NoWatcher,
            .title = title,
            .consequence
            = Message::tr("Without a watcher, nobody is alerted while this window is closed")};
    return raiseProblems(problems) + storedSetupProblems(m_profile);
}

Message SetupChecks::stagesDoneText() const
{
    if (!m_state)
        return {};
    const auto stateOf = [](const StageStatus &status) { return status.report.state; };
    const qint64 done = std::ranges::count(m_stages, StageState::Done, stateOf);
    const qint64 skipped = std::ranges::count(m_stages, StageState::Skipped, stateOf);
    return Message::tr("Setup: %1 of %2 stages done", {done, qint64(m_stages.size()) - skipped});
}

Message SetupChecks::progress() const
{
    if (!m_state)
        return {};
    for (const NodeName &node : m_state->spec.nodeNames()) {
        if (!m_state->surveys.contains(node) || m_state->isConfigured(node))
            return {};
    }
    return stagesDoneText();
}

void SetupChecks::finish(const SetupState &state)
{
    m_state = state;
    resetStages(platformOf(state));
    m_checkedAt = QDateTime::currentDateTimeUtc();
    SetupHistory history(setupHistoryPath(m_profile.name), m_profile);
    for (StageStatus &status : m_stages) {
        const QString id = QString::fromLatin1(status.stage->id);
        status.report = checkStage(*status.stage, state);
        if (const Expected<void> saved = history.record(*status.stage, status.report, m_checkedAt);
            !saved)
            qCWarning(lcStore) << logText(saved.error().what) << saved.error().detail;
        status.failingSince = history.failingSince(id);
    }
    m_repairs.clear();
    for (const Stage &stage : platformOf(state).stages) {
        if (stage.isRepair)
            m_repairs << StageStatus{.stage = &stage, .report = checkStage(stage, state)};
    }
    emit finished();
}
} // namespace Core
