// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/statedfaults.h"

#include <QRegularExpression>

#include <algorithm>

namespace Core
{
namespace
{
struct StatedFaultRule {
    const char *programs; // separated by spaces
    const char *fragments; // separated by "|"; the line contains one of them
    FaultEffect effect;
    const char *sentence; // %1 is the machine, and %2 the subject
    const char *pattern = ""; // must also match; its first group is the subject
    const char *problem = ""; // uses the same placeholders as `sentence`
};

constexpr auto faultyDrbdResource = R"((?|drbd ([^\s/:]+)|(drbd\d+):))";

constexpr auto faultOfNode = "logs.fault:%1";
constexpr auto faultOfResource = "logs.fault:%2";
constexpr auto proxmoxHaServices = "pve-ha-crm pve-ha-lrm";
constexpr auto programCrashed = QT_TRANSLATE_NOOP("Core", "%2 ended abnormally on %1.");

constexpr StatedFaultRule statedFaultRules[] = {
    {"kernel", "ritical temperature reached", FaultEffect::Shutdown,
     QT_TRANSLATE_NOOP("Core", "%1 reached a critical temperature.")},
    {"kernel", "BUG: |kernel BUG at|Kernel panic|hard LOCKUP|general protection fault",
     FaultEffect::NodeLoss,
     QT_TRANSLATE_NOOP("Core", "The kernel of %1 reported an internal error."),
     "BUG: (?:unable to handle|kernel NULL|soft lockup)|kernel BUG at|Kernel panic|hard LOCKUP"
     "|general protection fault[:,]",
     faultOfNode},
    {"kernel", "blocked for more than", FaultEffect::NodeLoss,
     QT_TRANSLATE_NOOP("Core", "The task %2 hung in the kernel of %1."), R"(task (.+):\d+ blocked)",
     faultOfNode},
    {"kernel", "ut of memory: Kill", FaultEffect::NodeLoss,
     QT_TRANSLATE_NOOP("Core", "The out-of-memory killer of %1 stopped the process %2."),
     R"(Out of memory: Kill(?:ed)? process \d+ \(([^)]+)\))", faultOfNode},
    {"kernel", ": segfault at", FaultEffect::NodeLoss, programCrashed,
     R"(\b(corosync|pmxcfs|kvm|pacemaker[\w-]*|rgmanager|qdiskd|fenced)\[\d+\]: segfault)",
     faultOfNode},
    {"kernel", "self-detected stall on CPU|detected stalls on CPUs", FaultEffect::NodeLoss,
     QT_TRANSLATE_NOOP("Core", "A processor of %1 stalled."), "", faultOfNode},
    {"kernel", "Hardware Error]: ", FaultEffect::NodeLoss,
     QT_TRANSLATE_NOOP("Core", "The kernel of %1 reported a hardware error."),
     "Machine Check Exception|severity: fatal|Uncorrected", faultOfNode},
    {"kernel", "controller is down; will reset", FaultEffect::NodeLoss,
     QT_TRANSLATE_NOOP("Core", "The disk controller %2 of %1 stopped responding."),
     R"((nvme\d+): controller)", faultOfNode},
    {"kernel", "session recovery timed out", FaultEffect::NodeLoss,
     QT_TRANSLATE_NOOP("Core", "%1 lost an iSCSI session.")},
    {"corosync pmxcfs pve-ha-crm pve-ha-lrm pacemaker-based cib",
     "No space left on device|database or disk is full", FaultEffect::NodeLoss,
     QT_TRANSLATE_NOOP("Core", "A cluster service on %1 found a file system full."), "",
     faultOfNode},
    {"kernel", "Unit Hang|NETDEV WATCHDOG", FaultEffect::NodeLoss,
     QT_TRANSLATE_NOOP("Core", "The network adapter %2 of %1 hung."),
     R"((?|([\w.-]{1,15}): (?:Detected \w+ Unit Hang|NETDEV)|NETDEV WATCHDOG: (\S+) \())",
     faultOfNode},
    {"kernel", "error, dev sd|error, dev nvme|error, dev vd", FaultEffect::NodeLoss,
     QT_TRANSLATE_NOOP("Core", "An I/O request to %2 failed on %1."),
     R"((?:I/O|medium) error, dev (\w+))", faultOfNode},
    {"kernel", "Disk failure on", FaultEffect::Unknown,
     QT_TRANSLATE_NOOP("Core", "The software RAID of %1 lost the disk %2."), R"(failure on (\w+))",
     faultOfNode},
    {"kernel", "emounting filesystem read-only|Shutting down filesystem|forced readonly",
     FaultEffect::NodeLoss,
     QT_TRANSLATE_NOOP("Core", "An error made a file system on %1 unwritable."),
     "EXT[34]-fs|XFS|BTRFS", faultOfNode},
    {"kernel", "to out-of-data-space", FaultEffect::NodeLoss,
     QT_TRANSLATE_NOOP("Core", "A thin pool on %1 ran out of space."), "", faultOfNode},
    {"kernel", "not responding, ", FaultEffect::NodeLoss,
     QT_TRANSLATE_NOOP("Core", "The NFS server %2 did not respond to %1."),
     R"(nfs: server (\S+) not)", faultOfNode},
    {"multipathd", "remaining active paths: 0", FaultEffect::NodeLoss,
     QT_TRANSLATE_NOOP("Core", "%1 lost every path to %2."), R"((\S+): remaining)", faultOfNode},
    {"zed", "vdev_state=FAULTED|vdev_state=UNAVAIL|vdev_state=REMOVED", FaultEffect::OwnIncident,
     QT_TRANSLATE_NOOP("Core", "The pool %2 on %1 lost a device."),
     "class=statechange pool='([^']+)'", "pool.degraded:%2@%1"},
    {"QEMU", "KVM: entry failed|KVM internal error", FaultEffect::Unknown,
     QT_TRANSLATE_NOOP("Core", "KVM could not run a guest on %1."), "", faultOfNode},

    {"systemd",
     "corosync.service: Main process|corosync.service: main process|pacemaker.service: Main process"
     "|pve-cluster.service: Main process|watchdog-mux.service: Main process",
     FaultEffect::NodeLoss, programCrashed,
     R"(^(\S+)\.service: .ain process exited, code=(?:killed|dumped|exited, status=[1-9]))",
     faultOfNode},
    {"pacemakerd", "terminated with signal", FaultEffect::NodeLoss, programCrashed,
     R"((?|(\S+)\[\d+\]|The (\S+) process \(\d+\)|process (\S+)) terminated)", faultOfNode},
    {"corosync", "Assertion ", FaultEffect::NodeLoss,
     QT_TRANSLATE_NOOP("Core", "Corosync crashed on %1."), " failed", faultOfNode},
    {"corosync", "FAILED TO RECEIVE", FaultEffect::NodeLoss,
     QT_TRANSLATE_NOOP("Core", "Corosync on %1 stopped receiving cluster messages.")},
    {"corosync", "illed by node ", FaultEffect::Shutdown,
     QT_TRANSLATE_NOOP("Core", "The cluster service of %1 was killed by a cluster member.")},
    {"corosync", "Received config version (", FaultEffect::Shutdown,
     QT_TRANSLATE_NOOP("Core", "Corosync on %1 found that its configuration version differs.")},
    {"pacemaker-controld", "Lost connection to cluster layer", FaultEffect::NodeLoss,
     QT_TRANSLATE_NOOP("Core", "Pacemaker on %1 lost its connection to Corosync.")},
    {"sbd", "No liveness for", FaultEffect::NodeLoss,
     QT_TRANSLATE_NOOP("Core", "The SBD health checks failed on %1."), "", faultOfNode},
    {"qdiskd", "Score insufficient", FaultEffect::NodeLoss,
     QT_TRANSLATE_NOOP("Core", "The quorum disk heuristics failed on %1."), "", faultOfNode},
    {"pmxcfs", "commit transaction failed", FaultEffect::NodeLoss,
     QT_TRANSLATE_NOOP("Core", "The cluster file system of %1 could not write its database."), "",
     faultOfNode},
    {proxmoxHaServices, "lost lock 'ha_", FaultEffect::NodeLoss,
     QT_TRANSLATE_NOOP("Core", "An HA service on %1 lost its lock.")},
    {"pve-ha-crm", "no recovery node found", FaultEffect::Unknown,
     QT_TRANSLATE_NOOP("Core", "The HA manager on %1 found no node on which to recover %2."),
     R"(service '\w+:(\d+)')", faultOfNode},
    {"pve-ha-crm", "' to 'error'", FaultEffect::Reminder,
     QT_TRANSLATE_NOOP("Core", "The HA manager on %1 put %2 in the error state."),
     R"(^service '\w+:(\d+)')", faultOfResource},
    // A probe may find that a resource is not installed on a node where it never runs.
    {"pacemaker-schedulerd pengine", " was recorded for |Processing failed ", FaultEffect::Reminder,
     QT_TRANSLATE_NOOP("Core", "The scheduler on %1 reported a failed operation of %2."),
     R"(^(?!.*ot installed).*(?:recorded for|Processing failed(?: op)?) (?!probe)\w+ (?:of|for) )"
     R"(([^\s:]+)(?::\d+)? on )",
     faultOfResource},

    {"kernel", "drbdadm fence-peer", FaultEffect::FenceHandler,
     QT_TRANSLATE_NOOP("Core", "DRBD on %1 ran its fence handler."), "fence-peer(?!.*exit code)"},
    {"kernel", "quorum( yes -> no )", FaultEffect::Unknown,
     QT_TRANSLATE_NOOP("Core", "%1 lost the DRBD quorum for %2."),
     R"(^(?!.*\[down\]).*?drbd ([^\s/:]+))"},
    {"kernel", "quorum( no -> yes )", FaultEffect::Unknown,
     QT_TRANSLATE_NOOP("Core", "%1 regained the DRBD quorum for %2."), faultyDrbdResource},
    {"kernel", "Digest integrity check FAILED", FaultEffect::Disconnection,
     QT_TRANSLATE_NOOP("Core", "%1 received data for %2 with a wrong checksum."),
     faultyDrbdResource},
    {"kernel", "Remote failed to finish a request", FaultEffect::Disconnection,
     QT_TRANSLATE_NOOP("Core", "A request for %2 from %1 to its peer timed out."),
     faultyDrbdResource},
    {"kernel", "IO ERROR: neither local nor remote", FaultEffect::Disconnection,
     QT_TRANSLATE_NOOP("Core", "I/O on %2 failed on %1 because no up-to-date copy was reachable."),
     faultyDrbdResource},
    {"kernel", "Unrelated data, aborting", FaultEffect::Disconnection,
     QT_TRANSLATE_NOOP("Core", "%1 refused to connect %2 because the copies hold unrelated data."),
     faultyDrbdResource},
    {"kernel", "I/O failure and has been suspended", FaultEffect::OwnIncident,
     QT_TRANSLATE_NOOP("Core", "ZFS suspended the pool %2 on %1 after an I/O failure."),
     "Pool '([^']+)'", "pool.unavailable:%2@%1"},
    {"kernel", "Online verify found", FaultEffect::OwnIncident,
     QT_TRANSLATE_NOOP("Core", "An online verify on %1 found that the copies of %2 differ."),
     R"((?|drbd ([^\s/:]+)|(drbd\d+):).* found [1-9])", "replication.outOfSync:%2"},
    {proxmoxHaServices, "unable to open watchdog socket", FaultEffect::OwnIncident,
     QT_TRANSLATE_NOOP("Core", "An HA service on %1 could not open the watchdog."), "",
     "pve.services:%1"},
};

struct CompiledFaultRule {
    QStringList programs;
    QStringList fragments;
    QRegularExpression pattern;

