// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/collect/probestream.h"

#include <QSet>

namespace Core
{
// Schedules one of a machine's three channels. Decides when each probe is due, and replaces the
// channel, at most once a minute, if it hangs or sends invalid data. A probe is not started while
// its last run may be alive on the machine. After a slow reply the lane rests for as long as the
// reply took, so probes never use more than half of the machine's time. A probe that changed
// meanwhile skips that rest once, and the remainder is added to the next rest. The Heavy lane
// spreads first runs over up to three temporary channels, so that the first snapshot waits for the
// slowest probe and not for their sum. Main thread.
class ProbeSchedule : public QObject
{
    Q_OBJECT
public:
    ProbeSchedule(ProbeStreamSetup setup, Transport &transport, const Clock &clock,
                  QObject *parent = nullptr);

    ProbeChannel channel() const { return m_setup.channel; }
    const QList<Probe> &probes() const { return m_setup.probes; }
    // Probes in progress, which may still be running on the machine.
    QSet<ProbeId> pendingProbeIds() const;
    // Whether one of several probes hangs and it is unknown which.
    bool hasAmbiguousHang() const;
    void keepAlive(const QStringList &plainIds); // see ProbeStream; only for hung streams
    // Whether any of these probes is running and not overdue.
    bool isRunningAnyOf(const QSet<ProbeId> &probes) const;
    void setBlockedProbes(
        const QSet<ProbeId> &probes); // blocks these probes until they are allowed again
    void scheduleAllNow(); // runs all probes now
    // Runs these probes no later than `when`, by Clock::elapsed(). Probes of other lanes are
    // ignored.
    void scheduleNoLaterThan(const QSet<ProbeId> &probes, std::chrono::milliseconds when);
    // Call when the output of `leader` has changed. Runs the probes that follow it now, even if
    // their traces are unchanged.
    void runFollowersOf(const ProbeId &leader);
    // Runs all allowed probes now, except for settings read in the last few seconds. Runs already
    // in progress do not count. renewing() is true until each probe has replied or has been
    // abandoned.
    void pollAgain(const ProbeId &only = {});
    bool renewing() const { return !m_renewing.isEmpty(); }
    void setIgnoreTraces(bool always)
    {
        m_ignoreTraces = always;
    } // runs probes even if their traces are unchanged
    ReaderKind reader() const { return m_stream->reader(); }
    const std::optional<Error> &error() const { return m_error; } // why the channel is unusable
    void slowDown(int factor); // multiplies the periods; 1 restores them
    void ping();
    bool requestEcho() { return m_stream->requestEcho(); }
    void tick();

signals:
    // A Timeout error means that the probe is a second late. Its result may still arrive.
    void answered(const Core::Probe &probe, const Core::ProbeResult &result, bool same);
    void echoed(std::chrono::microseconds roundTrip);
    // Reports that the channel is unusable or, with nullopt, that it works again.
    void started(); // a reader runs on the machine
    void errorChanged();

private:
    std::unique_ptr<ProbeStream> newStream(Claim claim);
    void startStream();
    void retireStream();
    void distributeFirstRuns();
    void startExtraStream();
    QList<int> probesAwaitingFirstRun() const; // probes that have not run yet and are not blocked
    void ask(ProbeStream &stream, const QList<int> &indexes);
    void handleProbeResult(int index, const ProbeResult &result, bool same);
    void reportLate(int index);
    void abandonRepoll();
    void sendDueProbes();
    void takeTraceChange(int index);
    void tickAfterPause();
    bool isProbeBlocked(int index) const;
    bool isStreamLost() const;
    bool mayReplaceStream() const;
    void checkOverdueProbes();

    ProbeStreamSetup m_setup;
    Transport &m_transport;
    const Clock &m_clock;
    std::unique_ptr<ProbeStream> m_stream;
    // Hung streams, kept until their probe ends.
    std::vector<std::unique_ptr<ProbeStream>> m_retired;
    std::vector<std::unique_ptr<ProbeStream>> m_extraStreams; // extra channels for the first round
    QList<std::chrono::milliseconds> m_due;
    QHash<int, std::chrono::milliseconds> m_settledAt; // time of the last successful result
    QSet<int> m_neverRun;
    QSet<int> m_renewing; // probes without a result since pollAgain()
    QSet<int> m_unsent; // probes of m_renewing that are not sent yet
    QSet<int> m_triggeredFollowers; // probes whose leader has changed since their last run
    QSet<ProbeId> m_blockedProbes;
    std::optional<std::chrono::milliseconds> m_startedAt;
    std::chrono::milliseconds m_echoAt{0};
    std::chrono::milliseconds m_batchSentAt{0};
    std::chrono::milliseconds m_restUntil{0};
    std::chrono::milliseconds m_skippedPause{0}; // the pause that the last batch of probes skipped
    int m_slowdown = 1;
    bool m_skipNextPause = false; // the next batch of probes skips the pause
    bool m_ignoreTraces = false;
    bool m_isUnusable = false; // probes can no longer run
    std::optional<Error> m_error;
    bool m_noFreeSlot = false; // the machine has no free slot for extra channels
};
} // namespace Core
