#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Prints QEMU's own state for each VM, this node's active storages, and the memory that each container
# uses, in steps of 128 MiB so that the output rarely changes. $f is /etc/pve/.rrd and $node this node's name.
# A storage that is at least 90 % full is followed by that percentage.
# For this node's guests, it also prints "load ID CPU MEMORY UPTIME": percentages in steps of 5, and
# seconds rounded down to the unit that is displayed.
#
# On Proxmox VE 3, qm reports a paused guest as running. pvestatd queries QEMU every 10 s, and pmxcfs
# keeps the result as "pve2.3-vm/ID:UPTIME:NAME:STATE:TEMPLATE:TIME:CORES:CPU:MAXMEM:MEM:..."
# (update_qemu_status), or "pve-vm-9.0/ID:..." from release 9. The node's own line,
# "pve2-node/NAME:UPTIME:LEVEL:TIME:...", is written first. If it is over a minute old,
# pvestatd is waiting for a storage and updates no guest.
# The shell's own `read` would call into pmxcfs for each byte.
#
# Inputs: f node
[ -r "$f" ] || { echo "cannot read $f" >&2; exit 1; }
exec awk -F : -v node="$node" -v vmlist="${f%/*}/.vmlist" -v since=$((${BINOME_NOW:-$(date +%s)} - 60)) '
function isRecent(time) { return time ~ /^[0-9]+$/ && time + 0 >= since + 0 }
function floorTo(value, step) { return int(value / step) * step }
BEGIN {
 while ((getline line <vmlist) > 0) {
  split(line, word, "\"")
  if (line ~ /"lxc"/) isContainer[word[2]] = 1
  if (index(line, "\"" node "\"")) isHere[word[2]] = 1
 }
}
{ name = substr($1, index($1, "/") + 1) }
/^(pve2-node\/|pve-node-)/ && name == node && isRecent($4) { reports = 1 }
/^(pve2\.3-vm\/|pve-vm-)/ && isRecent($6) && $4 != "" && $4 != "stopped" {
 print name " qmpstatus: " $4
 if ((name in isContainer) && $10 + 0 > 0) print "memory " name " " (int($10 / 134217728) + 1) * 128
 if ((name in isHere) && $2 + 0 > 0 && $8 ~ /^[0-9]/ && $9 + 0 > 0 && $10 ~ /^[0-9]/)
  print "load " name " " floorTo(100 * $8, 5) " " floorTo(100 * $10 / $9, 5) " " floorTo($2, $2 + 0 < 7200 ? 60 : $2 + 0 < 172800 ? 3600 : 86400)
}
/^(pve2-storage\/|pve-storage-)/ && index(name, node "/") == 1 && isRecent($2) {
  used = $3 + 0 > 0 ? int(100 * $4 / $3) : 0
  print "storage " substr(name, length(node) + 2) (used < 90 ? "" : " " used)
}
END { if (!reports) { print "pvestatd is silent" | "cat >&2"; exit 1 } }' "$f"
