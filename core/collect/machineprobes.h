// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/collect/probeschedule.h"
#include "core/collect/snapshotstore.h"
#include "core/model/health/snapshotdiff.h"

namespace Core
{
struct MachineProbesSetup {
    MachineContext context;
    Providers providers; // all candidate providers
    bool sudo = false;
};

// Runs the probes of one machine while it is connected. The lanes of all three channels open at
// once with every possible probe. The first probe on the heavy lane discovers what is installed,
// and probes for anything missing are skipped. Discovery repeats every minute, since a module may
// be loaded later. A probe that blocks the slow channel, such as the service probe while the HA
// manager hangs, gets its own channel until it is fast again. Main thread.
class MachineProbes : public QObject
{
    Q_OBJECT
public:
    MachineProbes(MachineProbesSetup setup, const Clock &clock, QObject *parent = nullptr);

    const MachineContext &context() const { return m_setup.context; }
    bool sudo() const { return m_setup.sudo; }
    void begin(Transport &transport); // called when the connection opens
    void end(); // called when the connection closes
    void tick();
    void pollAll(); // runs all probes now, including the heavy ones
    void follow(EventKind event); // runs the infrequent probes that explain the event
    // Runs all probes except the heavy ones. renewing() is true until they reply or are overdue.
    void pollAgain(const ProbeId &heavyProbe = {}); // if one is given, polls only that probe
    // Also true while suspended probes still have the machine's block devices open.
    bool renewing() const;
    void suspendDeviceProbes(bool probesSuspended); // suspends the probes that open block devices
    void setIgnoreTraces(bool always); // runs probes even if their traces are unchanged
    void ping(); // the machine replies even while a probe hangs
    // Pings one reader, and further ones only if the first may be blocked.
    void pingOneReader();
    bool haveAllReplied() const; // every probe has replied once or cannot run
    QList<Probe> probes() const; // the active probes
    PathState path() const { return m_path; } // lastByte is not set

signals:
    void readerStarted();
    void found(const QStringList &providers); // provider IDs; emitted even if they are unchanged
    // A Timeout error means that the probe is late. Its result may still arrive.
    void answered(const Core::Probe &probe, const Core::ProbeResult &result, bool same);
    void errorChanged(const std::optional<Core::Error> &error); // nullopt means that probes can run

private:
    void addSchedule(ProbeChannel channel, const QList<Probe> &probes);
    void reportError();
    void trackSlowProbe(const Probe &probe, const ProbeResult &result);
    void isolateSlowProbe();
    void takeDiscovery(const Probe &probe, const ProbeResult &result);
    void applyMachineFacts(const MachineFacts &facts);
    void handleProbeResult(const Probe &probe, const ProbeResult &result, bool same);
    void takeBuiltInResult(const Probe &probe, const ProbeResult &result);
    QList<Probe> builtInProbes() const;
    bool isProbeEnabled(const ProbeId &probe) const; // based on the discovery results so far
    template <typename F> bool allActiveProbes(F predicate) const;
    void updateBlockedProbes();
    void adjustIntervals();

    const MachineProbesSetup m_setup;
    const Clock &m_clock;
    const QByteArray m_marker; // identifies this run of the program
    const QByteArray m_nonce; // for the discovery script
    Transport *m_transport = nullptr;
    std::optional<MachineFacts> m_facts; // discovered on the current connection
    std::optional<Error> m_discoveryError; // set only while there are no facts
    QSet<const Provider *> m_detectedProviders; // the providers that match m_facts
    QHash<ProbeId, const Provider *> m_providers; // the owner of each probe
    std::vector<std::unique_ptr<ProbeSchedule>> m_schedules;
    QSet<ProbeId> m_answered; // probes that have replied on the current connection
    mutable bool m_haveAllReplied = false; // cached until the active probes change
    QSet<ProbeId> m_deviceProbes; // probes that open block devices
    int m_slowdown = 1; // multiplies the intervals on a machine without Perl
    bool m_deviceProbesSuspended = false;
    bool m_ignoreTraces = false;
    bool m_hasAmbiguousHang = false; // one of several probes hangs, but it is unknown which
    QSet<ProbeId> m_possiblyRunning; // may still be running from before the connection was lost
    // The probe that delays the others in its lane. Its ID is empty if there is none.
    Probe m_slowProbe;
    // The probe that runs alone in the last lane. Its ID is empty if there is none.
    Probe m_isolatedProbe;
    ProbeId m_movedProbe; // a probe that has not replied since it changed lanes
    PathState m_path;
};
} // namespace Core
