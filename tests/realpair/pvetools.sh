#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Stand-ins for the Proxmox VE 9 tools that binomectl calls. They print the state in /etc/pve/played in the real tools'
# format: node/NAME is a node's state for the HA manager, guest/ID is a guest's node, and without-vote exists while the
# quorum server is unreachable.
set -Eeuo pipefail
cd /etc/pve/played
self=$(cat /etc/hostname)

# Lists the cluster members: the nodes that are online or in maintenance.
members() { grep -lxE 'online|maintenance' node/* | sed 's,.*/,,'; }
id_of() { printf '%s' "${1#n}"; }

tell_quorum()
{
    local count votes flags=A,V,NMW device="1            Qdevice" quorate=Yes node
    count=$(members | wc -l)
    votes=$((count + 1))
    [ ! -e without-vote ] || votes=$count flags=A,NV,NMW device="0            Qdevice (votes 1)"
    [ "$votes" -ge 2 ] || quorate=No
    cat <<END
Quorum information
------------------
Quorum provider:  corosync_votequorum
Nodes:            $count
Node ID:          $(id_of "$self")
Ring ID:          1.12
Quorate:          $quorate

Votequorum information
----------------------
Expected votes:   3
Highest expected: 3
Total votes:      $votes
Quorum:           2
Flags:            Quorate Qdevice

Membership information
----------------------
    Nodeid      Votes    Qdevice Name
END
    for node in $(members); do
        printf '%10s          1 %10s %s%s\n' "$(id_of "$node")" "$flags" "$node" \
            "$([ "$node" != "$self" ] || printf ' (local)')"
    done
    printf '         0          %s\n' "$device"
    [ "$quorate" = Yes ] || return 2
}

tell_links()
{
    local node
    printf 'Local node ID %s, transport knet\n' "$(id_of "$self")"
    for node in $(members | grep -vx "$self"); do
        printf 'nodeid: %s reachable\n   LINK: 0 udp (192.0.2.%s->192.0.2.%s) enabled connected mtu: 1397\n' \
            "$(id_of "$node")" "$(id_of "$self")" "$(id_of "$node")"
    done
}

# The HA manager carries out the request a few seconds later.
maintain()
{
    local guest to=n1
    [ "$2" != n1 ] || to=n2
    if [ "$1" = enable ]; then
        printf 'maintenance\n' >"node/$2"
        for guest in guest/*; do
            [ "$(cat "$guest")" != "$2" ] || printf '%s\n' "$to" >"$guest"
        done
    else
        printf 'online\n' >"node/$2"
        printf 'n1\n' >guest/100
        printf 'n2\n' >guest/101
    fi
}

case "${0##*/} $*" in
corosync-quorumtool*) tell_quorum ;;
corosync-cfgtool*) tell_links ;;
"corosync-cmapctl -m "*) exit 1 ;; # no statistics are simulated
corosync-cmapctl*) members | sed 's/n\(.*\)/runtime.members.\1.config_version (u64) = 0/' ;;
"ha-manager crm-command node-maintenance "*) maintain "$3" "$4" ;;
"qm list") printf '%10s %-20s %-10s %-10s %12s %-10s\n' VMID NAME STATUS 'MEM(MB)' 'BOOTDISK(GB)' PID ;;
*)
    printf 'not simulated: %s\n' "${0##*/} $*" >&2
    exit 1
    ;;
esac
