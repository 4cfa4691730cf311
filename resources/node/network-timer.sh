#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Usage: network-timer.sh INTERFACE SECONDS [ADDRESS...]
#
# Starts the timer that restores an interface after a drill, and prints the timer's process id and
# the ports to take down. Each ADDRESS must be routed through the interface.
#
# For a bridge, only the ports that lead outside go down, so it keeps its addresses and routes. Any
# other interface loses its routes with the link (IPv4 addresses stay), so the timer restores them.
# Static IPv6 addresses and the routes of other tables would be lost, so they are refused. The timer
# retries for ten minutes.
# shellcheck disable=SC2016 # the detached shell expands its own script
# shellcheck disable=SC2086 # $p is a list of ports
i=$1 n=$2
shift 2
for a; do
  case $a in *:*) ;; *[!0-9.]*) a=$(getent ahosts "$a" | sed -n '1s/ .*//p');; esac
 case $(ip route get "$a") in *" dev $i "*) ;; *) echo "$a" >&2; exit 65;; esac
done
cd "$BINOME_ROOT/sys/class/net" || exit
p='' r=''
if [ -d "$i/brif" ]; then
 for f in "$i"/brif/*; do
  f=${f##*/}
  if [ -e "$f/device" ] || [ -e "$f/bonding" ] || [ -e "$BINOME_ROOT/proc/net/vlan/$f" ]; then p="$p $f"; fi
 done
 [ -n "$p" ] || exit 66
else
 six=$BINOME_ROOT/proc/net/if_inet6
 if [ -r "$six" ]; then
  while read -r _ _ _ scope _ name; do
   [ "$scope $name" != "00 $i" ] || exit 67
  done <"$six"
 fi
 [ "$(ip rule show 2>/dev/null | wc -l)" -le 3 ] || exit 67
 p=$i
 r=$(ip route show dev "$i") || exit
fi
cd /
setsid sh -c 'n=$1 r=$2
shift 2
sleep "$n"
give_up=$(($(cut -d . -f 1 /proc/uptime) + 600))
while :; do
 bad=
 for p; do ip link set dev "$p" up || bad=1; done
 [ -n "$bad" ] && [ "$(cut -d . -f 1 /proc/uptime)" -lt $give_up ] || break
 sleep 5
done
printf "%s\n" "$r" | while read -r l; do
 [ -z "$l" ] || ip route replace $l dev "$1"
done' sh "$n" "$r" $p </dev/null >/dev/null 2>&1 &
echo $! $p
