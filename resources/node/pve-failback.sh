#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Usage: pve-failback.sh pause|resume
#
# Turns HA's failback and load balancer off, and on again where they were on. The records in /etc/pve are written first,
# so that any workstation can resume after an interruption. Both modes verify their result and can be repeated.
cd "$BINOME_ROOT"/etc/pve && [ -e .members ] || exit
record=binome/paused-failback
balancer_record=binome/paused-balancer # apart, because a release that cannot resume the balancer deletes the other
sections() { cat ha/groups.cfg ha/resources.cfg ha/rules.cfg 2>/dev/null; }

# A resource also inherits the node affinity of those that another rule keeps it with.
failingBack() {
  sections | awk '/^[a-z-]+:/ { kind = $1; item = $1 $2; if (kind == "group:") groups[item]; next }
    ($1 == "nofailback" && $2 != "0") || ($1 == "failback" && $2 == "0") { stays[item] }
    kind == "node-affinity:" { prefers = 1 }
    kind ~ /affinity:$/ && $1 == "resources" { for (i = split($2, named, ","); i; i--) ruled[named[i]] }
    END {
      for (item in groups) if (!(item in stays)) print item
      if (prefers) for (item in ruled) if (!(item in stays)) print item
    }' | sort
}

crs() { sed -n 's/^crs:[[:space:]]*//p' datacenter.cfg 2>/dev/null; }
balances() { crs | grep -qiE '(^|,)ha-auto-rebalance=(1|on|yes|true)(,|$)'; }
set_balancer() { pvesh set /cluster/options --crs "$(crs | sed "s/ha-auto-rebalance=[^,]*/ha-auto-rebalance=$1/")"; }

if [ "$1" = pause ] && balances; then
  mkdir -p binome && echo crs:ha-auto-rebalance >$balancer_record && set_balancer 0 && ! balances || exit
elif [ "$1" = resume ] && [ -e $balancer_record ]; then
  # An administrator may have removed the setting meanwhile.
  case $(crs) in *ha-auto-rebalance=*) set_balancer 1 && balances || exit ;; esac
  rm $balancer_record || exit
fi

if [ "$1" = pause ]; then
  items=$(failingBack)
  [ -n "$items" ] || exit 0
  mkdir -p binome && echo "$items" >>$record || exit
  for item in $items; do
    case $item in
    group:*) ha-manager groupset "${item#group:}" --nofailback 1 ;;
    *) ha-manager set "$item" --failback 0 ;;
    esac || exit
  done
  [ -z "$(failingBack)" ]
elif [ -e $record ]; then
  items=$(sort -u $record) || exit
  for item in $items; do
    sections | grep -qxF "${item%%:*}: ${item#*:}" || continue
    case $item in
    group:*) ha-manager groupset "${item#group:}" --delete nofailback ;;
    *) ha-manager set "$item" --delete failback ;;
    esac || exit
  done
  rm $record
fi
