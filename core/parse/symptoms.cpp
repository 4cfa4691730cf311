// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/symptoms.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
// Every pattern is valid for both grep -E and PCRE, and ignores case. None begins with an anchor,
// because grep sees the whole line.
struct SymptomRule {
    const char *programs;
    SymptomWeight weight;
    const char *wording;
};

constexpr auto membershipDaemons = "corosync|openais";
// Heartbeat, and Pacemaker 1.0 to 3.
constexpr auto daemonsWithLevels
    = "pacemakerd|pacemaker-[a-z]+|pacemaker_remoted|crmd|pengine|lrmd|stonith-ng|stonithd|stonith|"
      "cib|attrd|heartbeat|ccm|sbd|boothd-[a-z]+";
// Recent agents log as "Agent(resource)".
constexpr auto resourceAgentNames
    = "[a-z][a-z0-9_.-]*[(][a-z0-9_.:-]+[)]|Filesystem|IPaddr2?|LVM|LVM-activate|VirtualDomain|Xen|"
      "drbd|pgsql|pgsqlms|galera|nfsserver|exportfs|SAP[a-z]+|ZFS|"
      "iSCSI[a-z]+|ethmonitor|azure-[a-z-]+|external/[a-z0-9]+|/?fence_[a-z0-9_]+";
constexpr auto clusterSuiteDaemons
    = "rgmanager|clurgmgrd|fenced|fence_node|qdiskd|dlm_controld|gfs_controld|groupd|ccsd|clvmd|"
      "lvmlockd";
constexpr auto proxmoxTaskDaemons = "pvestatd|pvedaemon|pvescheduler|pvesr|pve-guests|qm|pct";

// The first match wins.
constexpr SymptomRule symptomRules[] = {
    {membershipDaemons, SymptomWeight::Grave,
     "parse error|exiting with status [1-9]|unable to form a cluster|could not open .*authkey"},
    {membershipDaemons, SymptomWeight::Sporadic,
     "retransmit list|token has not been received|has no active links|not reachable yet|"
     "problem counter"},
    {membershipDaemons, SymptomWeight::Ordinary,
     "fail|error|faulty|unable|can.?t |cannot|could not|invalid|incorrect|reject|mismatch|denied|"
     "interface is down|token was lost|pause detected|misconfigur|mtu.* issue|killing node|"
     "unsupported|blocking activity"},
    {"corosync-qdevice", SymptomWeight::Ordinary,
     "fail|error|unable|can.?t |cannot|unexpected|invalid|doesn.t |lost"},

    {daemonsWithLevels, SymptomWeight::Grave, "emerg: |fatal failure|can no longer be respawned"},
    {daemonsWithLevels, SymptomWeight::Ordinary,
     "(error|crit): |ocf-exit-reason|but got '|state is now lost|"
     "warn(ing)?: .*(fail|timed out|unclean|lost|is dead| dead[.]|outdated|unhealthy|forcing|"
     "threshold|will be fenced|cannot|can.t |could not|unable|too long|late heartbeat)"},
    {resourceAgentNames, SymptomWeight::Ordinary,
     "(error|crit|critical): |failed: |unable to (connect|obtain)|timed out"},
    {"crm-fence-peer[.9]*sh|crm-unfence-peer[.9]*sh", SymptomWeight::Ordinary,
     "warning|error|could not"},
    {clusterSuiteDaemons, SymptomWeight::Ordinary,
     "fail|error|<err>|<crit>|<emerg>|unable|cannot|could not|dissolved|evict|timed out|"
     "returned [1-9]|heuristic.* down|took more than|hung|is down|stateful merge|kill"},

    {"pmxcfs", SymptomWeight::Sporadic, "cpg_(send_message|join) retry"},
    {"pmxcfs", SymptomWeight::Ordinary, "crit: |lost quorum"},
    {"pve-ha-crm|pve-ha-lrm|watchdog-mux|watchdog", SymptomWeight::Ordinary,
     "fail|error|unable|can.t |cannot|too long|lost_|=> 'unknown'|about to expire|"
     "did not stop watchdog|shutting down the system"},
    {proxmoxTaskDaemons, SymptomWeight::Sporadic,
     "is not online|qmp command .*failed|unable to activate storage|got timeout|no quorum"},
    {proxmoxTaskDaemons, SymptomWeight::Ordinary,
     "zfs error|could not activate storage|migration problems|no space left|input/output error|"
     "no such (logical volume|volume group)"},
    {"QEMU|kvm|libvirtd|virtqemud", SymptomWeight::Ordinary,
     "assertion|aborted|input/output error|no space left|cannot allocate|failed to allocate|"
     "unexpectedly closed|cannot acquire state change lock|kvm run failed|"
     "kvm:? (internal error|entry failed)"},
    {"systemd", SymptomWeight::Grave,
     "failed to start .*(corosync cluster|pacemaker|cluster filesystem|shared-storage based)"},
    {"systemd", SymptomWeight::Ordinary,
     "(corosync|pacemaker|sbd|dlm|drbd|pve-cluster|pve-ha-|pvestatd|watchdog-mux)[a-z-]*.service"
     ".*(failed|timed out)"},

    {"zed", SymptomWeight::Ordinary,
     "class=(io|data|checksum|deadman|io_failure|probe_failure|vdev[.][a-z_]+) |"
     "vdev_state=(degraded|cant_open)"},
    {"znapzend|syncoid|zrepl|pve-zsync", SymptomWeight::Ordinary, "cannot (receive|send)"},
    {"smartd", SymptomWeight::Ordinary,
     "failed smart|back up data now|unreadable|uncorrectable sectors|critical warning"},
    {"multipathd|iscsid|mdadm|lvm|dmeventd", SymptomWeight::Ordinary,
     "mark as failed|path is down|connection .* error|(fail|degradedarray) event|"
     "login rejected|is now (9[5-9]|100)[.0-9]*% full"},
    {"upsmon|apcupsd", SymptomWeight::Ordinary, "on battery|battery is low|power failure"},

    // The kernel's other subsystems log harmless errors on most hardware.
    {"kernel", SymptomWeight::Ordinary,
     "(drbd|d-con).*( bug|assert|bad! |authentication of peer failed|incompatible|too small|"
     "time expired|io failed|(read|write): error|helper broken|concurrent write|wrong magic|"
     "failed with -|bind before|meta.data.* fail|susp-io. no -> (no-disk|quorum))"},
    {"kernel", SymptomWeight::Ordinary,
     "ata[0-9.]+: (exception|failed command|comreset failed|disabled)|"
     "nvme.*(timeout, (abort|reset|disable)|removing after|not ready|i/o error)|"
     "sense key : (medium|hardware) error|hostbyte=did_(no_conn|bad_t|time_out|error|transport)|"
     "offline device|device offlined|attempting task abort|resetting (adapter|controller)|"
     "(megaraid|mpt[23]sas|hpsa|aacraid|qla2xxx|lpfc).*([ _]fault|lockup| hang|loop down|link "
     "down)|"
     "rport.*time out|detected conn error|ping timeout of|failing path|reservation conflict|"
     "zio pool=.* error=|verify[0-9a-z]*[(].*failed|panic(:| at)|"
     "(ext[34]-fs|btrfs) (error|critical)|aborting journal|xfs .*(corruption|i/o error)|"
     "(gfs2|ocfs2|o2net|o2hb|o2cb|dlm).*(error|fatal|withdraw|fencing|timeout|idle for)|"
     "device-mapper: thin.*(fail|error|read-only)|libceph.*(connect error|osd[0-9]+ down)|"
     "cifs.*has not responded"},
    {"kernel", SymptomWeight::Ordinary,
     "oops: |invalid opcode: |bug: (bad|scheduling)|page allocation failure|"
     "edac .* ue |aer: .*uncorrect|nmi received for unknown|softdog: initiating|"
     "sysrq.*(resetting|trigger a crash)|rt throttling activated|"
     "bond.*(definitely down|without any active)|tx (unit )?(hang|timeout)|transmit timed out|"
     "reset adapter|pcie link lost|own address as source|table full, dropping|table overflow"},
};

