// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/session/session.h"
#include "core/setup/setupchecks.h"
#include "gui/app/notices.h"
#include "gui/app/openrecording.h"
#include "gui/app/options.h"
#include "gui/app/programlock.h"
#include "gui/app/promptqueue.h"
#include "gui/base/storesource.h"

#include <QDialog>
#include <QPointer>
#include <QThreadPool>

#include <map>
#include <memory>

namespace Gui
{
class MainWindow;

// Owns the session or recording behind each cluster in the window. Main thread.
class OpenSessions : public QObject
{
    Q_OBJECT
public:
    // All arguments must outlive this object.
    OpenSessions(const Options &options, Core::Settings &settings, MainWindow &window,
                 const ProgramLock &lock, const Notices &notices, Core::SharedSecrets secrets);
    ~OpenSessions() override;

    void open(const Core::ClusterProfile &profile, const QString &file);
    // Connects without showing the cluster. Its login prompts wait until it is shown.
    void openInBackground(const Core::ClusterProfile &profile, const QString &file);
    void openRecording(const QString &file);
    void close(const QString &name);
    QString fileOf(const QString &name) const; // the profile file, or empty without a session
    // Returns true if at least one cluster is open and every snapshot is complete.
    bool settled() const;
    void seekRecordingsToEnd();
    void saveWindowState() const; // saves the window state for the current cluster
    void saveOpenClusters() const; // for wasOpen() at the next start
    bool wasOpen(const QString &name) const;
    PromptQueue &prompts() { return m_prompts; }

signals:
    void recordingFailed(); // a recording failed to open; the error was shown

private:
    struct OpenSession {
        QString file; // the profile file
        std::unique_ptr<Core::Session> session;
        std::unique_ptr<StoreSource> source;
        std::unique_ptr<Core::SetupChecks> setup;
        // The role to restore when the program is unlocked.
        std::optional<Core::UserRole> unlockedRole;
        QList<QPointer<QDialog>> waitingPrompts;
    };
    void connectPrompts(OpenSession &open, const QString &name);
    void showWaitingPrompts(const QString &name);
    void addSetup(OpenSession &open);
    void restoreWindow(const QString &cluster);
    void openReplay(const QStringList &files, const QDateTime &moment);
    void showRecording(OpenRecording *recording);
    void chooseRole(const QString &cluster, Core::UserRole role);
    // Store the accepted risks, or the power supplies and switches, of the current cluster.
    void storeSharedParts(const QMap<Core::NodeName, Core::PartConnections> &partsByNode);
    void changeProfile(const OpenSession &open,
                       const std::function<void(Core::ClusterProfile &)> &change);
    void enforceLock(); // applies the lock to every open cluster's engine

    const Options &m_options;
    Core::Settings &m_settings;
    MainWindow &m_window;
    const ProgramLock &m_lock;
    const Notices &m_notices;
    const Core::SharedSecrets m_secrets;
    const Core::SystemClock m_clock;
    PromptQueue m_prompts;
    QThreadPool m_assessments; // not the global pool, where a fault could wait behind a long job
    std::map<QString, OpenSession> m_open;
    std::map<QString, std::unique_ptr<OpenRecording>> m_recordings;
    std::unique_ptr<OpenRecording> m_openingRecording; // a recording that is being opened
};
} // namespace Gui
