#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# simulate-scores.sh NODE PEER: in a copy of the CIB, gives NODE the attributes that agents have set only on PEER.
# These are promotion scores and connectivity, which crm_simulate cannot know before the agents run.
attributes() {
  sed -n "/<node_state .*uname=\"$1\"/,/<\/node_state>/s/.*<nvpair.* name=\"\([^\" ]*\)\" value=\"\([0-9][0-9]*\)\".*/\1 \2/p" "${CIB_file:?}"
}
known=$(attributes "$1" | cut -d ' ' -f 1)
others=$(attributes "$2")
printf '%s\n' "$others" | while read -r name value; do
  case $name in '' | fail-count-* | last-failure-* | shutdown | terminate | standby | maintenance) continue ;; esac
  printf '%s\n' "$known" | grep -qxF "$name" ||
    crm_attribute --node "$1" --lifetime reboot --name "$name" --update "$value" || exit
done
