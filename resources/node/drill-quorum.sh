#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Usage: drill-quorum.sh cut SECONDS | restore
#
# Drops this node's packets to the port of the quorum server, by a routing rule that a reboot clears.
# The timer starts first. It also ends the cut as soon as the other node is lost, because this node
# then needs the third vote.
# shellcheck disable=SC2016,SC2086 # the detached shell expands its own script; $rule is a list of words
port=$(corosync-cmapctl -g quorum.device.net.port 2>/dev/null | sed -n 's/.* = //p')
rule="ipproto 6 dport ${port:-5403} blackhole"
restore='for family in -4 -6; do while ip $family rule del $0; do :; done; done 2>/dev/null'
[ "$1" = cut ] || exec sh -c "$restore" "$rule"

setsid sh -c 'began=$(cut -d . -f 1 /proc/uptime)
elapsed() { echo $(($(cut -d . -f 1 /proc/uptime) - began)); }
while sleep 1; [ "$(elapsed)" -lt "$1" ] && timeout 3 corosync-quorumtool -s | grep -q "^Nodes: *2"; do
  [ "$(elapsed)" -lt 5 ] || ip rule show | grep -q "dport.*blackhole" || break
done
'"$restore" "$rule" "$2" </dev/null >/dev/null 2>&1 &
ip -4 rule add $rule || exit
ip -6 rule add $rule 2>/dev/null
kill -0 $! || { sh -c "$restore" "$rule"; exit 1; }
