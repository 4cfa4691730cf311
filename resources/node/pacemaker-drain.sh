#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# pacemaker-drain.sh NODE LIFETIME SECONDS BANS XPATH GUEST...: migrates the guests, then puts NODE into standby.
#
# Standby alone would demote the node's storage in the same transition, and Pacemaker would then restart the guests.
# BANS is the XML of the constraints that move them, and XPATH selects these. They are removed whatever the result.
node=$1 lifetime=$2 seconds=$3 bans=$4 xpath=$5
shift 5

fail() { echo "$1" >&2; exit 1; }
tick() { read -r now _ </proc/uptime; now=${now%.*}; }
remove_bans() { cibadmin --delete-all --force --xpath "$xpath" >/dev/null; }
# "crm_resource --wait" is unreliable while the nodes run different versions, as during an update.
is_idle() {
  controller=$(crmadmin --dc_lookup 2>/dev/null) &&
    crmadmin --status "${controller##* }" 2>/dev/null | grep -q S_IDLE
}
have_left() {
  for guest; do
    hosts=$(crm_resource --resource "$guest" --locate --quiet 2>/dev/null)
    if [ -z "$hosts" ] || printf '%s\n' "$hosts" | grep -qxF "$node"; then return 1; fi
  done
}

remove_bans 2>/dev/null # an expired ban may have the same id
members=$(crm_node --partition) || exit
trap remove_bans EXIT
trap 'exit 143' HUP INT TERM
cibadmin --modify --allow-create --scope constraints --xml-text "$bans" || exit
tick
end=$((now + seconds)) busy=$now
while sleep 1; do
  tick
  # The bans would keep the guests of a failed peer down.
  [ "$(crm_node --partition)" = "$members" ] || fail "the members of the cluster have changed"
  if ! is_idle; then
    busy=$now
  elif have_left "$@" && is_idle; then
    break
  elif [ $((now - busy)) -ge 10 ]; then
    fail "$guest does not run on the other node"
  fi
  [ "$now" -lt "$end" ] || fail "the migration has not ended after $seconds s"
done
cibadmin --query --xpath "$xpath" >/dev/null 2>&1 || fail "the drain was undone"
crm_standby --node "$node" --update on --lifetime "$lifetime" || exit
# A transient attribute reaches the CIB later. Until then, only the bans keep the guests away.
end=$((now + 60))
until [ "$(crm_attribute --node "$node" --name standby --lifetime "$lifetime" --query --quiet 2>/dev/null)" = on ]; do
  sleep 1
  tick
  [ "$now" -lt "$end" ] || fail "$node is not in standby"
done
