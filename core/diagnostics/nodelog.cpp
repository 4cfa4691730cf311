// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/diagnostics/nodelog.h"

namespace Core
{
namespace
{
// $1 is the root. Each leaves what is to be run in the positional parameters. A file name gets
// "./" before it: it may begin with a dash.
//
// Proxmox VE 3 has a log folder. Later clusters log to the journal, unless it has no line from
// corosync; under a root prefix the journal would be the workstation's.
constexpr auto clusterLogs = R"sh(r=$1
cd "$r/var/log" || exit 1
set --
if [ ! -r cluster/fenced.log ] && [ -z "$r" ] \
    && [ -n "$(journalctl -q -n 1 SYSLOG_IDENTIFIER=corosync 2>/dev/null)" ]; then
    for p in corosync corosync-qdevice pmxcfs pve-ha-crm pve-ha-lrm watchdog-mux pacemakerd \
        pacemaker-attrd pacemaker-based pacemaker-controld pacemaker-execd pacemaker-fenced \
        pacemaker-schedulerd; do set -- "$@" "SYSLOG_IDENTIFIER=$p"; done
    set -- journalctl -q --no-pager -n 400 -f "$@"
else
    for f in cluster/*.log corosync/*.log pacemaker/pacemaker.log; do
        [ -r "$f" ] && set -- "$@" "./$f"
    done
    [ $# -gt 0 ] || {
        echo 'no cluster log in the journal, /var/log/cluster, corosync/ or pacemaker/' >&2
        exit 1
    }
    set -- tail -n 200 -F "$@"
fi
)sh";
constexpr auto systemLog = R"(r=$1
if [ -r "$r/var/log/syslog" ]; then set -- tail -n 400 -F "$r/var/log/syslog"
elif [ -r "$r/var/log/messages" ]; then set -- tail -n 400 -F "$r/var/log/messages"
elif command -v journalctl >/dev/null; then set -- journalctl --no-pager -n 400 -f
else echo 'neither /var/log/syslog nor /var/log/messages can be read' >&2; exit 1; fi
)";
constexpr auto kernelLog = R"sh(r=$1
if [ -r "$r/var/log/kern.log" ]; then set -- tail -n 400 -F "$r/var/log/kern.log"
elif [ -z "$r" ] && [ -n "$(journalctl -q -k -n 1 2>/dev/null)" ]; then
    set -- journalctl -q --no-pager -n 400 -f _TRANSPORT=kernel
elif dmesg --help 2>&1 | grep -q -e --follow; then set -- dmesg --follow
else set -- dmesg; fi
)sh";
// A console that vanishes closes the input, which `tail` alone would never notice on a quiet log;
// `read` is the shell's own, so that the watcher has no child to be left behind.
constexpr auto untilInputEnds = R"(exec 3<&0
"$@" 3<&- </dev/null & p=$!
{ while read -r x; do :; done <&3; kill $p; } >/dev/null 2>&1 & w=$!
wait $p; s=$?
kill $w 2>/dev/null
exit $s
)";

struct KnownLog {
    const char *script;
    const char *title;
};
constexpr KnownLog knownLogs[] = {{clusterLogs, QT_TRANSLATE_NOOP("Core", "Cluster log of %1")},
                                  {systemLog, QT_TRANSLATE_NOOP("Core", "System log of %1")},
                                  {kernelLog, QT_TRANSLATE_NOOP("Core", "Kernel log of %1")}};
static_assert(std::size(knownLogs) == std::size(allNodeLogs));
} // namespace

Command followCommand(NodeLog log, const QString &rootPrefix)
{
    const QByteArray script = QByteArray(knownLogs[size_t(log)].script) + untilInputEnds;
    Command command = scriptCommand(QString::fromLatin1(script), {rootPrefix});
    command.timeout = std::chrono::milliseconds(0);
    command.claim = Claim::Opened;
    return command;
}

Message logTitle(NodeLog log, const NodeName &of)
{
    return message(knownLogs[size_t(log)].title, {of.text()});
}
} // namespace Core
