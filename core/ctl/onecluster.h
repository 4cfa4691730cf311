// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/config/profilefile.h"
#include "core/session/session.h"

#include <QElapsedTimer>
#include <QTimer>

#include <variant>

// What every command that talks to a cluster begins with.
namespace Ctl
{
// Whether the key has one of these SHA-256 fingerprints. If not, its own is printed.
bool acceptsHostKey(const Core::HostKeyQuestion &question, const QStringList &fingerprints);

// A script has nobody to ask, so passwords must be in the keychain. `hostKeys`: fingerprints of
// unknown host keys to accept.
void declineQuestions(Core::Session &session, const QStringList &hostKeys);

// For a command that does not contact the BMCs, so that their passwords are not asked for.
Core::ClusterProfile withoutBmcs(Core::ClusterProfile profile);

// `cluster` is the name of a saved cluster or the path of a profile.
QString profileFileOf(const QString &cluster);
// The file that loadCluster() reads the BMC passwords from, for every session of this process.
void setBmcPasswordFile(const std::optional<QString> &path);
// Prints the warnings about the profile. Storage: there is no such cluster.
Core::Expected<Core::LoadedProfile> loadCluster(const QString &cluster);
// The same, but prints the error and returns its exit code.
std::variant<Core::ClusterProfile, int> profileOf(const QString &cluster, const char *commandName);

// What a script that watches waits for at most. Past the slowest probe's time-out: what did not
// answer by then is part of the observation.
constexpr std::chrono::seconds toObserve{30};
// Before something is done: in a bad night the nodes are slow, and what they have not told yet
// would block the plan.
constexpr std::chrono::seconds toAct{120};

// Opens the session, answers No to every question (a script has nobody to ask), and calls ready()
// once: the picture is as complete as it can be. Main thread; needs its event loop.
class OneCluster : public QObject
{
    Q_OBJECT
public:
    // fencePaths: they are tried first; the third verdict needs them.
    // hostKeys: fingerprints of unknown host keys to accept.
    explicit OneCluster(const Core::ClusterProfile &profile,
                        std::chrono::seconds longestWait = toObserve, bool fencePaths = false,
                        const QStringList &hostKeys = {});
    Core::Session &session() { return m_session; }

signals:
    void ready();

private:
    void look();
    bool complete(); // asks for what is missing
    bool awaitsDoubt();

    Core::Session m_session;
    const std::chrono::seconds m_longestWait;
    const bool m_fencePaths;
    bool m_trying = false; // the fence paths
    QTimer m_timer;
    QElapsedTimer m_clock;
    QElapsedTimer m_inDoubt; // since a guest was first seen that may run twice
};
} // namespace Ctl
