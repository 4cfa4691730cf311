// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/logrules.h"

#include "core/parse/drbdlog.h"
#include "core/parse/statedfaults.h"

#include <QRegularExpression>

#include <vector>

namespace Core
{
namespace
{
using Logged = LogEventKind;

struct LogRule {
    const char *programs; // separated by spaces
    const char *fragment;
    Logged kind;
    // A regular expression that must also match. Its named groups are `node`, `guest` (the
    // subject), `detail`, and `ms` or `s` for a duration.
    const char *pattern = "";
};

constexpr auto taskRunners = "qm pct pvesh pvevm pvedaemon pve-guests pve-manager pve-ha-lrm";
// The second names are those of Pacemaker 1.1.
constexpr auto pacemakerController = "pacemaker-controld crmd";
constexpr auto pacemakerScheduler = "pacemaker-schedulerd pengine";
constexpr auto pacemakerFencer = "pacemaker-fenced stonith-ng";

constexpr auto interfaceName = R"((?<detail>[\w.-]{1,15}):? (NIC )?(Copper )?Link (is )?[Dd]own)";
constexpr auto drbdDevice = R"((?|block (?<guest>drbd\d+)|drbd (?<guest>[^\s/]+)/\d+ drbd\d+):)"
                            R"((.* disk\( \w+ -> UpToDate| Local IO failed.* Detaching))";
// Every result that is neither a success nor one of the states of a working resource.
constexpr auto failedResult
    = R"(for (?<guest>\S+) on \S+: (?!(\d+ \()?)"
      R"((?i:ok|(master|promoted)(?!.*fail)|cancelled|pending|.*degraded)\b)(?<detail>.+))";

// Excludes "by a human", which is a manual confirmation.
constexpr auto fencerSuccessWording = R"(Operation '?(reboot|off)'? (targeting|of) (?<node>\S+) )"
                                      R"(((by|on) \S+ )?for \S+( \(merged\))?: OK)";
constexpr auto fencerFailureWording
    = R"(Operation '?(reboot|off)'? (targeting|of) (?<node>\S+) )"
      R"(((by|on) \S+ )?for \S+( \(merged\))?: (?!OK)(?<detail>.+))";

// The first match wins.
constexpr LogRule logRules[] = {
    {"kernel", "Linux version ", Logged::Booted, R"(^(\[[ \d.]+\] )?Linux version )"},
    {"kernel", "ink is down", Logged::InterfaceDown, interfaceName},
    {"kernel", "ink is Down", Logged::InterfaceDown, interfaceName},
    {"kernel", "Link down", Logged::InterfaceDown, interfaceName},
    {"kernel", "Local IO failed", Logged::DiskFailed, drbdDevice},
    {"kernel", "-> UpToDate )", Logged::DiskUpToDate, drbdDevice},
    {"kernel", "task_memcg=/qemu.slice/", Logged::GuestFailed,
     R"(task_memcg=/qemu\.slice/(?<guest>\d+)\.scope,task=kvm,)"},
    {"systemd-journald", "Journal stopped", Logged::LoggingStopped},
    {"rsyslogd", "exiting on signal 15", Logged::LoggingStopped},
    // In a reboot, this can be the last line that reaches the disk.
    {"pacemakerd", "Shutdown complete", Logged::LoggingStopped},

    {"corosync", "Corosync Cluster Engine", Logged::MembershipStarted, "starting up|started and"},
    {"corosync", "Unloading all Corosync", Logged::MembershipStopped},
    {"corosync", "Corosync Cluster Engine", Logged::MembershipStopped, "exiting normally"},
    {"corosync", "shut down by sysadmin", Logged::ShutdownRequested},
    {"corosync", "link: host:", Logged::LinkDown, "is down"},
    {"corosync", "was not scheduled", Logged::Stalled, R"( for (?<ms>\d{1,8}))"},
    {"corosync", "A processor failed", Logged::TokenLost,
     R"(configuration(: token timed out \((?<ms>\d{1,7})ms)?)"},
    {"corosync", "was formed. Members", Logged::PeerLeft, " left: "},
    {"corosync", "Failed to receive the leave message", Logged::PeerFailed},
    {"corosync", "] Members[1]:", Logged::Alone},
    {"corosync", "] Members[2]:", Logged::Together},
    {"corosync", "] Members[3]:", Logged::Together},
    {"corosync", "the non-primary component", Logged::QuorumLost},
    {"corosync", "the primary component", Logged::QuorumRegained},

    {"corosync-qdevice", "didn't send echo reply", Logged::QuorumServerFailed},
    {"corosync-qdevice", "Connect timeout", Logged::QuorumServerFailed},
    {"corosync-qdevice", "connect to qnetd", Logged::QuorumServerFailed},
    {"corosync-qdevice", "Disconnecting from server", Logged::QuorumServerFailed},
    {"corosync", "lost contact with quorum device", Logged::QuorumDiskLost},
    {"corosync", "quorum device re-registered", Logged::QuorumDiskBack},
    {"qdiskd", "Assuming master role", Logged::QuorumDiskBack},
    {"qdiskd", " is the master", Logged::QuorumDiskBack},

    {"fenced", "fencing node ", Logged::FenceRequested, R"(^fencing node (?<node>\S+))"},
    {"fenced", " result: error", Logged::FenceAgentError, R"(^fence (?<node>\S+) dev )"},
    {"fenced", " overridden by admin", Logged::FenceConfirmed, R"(^fence (?<node>\S+) )"},
    {"fenced", "fence ", Logged::FenceFailed, R"(^fence (?<node>\S+) failed$)"},
    {"fenced", "fence ", Logged::Fenced, R"(^fence (?<node>\S+) success$)"},
    {"fence_node", "fence ", Logged::FenceOrdered, R"(^fence (?<node>\S+) success$)"},
    {"rgmanager", " from down member ", Logged::GuestStranded, R"( pvevm:(?<guest>\d+) from)"},
    {"rgmanager", "Service pvevm:", Logged::GuestStarted, R"(pvevm:(?<guest>\d+) started)"},
    {"rgmanager", "Service pvevm:", Logged::GuestStopped,
     R"(pvevm:(?<guest>\d+) is (stopped|disabled))"},
    {"rgmanager", "status on pvevm ", Logged::GuestFailed, R"re("(?<guest>\d+)" returned)re"},
    {"rgmanager", "\" returned ", Logged::GuestFailed,
     R"re(status on \S+ "(?<guest>[^"]+)" returned (?<detail>.+))re"},
    {"rgmanager", "\" returned ", Logged::GuestStartFailed,
     R"re(start on \S+ "(?<guest>[^"]+)" returned (?<detail>.+))re"},
    {"rgmanager", "\" returned ", Logged::GuestStopFailed,
     R"re(stop on \S+ "(?<guest>[^"]+)" returned (?<detail>.+))re"},
    {"rgmanager", "Migrating pvevm:", Logged::GuestMigrating, R"(pvevm:(?<guest>\d+) to)"},
    {"rgmanager", "Migration of pvevm:", Logged::GuestMigrated,
     R"(pvevm:(?<guest>\d+) to (?<node>\S+) completed)"},

    {"pacemaker-attrd", "Setting shutdown[", Logged::ShutdownRequested,
     R"(shutdown\[(?<node>[^\]]+)\].* -> [1-9])"},
    {pacemakerScheduler, " will be fenced: ", Logged::FenceDecided,
     R"(Cluster node (?<node>\S+) will be fenced: (?<detail>.+))"},
    {pacemakerScheduler, " will be fenced because ", Logged::FenceDecided,
     R"(Node (?<node>\S+) will be fenced because (of )?(?<detail>.+))"},
    {pacemakerController, "allegedly just fenced", Logged::OwnFenceReported},
    {pacemakerFencer, " wants to fence ", Logged::FenceOrdered,
     R"(Client stonith_admin(?!\.cman)\S* wants to fence \((reboot|off)\) '?(?<node>[^\s']+))"},
    {pacemakerController, "Requesting fencing (", Logged::FenceRequested,
     R"(\((?!on\)).* node (?<node>[^\s|]+))"},
    {pacemakerController, " fencing operation (", Logged::FenceRequested,
     R"(Executing (?!on )\w+ fencing operation \(\d+\) on (?<node>\S+))"},
    {pacemakerFencer, "Delaying ", Logged::FenceDelayed,
     R"( for ((?<s>\d{1,4})s|(?<ms>\d{1,7})ms))"},
    {pacemakerFencer, " ERROR: ", Logged::FenceAgentError,
     R"(fence_\w+\[\d+\] .* ERROR: (?<detail>.*?)( \])?$)"},
    {pacemakerFencer, "' targeting ", Logged::Fenced, fencerSuccessWording},
    {pacemakerFencer, "' targeting ", Logged::FenceFailed, fencerFailureWording},
    {pacemakerFencer, "Operation reboot of ", Logged::Fenced, fencerSuccessWording},
    {pacemakerFencer, "Operation reboot of ", Logged::FenceFailed, fencerFailureWording},
    {pacemakerFencer, "Operation off of ", Logged::Fenced, fencerSuccessWording},
    {pacemakerFencer, "Operation off of ", Logged::FenceFailed, fencerFailureWording},
    {pacemakerController, " was not terminated (", Logged::FenceFailed,
     R"(Peer (?<node>\S+) (?!.*\(on\))[^:]*(: (?<detail>.+))?)"},
    {pacemakerController, " was terminated (", Logged::FenceConfirmed,
     R"(Peer (?<node>\S+) .* by a human)"},
    {pacemakerController, " was terminated (", Logged::Fenced, R"(Peer (?<node>\S+) (?!.*\(on\)))"},
    {pacemakerScheduler, " is unrunnable", Logged::GuestStranded,
     R"((?<guest>\S+)_stop_0 on \S+ is unrunnable)"},
    {pacemakerController, "Result of probe op", Logged::ResourceProbed,
     R"(for (?<guest>\S+) on \S+: (7 \()?[Nn]ot running)"},
    {pacemakerController, "Result of start op", Logged::GuestStarted,
     R"(for (?<guest>\S+) on \S+: (0 \()?(ok|OK))"},
    {pacemakerController, "Result of promote op", Logged::GuestStarted,
     R"(for (?<guest>\S+) on \S+: (0 \()?(ok|OK))"},
    {pacemakerController, "Result of stop op", Logged::GuestStopped,
     R"(for (?<guest>\S+) on \S+: (0 \()?(ok|OK))"},
    {pacemakerController, "Result of migrate_to op", Logged::GuestMigrated,
     R"(for (?<guest>\S+) on \S+: (0 \()?(ok|OK))"},
    {pacemakerController, "Result of migrate_from op", Logged::GuestMigrated,
     R"(for (?<guest>\S+) on (?<node>\S+): (0 \()?(ok|OK))"},
    {pacemakerController, "Result of monitor op", Logged::GuestFailed,
     R"(for (?<guest>\S+) on \S+: (7 \()?[Nn]ot running)"},
    {pacemakerController, "Result of monitor op", Logged::GuestFailed, failedResult},
    {pacemakerController, "Result of migrate_", Logged::GuestFailed, failedResult},
    {pacemakerController, "Result of start op", Logged::GuestStartFailed, failedResult},
    {pacemakerController, "Result of promote op", Logged::GuestStartFailed, failedResult},
    {pacemakerController, "Result of stop op", Logged::GuestStopFailed, failedResult},
    {pacemakerController, "Result of demote op", Logged::GuestStopFailed, failedResult},

    {"pve-ha-lrm", "got shutdown request", Logged::ShutdownRequested},
    {"watchdog-mux", "watchdog expired", Logged::WatchdogExpired},
    {"pve-ha-crm", "=> 'fence'", Logged::FenceRequested, "^node '(?<node>[^']+)'"},
    {"pve-ha-crm", "fencing: acknowledged", Logged::WatchdogFenced,
     "^fencing: .* for node '(?<node>[^']+)'"},
    {"pve-ha-crm", "adding new service ", Logged::GuestCreated, R"(service '\w+:(?<guest>\d+)')"},
    {"pve-ha-crm", "from 'started' to 'fence'", Logged::GuestStranded,
     R"(^service '\w+:(?<guest>\d+)')"},
    {"pve-ha-crm", "from 'stopped' to '", Logged::GuestStartRequested,
     R"(^service '\w+:(?<guest>\d+)'.* to '(request_start|started)')"},
    {"pve-ha-crm", "from 'migrate' to 'started'", Logged::GuestMigrated,
     R"(^service '\w+:(?<guest>\d+)'.*\(node = (?<node>[^)]+)\))"},
    {"pvescheduler pvesr", "replication job error", Logged::ReplicaJobFailed,
     R"(^(?<guest>\d+)-\d+: .*? job error - (?<detail>.+))"},
    {"pve-ha-lrm", "unable to start service ", Logged::GuestStartFailed,
     R"(service \w+:(?<guest>\d+))"},
    {"pve-ha-lrm", "unable to stop ", Logged::GuestStopFailed,
     R"(service \w+:(?<guest>\d+) \((?<detail>[^)]+))"},
    {"pve-ha-lrm", "starting service ", Logged::GuestStarting, R"(service \w+:(?<guest>\d+))"},
    {"pve-ha-lrm", "service status ", Logged::GuestStarted, R"( \w+:(?<guest>\d+) started)"},
    {"pve-ha-lrm", "service status ", Logged::GuestStopped, R"( \w+:(?<guest>\d+) stopped)"},

    {taskRunners, "create:", Logged::GuestCreated,
     R"(starting task UPID:\S+:(qm|vz)create:(?<guest>\d+):)"},
    // A guest counts as started from the beginning of its task, unless the task's end reports a
    // failure.
    {taskRunners, "start:", Logged::GuestStarted,
     R"(starting task UPID:\S+:(qm|vz)start:(?<guest>\d+):)"},
    {taskRunners, "start:", Logged::GuestStartFailed,
     R"(end task UPID:\S+:(qm|vz)start:(?<guest>\d+):\S+ (?!OK|WARNINGS)(?<detail>.*))"},
    {taskRunners, "stop:", Logged::GuestStopped,
     R"(end task UPID:\S+:(qm|vz)stop:(?<guest>\d+):\S+ OK)"},
    {taskRunners, "shutdown:", Logged::GuestStopped,
     R"(end task UPID:\S+:(qm|vz)shutdown:(?<guest>\d+):\S+ OK)"},
    {taskRunners, ":qmigrate:", Logged::GuestMigrating,
     R"(starting task UPID:\S+:qmigrate:(?<guest>\d+):)"},
    {taskRunners, ":qmigrate:", Logged::GuestMigrated,
     R"(end task UPID:\S+:qmigrate:(?<guest>\d+):\S+ OK)"},
};

struct CompiledLogRule {
    QStringList programs;
    QString fragment;
    Logged kind;
    QRegularExpression pattern;
};

const std::vector<CompiledLogRule> &compiledLogRules()
{
    static const std::vector<CompiledLogRule> compiled = [] {
        std::vector<CompiledLogRule> rules;
        for (const LogRule &rule : logRules) {
            rules.push_back({QString::fromLatin1(rule.programs).split(u' '),
                             QString::fromLatin1(rule.fragment), rule.kind,
                             QRegularExpression(QString::fromLatin1(rule.pattern))});
        }
        return rules;
    }();
    return compiled;
}

// Pacemaker before 1.1.15 reports the result of an operation in two other ways.
QString normalizeOperationResult(const QString &text)
{
    static const QRegularExpression result(QStringLiteral(
        R"([Oo]peration (\S+)_(start|stop|promote|demote|migrate_to|monitor(?!_0\b))_\d+)"
        R"((?|: (.+?) \(node=| \((?:call=[^)]*|\d+)\) (.+)))"));
    if (!text.contains(u"LRM operation ") && !text.contains(u" (node="))
        return text;
    const QRegularExpressionMatch match = result.match(text);
    if (!match.hasMatch())
        return text;
    return QStringLiteral("Result of %2 operation for %1 on node: %3")
        .arg(match.captured(1), match.captured(2), match.captured(3));
}

std::optional<Logged> replicationEventOf(const DrbdLogEntry &entry)
{
    switch (entry.kind) {
    case DrbdLogKind::ConnectionLost:
        // TearDown means that the peer asked to disconnect.
        return entry.text.contains(u"-> TearDown") ? Logged::ReplicationDisconnected
                                                   : Logged::ReplicationLost;
    case DrbdLogKind::Disconnecting:
        return Logged::ReplicationDisconnected;
    case DrbdLogKind::Connected:
        return Logged::ReplicationConnected;
    case DrbdLogKind::SplitBrain:
        return Logged::SplitBrain;
    case DrbdLogKind::SplitBrainSolved:
        return Logged::SplitBrainResolved;
    default:
        return std::nullopt;
    }
}

std::optional<LogEvent> classifiedDrbdLine(const QString &text)
{
    const Expected<DrbdLog> log = parseDrbdLog(QByteArray("kernel: " + text.toUtf8()));
    if (!log || log->entries.isEmpty())
        return std::nullopt;
    const DrbdLogEntry &entry = log->entries.first();
    const std::optional<Logged> kind = replicationEventOf(entry);
    if (!kind)
        return std::nullopt;
    // DRBD 9 names the peer, which may be a diskless third node.
    static const QRegularExpression peer(
        QStringLiteral(R"(drbd [^\s:]+ (drbd\d+ )?(?!drbd\d+:)(?<peer>[^\s:]+): )"));
    return LogEvent{.kind = *kind,
                    .node = NodeName(peer.match(text).captured(u"peer")),
                    .subject = entry.resource.isEmpty() ? QStringLiteral("drbd%1").arg(entry.minor)
                                                        : entry.resource.text()};
}
} // namespace

std::optional<LogEvent> classifiedLogLine(const QString &program, const QString &text)
{
    if (std::optional<LogEvent> event
        = program == u"kernel" ? classifiedDrbdLine(text) : std::nullopt)
        return event;
    const QString wording = normalizeOperationResult(text);
    for (const CompiledLogRule &rule : compiledLogRules()) {
        if (!rule.programs.contains(program) || !wording.contains(rule.fragment))
            continue;
        const QRegularExpressionMatch match = rule.pattern.match(wording);
        if (!match.hasMatch())
            continue;
        return LogEvent{.kind = rule.kind,
                        .node = NodeName(match.captured(u"node")),
                        .subject = match.captured(u"guest"),
                        .duration = std::chrono::milliseconds(match.captured(u"ms").toInt())
                            + std::chrono::seconds(match.captured(u"s").toInt()),
                        .detail = match.captured(u"detail")};
    }
    if (const auto fault
        = faultReportedBy({.kind = Logged::Fault, .program = program, .text = text}))
        return LogEvent{.kind = Logged::Fault, .subject = fault->subject};
    return std::nullopt;
}

bool isHaManager(const QString &program)
{
    static const QStringList controllers = QString::fromLatin1(pacemakerController).split(u' ');
    return controllers.contains(program) || program == u"pve-ha-lrm" || program == u"rgmanager";
}

bool isPromotionResult(const LogEvent &event)
{
    return normalizeOperationResult(event.text).contains(u"Result of promote ");
}

bool isDemotionResult(const LogEvent &event)
{
    return normalizeOperationResult(event.text).contains(u"Result of demote ");
}

bool isManualFenceResult(const LogEvent &event)
{
    return event.program == u"fence_node";
}

bool isFencerResult(const LogEvent &event)
{
    static const QStringList fencers = QString::fromLatin1(pacemakerFencer).split(u' ');
    return (event.kind == Logged::Fenced || event.kind == Logged::FenceFailed)
        && fencers.contains(event.program);
}

bool isMigrationResult(const LogEvent &event)
{
    return normalizeOperationResult(event.text).contains(u"Result of migrate_");
}

QString faultReportingPrograms()
{
    return QStringLiteral("kernel|watchdog-mux|watchdog|sbd|qdiskd|dlm_controld|pmxcfs|pve-ha-lrm|"
                          "pve-ha-crm|zed|smartd|QEMU|shutdown|"
                          "multipathd|iscsid|mcelog|rasdaemon|upsmon|apcupsd");
}

QStringList loggingPrograms()
{
    QStringList programs;
    for (const CompiledLogRule &rule : compiledLogRules())
        programs += rule.programs;
    programs.removeDuplicates();
    return programs;
}

QStringList logFragments()
{
    QStringList fragments{QStringLiteral(" conn( "), QStringLiteral("Split-Brain detected"),
                          QStringLiteral("LRM operation "), QStringLiteral(" (node=")};
    for (const CompiledLogRule &rule : compiledLogRules())
        fragments << rule.fragment;
    fragments += statedFaultFragments();
    fragments.removeDuplicates();
    return fragments;
}

QString retryLogLinePattern()
{
    return QStringLiteral("Connect timeout|connect to qnetd|Disconnecting from server|fencing node "
                          "|fence [^ ]* (dev|failed)"
                          "|conn[(] (Unconnected|WFConnection|NetworkFailure|BrokenPipe) ");
}
} // namespace Core
