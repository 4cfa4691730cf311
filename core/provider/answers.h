// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/provider/provider.h"

// What the providers share in wording their probes and in reading the answers.
namespace Core
{
// Why an answer tells nothing; `refusal` as in Probe.
std::optional<Error> failureOf(const ProbeResult &result, const char *refusal = nullptr);

// An absolute path of that machine as one shell word.
QByteArray rooted(const MachineContext &context, const QString &path);

Traces tracesIn(const MachineContext &context, QStringList files, std::chrono::seconds stands);
Traces systemJournal(const MachineContext &context, std::chrono::seconds stands);
// Where corosync and the daemons above it write what happens to them.
Traces clusterLogs(const MachineContext &context);
// `log` where it is there, and else the others.
Traces ownLog(const MachineContext &context, const QString &log, Traces others);
// For files in /etc/pve. An edit by hand may be noticed only when the cached output expires.
Traces clusterFiles(const MachineContext &context);

// What `parse` reads of the answer, with the whole output as evidence; it is called on a good one
// only.
template <typename T>
Observed<T> observedBy(const ProbeResult &result, const std::optional<Error> &failure,
                       Expected<T> (*parse)(QByteArrayView))
{
    Observed<T> fact{{}, failure, {result.machine, result.probe, 0, 0}};
    if (failure)
        return fact;
    Expected<T> value = parse(result.output);
    if (value)
        fact.value = std::move(*value);
    else
        fact.error = value.error();
    return fact;
}
// The same as all that an answer tells: for Probe::facts.
template <auto parse>
QList<Fact> factsBy(const ProbeResult &result, const std::optional<Error> &failure)
{
    return {observedBy(result, failure, parse)};
}
// What follows from a fact, as sure as that one.
template <typename T, typename Make> auto derived(const Observed<T> &told, Make make)
{
    Observed<std::invoke_result_t<Make, const T &>> fact{{}, told.error, told.evidence};
    if (told.value)
        fact.value = make(*told.value);
    return fact;
}
} // namespace Core
