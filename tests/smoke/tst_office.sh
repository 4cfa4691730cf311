#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# tst_office.sh SOURCE_FOLDER BIN_FOLDER [SCENE...]: binomectl runs its real probes and scripts on the Office cluster, over
# SSH and IPMI. tests/faults imitates those scripts. The cluster's own state is the judge.
# shellcheck disable=SC2317 # the scenes are called by name
# shellcheck source-path=SCRIPTDIR source=../ci/fixture.sh
source "$1/tests/ci/fixture.sh"
bin=$2
shift 2
[ $# -gt 0 ] || set -- protect replica failure
export BINOME_DATA=$work/data LC_ALL=C.UTF-8 DBUS_SYSTEM_BUS_ADDRESS=disabled:

lab() { "$bin/binome-lab" "$@" --dir "$work/lab"; }
ctl() { "$bin/binomectl" "$1" "$work/lab/profile.json" "${@:2}" --lang en; }
act() { expect passes ctl "$@" --yes --reason "a test"; }
runs() { expect eventually "^$1 +running $2" lab status; }
is_healthy() { expect eventually '^(BINOME )?OK' ctl check; }

# eventually PATTERN COMMAND...
eventually()
{
    local deadline=$((SECONDS + ${BINOME_PATIENCE:-240}))
    until "${@:2}" >"$work/output" 2>&1; printed "$1"; do
        [ "$SECONDS" -lt "$deadline" ] || return 1
        sleep 1
    done
}

scene_protect()
{
    behaviour "a protected guest is replicated and under HA, and migrates live"
    act ha protect 104
    expect passes lab status --json
    expect printed '"vmid":104,[^}]*"replicated":true.*"vm:104","state":"started"'
    act migrate 104
    runs 104 node2
}

scene_replica()
{
    behaviour "a replica that was destroyed is missing, although its job has not failed"
    lab 'do' on node1 pvesr disable 101-0
    lab 'do' replica-destroy 101
    expect eventually 'vm-101-disk-1.*[Mm]issing' ctl replication
    lab 'do' on node1 pvesr enable 101-0
    act replicate 101

    behaviour "no probe runs zfs on a suspended pool"
    lab 'do' pool-suspend node2
    expect eventually 'Pool rpool unavailable on node2' ctl problems
    lab 'do' clear-faults node2
}

scene_failure()
{
    behaviour "HA recovers the guests of a dead node, and another guest is taken over"
    lab power-off node2
    runs 103 node1
    act ha take-over 105 --confirm 105
    runs 105 node1

    behaviour "powering the node on keeps its last writes, and a script cannot erase them unasked"
    act power node2 on
    expect printed 'Pause these replication jobs'
    expect fails ctl replicate 103 --yes --reason "a test"
    expect printed 'lose writes of 103 on node2'

    behaviour "the node returns with its last writes saved, until they are discarded"
    act node restore node2
    expect printed 'These guests wrote on node2'
    runs 204 node2
    expect passes ctl split-brain
    expect printed 'binome-saved/[0-9]+-vm-103-disk-0'
    act guest discard-writes 103 --confirm 103
    expect passes ctl split-brain
    expect fails printed 'vm-103-disk-0'
}

# The names and GUIDs of the saved snapshots, read from node2 without binomectl.
saved_on_node2()
{
    local node
    node=$(python3 -c 'import json, sys
print(*("ssh://root@%(address)s:%(port)s" % m for m in json.load(sys.stdin)["machines"] if m["name"] == "node2"))' < <(lab status --json))
    ssh -F /dev/null -i "$work/lab/id_ed25519" -o UserKnownHostsFile="$work/lab/known_hosts" -o BatchMode=yes "$node" \
        zfs list -Hp -t snapshot -o name,guid -r rpool/data | sed -n '\|/binome-saved/|p'
}

# replace_watcher PROGRAMS: waits until that watcher reports the saved copy. Without PROGRAMS, only stops the last one.
replace_watcher()
{
    [ -z "$watcher" ] || { kill "$watcher" && expect wait "$watcher"; }
    watcher=
    [ $# = 1 ] || return 0
    rm -f "$work/metrics"
    printf '{"clusters": [{"profile": "lab/profile.json"}], "metrics": {"file": "%s"}}\n' "$work/metrics" >"$work/watch.json"
    BINOME_DATA=$work/watcher "$1/binomectl" watch "$work/watch.json" 2>>"$work/watch.log" &
    watcher=$!
    expect eventually 'code="data.savedWrites",subject="103@node2",severity="advice"' cat "$work/metrics"
}
old() { bin=$BINOME_OLD_PROGRAMS "$@"; }

# BINOME_OLD_PROGRAMS is the folder of the previous release's binomectl.
scene_upgrade()
{
    local saved copy
    local -x BINOME_DATA=$work/upgraded
    behaviour "the old release accepts a risk, and saves the last writes of a failed node"
    expect passes old ctl problems accept failover.designRisk:node-network:node1 --reason "one switch"
    lab power-off node2
    runs 103 node1
    old act node restore node2
    saved=$(saved_on_node2)
    copy=$(grep -oE '^[^@]*-vm-103-disk-0' <<<"$saved")
    expect [ -n "$copy" ]
    replace_watcher "$BINOME_OLD_PROGRAMS"

    behaviour "the new release and its watcher find the copy, the acceptance and the audit log"
    replace_watcher "$bin"
    expect not printed '^binome_incident_open'
    expect passes ctl split-brain
    expect printed "$copy"
    expect passes ctl risk
    expect printed 'node-network:node1 is accepted'
    expect passes ctl journal
    expect printed 'Restore redundancy'
    is_healthy
    expect [ "$(saved_on_node2)" = "$saved" ]

    behaviour "the old copy does not pass for one of newer writes, and stays beside the new one"
    act migrate 103
    runs 103 node2
    lab power-off node2
    runs 103 node1
    act node restore node2
    expect passes saved_on_node2
    expect printed "^$copy@"
    expect [ "$(grep -c vm-103-disk-0 "$work/output")" = 2 ]

    behaviour "the new release discards both"
    act guest discard-writes 103 --confirm 103
    expect passes saved_on_node2
    expect not printed vm-103-disk-0
    replace_watcher
}

scene_drills()
{
    behaviour "each drill ends with both nodes in service"
    act node test-quorum-loss node1
    act node test-power-loss node2 --confirm node2
    is_healthy
    act node test-network-loss node1 --confirm node1
}

scene_update()
{
    behaviour "both nodes run the new kernel after the update"
    act node refresh-packages node1
    act node update-both node2 --confirm node2
    expect passes lab status --json
    expect printed '"upToDate":true.*"upToDate":true'
}

scene_stop()
{
    behaviour "the guests return after a stop of the cluster"
    act node stop-both node2 --confirm node2
    act node cold-start node1
    runs 201 node2
}

scene_configuration()
{
    behaviour "a new corosync.conf reaches the other node"
    "$bin/binomectl" conf "$work/lab/profile.json" show | sed 's/config_version: 3/config_version: 4\n  token: 5000/' >"$work/new.conf"
    expect passes "$bin/binomectl" conf activate "$work/lab/profile.json" "$work/new.conf" --yes --reason "a test"
    expect grep -q 'token: 5000' "$work/lab/nodes/node2/etc/corosync/corosync.conf"
}

watcher=
trap 'replace_watcher; lab down >/dev/null; rm -rf "$work"' EXIT
lab up --office --speed 10 >/dev/null || exit
behaviour "the cluster starts healthy"
is_healthy
for scene; do
    "scene_$scene"
    is_healthy
done

behaviour "every command was simulated, and none waited for a pool"
lab status --json >"$work/state"
expect fails grep -oE '"[^"]*(not simulated|hangs on)[^"]*"' "$work/state"
finish
