#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# demo.sh BIN_FOLDER OUTPUT_FOLDER: shows Binôme at work on the training cluster, without a display.
# Saves screenshots and the incident report in OUTPUT_FOLDER, and leaves the user's own data alone.
set -Eeuo pipefail
bin=$(realpath "${1:?usage: demo.sh BIN_FOLDER OUTPUT_FOLDER}")
output=$(realpath -m "${2:?usage: demo.sh BIN_FOLDER OUTPUT_FOLDER}")
work=$(mktemp -d)
cd "$work"
export BINOME_DATA=$work/data XDG_RUNTIME_DIR=$work QT_QPA_PLATFORM=offscreen DBUS_SYSTEM_BUS_ADDRESS=disabled:
export QT_LOGGING_RULES=binome.ssh=false # the connection to node2 is expected to fail

lab() { "$bin/binome-lab" "$@" --dir "$work/machines"; }
background=()
clean_up()
{
    # Ctrl+C has already ended them.
    if kill "${background[@]}" 2>/dev/null; then wait; fi
    lab down >/dev/null 2>&1 || true
    rm -rf "$work"
}
trap clean_up EXIT
trap 'exit 130' INT TERM HUP
trap '[ "$BASHPID" != $$ ] || echo "demo: failed while $step. See the error above." >&2' ERR

begin()
{
    step=$1
    printf '\n==> %s\n' "$step"
}

# ctl ARGUMENT...: prints the command as a user would type it, then runs it.
ctl()
{
    printf '$ binomectl %s\n' "$*"
    "$bin/binomectl" "$@" --lang en
}
# The first plan is shown whole. Of the others, this keeps the summary and the result.
without_steps() { sed -u -E '/^(Steps:|Pre-checks:|  note |  [0-9]+\. |[0-9]+\. |  -- |   )/d'; }

# screenshots PREFIX PAGE,... [LANGUAGE]
screenshots()
{
    local picture
    "$bin/binome" lab --tour pictures --pages "$2" --lang "${3:-en}" >/dev/null
    for picture in pictures/*.png; do mv "$picture" "$output/$1-${picture##*/}"; done
}

# await COMMAND...: repeats the command until it succeeds.
await()
{
    local end=$((SECONDS + 120))
    until "$@"; do
        [ "$SECONDS" -lt "$end" ] || { echo "timed out waiting for: $*" >&2 && cat "$work/watch.log" >&2 && return 1; }
        sleep 0.5
    done
}
lab_reports() { [[ $(lab facts) == *"$1"* ]]; }
lab_lacks() { ! lab_reports "$1"; }
incident_has_ended() { [[ $("$bin/binomectl" incidents lab --offline --lang en) != *ongoing* ]]; }
capture_resync()
{
    await lab_reports SyncTarget
    lab set guest-write-rate 100:64 >/dev/null
    sleep 12 # lets the curve grow
    BINOME_DATA=$work/graphs screenshots resync replication
}

begin "starting the training cluster: two nodes and a quorum server"
mkdir -p "$output"
# At real speed, so that the times in the report are true. The prediction reads the shorter token in cluster.conf.
lab up --boot-time 5 >/dev/null
lab set token 22000 >/dev/null
lab set resync-rate 20480 >/dev/null
lab set fence-action off >/dev/null
cp machines/profile.json lab
printf '{"clusters": [{"profile": "lab"}], "metrics": {}}' >watch.json
QT_LOGGING_RULES='' "$bin/binomectl" watch watch.json 2>watch.log &
background+=($!)
ctl status lab
screenshots healthy topology,action-sheet,failover,diff

begin "migrating guest 103 from node2 to node1"
ctl migrate lab 103 --yes

begin "changing cluster.conf, so that node1 wins if the nodes fence each other"
perl -0pe 's/config_version="\K(\d+)/$1 + 1/e; s/<device [^>]*\K(?=\/>)/ delay="15"/' \
    machines/nodes/node1/etc/pve/cluster.conf >new.conf
ctl conf diff lab committed new.conf | grep -E '^[-+*$]'
ctl conf activate lab new.conf --yes --reason demo | without_steps

begin "freezing node2, and waiting for node1 to fence it and restart guest 102"
lab set guest-write-rate 100:20480 >/dev/null # so that there is something to resync
lab "do" hang node2 >/dev/null
await lab_reports "102 running node1"

begin "powering node2 on, and waiting for the resync"
# The watcher keeps no graphs, so a second console records them.
BINOME_DATA=$work/graphs "$bin/binomectl" status lab --watch >/dev/null 2>&1 &
background+=($!)
capture_resync &
background+=($!)
ctl power lab node2 on --yes 2>&1 | without_steps
wait $!
unset 'background[-1]'
await lab_lacks SyncTarget
await incident_has_ended

begin "showing the incident that the watcher recorded; the report also has its timeline"
ctl incidents lab show latest | sed '/^Timeline/,$d; /^$/d'
ctl incidents lab export latest "$output/incident.pdf" >/dev/null
screenshots closed incidents

begin "checking that the cluster is healthy again"
ctl status lab | sed '/^$/d'
screenshots french topology fr

printf '\nThe screenshots and the incident report are in %s:\n' "$output"
(cd "$output" && echo incident.pdf ./*.png | fold -s -w 100)
