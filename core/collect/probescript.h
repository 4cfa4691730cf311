// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/provider/provider.h"

// What is sent to a machine as the argument of one exec, so that later questions cost no new
// process of sshd. Nothing is installed there and nothing is written on its disk.
namespace Core
{
// One long-lived channel. Protocol, all in ASCII lines:
//   machine: NONCE 1 ok|shell|none      once; `shell`: no Perl; `none`: no usable `timeout` either
//   console: INDEX INDEX ...            a line of due probes; "!" among them asks for an echo
//   machine: !                          the echo, at once
//   machine: INDEX STATUS CENTISECONDS OUT ERR, OUT + ERR bytes, newline
//   machine: INDEX STATUS CENTISECONDS = the same bytes and status as the last time; where
//                                        mayHold(), it may come together with the next answer
//   machine: INDEX 0 CENTISECONDS !      more output than the cap
//   machine: ~INDEX                      ask me that: it moved, by its traces
// A probe ended by its time-out (status 124, 137 or 143) ends its line: what stands behind it is
// asked again, and what hung is not followed by a second run nobody waits for. But for
// "~" the machine does nothing unasked. End of input ends the script and what it runs; without
// Perl, "!" and the end are seen when the running probe has ended. 45 seconds without input count
// as its end.
struct ChannelScript {
    QList<Probe> probes; // INDEX is the place here
    QByteArray nonce; // random letters and digits
    QByteArray marker; // BINOME in each probe's environment, followed by its id: see livingScript()
    ProbeChannel kind = ProbeChannel::Fast;
};
Command channelCommand(const ChannelScript &channel, bool sudo);
// Often asked, and quickly answered. While one hangs there, those before it in the line may seem
// to, until livingScript() tells.
bool mayHold(ProbeChannel kind);

// `sh -c TEXT`, with `sudo -n` in front for a login that is not root.
Command shellCommand(const QByteArray &script, bool sudo);

// Looks for commands and paths: "c NAME", "p PATH", "u UID", "end" lines, each after `nonce` and a
// blank.
QByteArray lookScript(const QStringList &commands, const QStringList &paths,
                      const QString &rootPrefix, const QByteArray &nonce);
// ParseFailed unless the last line is there.
Expected<MachineFacts> parseLook(const QByteArray &output, const QByteArray &nonce);

// Ids of the probes of `marker` that are still alive on the machine, a line each. Asked for after a
// reconnection, and when something hangs: a probe that `timeout` cannot kill (state D) must not be
// started a second time.
QByteArray livingScript(const QByteArray &marker);
QStringList parseLiving(const QByteArray &output, const QByteArray &marker);

QByteArray clockScript();

// The machine's clock minus ours, from its answer that arrived at `arrived` (UTC). Half a second
// uncertain on a machine whose `date` knows no fractions. None when the answer is no time.
std::optional<std::chrono::milliseconds> clockOffset(const QByteArray &answer,
                                                     const QDateTime &arrived,
                                                     std::chrono::microseconds roundTrip);

inline bool timedOut(int status)
{
    return status == 124 || status == 137 || status == 143; // 143: busybox
}

// An id as it stands in a process title: letters, digits, ".", "-" and "_" alone.
QByteArray plainId(const ProbeId &id);

QByteArray randomNonce(); // 16 letters and digits
} // namespace Core