// Errors that healthy clusters log too.
constexpr const char *routineWordings[] = {
    "debug:? |deprecat|[ (]ok[)]? *$|no errors|failback|failover domain|from 'error' to",
    "during probe|(for|failed) probe|_monitor_0|not installed|(is|:) not running$",
    "stonith resources|stonith-enabled|need stonith|with errors[)]|empty value in mapping",
    "notif(y|ication)|diff failed|patch aborted|could not verify cluster conf|bundle",
    "ipcc_send_rec|from manager failed|error - connection refused|lrm.status|rrd",
    "guest-(ping|agent|fsfreeze|get|network)|qga command",
    "rlimit_|sched_rr|changed at run-time|connection with heuristics worker",
    "denied connection, is not ready",
    "dev (sr|fd|loop|nbd|zd)[0-9]|synchronize cache",
};

QRegularExpression caseInsensitiveRegex(const QString &pattern)
{
    return QRegularExpression(pattern, QRegularExpression::CaseInsensitiveOption);
}

struct CompiledSymptomRule {
    QRegularExpression programs;
    SymptomWeight weight;
    QRegularExpression wording;
};

QList<CompiledSymptomRule> compileSymptomRules()
{
    QList<CompiledSymptomRule> rules;
    for (const SymptomRule &rule : symptomRules) {
        const QString programs = QString::fromLatin1(rule.programs);
        rules << CompiledSymptomRule{
            caseInsensitiveRegex(QRegularExpression::anchoredPattern(programs)), rule.weight,
            caseInsensitiveRegex(QString::fromLatin1(rule.wording))};
    }
    return rules;
}
} // namespace

std::optional<SymptomWeight> symptomWeightOf(const QString &program, const QString &text)
{
    static const QList<CompiledSymptomRule> rules = compileSymptomRules();
    if (text.endsWith(u" [down]")) // DRBD 9 tags the changes that “drbdadm down” requested
        return std::nullopt;
    static const QRegularExpression routine
        = caseInsensitiveRegex(routineLinePatterns().join(u'|'));
    for (const CompiledSymptomRule &rule : rules) {
        if (program.contains(rule.programs) && text.contains(rule.wording))
            return text.contains(routine) ? std::nullopt : std::optional(rule.weight);
    }
    return std::nullopt;
}

QStringList symptomLinePatterns()
{
    // The time, then in some logs a process id and a host. A program that is merely mentioned, as
    // in a command of sudo, must not match.
    const QString layout = u"^[^:]*:[0-9]+:[^ ]+ +(.[0-9]+. )?([^ :]+ +)?(%1)[ :[].*(%2)"_s;
    QStringList patterns;
    for (const SymptomRule &rule : symptomRules)
        patterns << layout.arg(QString::fromLatin1(rule.programs),
                               QString::fromLatin1(rule.wording));
    return patterns;
}

QStringList routineLinePatterns()
{
    QStringList patterns;
    for (const char *wording : routineWordings)
        patterns << QString::fromLatin1(wording);
    return patterns;
}

QStringList symptomPrograms()
{
    return u"kernel corosync corosync-qdevice pacemaker-controld pacemaker-execd crmd lrmd "
           "rgmanager pmxcfs pve-ha-crm pve-ha-lrm watchdog-mux pvestatd pvedaemon QEMU zed "
           "multipathd upsmon"_s.split(u' ');
}
} // namespace Core
