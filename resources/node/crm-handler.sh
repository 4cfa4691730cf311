#!/bin/bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# crm-handler.sh HANDLER [OPTION...] runs one of DRBD's Pacemaker handlers, such as crm-fence-peer.sh.
#
# Since Pacemaker 2.1.7, in_ccm and crmd in the CIB are timestamps, with 0 for a node that is down. The
# handlers of Debian 13 expect words, so they wait 90 seconds while DRBD suspends all writes. They are
# Bash scripts, and call this function in place of the program.
# shellcheck disable=SC2317
cibadmin()
{
    case $* in
    # A plain "-Q" is left alone, because the DRBD 9 handler computes a patch from it.
    -Ql | '-Q '*)
        command cibadmin "$@" | sed -E '/<node_state /{
            s/ in_ccm="0"/ in_ccm="false"/; s/ in_ccm="[0-9]+"/ in_ccm="true"/
            s/ crmd="0"/ crmd="offline"/; s/ crmd="[0-9]+"/ crmd="online"/
        }'
        return "${PIPESTATUS[0]}"
        ;;
    *) command cibadmin "$@" ;;
    esac
}
export -f cibadmin

# Whether this node is Primary for one of setup's guests without running it. libvirt is not asked,
# because it can block on a guest whose I/O is suspended.
isIdlePrimary()
{
    [ -e "/etc/binome/guests/${DRBD_RESOURCE-}.xml" ] || return 1
    [ ! -e "/run/libvirt/qemu/$DRBD_RESOURCE.pid" ] || return 1
    grep -qs "^ *${DRBD_MINOR-none}: .* ro:Primary/" /proc/drbd
}

# Any account can create the default lock folder, which is in /var/lock.
options=(--lock-dir /run/binome-drbd)
# Two Primaries race for one constraint, so the guest's node gets a lead of 30 seconds. The handler
# waits only while Pacemaker reaches the peer. Its limits count from its start, and grow as much.
if [ "${1##*/}" = crm-fence-peer.sh ] && isIdlePrimary; then
    options+=(--net-hickup 30 --dc-timeout 50 --timeout 120)
fi
exec "$1" "${options[@]}" "${@:2}"
