// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/session/clusterfinder.h"
#include "gui/app/opensessions.h"

#include <QSet>

namespace Gui
{
class ClusterDialog;

// Manages the cluster profiles on this computer: discovers, edits and removes them, and opens them
// on request. Main thread.
class KnownClusters : public QObject
{
    Q_OBJECT
public:
    // All arguments must outlive this object.
    KnownClusters(OpenSessions &sessions, Core::Settings &settings, MainWindow &window,
                  const ProgramLock &lock, const Notices &notices, Core::SharedSecrets secrets);
    ~KnownClusters() override;

    // Opens a profile by name or file. Returns the cluster's name; empty if it cannot be read.
    QString open(const QString &nameOrFile);
    void reopenPreviousClusters(); // those that were open at the last exit, in the background
    // Connects to every saved cluster in the background, but not again after the user has closed
    // it.
    void connectToAll();

private:
    void openInBackground(const QString &name);
    ClusterDialog *openAddDialog();
    void showClusterList();
    void add();
    void change(const QString &file); // edits the cluster of this profile file
    void saveSetup(const QString &file); // saves the edits of the Setup page
    // Returns false, after showing an error, if the profile is invalid.
    bool saveProfileOrWarn(const Core::ClusterProfile &profile, const QString &file);
    // Closes the cluster and opens it again.
    void reopenCluster(const Core::ClusterProfile &profile, const QString &file);
    void confirmForgetCluster(const QString &file);
    void forget(const QString &name, const QString &file);

    OpenSessions &m_sessions;
    Core::Settings &m_settings;
    MainWindow &m_window;
    const ProgramLock &m_lock;
    const Notices &m_notices;
    Core::ClusterFinder m_finder;
    QSet<QString> m_opened; // since the start
};
} // namespace Gui
