#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Judges a scene by the guests' own counters and by the nodes' tools, never by Binôme.
# shellcheck disable=SC2154 # from servers.sh and scenes.sh

counters() { python3 "${self%/*}/counters.py" "$state"; }
guests() { counters | awk '{ print $2 }' | sort -u; }
count_on() { counters | awk -v node="$1" -v guest="$2" '$1 == node && $2 == guest { print $3 }'; }
boots_of() { counters | awk -v guest="$1" '$2 == guest && $4 > most { most = $4 } END { print most + 0 }'; }
host_of() { on n1 crm_resource --locate --quiet --resource "$1"; }
peer_of() { if [ "$1" = n1 ]; then say n2; else say n1; fi; }
node_boots() { grep -c " $1 boots" "$state/events"; }

has_counted_past() { [ "$(count_on "$1" "$2")" -gt "$3" ]; }
# writes NODE GUEST
writes() { poll_interval=1 wait_for 120 has_counted_past "$1" "$2" "$(count_on "$1" "$2")"; }
is_redundant()
{
    [ "$(on n1 cat /proc/drbd | grep -c 'cs:Connected ro:Primary/Primary ds:UpToDate/UpToDate')" = "$(guests | wc -l)" ] \
        && on n1 crm_resource --wait && on n1 corosync-quorumtool -s | grep -E '^Total votes: +3'
}
has_no_leftover() { [[ ! $(on n1 cibadmin --query) =~ \"cli-|\"binome-(hold|new)-|drbd-fence-by-handler|name=\"standby\"\ value=\"on ]]; }

declare -A expected_boots
remember_boots() { expected_boots=([vm1]=$(boots_of vm1) [vm2]=$(boots_of vm2)); }
expect_boot() { expected_boots[$1]=$((expected_boots[$1] + 1)); }
expect_boot_of_guests_on()
{
    local guest
    for guest in $(guests); do
        if [ "$(host_of "$guest")" = "$1" ]; then expect_boot "$guest"; fi
    done
}

# A loss that the scene has accepted must also have happened, or Binôme asked for nothing.
has_lost_only_accepted_writes()
{
    [ "$(tail -n "+$first_event" "$state/events" | awk '/LOST WRITES/ { print $2 }' | sort -u)" = "$accepted_loss" ]
}

judge()
{
    local node guest surprises offset
    poll_interval=5 wait_for 600 is_redundant
    has_no_leftover
    for guest in $(guests); do
        writes n1 "$guest"
        writes n2 "$guest"
    done
    for guest in "${!expected_boots[@]}"; do [ "$(boots_of "$guest")" = "${expected_boots[$guest]}" ]; done
    while read -r node guest _ _ surprises _ offset; do
        [ "$surprises" = 0 ]
        cmp -n 3M -i "$((offset + 1048576)):1M" "$state/$node/data" "$state/guest.img"
    done < <(counters)
    has_lost_only_accepted_writes
}
