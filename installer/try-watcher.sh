#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# try-watcher.sh BINOME-LAB COMMAND...: checks that a packaged watcher finds the Office cluster healthy, opens an
# incident when a node fails, and exits on SIGTERM. COMMAND starts that binomectl.
set -Eeuo pipefail
lab_program=$1
shift
work=$(mktemp -d) watcher=
export BINOME_DATA=$work/data DBUS_SYSTEM_BUS_ADDRESS=disabled:
lab() { "$lab_program" "$@" --dir "$work/lab" >/dev/null; }
trap '[ -z "$watcher" ] || kill "$watcher" || true; lab down 2>/dev/null || true; rm -rf "$work"' EXIT

fail()
{
    printf 'try-watcher.sh: %s\n' "$*" >&2
    cat "$work/log" >&2
    grep -s '^binome_\(problem\|verdict\)' "$work/metrics" >&2
    exit 1
}
wait_for_metric()
{
    local deadline=$((SECONDS + 300))
    until grep -qsE "$1" "$work/metrics"; do
        kill -0 "$watcher" 2>/dev/null || fail "the watcher has exited"
        [ "$SECONDS" -lt "$deadline" ] || fail "no metric matches '$1'"
        sleep 1
    done
}

lab up --office --speed 5
printf '{"clusters": [{"profile": "lab/profile.json"}], "metrics": {"file": "%s"}}\n' "$work/metrics" >"$work/watch.json"
"$@" watch "$work/watch.json" 2>"$work/log" &
watcher=$!
for verdict in service data failover; do wait_for_metric "^binome_verdict.*\"$verdict\",state=\"ok\"\\} 1"; done
lab power-off node2
wait_for_metric '^binome_incident_open.*node-failure.* 1$'
kill "$watcher"
wait "$watcher" || fail "the watcher exited with status $?"
watcher=
echo "  the watcher saw a healthy cluster, then a lost node"