    bool mayMatch(const LogEvent &event) const
    {
        const auto isInLine
            = [&event](const QString &candidate) { return event.text.contains(candidate); };
        return programs.contains(event.program) && std::ranges::any_of(fragments, isInLine);
    }
};

const QList<CompiledFaultRule> &compiledFaultRules()
{
    static const QList<CompiledFaultRule> compiled = [] {
        QList<CompiledFaultRule> rules;
        for (const StatedFaultRule &rule : statedFaultRules)
            rules << CompiledFaultRule{QString::fromLatin1(rule.programs).split(u' '),
                                       QString::fromLatin1(rule.fragments).split(u'|'),
                                       QRegularExpression(QString::fromLatin1(rule.pattern))};
        return rules;
    }();
    return compiled;
}
} // namespace

std::optional<StatedFault> faultReportedBy(const LogEvent &event)
{
    if (event.kind != LogEventKind::Fault)
        return std::nullopt;
    for (qsizetype index = 0; index < compiledFaultRules().size(); ++index) {
        const StatedFaultRule &rule = statedFaultRules[index];
        const CompiledFaultRule &compiled = compiledFaultRules().at(index);
        if (!compiled.mayMatch(event))
            continue;
        const QRegularExpressionMatch match = compiled.pattern.match(event.text);
        if (!match.hasMatch())
            continue;
        // The event's subject may have been resolved from a device to its resource.
        const QString subject = event.subject.isEmpty() ? match.captured(1) : event.subject;
        Message sentence = message(rule.sentence, {event.machine.text()});
        if (!subject.isEmpty())
            sentence.args << Argument(subject);
        QString problem = QString::fromLatin1(rule.problem);
        problem.replace(QStringLiteral("%1"), event.machine.text())
            .replace(QStringLiteral("%2"), subject);
        return StatedFault{
            .effect = rule.effect, .subject = subject, .sentence = sentence, .problem = problem};
    }
    return std::nullopt;
}

bool reportsFaultEffect(const LogEvent &event, FaultEffect effect)
{
    const std::optional<StatedFault> fault = faultReportedBy(event);
    return fault && fault->effect == effect;
}

Message faultDescriptionOf(const LogEvent &event)
{
    const std::optional<StatedFault> fault = faultReportedBy(event);
    return fault ? fault->sentence : Message();
}

QStringList statedFaultPrograms()
{
    QStringList programs;
    for (const CompiledFaultRule &rule : compiledFaultRules())
        programs += rule.programs;
    programs.removeDuplicates();
    return programs;
}

QStringList statedFaultFragments()
{
    QStringList fragments;
    for (const CompiledFaultRule &rule : compiledFaultRules())
        fragments += rule.fragments;
    return fragments;
}
} // namespace Core
