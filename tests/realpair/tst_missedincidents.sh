#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# tst_missedincidents.sh BIN_FOLDER: causes incidents on a real cluster while no console is open, then compares
# `binomectl incidents` with what happened. n1 logs to files only, and n2 also to the journal if journald is installed.
# BINOME_REALPAIR=all adds the slower incidents.
# shellcheck source-path=SCRIPTDIR source=machines.sh
source "$(dirname "${BASH_SOURCE[0]}")/machines.sh"

if [ "${2:-}" != inside ]; then
    command -v python3 >/dev/null || skip "python3 is not installed"
    run_in_world "$(readlink -f "$0")" "$(readlink -f "$1")" inside
    exit
fi
# shellcheck source=desk.sh
source "${0%/*}/desk.sh"
patience=200

image_with_journal()
{
    unpack_packages
    install -D "${0%/*}/standins/start-journal" "$world/image/etc/start-journal"
    install -m 755 /dev/stdin "$world/image/etc/before-services" <<'END'
#!/bin/sh
[ ! -e /etc/keep-apart ] || sh /etc/keep-apart
[ "$(hostname)" = n2 ] && [ -x /lib/systemd/systemd-journald ] || exit 0
exec /etc/start-journal
END
}

is_whole()
{
    wait_for_crm_mon 'Online: \[ n1 n2 \].*fence-n1[^*]*Started n2.*web[^*]*Started n1'
    wait_for "$patience" like 'Total votes: *3' on n2 corosync-quorumtool -s
}
# A start that is still running would fail after the cleanup.
forget_failures()
{
    on n2 crm_resource --wait
    on n2 crm_resource --cleanup >/dev/null
}
cut_power_of_n1()
{
    down=$(date +%s.%N)
    power_off n1
}
fencing_fails()
{
    wait_for "$patience" like 'Failed Fencing Actions' on n2 crm_mon -1
}
# web_is_back TYPE CAUSE: the resource agent's state file has the true time of the start.
web_is_back()
{
    wait_for_crm_mon 'web[^*]*Started n2'
    say "$1|$2|$down|$(on n2 date -r /run/web +%s.%N)" >>"$world/truth"
}

# The second read must not list an incident again.
all_are_listed()
{
    ctl incidents >"$world/last-output"
    "$binomectl" incidents "$world/profile.json" --json --lang en >"$world/incidents.json"
    python3 -B "${0%/*}/missedincidents.py" "$world/truth" "$world/incidents.json"
}

# The link stays cut after a boot, and Pacemaker then starts without waiting for the peer.
keep_apart()
{
    local cut="ip route add blackhole ${address[$2]}; ip route add blackhole ${crossed[$2]}"
    cat >"$world/$1/root/etc/keep-apart" <<END
$cut
(until corosync-quorumtool -s; do sleep 0.2; done; exec pacemakerd) >/dev/null 2>&1 &
END
    on "$1" sh -c "$cut"
}
# takes_web NODE PEER: NODE boots, fences PEER and starts the resource.
takes_web()
{
    finish_boot "$1"
    wait_for "$patience" like "$2" tail -n 1 "$world/fenced"
    down=$(date -r "$world/fenced" +%s.%N)
    wait_for "$patience" on "$1" test -e /run/web
    loop+="|$down|$(on "$1" date -r /run/web +%s.%N)"
}
fence_loop()
{
    local node loop='fence-loop|fenced the other'
    on n2 crm_resource -r fence-n1 --set-parameter pcmk_delay_base --parameter-value 10s >/dev/null
    for node in n1 n2; do power_off "$node"; done
    for node in n1 n2; do
        sed -i '/^    device {/,/^    }/c two_node: 1\nwait_for_all: 0' "$world/$node/root/etc/corosync/corosync.conf"
        power_on "$node"
    done
    wait_for_crm_mon 'Online: \[ n1 n2 \].*fence-n1[^*]*Started n2.*fence-n2[^*]*Started n1.*web[^*]*Started n1'
    keep_apart n1 n2
    keep_apart n2 n1
    takes_web n2 n1
    takes_web n1 n2
    say "$loop" >>"$world/truth"
    rm "$world/n2/root/etc/keep-apart" # without Pacemaker, it only serves its log
    finish_boot n2
    wait_for "$patience" on n2 corosync-quorumtool -s
}

behaviour "the cluster starts"
start_cluster image_with_journal
write_profile
is_whole

behaviour "fencing is broken when a node fails"
on n2 crm_resource -r fence-n1 --set-parameter password --parameter-value wrong >/dev/null
wait_for_crm_mon 'fence-n1[^*]*(Stopped|FAILED)'
cut_power_of_n1
fencing_fails
on n2 stonith_admin --confirm n1
web_is_back fencing-failure 'failed at once'
all_are_listed

if [ "${BINOME_REALPAIR:-}" = all ]; then
    on n2 crm_resource -r fence-n1 --delete-parameter password >/dev/null
    forget_failures
    on n2 stonith_admin --history n1 --cleanup >/dev/null
    power_on n1
    is_whole

    behaviour "a node and its BMC lose power"
    ip address delete "${address[bmc-n1]}/24" dev switch
    cut_power_of_n1
    fencing_fails
    ip address add "${address[bmc-n1]}/24" dev switch
    web_is_back fencing-failure 'did not respond'
    finish_boot n1
    forget_failures
    is_whole

    behaviour "the quorum server fails, then a node"
    power_off qs
    wait_for "$patience" like 'Total votes: *2' on n2 corosync-quorumtool -s
    cut_power_of_n1
    wait_for "$patience" like 'WITHOUT quorum' on n2 crm_mon -1
    power_on qs
    web_is_back quorum-lost 'The quorum server'
    finish_boot n1
    is_whole
    all_are_listed

    behaviour "without a quorum server or wait_for_all, the cluster network fails"
    fence_loop
    all_are_listed
fi

behaviour "finished"
