// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/collect/probestream.h"

#include <QSet>

namespace Core
{
// One of the three channels of a machine over time: when which probe is due, and a new channel when
// the old one hangs or talks nonsense, at most once a minute. A probe whose last run may still be
// alive on the machine is not asked. A machine that answers slowly is left alone for as long as it
// took, so that questions never take more than half of its time; what moved meanwhile does not wait
// for that, once, and the next rest is longer by what was left of it. The Heavy lane spreads what
// was never asked over up to three channels more, which end with their answers, so that the first
// picture waits for the slowest probe alone and not for the sum. Main thread.
class ProbeSchedule : public QObject
{
    Q_OBJECT
public:
    ProbeSchedule(ProbeStreamSetup setup, Transport &transport, const Clock &clock,
                  QObject *parent = nullptr);

    ProbeChannel channel() const { return m_setup.channel; }
    const QList<Probe> &probes() const { return m_setup.probes; }
    QSet<ProbeId> unanswered() const; // asked now: may be alive on the machine
    // Something hangs, and it is not known which of several questions.
    bool unsure() const;
    void keepAlive(const QStringList &plainIds); // see ProbeStream; of what hung alone
    bool awaits(const QSet<ProbeId> &probes) const; // one of them runs and is not late
    void bar(const QSet<ProbeId> &probes); // not to be asked until allowed
    void askSoon(); // everything, now
    // These at the latest then, by Clock::elapsed(); those that are none of this lane do not count.
    void askBy(const QSet<ProbeId> &probes, std::chrono::milliseconds when);
    // The output of this probe has changed: runs its followers now, whatever their traces say.
    void runFollowersOf(const ProbeId &leader);
    // Everything that may be asked, now, but for settings that were read in the last seconds; what
    // is on its way already does not count. renewing() until each was answered, or will not be.
    void askAnew();
    bool renewing() const { return !m_anew.isEmpty(); }
    void askReally(bool always) { m_really = always; } // whatever the traces of a question say
    ReaderKind reader() const { return m_stream->reader(); }
    void slowDown(int factor); // multiplies the periods; 1 restores them
    void ping();
    bool requestEcho() { return m_stream->requestEcho(); }
    void tick();

signals:
    // With the error Timeout: it is late by a second. The answer may still come.
    void answered(const Core::Probe &probe, const Core::ProbeResult &result, bool same);
    void echoed(std::chrono::microseconds roundTrip);
    // The channel cannot be used; none: it can, again.
    void trouble(const std::optional<Core::Error> &error);

private:
    std::unique_ptr<ProbeStream> newStream(Claim claim);
    void startStream();
    void retire();
    void spread();
    void startBeside();
    QList<int> unasked() const; // and not barred
    void ask(ProbeStream &stream, const QList<int> &indexes);
    void take(int index, const ProbeResult &result, bool same);
    void reportLate(int index);
    void giveUpAnew();
    void askDue();
    void takeMoved(int index);
    void tickRested();
    bool isBarred(int index) const;
    bool isLost() const;
    bool mayReplace() const;
    void checkLate();

    ProbeStreamSetup m_setup;
    Transport &m_transport;
    const Clock &m_clock;
    std::unique_ptr<ProbeStream> m_stream;
    std::vector<std::unique_ptr<ProbeStream>> m_retired; // hung; gone when their probe ended
    std::vector<std::unique_ptr<ProbeStream>> m_beside; // of the first round
    QList<std::chrono::milliseconds> m_due;
    QHash<int, std::chrono::milliseconds> m_settledAt; // when it was last answered, and well
    QSet<int> m_unasked;
    QSet<int> m_anew; // no answer yet since askAnew()
    QSet<int> m_unsent; // of those: not asked yet
    QSet<int> m_following; // their leader has changed since they last ran
    QSet<ProbeId> m_barred;
    std::optional<std::chrono::milliseconds> m_startedAt;
    std::chrono::milliseconds m_echoAt{0};
    std::chrono::milliseconds m_askedAt{0};
    std::chrono::milliseconds m_restUntil{0};
    std::chrono::milliseconds m_unrested{0}; // of the rest before the last line
    int m_slowdown = 1;
    bool m_hurried = false; // the next line does not wait for the rest
    bool m_really = false;
    bool m_gone = false; // it cannot be asked any more
    bool m_troubled = false;
    bool m_alone = false; // the machine has no place for channels beside the lasting one
};
} // namespace Core
