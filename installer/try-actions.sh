#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# try-actions.sh BINOME-LAB COMMAND...: checks that a packaged binomectl can migrate a guest, fence a node and
# power it on by Redfish. COMMAND starts that binomectl. The training cluster itself reports the results.
set -Eeuo pipefail
lab_program=$1
shift
binomectl=("$@")
work=$(mktemp -d)
export BINOME_DATA=$work/data DBUS_SYSTEM_BUS_ADDRESS=disabled:
lab() { "$lab_program" "$@" --dir "$work/lab"; }
trap 'lab down >/dev/null 2>&1 || true; rm -rf "$work"' EXIT

fail()
{
    printf 'try-actions.sh: %s\n' "$*" >&2
    cat "$work/output" >&2
    exit 1
}
ctl() { "${binomectl[@]}" "$1" "$work/lab/profile.json" "${@:2}" --lang en >"$work/output" 2>&1 </dev/null; }
act() { ctl "$@" --yes --reason "package check" || fail "binomectl $* exited with $?"; }
expect() { grep -Eq "$1" < <(lab status) || fail "the training cluster does not show '$1'"; }

lab up --redfish --speed 5 >/dev/null
lab set fence-action off >/dev/null
for node in node1 node2; do
    if ctl bmc show "$node"; then fail "the unknown certificate of $node's BMC was accepted"; fi
    ctl bmc trust "$node" "$(grep -oP -m 1 "trust $node \\KSHA256:[^\\s]+" "$work/output")" || fail "cannot pin a certificate"
done

act migrate 103
expect '^103 +running node1'
act fence node2
expect '^node2 +off'
act power node2 on
expect '^node2 +up'
echo "  migrated a guest, fenced a node and powered it on"
