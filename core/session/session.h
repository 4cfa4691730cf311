// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/engine/actionrunner.h"
#include "core/clusterconf/confreader.h"
#include "core/collect/collector.h"
#include "core/collect/conffeed.h"
#include "core/collect/forecasts.h"
#include "core/collect/recorder.h"
#include "core/monitor/clustermonitor.h"
#include "core/session/actiontraces.h"
#include "core/session/bmcdetection.h"
#include "core/session/bmclogins.h"
#include "core/session/bmctrust.h"
#include "core/session/historykeeper.h"
#include "core/session/sessionreach.h"
#include "core/session/sessiontools.h"

#include <functional>

namespace Core
{
class IncidentLogReader;
class WatcherLink;

QString auditLogPath(); // the local user's audit log
QString historyPath(const QString &cluster); // events, states and graphs
QString incidentsPath(const QString &cluster);
// Where the versions of a cluster's cluster.conf are kept on this workstation.
QString confHistoryPath(const QString &cluster);

// The composition root without widgets: opens a profile and owns the connections, the collector and
// the store. Main thread; nothing here blocks.
class Session : public QObject
{
    Q_OBJECT
public:
    // `secretCache` holds the entered secrets, and is shared with other sessions.
    explicit Session(ClusterProfile profile,
                     SharedSecrets secretCache = std::make_shared<SecretCache>());
    ~Session() override;

    const ClusterProfile &profile() const { return m_profile; }
    SnapshotStore &store() { return m_store; }
    ClusterMonitor &monitor() { return m_monitor; }
    // Call before open(). These passwords take precedence over the keychain.
    void useBmcPasswords(const QMap<NodeName, QString> &passwords)
    {
        m_bmcLogins.provide(passwords);
    }
    void open(); // connects to every machine
    void close() { m_collector.close(); }
    void refresh() { m_collector.refresh(); } // runs every probe now, including the heavy ones (F5)
    // Retries after Refused, or skips the back-off delay.
    void reconnect(const NodeName &machine) { m_collector.reconnect(machine); }
    // Reads a node's cluster.conf for the editor. It contains passwords, so it is neither kept as
    // evidence nor recorded. Fails with Unreachable if the machine is unknown or not connected.
    QFuture<Expected<ConfFiles>> readConf(const NodeName &node);
    ConfReader confReader(); // readConf() for the window; the session outlives it
    // Queries a node's BMC now, by this route. Fails with Unreachable if there is no such route.
    QFuture<Expected<PowerState>> power(const BmcRoute &route);
    // Starts recording to a bounded ring of files below stateFolder().
    void record();
    // Restores and stores the incidents of this cluster, in a separate file below stateFolder().
    // Also rebuilds unobserved incidents from the nodes' logs.
    void startIncidentStorage();
    // For a one-shot command: rebuilds the incidents now, then calls `done` with an error for each
    // node whose logs could not be read.
    void readLogs(std::function<void(const QList<Error> &)> done);
    // Starts exchanging incidents with the profile's watcher. Returns null if the profile has none.
    const WatcherLink *shareIncidents();
    // Lets actions run on the watcher's machine. Null if the profile names none.
    Transport *connectWatcher();
    bool isConnectingWatcher() const;
    // Calls startIncidentStorage() and shareIncidents(). Also restores and stores events and
    // graphs.
    void startHistoryStorage(HistoryPriority priority = HistoryPriority::Foreground);
    // For a one-shot command: gives the monitor the stored history without writing to the file,
    // then calls `done`. A file that cannot be read is reported by historyFailed().
    void readHistory(std::function<void()> done);
    ActionRunner &actions() { return m_actions; } // runs one action at a time
    // Changes the user's role. Returns the updated profile, to be saved.
    ClusterProfile setRole(UserRole role);
    ActionReach &reach() { return m_reach; } // the connections, for read-only commands
    MachineTools &machineTools() { return m_machineTools; } // logs and other on-demand tools
    Journal &journal() { return m_journal; } // the audit log of all the local user's actions
    // Null until startHistoryStorage(). If the history is unusable, its functions return errors.
    History *history() { return m_historyKeeper ? &m_historyKeeper->history() : nullptr; }
    const Forecasts &forecasts() const { return m_forecasts; } // for running resyncs
    // Every version of cluster.conf seen so far, without secrets.
    ConfHistory &confHistory() { return m_confHistory; }
    const ConfFeed &conf() const { return m_conf; } // the nodes' current files, with secrets
    // Whether the snapshot is as complete as possible: each machine has answered every probe once,
    // or cannot be probed now. False while a prompt awaits the user.
    bool settled() const
    {
        return m_bmcLogins.settled() && m_bmcDetection.settled() && m_collector.settled();
    }
    // The fence paths are normally tested some time after startup. Short-lived callers use these to
    // test them now, or once the session has settled.
    void testFencePathsNow() { m_collector.testFencePathsNow(); }
    void testFencePathsWhenSettled() { m_collector.testFencePathsWhenSettled(); }
    void postponeFencePaths() { m_collector.fencePaths().postponeUntestedPaths(); }
    bool wereFencePathsTested() const { return m_collector.wereFencePathsTested(); }

    void answerHostKey(quint64 question, bool trust) { m_prompts.answerHostKey(question, trust); }
    // An unset `secret` means that the user cancelled. `remember` saves it in the system keychain.
    void answerSecret(quint64 question, const std::optional<QString> &secret, bool remember)
    {
        m_prompts.answerSecret(question, secret, remember);
    }

signals:
    void recordingWriteFailed(const Core::Error &error); // the disk is full; monitoring continues
    // The file is locked by another console, or the disk is full. Monitoring continues.
    void historyFailed(const Core::Error &error);
    void hostKeyAsked(const Core::HostKeyQuestion &question);
    void secretAsked(const Core::SecretQuestion &question);

private:
    BmcFactory bmcFactory();
    std::unique_ptr<HttpsChannel>
    createHttpsChannel(const NodeName &through, const BmcAddress &address, CertificateCheck check);
    void connectBmcs();
    ActionSetup actionSetup();
    IncidentStore &storedIncidents();
    IncidentLogReader &logReader();
    void follow(const ActionRunPtr &run);

    const ClusterProfile m_profile;
    const SystemClock m_clock;
    KeychainStore m_keychain;
    SnapshotStore m_store{m_clock};
    Forecasts m_forecasts{m_store, m_clock};
    ClusterMonitor m_monitor{m_store, m_clock};
    Collector m_collector;
    LoginPrompts m_prompts;
    BmcLogins m_bmcLogins{m_profile.name, m_collector.bmcs(), m_keychain, m_prompts};
    BmcTrust m_bmcTrust{knownBmcsPath(), m_profile.machines, m_prompts};
    BmcDetection m_bmcDetection{std::bind_front(&Session::createHttpsChannel, this)};
    std::unique_ptr<Recorder> m_recorder;
    std::unique_ptr<HistoryKeeper> m_historyKeeper;
    SessionReach m_reach{m_profile, m_collector};
    Journal m_journal{auditLogPath()};
    ConfHistory m_confHistory{confHistoryPath(m_profile.name)};
    ConfFeed m_conf{m_confHistory};
    SessionTools m_machineTools{
        {m_profile, m_reach, m_store, m_monitor, m_conf, m_journal, m_clock}};
    ActionRunner m_actions{m_reach, actionSetup()}; // destroyed before the members it uses
    ActionTraces m_traces{m_actions, m_store, m_clock};
    std::unique_ptr<IncidentLogReader> m_logReader;
    std::unique_ptr<WatcherLink> m_watcherLink;
};
} // namespace Core
