// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/corosync/corosyncprobes.h"

#include "core/model/facts/firstof.h"
#include "core/parse/corosync.h"
#include "core/parse/corosyncconf.h"
#include "core/parse/corosynclinks.h"
#include "core/provider/answers.h"
#include "core/stack/corosync/corosyncrestart.h"
#include "core/stack/corosync/runningqdevice.h"

#include <QCryptographicHash>

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// Exit status 2 means no quorum; the output is still complete.
constexpr auto quorumScript = "corosync-quorumtool -s; s=$?; [ $s = 2 ] || exit $s";
// Before 3.1 there is no -n option, and the command prints nothing.
constexpr auto linksScript = R"(t=$(corosync-cfgtool -n)
[ "$t" ] || exec corosync-cfgtool -s
printf '%s\n' "$t")";
// corosync 2 has no stats map and reports an error.
constexpr auto linkStatsScript = "exec corosync-cmapctl -m stats stats.knet.node";
// The last key is the one that corosync 2 uses. An older binome-query refuses the first query.
constexpr auto versionsScript
    = R"(t=$(corosync-cmapctl runtime.members runtime.config.totem. 2>/dev/null) ||
    t=$(corosync-cmapctl runtime.members)
printf '%s\n' "$t"
case $t in *runtime.members*) ;; *) exec corosync-cmapctl runtime.totem.pg.mrp.srp.members ;; esac)";

// $f is corosync.conf. The lines that change while the daemon runs are left out.
constexpr auto runningQdeviceScript
    = R"(if t=$(timeout 3 corosync-qdevice-tool -s -v 2>/dev/null) && [ -r "$f" ]; then
    printf '\n==> qdevice\n%s\n' "$t" | grep -E '^($|==>|(Sync )?HB interval|QNetd host|Algorithm|Tie-breaker)'
    printf '\n==> qdevice-file\n' && cat "$f"
fi
)";

// Proxmox VE keeps the file in /etc/pve and copies it to where corosync reads it.
QByteArray confScript(const MachineContext &context)
{
    return "f=" + quotedRootPath(context, QStringLiteral("/etc/pve/corosync.conf"))
        + "\n[ -e \"$f\" ] || f="
        + quotedRootPath(context, QStringLiteral("/etc/corosync/corosync.conf"))
        + "\nexec cat \"$f\"";
}

// corosync logs each link change and each reload of its file. A query uses more CPU time in the
// daemon than in the tool: 10 ms per connection, and quorumtool opens four connections.
Traces corosyncLogTraces(const MachineContext &context)
{
    Traces traces
        = logOrFallback(context, QStringLiteral("/var/log/corosync/corosync.log"),
                        logOrFallback(context, QStringLiteral("/var/log/cluster/corosync.log"),
                                      clusterLogTraces(context)));
    traces.cacheLifetime = 60s;
    return traces;
}

// The quorum server's vote as this node sees it; nullopt if no node has a QDevice.
std::optional<int> qdeviceVotesOf(const CorosyncQuorum &parsedOutput)
{
    const bool known = parsedOutput.qdevice
        || std::any_of(parsedOutput.nodes.cbegin(), parsedOutput.nodes.cend(),
                       [](const CorosyncNode &node) { return node.qdevice.has_value(); });
    return known ? std::optional(parsedOutput.qdevice ? int(parsedOutput.qdevice->given) : 0)
                 : std::nullopt;
}

QuorumState quorumOf(const CorosyncQuorum &parsedOutput, const NodeName &self)
{
    QuorumState quorum;
    quorum.membership = MemberState::Member;
    quorum.nodeId = int(parsedOutput.nodeId);
    quorum.nodeName = self;
    quorum.quorate = parsedOutput.quorate;
    quorum.memberCount = int(parsedOutput.nodes.size());
    quorum.quorumDeviceVotes = qdeviceVotesOf(parsedOutput);
    if (parsedOutput.votes) {
        quorum.expectedVotes = int(parsedOutput.votes->expected);
        quorum.totalVotes = int(parsedOutput.votes->total);
        quorum.quorum = int(parsedOutput.votes->quorum);
        quorum.flags = parsedOutput.votes->flags;
    }
    for (const CorosyncNode &node : parsedOutput.nodes) {
        if (node.local && node.votes)
            quorum.nodeVotes = int(*node.votes);
    }
    return quorum;
}

QList<Fact> quorumFacts(const ProbeResult &result, const std::optional<Error> &failure)
{
    const auto parsedOutput = parseObserved(result, failure, parseQuorumtool);
    return {parsedOutput, derivedFact(parsedOutput, [&](const CorosyncQuorum &quorum) {
                return quorumOf(quorum, result.machine);
            })};
}

QList<Fact> linkStatsFacts(const ProbeResult &result, const std::optional<Error> &failure)
{
    Observed<CorosyncLinkStats> stats = parseObserved(result, failure, parseLinkStats);
    if (stats.value)
        stats.value->at = result.at;
    return {stats};
}

// The file is reported even if it cannot be parsed, so that it can be compared.
QList<Fact> confFacts(const ProbeResult &result, const std::optional<Error> &failure)
{
    const auto parsedOutput = parseObserved(result, failure, parseCorosyncConf);
    Observed<ConfigFile> file{{}, failure, parsedOutput.evidence};
    if (!failure)
        file.value = ConfigFile{
            QCryptographicHash::hash(result.output, QCryptographicHash::Sha256).toHex()};
    return {parsedOutput, file};
}

