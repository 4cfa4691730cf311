// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/app/appearance.h"
#include "gui/app/enterkey.h"
#include "gui/app/incidentalerts.h"
#include "gui/app/knownclusters.h"
#include "gui/app/plaintextguard.h"
#include "gui/app/trayicon.h"
#include "gui/app/updatewatch.h"
#include "gui/training/labcontrol.h"
#include "gui/training/training.h"
#include "gui/training/trainingwatcher.h"
#include "gui/window/mainwindow.h"

namespace Gui
{
// Composes the application: the settings, the appearance, one window and its sessions.
class Application : public QObject
{
    Q_OBJECT
public:
    explicit Application(Options options, QObject *parent = nullptr);
    void start();
    void saveSession() const; // the open clusters and the window, for the next start
    // Handles a second launch: raises the window and opens the profiles, if any. They are names or
    // files, separated by Options::profileSeparator.
    void handleSecondLaunch(const QString &profiles);

private:
    void connectWindow();
    void connectNotifications();
    void connectTraining();
    void startTraining(Training::Start start);
    void openTraining(const QString &profile, Training::Start start);
    void followSettings();
    void openStartupCluster();
    void openProfiles(const QStringList &profiles);
    void raiseMainWindow();
    void showStartupProblems(); // settings errors and crash reports
    void startTour();
    void runTour();
    void endTour(); // exits if the tour has no cluster to show

    Options m_options;
    Core::Settings m_settings;
    const EnterKey m_enter;
    const PlainTextGuard m_plainText;
    Appearance m_appearance{m_settings, m_options};
    MainWindow m_window{m_appearance.theme()};
    const Notices m_notices{m_window, m_options.tour.isEmpty()};
    ProgramLock m_lock{m_settings, m_window};
    UpdateWatch m_updates{m_settings, m_window};
    TrayIcon m_tray{m_appearance.theme(), m_window.clusters()};
    IncidentAlerts m_alerts{m_window.clusters(), m_settings};
    DesktopNotifier m_notifier;
    Training m_training;
    TrainingWatcher m_trainingWatcher;
    LabControl m_lab;
    // The secrets that the user has entered.
    const Core::SharedSecrets m_secrets = std::make_shared<Core::SecretCache>();
    OpenSessions m_sessions{m_options, m_settings, m_window, m_lock, m_notices, m_secrets};
    KnownClusters m_known{m_sessions, m_settings, m_window, m_lock, m_notices, m_secrets};
    QTimer m_waiting; // waits for the first complete snapshot before a tour
    int m_waited = 0;
};
} // namespace Gui
