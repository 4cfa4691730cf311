#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The start of every Pacemaker simulation: copies the CIB and prints the current state.
#
# The copy of the CIB holds passwords, so it stays in a private folder on the node. The second run
# of crm_simulate covers what the scheduler only decides in a later transition. If that changes
# anything, the state between the two is printed too.
set -f; umask 077
work=$(mktemp -d) || exit
trap 'rm -rf "$work"' EXIT
trap 'exit 143' HUP INT PIPE TERM
status() {
  text=$(CIB_file=$1 crm_mon --output-as=xml -1 2>/dev/null)
  case $text in *'<pacemaker-result'*) ;; *) text=$(CIB_file=$1 crm_mon --as-xml) || exit;; esac
  printf '%s\n' "$text" | sed '/<last_update /d; /<node_history>/,/<\/node_history>/d'
}
settle() {
  crm_simulate --xml-file "$work/trial" --simulate --save-output "$work/next" "$@" >"$work/log" || exit
  crm_simulate --xml-file "$work/next" --simulate --save-output "$work/trial" >"$work/later" || exit
  grep -E '^ *\* (Restart|Migrate) ' "$work/log" | tr -d '<'
  status "$work/trial"
  grep -qE '^ *\* (Start|Stop|Move|Migrate|Promote|Demote) ' "$work/later" || return 0
  echo "== interim"
  status "$work/next"
}
cibadmin --query >"$work/cib" || exit
echo "== basis"
status "$work/cib" >"$work/basis"
cat "$work/basis"
