#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# tst_splitbrain.sh BIN_FOLDER: repairs a split brain of real DRBD and restores the discarded data. SHA-256 sums that
# the nodes compute themselves decide whether each volume has the right contents.
#
# BINOME_DRBD_HISTORIES lists the histories to run, or is "all". The default is "plain".
# shellcheck source-path=SCRIPTDIR source=umlmachines.sh
source "$(dirname "${BASH_SOURCE[0]}")/umlmachines.sh"

if [ "${2:-}" != inside ]; then
    with_uml_machines "$(readlink -f "$0")" "$(readlink -f "$1")" inside
    exit
fi
# shellcheck source=../realpair/desk.sh
source "${0%/*}/../realpair/desk.sh"
machine_names=(n1 n2)
patience=300

report_failure()
{
    set +eE
    printf '%s\n' "FAIL!  : $(sed -n "${BASH_LINENO[0]}p" "${BASH_SOURCE[1]}")" "--- the last action" \
        "$(cat "$world/last-output" 2>&1)" "--- /proc/drbd" "$(on n1 cat /proc/drbd)" "$(on n2 cat /proc/drbd)" \
        "--- consoles" "$(grep -aE -m 5 'Kernel panic|Out of memory|BUG:' "$world"/*/console)" \
        "$(tail -n 5 "$world"/*/console 2>&1)"
    exit 1
}

# Both guests have their disk on r1.
declare -A guest_on=([n1]=100 [n2]=102)
volume_of() { say "drbd1vg/vm-$1-disk-1"; }
contents() { on "$1" pve3 read "$(volume_of "$2")"; }
# on_both_nodes GUEST CONTENTS
on_both_nodes() { diff <(say "$2" && say "$2") <(contents n1 "$1" && contents n2 "$1"); }
r1_is() { like "^$1\$" on n1 drbdadm cstate r1 && like "^$1\$" on n2 drbdadm cstate r1; }
in_sync() { r1_is Connected && like '^UpToDate/UpToDate$' on n1 drbdadm dstate r1; }
has_split() { like StandAlone on n1 drbdadm cstate r1 || like StandAlone on n2 drbdadm cstate r1; }

# split_brain DISCARDED_NODE: each node's guest writes while the link is cut. Sets the names and expected contents.
split_brain()
{
    discarded=$1 kept=n1
    [ "$1" != n1 ] || kept=n2
    guest=${guest_on[$discarded]}
    on_both pve3 install
    on n1 pve3 create
    on_both pve3 boot
    on "$discarded" pve3 write "$guest" before
    before=$(contents "$discarded" "$guest")
    unplug n2-cross
    wait_for "$patience" r1_is WFConnection
    on "$kept" pve3 write "${guest_on[$kept]}" kept
    on "$discarded" pve3 write "$guest" discarded
    kept_write=$(contents "$kept" "${guest_on[$kept]}")
    discarded_write=$(contents "$discarded" "$guest")
    [[ $before == *" before "* && $kept_write == *" kept "* && $discarded_write == *" discarded "* ]]
    plug n2-cross between
    wait_for "$patience" has_split
}

repair() { act split-brain r1 --discard "$discarded" --folder /var/lib/vz/dump --confirm "$discarded"; }
restore() { act split-brain --restore "$guest"; }

check_repaired()
{
    in_sync
    on_both_nodes "${guest_on[$kept]}" "$kept_write"
    on_both_nodes "$guest" "$before"
    like "${discarded_write##* }" on "$discarded" 'find /var/lib/vz/dump -type f -exec sha256sum {} +'
    like 'status: stopped' on "$discarded" qm status "$guest"
}
check_restored()
{
    in_sync
    on_both_nodes "${guest_on[$kept]}" "$kept_write"
    on_both_nodes "$guest" "$discarded_write"
    like 'status: running' on "$discarded" qm status "$guest"
    like 'status: running' on "$kept" qm status "${guest_on[$kept]}"
}

repair_and_restore()
{
    split_brain "$1"
    behaviour "the repair keeps one side, and saves the writes of the other"
    repair
    check_repaired
    behaviour "the restore puts those writes on both nodes"
    restore
    check_restored
}

# at_step PATTERN COMMAND...: runs COMMAND when the running action begins a step with that title.
at_step()
{
    wait_for "$patience" grep -qE "^[0-9]+\. $1" "$world/last-output"
    "${@:2}"
}

history_plain() { repair_and_restore n2; }
history_ha-guest() { repair_and_restore n1; }

history_killed-restore()
{
    split_brain n2
    repair
    behaviour "a restore that is killed while it writes can be repeated"
    : >"$world/last-output"
    "$binomectl" split-brain "$world/profile.json" --restore "$guest" --yes --reason test --lang en >"$world/last-output" 2>&1 &
    at_step Write kill -KILL $!
    wait_for "$patience" restore # the lease of the killed console must expire first
    check_restored
}

history_abandoned()
{
    split_brain n2
    behaviour "a repair that is killed after the discard can be abandoned, and its copy can still be restored"
    : >"$world/last-output"
    "$binomectl" split-brain "$world/profile.json" r1 --discard n2 --folder /var/lib/vz/dump --confirm n2 --yes --reason test \
        --lang en >"$world/last-output" 2>&1 &
    at_step 'Wait until both' kill -KILL $!
    wait_for "$patience" act jobs abandon repair-r1 --confirm n2
    wait_for "$patience" in_sync
    ctl jobs
    on n2 drbdadm primary r1 # an abandoned repair restores no role
    check_repaired
    act split-brain --restore "$guest" --force --confirm "$guest"
    check_restored
}

history_cut-restore()
{
    split_brain n2
    repair
    behaviour "a restore that loses the replication link is not reported as done, and keeps its copy"
    : >"$world/last-output"
    at_step Write unplug n2-cross &
    if restore; then false; fi
    wait $!
    like "${discarded_write##* }" on "$discarded" 'find /var/lib/vz/dump -type f -exec sha256sum {} +'
    on_both_nodes "${guest_on[$kept]}" "$kept_write"
    plug n2-cross between
}

history_cold-start()
{
    local on_r1 on_r2 start
    on_both pve3 install
    on n1 pve3 create
    on_both pve3 boot
    unplug n2-cross
    wait_for "$patience" r1_is WFConnection
    on n1 pve3 write 100 newer
    on n2 pve3 write 101 newer
    on_r1=$(contents n1 100) on_r2=$(on n2 pve3 read drbd2vg/vm-101-disk-1)
    on_both pve3 reboot
    behaviour "a new console keeps the guests off the older copies while the nodes boot"
    act node cold-start n1 --confirm n1 &
    start=$!
    wait_for "$patience" like ^Outdated/ on n2 drbdadm dstate r1
    wait_for "$patience" like ^Outdated/ on n1 drbdadm dstate r2
    if on n2 drbdadm primary r1 || on n1 drbdadm primary r2; then false; fi
    behaviour "once the link is back, both nodes have the newer writes"
    plug n2-cross between
    wait_for "$patience" in_sync
    on_both pve3 boot
    wait "$start"
    on_both_nodes 100 "$on_r1"
    [ "$(on n1 pve3 read drbd2vg/vm-101-disk-1)" = "$on_r2" ]
}

histories=${BINOME_DRBD_HISTORIES:-plain}
[ "$histories" != all ] || histories=$(compgen -A function history_ | sed 's/^history_//')
start_uml_machines
write_profile
for history in $histories; do
    behaviour "history $history, on $(on n1 uname -r)"
    rm -rf "$BINOME_DATA"
    "history_$history"
done
behaviour "passed"
