// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/clock.h"
#include "core/collect/frameparser.h"
#include "core/collect/probescript.h"
#include "core/transport/transport.h"

namespace Core
{
struct ProbeStreamSetup {
    NodeName machine;
    ProbeChannel channel = ProbeChannel::Fast;
    QList<Probe> probes;
    QByteArray marker; // see ChannelScript
    bool sudo = false;
    Claim claim = Claim::Standing;
};

Error tooLate(const Probe &probe); // not answered within its time-out
// In place of an answer that does not come.
ProbeResult noAnswer(const NodeName &machine, const Probe &probe, const Clock &clock,
                     const Error &error);

// One long-lived channel of a machine, from its exec to its end. Main thread. Whoever owns it says
// when to ask; at most one line of probes is on its way at any time, so that a probe is never
// started while its predecessor runs.
class ProbeStream : public QObject
{
    Q_OBJECT
public:
    ProbeStream(ProbeStreamSetup setup, Transport &transport, const Clock &clock,
                QObject *parent = nullptr);

    bool greeted() const { return m_parser.greeted(); }
    ReaderKind reader() const { return m_reader; } // None until greeted
    bool idle() const { return greeted() && m_asked.isEmpty() && !m_finishing && !m_ended; }
    bool ended() const { return m_ended; } // then nothing of it is alive on the machine
    // What may run on the machine as far as we know: the first that has not been answered and,
    // where answers are held, the commands asked behind it.
    QList<int> running() const;
    // The machine was asked which commands are alive there: the others are done.
    void keepAlive(const QStringList &plainIds);

    bool late() const { return m_overdueTold; } // what runs is overdue, and that was told
    // Only when idle(). `really`: whatever the traces of a question say.
    void ask(const QList<int> &indexes, bool withEcho, bool really = false);
    void ping(); // an echo; answered at once when idle, and always on a Heavy channel
    // Pings unless an echo is already expected. Returns false if the echo may be delayed.
    bool requestEcho();
    void pingIfSilent(); // the reader exits if the console sends nothing for a long time
    void finish(); // end of input
    // What runs when an answer is later than its time-out + 1 s, told once; empty: the hello is
    // late (10 s).
    std::optional<QList<int>> newlyOverdue();

signals:
    void started();
    // One for each probe asked, in order. same: as the answer before it.
    void answered(int index, const Core::ProbeResult &result, bool same);
    void echoed(std::chrono::microseconds roundTrip);
    void moved(int index); // by its traces: the answer may be another one now
    void broken(const Core::Error &error); // not understood: to be replaced
    void closed(); // nothing comes after it

private:
    void take(const QByteArray &bytes);
    void takeFrame(const Frame &frame);
    void takeEcho();
    void takeAnswer(const Frame &frame);
    void end(const Expected<int> &status);
    Error endedWith(int status) const;
    void fail(const Error &error);
    ProbeResult resultOf(const Frame &frame);
    std::chrono::milliseconds deadline() const;

    ProbeStreamSetup m_setup;
    const Clock &m_clock;
    FrameParser m_parser;
    std::unique_ptr<Stream> m_stream;
    QList<int> m_asked; // in the order of the answers to come
    QSet<int> m_done; // of those: no longer alive
    QMap<int, ProbeResult> m_last; // what `same` refers to
    std::chrono::milliseconds m_waitingSince{0};
    std::chrono::milliseconds m_lastWrite{0};
    ReaderKind m_reader = ReaderKind::None;
    QList<std::chrono::steady_clock::time_point> m_pings; // echoes on their way, oldest first
    bool m_overdueTold = false;
    bool m_finishing = false;
    bool m_broken = false;
    bool m_ended = false;
    QByteArray m_errorTail; // what the shell itself said: "sudo: a password is required"
};
} // namespace Core
