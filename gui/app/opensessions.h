// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/session/session.h"
#include "core/setup/setupchecks.h"
#include "gui/app/notices.h"
#include "gui/app/openrecording.h"
#include "gui/app/options.h"
#include "gui/app/programlock.h"
#include "gui/base/storesource.h"

#include <map>
#include <memory>

namespace Gui
{
class MainWindow;

// What stands behind the clusters of the window: a session for each, or a recording. Main thread.
class OpenSessions : public QObject
{
    Q_OBJECT
public:
    // All of them outlive it.
    OpenSessions(const Options &options, Core::Settings &settings, MainWindow &window,
                 const ProgramLock &lock, const Notices &notices, Core::SharedSecrets secrets);
    ~OpenSessions() override;

    void open(const Core::ClusterProfile &profile, const QString &file);
    void openRecording(const QString &file);
    void close(const QString &name);
    QString fileOf(const QString &name) const; // of its profile; empty: no session
    bool settled() const; // there are some, and each picture is complete
    void showEnd(); // of the recordings
    void keepWindow() const; // as it stands, for its cluster

signals:
    void notRead(); // the recording, which was said

private:
    struct OpenSession {
        QString file; // of its profile
        std::unique_ptr<Core::Session> session;
        std::unique_ptr<StoreSource> source;
        std::unique_ptr<Core::SetupChecks> setup;
        std::optional<Core::UserRole> unlockedRole; // while the program is locked
    };
    void addSetup(OpenSession &open);
    void restoreWindow(const QString &cluster);
    void openReplay(const QStringList &files, const QDateTime &moment);
    void showRecording(OpenRecording *recording);
    void chooseRole(const QString &cluster, Core::UserRole role);
    // Of the cluster that is shown: what its machines hang on.
    void takeAcceptedRisks(const QStringList &ids);
    void takeParts(const QMap<Core::NodeName, Core::HangsOn> &told);
    void changeProfile(const OpenSession &open,
                       const std::function<void(Core::ClusterProfile &)> &change);
    void enforceLock(); // on the engine of every cluster that is open

    const Options &m_options;
    Core::Settings &m_settings;
    MainWindow &m_window;
    const ProgramLock &m_lock;
    const Notices &m_notices;
    const Core::SharedSecrets m_secrets;
    const Core::SystemClock m_clock;
    std::map<QString, OpenSession> m_open;
    std::map<QString, std::unique_ptr<OpenRecording>> m_recordings;
    std::unique_ptr<OpenRecording> m_reading; // a file that is not yet open
};
} // namespace Gui
