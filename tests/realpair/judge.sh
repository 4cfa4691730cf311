#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The true state of a reference cluster, from its agents and from Pacemaker's own tools. It never asks binomectl.
# shellcheck disable=SC2154

# runs RESOURCE [NODE]: its start has completed
runs()
{
    if [ $# = 1 ]; then runs "$1" n1 || runs "$1" n2; else [ -e "$(root_of "$2")/run/$1" ]; fi
}
# all_run [NODE]
# shellcheck disable=SC2120
all_run()
{
    local name
    for name in "${!home[@]}"; do runs "$name" "$@" || return; done
}
all_are_home()
{
    local name
    for name in "${!home[@]}"; do runs "$name" "${home[$name]}" || return; done
}
fails() { ! "$@"; }
output_matches() { like "$1" cat "$world/last-output"; }
both_are_off() { is_off n1 && is_off n2; }
# has_votes NODE COUNT
has_votes() { like "Total votes: *$2" on "$1" corosync-quorumtool -s; }
both_are_in_service() { like 'Online: \[ n1 n2 \]' on n2 crm_mon -1 && has_votes n1 3 && has_votes n2 3; }

is_whole()
{
    local name
    for name in "${disks[@]}"; do [ -e "$truth/n1/live/$name.up" ] && [ -e "$truth/n2/live/$name.up" ] || return; done
    for name in "${live_guests[@]}"; do
        [ -e "$truth/n1/live/$name.primary" ] && [ -e "$truth/n2/live/$name.primary" ] || return
    done
    [ "$cluster" = built ] || all_are_home || return
    all_run && both_are_in_service && on n2 crm_resource --wait --timeout 30s
}
wait_until_whole() { poll_interval=1 wait_for "$patience" is_whole; }

# Checks an action that has brought a node back. On the Inherited cluster, Pacemaker then moves the group to n1 by
# itself, once the ping attribute has settled.
is_back()
{
    both_are_in_service
    if [ "$cluster" = built ]; then all_run; else wait_until_whole; fi
}

# count_events PATTERN
count_events() { grep -cE "^[0-9.]+ $1\$" "$truth/events" || true; }
boots_of_live_guests() { count_events "n[12] starting ($(IFS='|' && say "${live_guests[*]}"))"; }

# No acknowledged write was lost, and no resource ran twice.
data_is_intact() { python3 "$here/judge.py" "$truth/events"; }

constraints()
{
    { on n2 cibadmin --query --scope constraints || on n1 cibadmin --query --scope constraints; } 2>/dev/null
}

# routine ARGUMENT...: the action ends Done, restarts no guest that can migrate live, and leaves no constraint.
routine()
{
    local boots before
    boots=$(boots_of_live_guests) before=$(constraints)
    act "$@"
    fails output_matches 'now stopped or in an unknown state'
    [ "$(boots_of_live_guests)" = "$boots" ]
    [ "$(constraints)" = "$before" ]
    data_is_intact
}
