// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/app/opensessions.h"

#include "core/action/engine/actionrunner.h"
#include "core/config/profilefile.h"
#include "core/incidents/acceptances.h"
#include "core/session/profileparts.h"
#include "gui/actions/journalpanel.h"
#include "gui/actions/tasklist.h"
#include "gui/app/answers.h"
#include "gui/failover/failoverpage.h"
#include "gui/incidents/incidentspage.h"
#include "gui/problems/problemspage.h"
#include "gui/setup/setuppage.h"
#include "gui/topology/topologypanel.h"
#include "gui/window/allclusterspage.h"
#include "gui/window/mainwindow.h"

namespace Gui
{
using Core::SettingKey;

OpenSessions::OpenSessions(const Options &options, Core::Settings &settings, MainWindow &window,
                           const ProgramLock &lock, const Notices &notices,
                           Core::SharedSecrets secrets)
    : m_options(options), m_settings(settings), m_window(window), m_lock(lock), m_notices(notices),
      m_secrets(std::move(secrets))
{
    m_assessments.setMaxThreadCount(2); // for all clusters, because each thread keeps its own heap
    connect(&m_window, &MainWindow::recordingRequested, this, &OpenSessions::openRecording);
    connect(&m_window.page().incidents(), &IncidentsPage::replayRequested, this,
            &OpenSessions::openReplay);
    connect(&m_window, &MainWindow::closeClusterRequested, this, &OpenSessions::close);
    connect(&m_window, &MainWindow::roleChosen, this, &OpenSessions::chooseRole);
    connect(&m_window.topology().whatIf(), &WhatIf::partConnectionsEdited, this,
            &OpenSessions::storeSharedParts);
    connect(&m_window.failover(), &FailoverPage::riskDecisionRequested, this,
            [this](const QString &risk) {
                if (!m_lock.rejectIfLocked(m_notices))
                    m_window.page().problems().acceptOrReopen(Core::problemIdOfRisk(risk));
            });
    connect(&m_lock, &ProgramLock::lockedChanged, this, &OpenSessions::enforceLock);
    m_window.actions().on(ActionId::Refresh, *this, [this] {
        if (const auto open = m_open.find(m_window.currentCluster()); open != m_open.end())
            open->second.session->refresh();
    });
    connect(&m_window, &MainWindow::reconnectRequested, this,
            [this](const QString &name, const Core::NodeName &machine) {
                if (const auto open = m_open.find(name); open != m_open.end())
                    open->second.session->reconnect(machine);
            });
    connect(&m_window, &MainWindow::currentClusterChanged, this, [this](const QString &name) {
        const auto it = m_open.find(name);
        m_window.journal().setJournal(it == m_open.end() ? nullptr
                                                         : &it->second.session->journal());
        showWaitingPrompts(name);
    });
}

OpenSessions::~OpenSessions()
{
    while (!m_open.empty())
        close(m_open.begin()->first);
    while (!m_recordings.empty())
        close(m_recordings.begin()->first);
}

void OpenSessions::open(const Core::ClusterProfile &profile, const QString &file)
{
    if (m_open.contains(profile.name))
        return m_window.setCurrentCluster(profile.name);
    openInBackground(profile, file);
    m_window.setCurrentCluster(profile.name);
    restoreWindow(profile.name);
}

void OpenSessions::openInBackground(const Core::ClusterProfile &profile, const QString &file)
{
    if (m_open.contains(profile.name))
        return;
    OpenSession &open = m_open[profile.name];
    open.file = file;
    open.session = std::make_unique<Core::Session>(profile, m_secrets);
    open.session->monitor().assessOn(m_assessments);
    open.source
        = std::make_unique<StoreSource>(open.session->store(), open.session->monitor(), m_clock);
    open.source->setFirstPollDone([session = open.session.get()] {
        return session->settled() && session->wereFencePathsTested();
    });
    const auto inform = [this](const Core::Error &error) { m_notices.showNotice(error); };
    connect(open.session.get(), &Core::Session::recordingWriteFailed, this, inform);
    connect(open.session.get(), &Core::Session::historyFailed, this, inform);
    TaskList &tasks = m_window.actionCenter().tasks();
    tasks.setAuditLog(profile.name, open.session->journal());
    for (const auto found :
         {&Core::ActionRunner::unfinishedFound, &Core::ActionRunner::unfinishedChecked})
        connect(&open.session->actions(), found, &tasks, &TaskList::addInterrupted);
    open.session->record();
    open.session->startHistoryStorage();
    open.source->setForecasts(&open.session->forecasts());
    open.source->setHistory(open.session->history());
    open.source->setConfReader(open.session->confReader());
    open.source->setMachineTools(&open.session->machineTools());
    connectPrompts(open, profile.name);
    enforceLock();
    m_window.addBackgroundCluster(profile.name, *open.source, &open.session->actions());
    addSetup(open);
    open.session->actions().concludeUnfinished();
    open.session->testFencePathsWhenSettled(); // the Failover verdict requires these tests
    open.session->open();
}

// A running action may need the answer, so its prompts never wait.
void OpenSessions::connectPrompts(OpenSession &open, const QString &name)
{
    const auto remember
        = [this, name](const Core::SecretQuestion &question, const QString &secret) {
              if (question.kind == Core::SecretKind::BmcPassword)
                  m_window.page().setup().rememberBmcPassword(name, question.machine, secret);
          };
    const auto present = [this, &open, name](QDialog *prompt) {
        addClusterHeading(*prompt, name);
        connect(open.session.get(), &QObject::destroyed, prompt, &QObject::deleteLater);
        if (name == m_window.currentCluster() || m_window.actionCenter().hasRunningAction(name))
            return m_prompts.present(prompt);
        open.waitingPrompts << prompt;
        m_window.allClusters().setAwaitsLogin(name, true);
    };
    connectLoginPrompts(*open.session, m_window, present, remember);
}

void OpenSessions::showWaitingPrompts(const QString &name)
{
    const auto open = m_open.find(name);
    if (open == m_open.end())
        return;
    m_window.allClusters().setAwaitsLogin(name, false);
    for (const QPointer<QDialog> &prompt : std::exchange(open->second.waitingPrompts, {})) {
        if (prompt)
            m_prompts.present(prompt);
    }
}

void OpenSessions::addSetup(OpenSession &open)
{
    Core::Session *session = open.session.get();
    open.setup = std::make_unique<Core::SetupChecks>(session->profile(), session->actions());
    Core::SetupChecks *checks = open.setup.get();
    m_window.setSetupChecks(session->profile().name, *checks);
    const auto checkFirst = [session, checks] {
        if (!checks->state() && !checks->isChecking() && session->settled()
            && checks->appliesTo(*session->store().current()))
            checks->check();
    };
    connect(&session->store(), &Core::SnapshotStore::published, checks, checkFirst);
    connect(&m_window.page(), &ClusterPage::agesRefreshed, checks, checkFirst);
    if (const Core::Transport *watcher = session->connectWatcher())
        connect(watcher, &Core::Transport::stateChanged, checks,
                [checks](Core::TransportState state) {
                    if (state == Core::TransportState::Ready
                        && (checks->state() || checks->isChecking()))
                        checks->check();
                });
    connect(&session->actions(), &Core::ActionRunner::began, checks,
            [this, session, checks](const Core::ActionRunPtr &run) {
                // The migration and drill stages run ordinary actions.
                if (run->plan().verb && m_window.currentPanel() != u"setup")
                    return;
                connect(run.get(), &Core::ActionRun::finished, checks, [session, checks] {
                    session->refresh(); // a stage may have installed software to monitor
                    checks->check();
                });
            });
}

void OpenSessions::close(const QString &name)
{
    // `name` may refer to the erased key. NOLINTNEXTLINE(performance-unnecessary-copy-*)
    const QString closed = name;
    const auto replay = m_recordings.find(closed);
    if (replay != m_recordings.end() && m_open.contains(replay->second->cluster()))
        m_window.setCurrentCluster(replay->second->cluster());
    m_window.removeCluster(closed);
    m_window.allClusters().setAwaitsLogin(closed, false);
    m_open.erase(closed);
    m_recordings.erase(closed);
}

QString OpenSessions::fileOf(const QString &name) const
{
    const auto open = m_open.find(name);
    return open == m_open.end() ? QString() : open->second.file;
}

bool OpenSessions::settled() const
{
    return m_open.size() + m_recordings.size() > 0
        && std::all_of(m_open.cbegin(), m_open.cend(),
                       [](const auto &open) {
                           Core::Session &session = *open.second.session;
                           return session.settled()
                               && session.monitor().view().snapshot == session.store().current();
                       })
        && std::all_of(m_recordings.cbegin(), m_recordings.cend(), [](const auto &open) {
               const ReplayState state = open.second->state();
               return state.graphsReady && state.eventsReady;
           });
}

// ---- window state, saved per cluster

void OpenSessions::saveWindowState() const
{
    const QString cluster = m_window.currentCluster();
    if (!m_options.tour.isEmpty() || cluster.isEmpty()) // the state is saved per cluster
        return;
    const WindowState state = m_window.state();
    m_settings.set<SettingKey::WindowGeometry>(state.geometry, cluster);
    m_settings.set<SettingKey::WindowState>(serializeWindowState(state), cluster);
    if (m_open.contains(cluster) && !m_options.demo)
        m_settings.set<SettingKey::LastCluster>(cluster);
}

void OpenSessions::saveOpenClusters() const
{
    if (m_options.needsOwnWindow())
        return;
    for (const QString &name : m_window.allClusters().savedClusters().keys()) {
        WindowState state = parseWindowState(m_settings.value<SettingKey::WindowState>(name));
        if (std::exchange(state.wasOpen, m_open.contains(name)) != m_open.contains(name))
            m_settings.set<SettingKey::WindowState>(serializeWindowState(state), name);
    }
}

bool OpenSessions::wasOpen(const QString &name) const
{
    return parseWindowState(m_settings.value<SettingKey::WindowState>(name)).wasOpen;
}

void OpenSessions::restoreWindow(const QString &cluster)
{
    WindowState state = parseWindowState(m_settings.value<SettingKey::WindowState>(cluster));
    state.geometry = m_settings.value<SettingKey::WindowGeometry>(cluster);
    state.cluster = cluster;
    if (!state.geometry.isEmpty())
        m_window.restore(state);
}

// ---- recordings

void OpenSessions::openRecording(const QString &file)
{
    openReplay({file}, {});
}

// One replay is read at a time; the last request wins.
void OpenSessions::openReplay(const QStringList &files, const QDateTime &moment)
{
    m_openingRecording = std::make_unique<OpenRecording>(files, moment);
    OpenRecording *recording = m_openingRecording.get();
    connect(recording, &OpenRecording::graphsFailed, this,
            [this](const Core::Error &error) { m_notices.showNotice(error); });
    connect(recording, &OpenRecording::opened, this, [this, recording, moment] {
        showRecording(recording);
        if (moment.isValid())
            m_window.showPanel(PageStack::overviewId);
    });
    connect(recording, &OpenRecording::failed, this,
            [this, file = recording->file()](const Core::Error &error) {
                m_notices.showNotice(
                    tr("%1 cannot be opened: %2").arg(file, Core::rendered(error.what)),
                    error.detail);
                m_openingRecording.release()->deleteLater(); // it is the sender of this signal
                emit recordingFailed();
            });
    recording->open();
}

void OpenSessions::showRecording(OpenRecording *recording)
{
    const QString name = recording->name();
    if (m_recordings.contains(name))
        close(name);
    m_recordings[name] = std::move(m_openingRecording);
    m_window.addCluster(name, *recording->source());
}

void OpenSessions::seekRecordingsToEnd()
{
    for (const auto &[name, recording] : m_recordings)
        recording->seek(recording->state().duration);
}

// ---- roles and the lock

// The role is saved in the profile, so that the next start and binomectl use it too.
void OpenSessions::chooseRole(const QString &cluster, Core::UserRole role)
{
    const auto open = m_open.find(cluster);
    if (open == m_open.end() || m_lock.rejectIfLocked(m_notices))
        return;
    const Core::UserRole chosen = open->second.session->setRole(role).role;
    changeProfile(open->second, [chosen](Core::ClusterProfile &kept) { kept.role = chosen; });
}

// Reloads the file first, to keep edits that only take effect when the cluster is next opened.
void OpenSessions::changeProfile(const OpenSession &open,
                                 const std::function<void(Core::ClusterProfile &)> &change)
{
    const auto kept = Core::loadProfile(open.file);
    Core::ClusterProfile profile = kept ? kept->profile : open.session->profile();
    change(profile);
    if (const auto saved = Core::saveProfile(profile, open.file); !saved)
        m_notices.showNotice(saved.error());
}

void OpenSessions::storeSharedParts(const QMap<Core::NodeName, Core::PartConnections> &partsByNode)
{
    const auto open = m_open.find(m_window.currentCluster());
    if (open == m_open.end() || m_lock.rejectIfLocked(m_notices))
        return;
    QList<Core::Patch> patches;
    for (auto on = partsByNode.cbegin(); on != partsByNode.cend(); ++on)
        patches << Core::Patch{on.key(), Core::Workstation(), {*on}};
    open->second.session->store().apply(patches);
    changeProfile(open->second, [&partsByNode](Core::ClusterProfile &kept) {
        Core::setParts(kept, partsByNode);
    });
}

// Does not change the roles stored in the profiles.
void OpenSessions::enforceLock()
{
    for (auto &[name, open] : m_open) {
        Core::ActionRunner &actions = open.session->actions();
        if (m_lock.isLocked() && !open.unlockedRole)
            open.unlockedRole = actions.role();
        if (m_lock.isLocked())
            actions.setRole(Core::UserRole::Viewer);
        else if (open.unlockedRole)
            actions.setRole(*std::exchange(open.unlockedRole, std::nullopt));
    }
}
} // namespace Gui
