#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Follows simulate-start.sh. Simulates the loss of each node other than $self, and of its network.
# A lost network is simulated by setting the node's connectivity attributes to 0.
#
# shellcheck disable=SC2013 # ids and node names have no spaces
# Inputs: work self
attributes='pingd|ethmonitor-[^"]*'
for id in $(sed -nE 's/.*<primitive.* id="([^"]*)".* type="(pingd?|ethmonitor)".*/\1/p' "$work/cib"); do
  name=$(CIB_file=$work/cib crm_resource --resource "$id" --get-parameter name 2>/dev/null)
  case $name in ''|*[!A-Za-z0-9_.-]*) ;; *) attributes="$attributes|$name";; esac
done
for node in $(sed -n 's/.*<node name="\([A-Za-z0-9_.-]*\)".* online="true".* type="member".*/\1/p' "$work/basis"); do
  [ "$node" != "$self" ] || continue
  cp "$work/cib" "$work/trial"
  echo "== node-loss $node"
  settle --node-fail "$node"
  sed -E "/<node_state .*uname=\"$node\"/,/<\/node_state>/s/( name=\"($attributes)\" value=)\"[^\"]*\"/\1\"0\"/" \
    "$work/cib" >"$work/trial"
  ! cmp -s "$work/cib" "$work/trial" || continue
  echo "== network-loss $node"
  settle
done
