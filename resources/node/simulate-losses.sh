#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Follows simulate-start.sh. Simulates the loss of each node other than $self, and of its network.
# A lost network is simulated by setting the node's connectivity attributes to 0.
# The loss of $self is simulated as $self sees it: the others have vanished, and so has quorum.
#
# shellcheck disable=SC2013 # ids and node names have no spaces
# Inputs: work self
attributes='pingd|ethmonitor-[^"]*'
for id in $(sed -nE 's/.*<primitive.* id="([^"]*)".* type="(pingd?|ethmonitor)".*/\1/p' "$work/cib"); do
  name=$(CIB_file=$work/cib crm_resource --resource "$id" --get-parameter name 2>/dev/null)
  case $name in ''|*[!A-Za-z0-9_.-]*) ;; *) attributes="$attributes|$name";; esac
done
set --
for node in $(sed -n 's/.*<node name="\([A-Za-z0-9_.-]*\)".* online="true".* type="member".*/\1/p' "$work/basis"); do
  [ "$node" != "$self" ] || continue
  set -- "$@" --node-fail "$node"
  cp "$work/cib" "$work/trial"
  echo "== node-loss $node"
  settle --node-fail "$node"
  sed -E "/<node_state .*uname=\"$node\"/,/<\/node_state>/s/( name=\"($attributes)\" value=)\"[^\"]*\"/\1\"0\"/" \
    "$work/cib" >"$work/trial"
  ! cmp -s "$work/cib" "$work/trial" || continue
  echo "== network-loss $node"
  settle
done
! grep -q ' no-quorum-policy="ignore"' "$work/basis" || exit 0
# The controller sets no-quorum-panic once it has had quorum; only then does a node fence itself.
sed 's/ no-quorum-panic="[^"]*"//; s/^<cib /<cib no-quorum-panic="1" /' "$work/cib" >"$work/trial"
# crm_simulate fails if blocked actions leave the transition incomplete, but saves the result of the others.
crm_simulate --xml-file "$work/trial" --simulate --save-output "$work/next" --quorum false "$@" 2>/dev/null |
  grep -i '^Revised cluster status' >/dev/null || exit 0
echo "== node-loss $self"
status "$work/next"
