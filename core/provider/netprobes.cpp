// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/provider/netprobes.h"

#include "core/parse/net.h"
#include "core/provider/answers.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// The shell reads the files itself, so twenty of them cost no process. A link that is down answers
// EINVAL for carrier and speed, which leaves "-". Files that are no interface (bonding_masters)
// have no counters. A bond tells its mode and the bridges that it, or a VLAN on it, is a port of:
// there Proxmox puts the address. Proxmox VE creates up to four interfaces for each network card of
// a guest; they are left out.
constexpr auto interfacesScript = R"( || exit
for i in *; do
 case $i in tap[0-9]*i[0-9]*|veth[0-9]*i[0-9]*|fw[blp][nr][0-9]*[ip][0-9]*) continue;; esac
 r=; t=; c=; s=
 { read -r r <"$i/statistics/rx_bytes"; read -r t <"$i/statistics/tx_bytes"; } 2>/dev/null
 [ -n "$r" ] || continue
 { read -r c <"$i/carrier"; read -r s <"$i/speed"; } 2>/dev/null
 echo "if $i ${c:--} ${s:--} $r ${t:-0}"
 m=
 { read -r m c <"$i/bonding/mode"; } 2>/dev/null
 [ -n "$m" ] || continue
 for b in */brif/"$i" */brif/"$i".*; do
  if [ -e "$b" ]; then m="$m ${b%%/*}"; fi
 done
 echo "bond $i $m"
done
if command -v ip >/dev/null; then exec ip -o addr; fi
)";
} // namespace

QList<Probe> netProbes(const MachineContext &context)
{
    const QString sysfs = u"/sys/class/net"_s;
    Probe interfaces;
    interfaces.id = ProbeId(u"net"_s);
    interfaces.source = u"/sys/class/net"_s;
    interfaces.script = "cd " + rooted(context, sysfs) + interfacesScript;
    // For the counters: of the rest the kernel tells, but not where its files are played.
    interfaces.period = context.rootPrefix.isEmpty() ? 30s : 5s;
    interfaces.channel = ProbeChannel::Slow;
    interfaces.traces = tracesIn(context, {sysfs}, 0s);
    interfaces.facts = factsBy<parseNet>;
    Probe uptime;
    uptime.id = ProbeId(u"uptime"_s);
    uptime.source = u"/proc/uptime"_s;
    uptime.file = context.rootPrefix + u"/proc/uptime"_s;
    uptime.period = 10s; // a restart shows in the membership long before
    uptime.channel = ProbeChannel::Slow;
    uptime.facts = factsBy<parseUptime>;
    return {interfaces, uptime};
}
} // namespace Core
