// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/app/application.h"

#include "core/base/terminal.h"
#include "core/base/whendone.h"
#include "core/config/profilefile.h"
#include "core/monitor/samplehistory.h"
#include "gui/alerts/alertspage.h"
#include "gui/app/crashreport.h"
#include "gui/base/languagechange.h"
#include "gui/base/svgdrawing.h"
#include "gui/settings/settingsdialog.h"
#include "gui/tour/tour.h"
#include "gui/training/exercisepanel.h"
#include "gui/training/trainingfaults.h"
#include "gui/window/actionmenus.h"
#include "gui/window/allclusterspage.h"
#include "gui/window/welcomepage.h"

#include <QApplication>
#include <QDesktopServices>
#include <QDir>
#include <QFileInfo>
#include <QMessageBox>
#include <QPushButton>
#include <QUrl>

namespace Gui
{
using Core::SettingKey;

namespace
{
constexpr int tourTimeoutSeconds = 60; // wait for the first complete snapshot
} // namespace

Application::Application(Options options, QObject *parent)
    : QObject(parent), m_options(std::move(options)), m_settings(Core::settingsPath()),
      m_lab(Training::program())
{
    // Adds a note to the features that differ or are missing on this system.
    whenLanguageChanges(&m_window, [this] {
        const QString noTraining = Training::disabledReason(Training::Start::Built);
        const QString noOffice = Training::disabledReason(Training::Start::Office);
        m_window.welcome().setTrainingFallback(noTraining, noOffice);
        m_window.actions().setNote(ActionId::OpenOfficeTraining, noOffice);
        m_window.actions().setNote(ActionId::OpenTraining, noTraining);
        m_window.actions().setNote(ActionId::ExportPicture, svgUnavailableReason());
    });
    connectWindow();
    connectNotifications();
    connectTraining();
    followSettings();
    m_appearance.applyTheme();
    connect(qApp, &QApplication::aboutToQuit, this, [this] {
        saveSession();
        m_training.stop();
    });
}

void Application::connectWindow()
{
    WindowActions &actions = m_window.actions();
    actions.on(ActionId::OpenTraining, *this, [this] { startTraining(Training::Start::Built); });
    actions.on(ActionId::OpenOfficeTraining, *this,
               [this] { startTraining(Training::Start::Office); });
    actions.on(ActionId::Settings, *this, [this] {
        auto *dialog = new SettingsDialog(m_settings, &m_window);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        dialog->open();
    });
    actions.on(ActionId::ToggleLanguage, m_appearance, &Appearance::toggleLanguage);
    actions.on(ActionId::ToggleTheme, m_appearance, &Appearance::toggleTheme);
    actions.on(ActionId::Lock, m_lock, &ProgramLock::toggle);
    connect(&m_tray, &TrayIcon::showWindowRequested, this, &Application::raiseMainWindow);
    connect(&m_tray, &TrayIcon::quitRequested, &m_window, &QWidget::close);
    connect(&m_sessions, &OpenSessions::recordingFailed, this, &Application::endTour);
    // Queued, because the page also appears for a moment while a cluster is being opened.
    const auto connectToAll = [this] {
        if (m_window.allClusters().isVisible() && !m_options.needsOwnWindow())
            m_known.connectToAll();
    };
    connect(&m_window.allClusters(), &AllClustersPage::shown, this, connectToAll,
            Qt::QueuedConnection);
}

void Application::connectNotifications()
{
    if (!m_options.tour.isEmpty())
        return;
    connect(&m_alerts, &IncidentAlerts::raised, &m_notifier, &DesktopNotifier::show);
    connect(&m_notifier, &DesktopNotifier::clicked, this,
            [this](const QString &cluster, const QString &incident) {
                raiseMainWindow();
                if (!m_window.clusters().find(cluster))
                    return;
                m_window.setCurrentCluster(cluster);
                m_window.page().showIncident(incident);
            });
}

void Application::followSettings()
{
    const auto showTray = [this] {
        m_tray.setTrayEnabled(m_settings.value<SettingKey::TrayIcon>() && m_options.tour.isEmpty());
    };
    connect(&m_settings, &Core::Settings::changed, this, [showTray](SettingKey key) {
        if (key == SettingKey::TrayIcon)
            showTray();
    });
    connect(&m_settings, &Core::Settings::notSaved, this,
            [this](const Core::Error &error) { m_notices.showNotice(error); });
    showTray();
}

void Application::raiseMainWindow()
{
    m_window.setWindowState(m_window.windowState() & ~Qt::WindowMinimized);
    m_window.show();
    m_window.raise();
    m_window.activateWindow();
}

// ---- startup

void Application::start()
{
    m_window.show();
    if (!m_options.tour.isEmpty())
        startTour();
    showStartupProblems();
    if (!m_options.needsOwnWindow()) // tours and replays send no request
        m_updates.checkAtStartup();
    openStartupCluster();
}

void Application::saveSession() const
{
    m_sessions.saveWindowState();
    m_sessions.saveOpenClusters();
}

void Application::handleSecondLaunch(const QString &profiles)
{
    raiseMainWindow();
    openProfiles(profiles.split(Options::profileSeparator, Qt::SkipEmptyParts));
}

// The first one is shown.
void Application::openProfiles(const QStringList &profiles)
{
    for (auto profile = profiles.crbegin(); profile != profiles.crend(); ++profile)
        m_known.open(*profile);
}

void Application::openStartupCluster()
{
    if (m_options.demo && m_options.profile == Training::pacemaker)
        m_options.replay = Training::trainingRecordingPath(Training::pacemaker);
    else if (m_options.demo && m_options.profile == Training::proxmox)
        m_options.replay = Training::trainingRecordingPath(Training::proxmox);
    else if (m_options.demo && Training::program().isEmpty())
        m_options.replay
            = Training::fallbackRecordingPath(Training::startForDemo(m_options.profile));
    if (!m_options.replay.isEmpty()) {
        m_sessions.openRecording(m_options.replay);
    } else if (m_options.demo) {
        startTraining(Training::startForDemo(m_options.profile));
    } else if (!m_options.profile.isEmpty()) {
        openProfiles(QStringList{m_options.profile} + m_options.otherProfiles);
    } else if (m_settings.value<SettingKey::OpenLastCluster>() && m_options.tour.isEmpty()) {
        const QString last = Core::profilePath(m_settings.value<SettingKey::LastCluster>());
        if (QFileInfo::exists(last))
            m_known.open(last);
        m_known.reopenPreviousClusters();
        if (m_window.currentCluster().isEmpty())
            m_window.setCurrentCluster(m_window.clusters().names().value(0));
    }
}

void Application::showStartupProblems()
{
    if (m_settings.trouble())
        m_notices.showNotice(*m_settings.trouble());
    const QStringList reports = m_options.tour.isEmpty() ? takeUnreportedCrashes() : QStringList();
    if (reports.isEmpty())
        return;
    QMessageBox *box = m_notices.showNotice(
        tr("Binôme quit unexpectedly during the last session. A crash report was "
           "saved to %1. The report contains no passwords and has not been sent.")
            .arg(QDir::toNativeSeparators(reports.last())));
    const auto *read = box->addButton(tr("View report"), QMessageBox::ActionRole);
    connect(read, &QPushButton::clicked, this,
            [report = reports.last()] { QDesktopServices::openUrl(QUrl::fromLocalFile(report)); });
}

// ---- the training cluster

void Application::startTraining(Training::Start start)
{
    if (Training::program().isEmpty())
        return m_sessions.openRecording(Training::fallbackRecordingPath(start));
    if (Training::clusterOf(start) != m_window.exercises().cluster()) {
        if (const OpenCluster *other = m_window.clusters().training()) {
            m_notices.showNotice(tr("Only one training cluster can run at a time. Close %1 from "
                                    "the Cluster menu, then try again.")
                                     .arg(other->name));
            return;
        }
        m_lab.run({});
    }
    m_training.start(start);
}

void Application::openTraining(const QString &profile, Training::Start start)
{
    const auto open = [this, profile, start] {
        m_window.exercises().setCluster(Training::clusterOf(start));
        const QString name = m_known.open(profile);
        m_window.setTrainingCluster(name);
        if (!name.isEmpty() && start != Training::Start::Bare)
            m_trainingWatcher.start(name, profile);
        if (!m_options.demo)
            m_window.showPanel(QStringLiteral("training"));
        else if (start == Training::Start::Bare)
            m_window.showPanel(QStringLiteral("setup"));
    };
    const auto loaded = Core::loadProfile(profile);
    if (!loaded)
        return open(); // reports the error
    // The exercises must never appear on a real cluster.
    if (const QString file = m_sessions.fileOf(loaded->profile.name);
        !file.isEmpty() && file != loaded->path) {
        m_notices.showNotice(
            tr("The training cluster has the same name as %1. Close that cluster, then try again.")
                .arg(loaded->profile.name));
        return;
    }
    if (start != Training::Start::Built)
        return open(); // the sample history describes a DRBD cluster in service
    // The session reports a history file that cannot be used.
    Core::whenDone(Core::writeSampleHistory(Core::historyPath(loaded->profile.name),
                                            Core::incidentsPath(loaded->profile.name),
                                            QDateTime::currentDateTimeUtc()),
                   this, [open](const Core::Expected<void> &) { open(); });
}

void Application::connectTraining()
{
    connect(&m_training, &Training::ready, this, &Application::openTraining);
    connect(&m_training, &Training::failed, this, [this](const QString &sentence) {
        m_notices.showNotice(sentence);
        endTour();
    });
    connect(&m_trainingWatcher, &TrainingWatcher::stateRead, &m_window.page().alerts(),
            &AlertsPage::setTrainingWatcher);
    connect(&m_window.clusters(), &OpenClusters::listChanged, this, [this] {
        if (!m_window.clusters().training())
            m_trainingWatcher.stop();
    });
    ExercisePanel &exercises = m_window.exercises();
    exercises.setProgram(Training::program());
    connect(&exercises, &ExercisePanel::startRequested, &m_lab, &LabControl::run);
    connect(&exercises, &ExercisePanel::pollingRequested, &m_lab, &LabControl::watch);
    connect(&m_lab, &LabControl::labStatusRead, &exercises, &ExercisePanel::setLabStatus);
    connect(&m_lab, &LabControl::refused, &exercises, &ExercisePanel::showLabError);

    // Faults have their own control, because run() would drop the pending steps of an exercise.
    TrainingFaults &faults = m_window.menus().faults();
    auto *faultControl = new LabControl(Training::program(), this);
    connect(&faults, &TrainingFaults::stepsRequested, faultControl, &LabControl::run);
    connect(&faults, &TrainingFaults::statusRequested, faultControl, &LabControl::queryLabStatus);
    connect(faultControl, &LabControl::refused, &faults, &TrainingFaults::failed);
    for (const LabControl *control : {&m_lab, faultControl})
        connect(control, &LabControl::labStatusRead, &faults, &TrainingFaults::setStatus);
}

// ---- the unattended tour

void Application::startTour()
{
    m_appearance.theme().setReduceMotion(true);
    connect(&m_waiting, &QTimer::timeout, this, [this] {
        const bool any
            = m_options.demo || !m_options.replay.isEmpty() || !m_options.profile.isEmpty();
        if (any && !m_sessions.settled() && ++m_waited < tourTimeoutSeconds)
            return;
        m_waiting.stop();
        runTour();
    });
    m_waiting.start(1000);
}

void Application::runTour()
{
    m_sessions.seekRecordingsToEnd();
    auto *tour = new Tour(m_options.tour, m_window, m_settings, this);
    connect(tour, &Tour::languageRequested, &m_appearance,
            qOverload<Core::Language>(&Appearance::choose));
    connect(tour, &Tour::themeRequested, this, [this](Core::Theme theme) {
        m_appearance.choose(theme);
        m_appearance.theme().setReduceMotion(true);
    });
    connect(tour, &Tour::ended, qApp, [](int saved, const QString &folder) {
        Core::writeToTerminal(stdout, (Tour::report(saved, folder) + u'\n').toUtf8());
        QCoreApplication::exit(saved > 0 ? 0 : 1);
    });
    if (m_options.pages.isEmpty())
        tour->start();
    else
        tour->captureOnlyPages(m_options.pages);
}

void Application::endTour()
{
    if (!m_options.tour.isEmpty()) // exits once the event loop runs
        QTimer::singleShot(0, qApp, [] { QCoreApplication::exit(1); });
}
} // namespace Gui
