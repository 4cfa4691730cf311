// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/provider/provider.h"

// The script sent to a machine as the argument of one exec, so that later probes start no new sshd
// process. Nothing is installed on the machine or written to its disk.
namespace Core
{
// One long-lived channel. Protocol, all in ASCII lines:
//   machine: NONCE 1 ok|shell|none      once; `shell`: the Perl reader does not start; `none`:
//                                       no usable `timeout` either
//   console: INDEX INDEX ...            a line of due probes; "!" among them asks for an echo
//   machine: !                          the echo, at once
//   machine: INDEX STATUS CENTISECONDS OUT ERR, OUT + ERR bytes, newline
//   machine: INDEX STATUS CENTISECONDS = the same bytes and status as the last time; where
//                                        mayBufferResults(), it may come together with the next
//                                        answer
//   machine: INDEX 0 CENTISECONDS !      more output than the cap
//   machine: ~INDEX                      the probe's traces changed: please request it
// A probe that times out (status 124, 137 or 143) ends its line. The console requests the probes
// after it again, so a hung probe is not followed by a run that is no longer awaited. Except for
// "~", the machine does nothing without a request. End of input ends the script and its commands;
// without Perl, "!" and the end are noticed only after the running probe has ended. 45 seconds
// without input count as end of input.
struct ChannelScript {
    QList<Probe> probes; // INDEX is the position in this list
    QByteArray nonce; // random letters and digits
    QByteArray
        marker; // BINOME in each probe's environment, followed by its id: see liveProbesScript()
    ProbeChannel kind = ProbeChannel::Fast;
};
Command channelCommand(const ChannelScript &channel, bool sudo);
// True for channels of frequent, fast probes. While one probe hangs there, those before it in the
// line may also appear to hang, until liveProbesScript() shows otherwise.
bool mayBufferResults(ProbeChannel kind);

// `sh -c TEXT`, with `sudo -n` in front for a login that is not root.
Command shellCommand(const QByteArray &script, bool sudo);

// Looks for commands and paths. Prints the lines "c NAME", "p PATH", "u UID" and "end", each
// prefixed with `nonce` and a space.
QByteArray discoveryScript(const QStringList &commands, const QStringList &paths,
                           const QString &rootPrefix, const QByteArray &nonce);
// Fails with ParseFailed if the last line is missing.
Expected<MachineFacts> parseDiscovery(const QByteArray &output, const QByteArray &nonce);

// Prints the IDs of the probes of `marker` that are still alive on the machine, one per line. Run
// after a reconnection and when a probe hangs: a probe that `timeout` cannot kill (state D) must
// not be started a second time.
QByteArray liveProbesScript(const QByteArray &marker);
QStringList parseLiveProbes(const QByteArray &output, const QByteArray &marker);

QByteArray clockScript();

// The machine's clock minus ours, from its reply received at `arrived` (UTC). Accurate to half a
// second if the machine's `date` prints no fractions. Returns nullopt if the reply is not a time.
std::optional<std::chrono::milliseconds> clockOffset(const QByteArray &answer,
                                                     const QDateTime &arrived,
                                                     std::chrono::microseconds roundTrip);

inline bool timedOut(int status)
{
    return status == 124 || status == 137 || status == 143; // 143: busybox
}

// The ID as it appears in a process title: only letters, digits, ".", "-" and "_".
QByteArray plainId(const ProbeId &id);

QByteArray randomNonce(); // 16 letters and digits
} // namespace Core
