#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# $1 is the root prefix. Leaves the command that follows the cluster log in the positional parameters.
# File names get "./" because they may begin with a dash.
#
# Proxmox VE 3 has a log folder. Later clusters log to the journal, unless it has no line from
# corosync. Under a root prefix, the journal would be the workstation's.
r=$1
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
