#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# usage: tests/bench/pveguests.sh BINOMECTL CLUSTER ON-NODE [SECONDS]
#   as in: tests/bench/pveguests.sh build/release/bin/binomectl pair.json 'ssh root@pve1'
# Measures an idle Proxmox VE pair with many guests: the time from a cold start to the complete overview,
# and the CPU time that monitoring costs a node. It changes nothing on the cluster.
# bench_overview must be in the folder of BINOMECTL. With 0 SECONDS, the CPU time is not measured.
set -euo pipefail

[ $# -ge 3 ] || { sed -n 's/^# \{0,1\}//; 5,6p' "$0" >&2; exit 2; }
binomectl=$1 cluster=$2 on_node=$3
seconds=${4:-300} # covers the probes that run every five minutes
# shellcheck source=tests/bench/nodecosts.sh
. "$(dirname "$0")/nodecosts.sh"

milliseconds() { echo $((${EPOCHREALTIME/./} / 1000)); }

# status returns after every probe has run once. An overview counts only if each guest has a name.
status_time()
{
    local began overview
    began=$(milliseconds)
    overview=$("$binomectl" status "$cluster" --json) || [ $? = 1 ]
    echo $(($(milliseconds) - began))
    python3 -c '
import json, sys
guests = json.load(sys.stdin)["vms"]
named = sum(1 for guest in guests if guest["name"])
if named != int(sys.argv[1]):
    sys.exit(f"the overview has {named} of {sys.argv[1]} guests")' "$guests" <<<"$overview"
}

# report_times TITLE COMMAND...: the command prints milliseconds.
report_times()
{
    local times
    times=$(for _ in 1 2 3 4 5; do "${@:2}" || exit; done)
    sort -n <<<"$times" | awk -v title="$1" -v guests="$guests" '{ time[NR] = $1 } END {
        printf "%s, %d guests: median %d ms, worst %d ms  (target: < 5 s, %s)\n",
            title, guests, time[3], time[NR], time[NR] < 5000 ? "met" : "MISSED" }'
}

guests=$(echo 'grep -L "^template: 1" /etc/pve/nodes/*/qemu-server/*.conf /etc/pve/nodes/*/lxc/*.conf 2>/dev/null |
    wc -l' | $on_node sh)
report_times "overview in the window" "$(dirname "$binomectl")/bench_overview" "$cluster" "$guests"
report_times "binomectl status" status_time
[ "$seconds" -gt 0 ] || exit 0
"$(dirname "$0")/zfslisting.sh" "$on_node"

# Proxmox's own load on pmxcfs and corosync varies by more than one console adds. Their share is therefore
# measured with several more consoles, and divided by their number.
extra_consoles=8
start_console "$binomectl" status "$cluster" --watch
with_one=$(node_costs "$on_node" "$seconds" sshd pmxcfs corosync)
for _ in $(seq $extra_consoles); do
    start_console "$binomectl" status "$cluster" --watch
    sleep 17 # each console starts with an expensive qm list
done
with_many=$(node_costs "$on_node" "$seconds" sshd pmxcfs corosync)
printf '%s\n' "$with_one" "$with_many" | awk -v extra=$extra_consoles '
    function daemonShare(name, column,  share) {
        # A daemon that happened to be busier at first must not hide the cost of the others.
        share = $column > one[column] ? ($column - one[column]) / extra : 0
        printf "%-16s %.2f %%  (%.2f %% with one console, %.2f %% with %d)\n", name, share, one[column], $column, extra + 1
        return share
    }
    NR == 1 { split($0, one); next }
    $2 <= one[2] * extra / 2 || $2 > one[2] * extra * 2 {
        printf "the probes took %.2f %% with one console and %.2f %% with %d: ", one[2], $2, extra + 1 > "/dev/stderr"
        print "check that the consoles connect and that the node is idle" > "/dev/stderr"
        exit 1
    }
    {
        printf "%-16s %.2f %%  (%.2f %% with %d consoles)\n", "sshd and probes", one[2], $2, extra + 1
        total = one[2] + daemonShare("pmxcfs", 3)
        total += daemonShare("corosync", 4)
        printf "monitoring costs an idle node %.2f %% of a core  (target: < 0.5 %%, %s)\n", total, total < 0.5 ? "met" : "MISSED"
    }'
