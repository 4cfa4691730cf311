#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Usage: takeover-evidence.sh LOST_NODE GUEST [ADDRESS...]
#
# Prints the evidence that a node is down, and the guest's replicas. Only the current boot counts,
# because the other node may have been online while this one was down. Requires zfs-snapshots.sh.
node=$1 guest=$2
shift 2
echo "now $(date +%s)"
journalctl -q -b --no-pager -o cat -t pve-ha-crm -n 5000 |
 grep -F -e "node '$node': state changed" -e "got agent lock for node '$node'" |
 tail -n 20 | sed 's/^/ha /'
zfsSnapshots | grep -F "@__replicate_$guest-" | sed 's/^/replica /'
# Proxmox VE's firewall drops ping, but lets the nodes reach each other over SSH.
for address; do
 ping -c 2 -w 2 -- "$address" | grep -q ' bytes from ' && echo "ping $address" &
  ssh-keyscan -T 2 -- "$address" 2>/dev/null | grep -q . && echo "ping $address" &
done
wait
echo end
