#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Runs in /sys/class/net. Prints the state and counters of each interface, then the addresses.
#
# The shell reads the files itself, which starts no process. A link that is down returns EINVAL for
# carrier and speed, shown as "-". Entries that are not interfaces (bonding_masters) have no counters.
# A bond also lists its mode and the bridges that contain it or one of its VLANs, because Proxmox VE
# puts the address there. The interfaces of guests, up to four per network card, are left out.
for i in *; do
 case $i in tap[0-9]*i[0-9]*|veth[0-9]*i[0-9]*|fw[blp][nr][0-9]*[ip][0-9]*) continue;; esac
 r=; t=; c=; s=
 { read -r r <"$i/statistics/rx_bytes"; read -r t <"$i/statistics/tx_bytes"; } 2>/dev/null
 [ -n "$r" ] || continue
 { read -r c <"$i/carrier"; read -r s <"$i/speed"; } 2>/dev/null
 echo "if $i ${c:--} ${s:--} $r ${t:-0}"
 m=
 { read -r m c <"$i/bonding/mode"; } 2>/dev/null
 [ -n "$m" ] || continue
 for b in */brif/"$i" */brif/"$i".*; do
  if [ -e "$b" ]; then m="$m ${b%%/*}"; fi
 done
 echo "bond $i $m"
done
if command -v ip >/dev/null; then exec ip -o addr; fi
