#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Prints the disks, the errors and the last scan of each pool. $k is ZFS's folder of kernel statistics.
#
# zpool can block forever on a suspended pool. A pool can have millions of damaged files, so only
# the first 20 are printed, and one for each further guest.
#
# Requires zfs-members.sh.
#
# Inputs: k root
for f in "$k"/*/state; do
 { read -r health <"$f"; } 2>/dev/null || continue
 [ "$health" != SUSPENDED ] || exit 0
done
command -v zpool >/dev/null || exit 0
{ TZ=UTC zpool status -v || echo "exit status $?"; } | awk '
/^exit status [0-9]+$/ { exit $3 }
/^  pool: / { inErrors = 0; listed = 0 }
inErrors && NF {
 owner = match($0, /(vm|subvol|base|basevol)-[0-9]+-/) ? substr($0, RSTART, RLENGTH) : ""
 if (++listed > 20 && (owner == "" || seen[inErrors owner])) next
 seen[inErrors owner] = 1
}
/^errors: / { inErrors = NR }
{ print }' || exit

# Without this list, the node boots in a way that cannot be checked here. Added vdevs such as a log
# are not needed to boot.
[ -s "$root/etc/kernel/proxmox-boot-uuids" ] && pool=$(root_pool) && [ -n "$pool" ] || exit 0
bootable=$(for partition in $(boot_partitions); do disk_of "$partition"; done)
for member in $(zpool status -LP "$pool" | sed -E '/^\t(logs|special|dedup)/,$d' | working_members); do
 disk=$(disk_of "${member##*/}")
 printf '%s\n' "$bootable" | grep -qxF "$disk" || echo "unbootable: $pool $disk"
done
