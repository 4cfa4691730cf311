// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/session/clusterfinder.h"
#include "gui/app/opensessions.h"

namespace Gui
{
// The clusters that this computer has profiles of: found, changed, forgotten, and opened from the
// welcome page. Main thread.
class KnownClusters : public QObject
{
    Q_OBJECT
public:
    // All of them outlive it.
    KnownClusters(OpenSessions &sessions, Core::Settings &settings, MainWindow &window,
                  const ProgramLock &lock, const Notices &notices, Core::SharedSecrets secrets);
    ~KnownClusters() override;

    // By its profile's name or file. Gives the name; empty: it cannot be read.
    QString open(const QString &nameOrFile);

private:
    void showThem();
    void add();
    void change(const QString &file); // of its profile
    void saveSetup(const QString &file); // what was edited on the Setup page
    // False: it could not be a profile, which was said.
    bool keep(const Core::ClusterProfile &profile, const QString &file);
    void openAnew(const Core::ClusterProfile &profile, const QString &file); // closed first
    void askToForget(const QString &file);
    void forget(const QString &name, const QString &file);

    OpenSessions &m_sessions;
    Core::Settings &m_settings;
    MainWindow &m_window;
    const ProgramLock &m_lock;
    const Notices &m_notices;
    Core::ClusterFinder m_finder;
};
} // namespace Gui
