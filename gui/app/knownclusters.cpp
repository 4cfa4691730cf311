// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/app/knownclusters.h"

#include "core/config/profilefile.h"
#include "core/session/secretkeys.h"
#include "gui/app/answers.h"
#include "gui/base/openbox.h"
#include "gui/settings/clusterdialog.h"
#include "gui/setup/setuppage.h"
#include "gui/window/allclusterspage.h"
#include "gui/window/configurations.h"
#include "gui/window/mainwindow.h"
#include "gui/window/welcomepage.h"

#include <QDir>
#include <QFileInfo>

namespace Gui
{
KnownClusters::KnownClusters(OpenSessions &sessions, Core::Settings &settings, MainWindow &window,
                             const ProgramLock &lock, const Notices &notices,
                             Core::SharedSecrets secrets)
    : m_sessions(sessions), m_settings(settings), m_window(window), m_lock(lock),
      m_notices(notices), m_finder(std::move(secrets))
{
    const auto withFile = [this](void (KnownClusters::*profileSlot)(const QString &)) {
        return [this, profileSlot] {
            if (const QString file = m_sessions.fileOf(m_window.currentCluster()); !file.isEmpty())
                (this->*profileSlot)(file);
        };
    };
    window.actions().on(ActionId::AddCluster, *this, &KnownClusters::add);
    connect(&window.welcome(), &WelcomePage::setupRequested, this,
            [this] { openAddDialog()->expectBareServers(); });
    window.actions().on(ActionId::ChangeCluster, *this, withFile(&KnownClusters::change));
    window.actions().on(ActionId::ForgetCluster, *this,
                        withFile(&KnownClusters::confirmForgetCluster));
    const WelcomePage &welcome = window.welcome();
    connect(&welcome, &WelcomePage::connectRequested, this,
            [this](const QString &address) { openAddDialog()->connectTo(address); });
    connect(&welcome, &WelcomePage::clusterRequested, this, &KnownClusters::open);
    connect(&welcome, &WelcomePage::changeRequested, this, &KnownClusters::change);
    connect(&welcome, &WelcomePage::forgetRequested, this, &KnownClusters::confirmForgetCluster);
    const AllClustersPage &all = window.allClusters();
    connect(&all, &AllClustersPage::setupRequested, &welcome, &WelcomePage::setupRequested);
    connect(&all, &AllClustersPage::changeRequested, this, &KnownClusters::change);
    connect(&all, &AllClustersPage::forgetRequested, this, &KnownClusters::confirmForgetCluster);
    connect(&window, &MainWindow::openClusterRequested, this, &KnownClusters::open);
    connect(&window, &MainWindow::currentClusterChanged, this,
            [this](const QString &name) { m_opened << name; });
    connect(&window.page().setup(), &SetupPage::saveRequested, this,
            withFile(&KnownClusters::saveSetup));
    connectLoginPrompts(m_finder, window,
                        [this](QDialog *prompt) { m_sessions.prompts().present(prompt); });
    showClusterList();
}

KnownClusters::~KnownClusters()
{
    m_finder.cancel();
}

void KnownClusters::showClusterList()
{
    const QStringList files = Core::profileFiles();
    QMap<QString, QString> filesByName;
    for (const QString &file : files) {
        const auto loaded = Core::loadProfile(file);
        filesByName.insert(loaded ? loaded->profile.name : QFileInfo(file).completeBaseName(),
                           file);
    }
    m_window.welcome().setClusters(files);
    m_window.allClusters().setSavedClusters(filesByName);
}

// A profile with an error stays closed. The error is shown when the user opens it.
void KnownClusters::openInBackground(const QString &name)
{
    m_opened << name;
    const auto loaded = Core::loadProfile(m_window.allClusters().savedClusters().value(name));
    if (loaded && !loaded->trouble)
        m_sessions.openInBackground(loaded->profile, loaded->path);
}

void KnownClusters::reopenPreviousClusters()
{
    for (const QString &name : m_window.allClusters().savedClusters().keys()) {
        if (m_sessions.wasOpen(name))
            openInBackground(name);
    }
}

void KnownClusters::connectToAll()
{
    for (const QString &name : m_window.allClusters().savedClusters().keys()) {
        if (!m_opened.contains(name))
            openInBackground(name);
    }
}

QString KnownClusters::open(const QString &nameOrFile)
{
    const auto loaded = Core::loadProfile(
        QFileInfo::exists(nameOrFile) ? nameOrFile : Core::profilePath(nameOrFile));
    if (!loaded) {
        m_notices.showNotice(loaded.error());
        return {};
    }
    if (loaded->trouble)
        m_notices.showNotice(*loaded->trouble);
    else if (!loaded->warnings.isEmpty())
        m_notices.showNotice(
            Core::Error{Core::ErrorKind::ParseFailed,
                        Core::message("%1: %2", {loaded->path, loaded->warnings.mid(0, 3)}),
                        {}});
    m_sessions.open(loaded->profile, loaded->path);
    return loaded->profile.name;
}

void KnownClusters::add()
{
    openAddDialog();
}

ClusterDialog *KnownClusters::openAddDialog()
{
    auto *dialog = new ClusterDialog(&m_window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &ClusterDialog::discoveryRequested, &m_finder, &Core::ClusterFinder::start);
    connect(dialog, &ClusterDialog::discoveryCancelled, &m_finder, &Core::ClusterFinder::cancel);
    connect(dialog, &QObject::destroyed, &m_finder, &Core::ClusterFinder::cancel);
    connect(dialog, &ClusterDialog::profileReady, this,
            [this, dialog](const Core::ClusterProfile &profile) {
                const QString file = Core::profilePath(profile.name);
                if (!saveProfileOrWarn(profile, file))
                    return;
                reopenCluster(profile, file);
                if (dialog->isNewCluster())
                    m_window.showPanel(QStringLiteral("setup"));
            });
    connect(&m_finder, &Core::ClusterFinder::found, dialog,
            [dialog](const Core::Expected<Core::Discovery> &found) {
                if (!found)
                    dialog->showError(found.error());
                else if (found->isBare)
                    dialog->addBareServer(found->profile.machines.first());
                else
                    dialog->showProposal(found->profile, found->notes);
            });
    dialog->open();
    return dialog;
}

void KnownClusters::change(const QString &file)
{
    if (m_lock.rejectIfLocked(m_notices)) // the profile also holds the role
        return;
    const auto loaded = Core::loadProfile(file);
    if (!loaded)
        return m_notices.showNotice(loaded.error());
    auto *dialog = new ClusterDialog(&m_window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->change(loaded->profile);
    connect(dialog, &ClusterDialog::profileReady, this,
            [this, file](const Core::ClusterProfile &profile) {
                if (saveProfileOrWarn(profile, file) && !m_sessions.fileOf(profile.name).isEmpty())
                    reopenCluster(profile, file);
            });
    dialog->open();
}

// The session is reopened, because the settings can add a machine or a BMC.
void KnownClusters::saveSetup(const QString &file)
{
    if (m_lock.rejectIfLocked(m_notices))
        return;
    auto loaded = Core::loadProfile(file);
    if (!loaded)
        return m_notices.showNotice(loaded.error());
    m_window.page().setup().applySettingsTo(loaded->profile);
    if (saveProfileOrWarn(loaded->profile, file))
        reopenCluster(loaded->profile, file);
}

// If the disk is full, the profile is still used until the program ends.
bool KnownClusters::saveProfileOrWarn(const Core::ClusterProfile &profile, const QString &file)
{
    const auto saved = Core::saveProfile(profile, file);
    if (!saved)
        m_notices.showNotice(saved.error());
    showClusterList();
    return saved || saved.error().kind == Core::ErrorKind::Storage;
}

void KnownClusters::reopenCluster(const Core::ClusterProfile &profile, const QString &file)
{
    if (m_window.actionCenter().hasRunningAction(profile.name)) {
        m_notices.showNotice(
            tr("An action is running on %1. The changes apply the next time the cluster is opened.")
                .arg(profile.name));
        return;
    }
    m_window.configurations().confirmDiscardDraft(profile.name, [this, profile, file] {
        if (!m_sessions.fileOf(profile.name).isEmpty()) {
            m_sessions.saveWindowState();
            m_sessions.close(profile.name);
        }
        m_sessions.open(profile, file);
    });
}

void KnownClusters::confirmForgetCluster(const QString &file)
{
    if (m_lock.rejectIfLocked(m_notices))
        return;
    const auto loaded = Core::loadProfile(file);
    const QString name = loaded ? loaded->profile.name : QFileInfo(file).completeBaseName();
    const QString disabledReason = !Core::profileFiles().contains(file)
        ? tr("%1 was opened from an external file, which Binôme does not modify: %2")
              .arg(name, QDir::toNativeSeparators(file))
        : m_window.actionCenter().hasRunningAction(name)
        ? tr("An action is running on %1. Wait for it to finish before you remove the cluster.")
              .arg(name)
        : QString();
    if (!disabledReason.isEmpty()) {
        m_notices.showNotice(disabledReason);
        return;
    }
    confirmDiscard(
        {tr("Remove cluster"), tr("Remove %1?").arg(name),
         tr("The cluster's connection settings and saved passwords will be removed from this "
            "computer. The audit log, graphs, recordings and configuration versions are kept, "
            "and will reappear if you add the cluster again under the same name. The cluster "
            "itself is not changed."),
         tr("Keep"), tr("Remove")},
        m_window, [this, name, file] {
            m_window.configurations().confirmDiscardDraft(
                name, [this, name, file] { this->forget(name, file); });
        });
}

void KnownClusters::forget(const QString &name, const QString &file)
{
    if (const auto loaded = Core::loadProfile(file)) {
        Core::KeychainStore keychain;
        Core::forgetPasswords(loaded->profile, keychain);
    }
    if (const auto removed = Core::removeProfile(file); !removed)
        return m_notices.showNotice(removed.error());
    if (m_sessions.fileOf(name) == file)
        m_sessions.close(name);
    m_settings.forgetProfile(name);
    if (m_settings.value<Core::SettingKey::LastCluster>() == name)
        m_settings.set<Core::SettingKey::LastCluster>({});
    showClusterList();
}
} // namespace Gui
