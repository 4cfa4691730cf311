// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/command.h"
#include "core/model/facts/confversion.h"
#include "core/model/facts/patch.h"

#include <functional>
#include <memory>

namespace Core
{
// The result of feature detection on a machine. Never based on version numbers.
struct MachineFacts {
    QStringList commands; // the requested commands found in PATH or the sbin folders
    QStringList paths; // the requested paths that exist, without the root prefix
    int uid = -1; // 0 for root
    friend bool operator==(const MachineFacts &, const MachineFacts &) = default;
};

// Each machine has three channels, so that a probe that can hang never delays a fast one.
enum class ProbeChannel : quint8 { Fast, Slow, Heavy };

// Files, typically logs, that change whenever a probe's output may change. While none changes, the
// last good output is reused for a limited time, and no process is started. If none exists, or the
// machine has no Perl, the probe runs every time. "%m" is the machine ID, as in systemd. A change
// to one of the files is reported immediately.
struct Traces {
    // A folder covers its entry names, a pid file also its process, /dev/kmsg DRBD's messages, and
    // /sys/class/net each interface and address. Entries after an empty name are fallbacks, used if
    // none of the earlier ones exists.
    QStringList files;
    // Cache lifetime; 0 disables the cache, but changes are still reported.
    std::chrono::seconds cacheLifetime{10};
    QString uncacheablePattern; // a Perl pattern; output that matches is never cached
    // A Perl pattern for the files that record every change. If one of them exists, the output is
    // cached `completeLogFactor` times as long.
    QString whole = {};
    int completeLogFactor = 3;
    friend bool operator==(const Traces &, const Traces &) = default;
};

// The result of one probe run, as the collector received it. Recordings consist of these.
struct ProbeResult {
    NodeName machine;
    ProbeId probe;
    int exitCode = 0; // 124: ended by `timeout`
    QByteArray output; // stdout
    QByteArray errors; // stderr, when it failed; at most 4 KiB
    std::chrono::milliseconds duration{0}; // run time on the machine
    QDateTime at; // arrival time by the workstation's clock, UTC
    // Set if there is no result: timeout, too much output or lost channel.
    std::optional<Error> error;
    friend bool operator==(const ProbeResult &, const ProbeResult &) = default;
};

// A command that is run every `period`. `script` is a POSIX shell fragment with all values quoted
// by core/base/command; it runs under `timeout` with LC_ALL=C. Its stderr is kept only if the
// command fails. `exec` before the last command saves a process on the machine.
struct Probe {
    ProbeId id;
    QByteArray script;
    // With this period, 95 % of changes reach the screen within a second, including the probe and
    // painting. A shorter period would start 50 % more processes on the machine.
    std::chrono::milliseconds period{750};
    std::chrono::milliseconds timeout{5'000};
    qint64 outputCap = 256 * 1024;
    ProbeChannel channel = ProbeChannel::Fast;
    // Also runs this probe as soon as the named probe's output changes, regardless of channels and
    // traces. `period` covers the changes that the named probe does not show.
    std::optional<ProbeId> follows;
    // Opens block devices, DRBD's too, which makes `drbdadm secondary` fail meanwhile.
    bool opensDevices = false;
    // The probe reads a setting that no action changes, so actions may use a recent result.
    bool setting = false;
    // A file to read instead of running `script`. It must be one that the kernel keeps in memory
    // (/proc), so that reading it cannot hang and starts no process.
    QString file;
    Traces traces;
    // The command or file name shown to administrators as the source of this output. Never
    // translated.
    QString source;
    std::optional<ConfPlace> configuration; // the output is this whole configuration file
    // Converts a result to facts; `failure` is set if the probe failed. Null if the probe yields no
    // facts.
    QList<Fact> (*facts)(const ProbeResult &result, const std::optional<Error> &failure) = nullptr;
    // The message for a command that ran but failed; %1 is the machine. May be null.
    const char *refusal = nullptr;
    // The least time until the next periodic run, for a probe whose cost shows in its output. May
    // be null.
    std::chrono::milliseconds (*pauseAfter)(const ProbeResult &result) = nullptr;

    // Unparsable output yields facts with an error, never an empty patch, so that stale facts do
    // not look fresh.
    Patch read(const ProbeResult &result) const;
    friend bool operator==(const Probe &, const Probe &) = default;
};

// Supplies the probes for one component that may run on a machine. Pure: no I/O, no clock, no
// state.
struct Provider {
    QString id;
    // The component is detected if one of these commands or paths exists, and none that belongs to
    // another provider of the same facts.
    QStringList commands;
    QStringList paths;
    QStringList otherwise;
    std::function<QList<Probe>(const MachineContext &context)> makeProbes;
    std::optional<MachineKind> on = MachineKind::Node; // nullopt applies to every machine

    bool detect(const MachineFacts &facts) const;
    QList<Probe> probes(const MachineContext &context) const;
};

using Providers = QList<std::shared_ptr<const Provider>>;
QList<Provider> machineProviders(); // the providers that apply to every cluster type
} // namespace Core
