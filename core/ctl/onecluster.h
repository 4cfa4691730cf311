// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/config/profilefile.h"
#include "core/session/session.h"

#include <QElapsedTimer>
#include <QTimer>

#include <functional>
#include <variant>

// Common setup for the commands that connect to a cluster.
namespace Ctl
{
// Whether the key has one of these SHA-256 fingerprints. If not, prints its fingerprint.
bool acceptsHostKey(const Core::HostKeyQuestion &question, const QStringList &fingerprints,
                    const QString &cluster = {});

// Prints which secret is missing, and how to provide it.
void reportDeclinedSecret(const Core::SecretQuestion &question);
// A script cannot answer prompts, so passwords must be in the keychain. `hostKeys`: fingerprints of
// unknown host keys to accept.
void declineSessionPrompts(Core::Session &session, const QStringList &hostKeys);

// For a command that does not contact the BMCs, so that their passwords are not asked for.
Core::ClusterProfile withoutBmcs(Core::ClusterProfile profile);

// `cluster` is the name of a saved cluster or the path of a profile.
QString profileFileOf(const QString &cluster);
// The file that loadCluster() reads the BMC passwords from, for every session of this process.
void setBmcPasswordFile(const std::optional<QString> &path);
// The passwords that loadCluster() has read. The file may be a pipe, so it cannot be read again.
QMap<Core::NodeName, QString> givenBmcPasswords();
// Loads the profile and prints its warnings. Fails with Storage if there is no such cluster.
Core::Expected<Core::LoadedProfile> loadCluster(const QString &cluster);
// Like loadCluster(), but prints the error and returns its exit code.
std::variant<Core::ClusterProfile, int> loadProfileOrExitCode(const QString &cluster,
                                                              const char *commandName);

// The longest wait of a read-only command. It exceeds the slowest probe's timeout, so a probe that
// has not replied by then is part of the result.
constexpr std::chrono::seconds readOnlyWaitLimit{30};
// The longest wait before an action. Nodes are slow during an outage, and missing probe results
// would block the plan.
constexpr std::chrono::seconds actionWaitLimit{120};

// Opens the session, declines every prompt (a script cannot answer), and emits ready() once, when
// the snapshot is as complete as possible. Main thread; needs its event loop.
class OneCluster : public QObject
{
    Q_OBJECT
public:
    // `fencePaths`: test the fence paths first, because the Failover verdict needs them.
    // `hostKeys`: fingerprints of unknown host keys to accept.
    explicit OneCluster(const Core::ClusterProfile &profile,
                        std::chrono::seconds longestWait = readOnlyWaitLimit,
                        bool fencePaths = false, const QStringList &hostKeys = {});
    Core::Session &session() { return m_session; }
    // Before ready(), the reason of each failed connection is printed. Call this if the command's
    // own output gives it.
    void omitConnectionErrors() { m_printsConnectionErrors = false; }
    // Call after ready(). Calls `done` once the results are in the snapshot. A path that has not
    // replied within `limit` stays untested.
    void testFencePaths(std::chrono::milliseconds limit, const std::function<void()> &done);

signals:
    void ready();

private:
    void checkIfReady();
    bool tryCompletePoll(); // requests the missing data
    bool isWaitingForGuestState();
    void printConnectionErrors();

    Core::Session m_session;
    const std::chrono::seconds m_longestWait;
    const bool m_fencePaths;
    bool m_testingFencePaths = false; // testing the fence paths
    bool m_printsConnectionErrors = true;
    QTimer m_timer;
    QElapsedTimer m_clock;
    QElapsedTimer m_uncertainSince; // since a guest was first suspected of running twice
};
} // namespace Ctl