Expected<QList<StartupSettings>> parseCorosyncStartup(QByteArrayView output)
{
    Expected<QList<StartupSettings>> daemons = parseStartupCopies(output, corosyncDaemons());
    const std::optional<StartupSettings> running = runningQdeviceOf(
        startupSection(output, u"qdevice"_s), startupSection(output, u"qdevice-file"_s));
    if (!daemons || !running || running->changes.isEmpty())
        return daemons;
    StartupSettings *copy = firstOf(*daemons, [](const StartupSettings &daemon) {
        return daemon.role == DaemonRole::ThirdVote;
    });
    if (!copy)
        *daemons << *running;
    else if (copy->changes.isEmpty())
        *copy = *running;
    else // the copy also has the settings that the daemon does not report
        copy->config = running->config;
    return daemons;
}

Probe corosyncStartupProbe(const MachineContext &context, const QString &file)
{
    Probe probe = startupProbe(context, corosyncDaemons(), file);
    probe.id = ProbeId(u"corosync-startup"_s);
    probe.source += u", corosync-qdevice-tool -s -v"_s;
    probe.script.prepend("f=" + quotedRootPath(context, file) + '\n' + runningQdeviceScript);
    // The daemon's socket.
    probe.traces.files << context.rootPrefix + u"/var/run/corosync-qdevice"_s;
    probe.facts = parseFacts<parseCorosyncStartup>;
    return probe;
}

QList<Probe> corosyncProbes(const MachineContext &context)
{
    Probe quorum;
    quorum.id = ProbeId(u"corosync-quorum"_s);
    quorum.source = u"corosync-quorumtool -s"_s;
    quorum.script = quorumScript;
    quorum.traces = clusterLogTraces(context);
    quorum.traces.completeLogFactor = 9; // each run costs corosync about 40 ms
    quorum.traces.uncacheablePattern
        = u",NV,"_s; // corosync-qdevice logs a lost vote, but not its return
    quorum.facts = quorumFacts;
    quorum.refusal = QT_TRANSLATE_NOOP("Core", "corosync is not responding on %1");
    Probe links = quorum;
    links.id = ProbeId(u"corosync-links"_s);
    links.source = u"corosync-cfgtool -n"_s;
    links.script = linksScript;
    links.period = 2s;
    links.channel = ProbeChannel::Slow;
    links.traces = corosyncLogTraces(context);
    links.facts = parseFacts<parseReachablePeers>;
    Probe linkStats;
    linkStats.id = ProbeId(u"corosync-link-stats"_s);
    linkStats.source = u"corosync-cmapctl -m stats"_s;
    linkStats.script = linkStatsScript;
    linkStats.period = 5min;
    linkStats.channel = links.channel;
    linkStats.follows = links.id;
    linkStats.facts = linkStatsFacts;
    Probe conf = links;
    conf.id = ProbeId(u"corosync-conf"_s);
    conf.source = u"/etc/corosync/corosync.conf"_s;
    conf.configuration = ConfPlace::Committed;
    conf.script = confScript(context);
    conf.period = 10s;
    conf.traces = fileTraces(context, {conf.source}, 5min);
    conf.follows = ProbeId(u"pve-versions"_s); // pmxcfs copies only a file with a higher version
    conf.facts = confFacts;
    conf.refusal = QT_TRANSLATE_NOOP("Core", "Cannot read corosync.conf on %1");
    Probe versions = links;
    versions.id = ProbeId(u"corosync-versions"_s);
    versions.source = u"corosync-cmapctl runtime.members"_s;
    versions.script = versionsScript;
    versions.period = conf.period;
    // Debian's default cluster leaves a log file behind that corosync may no longer write.
    versions.traces = clusterLogTraces(context);
    versions.traces.cacheLifetime = 5min;
    versions.facts = parseFacts<parseCorosyncVersions>;
    return {quorum, links, linkStats, conf, versions, corosyncStartupProbe(context, conf.source)};
}

// Probes for the quorum server's daemon, which may serve many clusters. Each node reports for
// itself whether it gets the vote.
QList<Probe> qnetdProbes(const MachineContext &)
{
    Probe clusters;
    clusters.id = ProbeId(u"qnetd"_s);
    clusters.source = u"corosync-qnetd-tool -l"_s;
    clusters.script = "exec corosync-qnetd-tool -l";
    clusters.period = 10s;
    clusters.channel = ProbeChannel::Slow;
    clusters.facts = parseFacts<parseQnetdClusters>;
    clusters.refusal = QT_TRANSLATE_NOOP("Core", "corosync-qnetd is not responding on %1");
    return {clusters};
}
} // namespace

QList<Provider> withCorosync(Provider manager)
{
    const QStringList cman{u"cman_tool"_s}; // cman runs its own corosync
    manager.otherwise << cman;
    return {
        {u"corosync"_s, {u"corosync-quorumtool"_s}, {}, cman, corosyncProbes},
        {u"qnetd"_s, {u"corosync-qnetd-tool"_s}, {}, {}, qnetdProbes, MachineKind::QuorumServer},
        manager,
    };
}
} // namespace Core
