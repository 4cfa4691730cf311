#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# usage: tests/bench/pveguests.sh BINOMECTL CLUSTER ON-NODE [SECONDS]
#   as in: tests/bench/pveguests.sh build/release/bin/binomectl pair.json 'ssh root@pve1' 120
# Measures an idle Proxmox VE pair with many guests: the time from a cold start to the complete overview,
# and the CPU time that monitoring costs a node. It changes nothing on the cluster.
set -euo pipefail

[ $# -ge 3 ] || { sed -n 's/^# \{0,1\}//; 5,6p' "$0" >&2; exit 2; }
binomectl=$1 cluster=$2 on_node=$3

milliseconds() { echo $((${EPOCHREALTIME/./} / 1000)); }

# status returns after every probe has run once. An overview counts only if each guest has a name.
overview_time()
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

guests=$(echo 'grep -L "^template: 1" /etc/pve/nodes/*/qemu-server/*.conf /etc/pve/nodes/*/lxc/*.conf 2>/dev/null |
    wc -l' | $on_node sh)
times=$(for _ in 1 2 3 4 5; do overview_time || exit; done)
sort -n <<<"$times" | awk -v guests="$guests" '{ time[NR] = $1 } END {
    printf "overview of %d guests: median %d ms, worst %d ms  (asked: < 5 s, %s)\n",
        guests, time[3], time[NR], time[NR] < 5000 ? "met" : "MISSED" }'
"$(dirname "$0")/quietnode.sh" "$on_node" "$binomectl status $cluster --watch" "${4:-120}" sshd pmxcfs corosync
