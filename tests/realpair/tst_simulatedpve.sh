#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# tst_simulatedpve.sh BIN_FOLDER: tests binomectl on two simulated Proxmox VE 9 nodes. The machines and sshd are real; the
# tools and files reproduce output captured from real nodes in each state.
# shellcheck source-path=SCRIPTDIR source=machines.sh
source "$(dirname "${BASH_SOURCE[0]}")/machines.sh"

if [ "${2:-}" != inside ]; then
    run_in_world "$(readlink -f "$0")" "$(readlink -f "$1")" inside
    exit
fi
# shellcheck source=desk.sh
source "${0%/*}/desk.sh"

pve_state=$world/pve/played
install_simulated_tools()
{
    local tool image=$world/image
    exec 9<&-
    mkdir -p "$image"/{usr/sbin,etc/corosync,var/log/pacemaker} "$pve_state"/{node,guest} \
        "$world"/pve/{ha,nodes/n1/qemu-server,nodes/n2/qemu-server}
    install "${0%/*}/pvetools.sh" "$image/usr/sbin/ha-manager"
    for tool in corosync-quorumtool corosync-cfgtool corosync-cmapctl qm; do
        ln -s ha-manager "$image/usr/sbin/$tool"
    done
    cp "$(command -v sleep)" "$image/usr/sbin/kvm"
    cp "${0%/*}/corosync.conf" "$world/pve"
    printf 'nfs: shared\n' >"$world/pve/storage.cfg"
    printf 'scsi0: shared:vm-100-disk-0,size=8G\n' >"$world/pve/nodes/n1/qemu-server/100.conf"
    printf 'scsi0: shared:vm-101-disk-0,size=8G\n' >"$world/pve/nodes/n2/qemu-server/101.conf"
    printf 'online\n' | tee "$pve_state"/node/{n1,n2} >/dev/null
    printf 'n1\n' >"$pve_state/guest/100"
    printf 'n2\n' >"$pve_state/guest/101"
}

# A guest is a process on the node that the manager chose. A process that enters a dying machine may hang and cannot be
# killed, so it is polled for five seconds at most.
run_guest()
{
    local node entered i
    for node in n1 n2; do
        is_on "$node" || continue
        # shellcheck disable=SC2016
        nsenter --target "$(process_of "$node")" --all --root --wd \
            sh -c 'mkdir -p /run/qemu-server; cd /run/qemu-server
            if [ "$2" = here ] && [ ! -e "$1.pid" ]; then
                kvm infinity >/dev/null 2>&1 </dev/null &
                echo $! >"$1.pid"
            elif [ -z "$2" ] && [ -e "$1.pid" ]; then
                kill "$(cat "$1.pid")"
                rm "$1.pid"
            fi' \
            sh "$1" "$([ "$2" != "$node" ] || say here)" &
        entered=$!
        for ((i = 0; i < 100; ++i)); do
            kill -0 "$entered" 2>/dev/null || break
            sleep 0.05
        done
    done
}
json_of_nodes()
{
    local node state online comma=
    for node in n1 n2; do
        state=$(cat "$pve_state/node/$node")
        online=0
        [[ $state != online && $state != maintenance ]] || online=1
        printf '%s"%s": ' "$comma" "$node"
        if [ "$1" = ha ]; then printf '"%s"' "$state"; else
            printf '{ "id": %s, "online": %s, "ip": "%s"}' "${node#n}" "$online" "${address[$node]}"
        fi
        comma=,
    done
}
# write FILE TEXT...: writes to /etc/pve atomically
write()
{
    printf '%s' "${@:2}" $'\n' >"$world/new"
    mv "$world/new" "$world/pve/$1"
}
# Simulates the HA manager and pmxcfs, which write their state every second.
manage()
{
    local guest node services places state now written
    set +eE
    while sleep 1; do
        services='' places='' now=$(date +%s)
        write .rrd $'pve-node-9.0/n1:9::'"$now"$'\npve-node-9.0/n2:9::'"$now" \
            $'\npve-vm-9.0/100:9:guest:running:0:'"$now"$'\npve-vm-9.0/101:9:guest:running:0:'"$now"
        for guest in 100 101; do
            node=$(cat "$pve_state/guest/$guest")
            state=started
            [ "$(cat "$pve_state/node/$node")" != fence ] || state=fence
            [ "$state" = fence ] || run_guest "$guest" "$node"
            services+="${services:+,}\"vm:$guest\":{\"node\":\"$node\",\"running\":1,\"state\":\"$state\"}"
            places+="${places:+,}\"$guest\":{\"node\":\"$node\",\"type\":\"qemu\",\"version\":1}"
        done
        write ha/manager_status "{\"service_status\":{$services},\"timestamp\":$now," \
            "\"node_status\":{$(json_of_nodes ha)},\"master_node\":\"n1\"}"
        for node in n1 n2; do
            state=active written=$now
            [ ! -e "$pve_state/stopped-lrm-$node" ] || written=$((now - 600))
            [ "$(cat "$pve_state/node/$node")" != maintenance ] || state=maintenance
            write "nodes/$node/lrm_status" "{\"timestamp\":$written,\"state\":\"$state\",\"mode\":\"$state\"}"
        done
        write .vmlist "{\"version\":4,\"ids\":{$places}}"
        write .members '{"nodename":"n1","version":5,"cluster":' \
            '{"name":"duo","version":3,"nodes":2,"quorate":1},' "\"nodelist\":{$(json_of_nodes members)}}"
    done
}

behaviour "the nodes start"
start_cluster install_simulated_tools
write_profile
manage >"$world/manager" 2>&1 &
healthy='Service +good +2 of 2 .*Failover +good +Ready'
wait_for_status "$healthy"

behaviour "a node is evacuated and returned to service"
act node maintenance n2
wait_for_status 'Service +good +2 of 2 .*Failover +warning +No failover if n1 fails'
act node end-maintenance n2
wait_for_status "$healthy"

behaviour "pve-ha-lrm is stopped on a node, so no guest could start there"
touch "$pve_state/stopped-lrm-n2"
wait_for_status 'Failover +warning +No failover if n1 fails.*pve-ha-lrm on n2 has not reported'
rm "$pve_state/stopped-lrm-n2"
wait_for_status "$healthy"

behaviour "the quorum server fails, and the Failover verdict changes"
power_off qs
touch "$pve_state/without-vote"
wait_for_status 'Service +good +2 of 2 .*Failover +warning +No failover if n1 fails.*n1 loses quorum|n2 loses quorum'
power_on qs
rm "$pve_state/without-vote"
wait_for_status "$healthy"

behaviour "a node is lost, and its guest waits until the watchdog has expired"
power_off n2
say fence >"$pve_state/node/n2"
wait_for_status 'n2 unreachable; 1 guest down .101. until its watchdog expires'

behaviour "the guest restarts on the other node"
say unknown >"$pve_state/node/n2"
say n1 >"$pve_state/guest/101"
wait_for_status 'Service +good +2 of 2 .*Failover +warning +No failover if n1 fails'

behaviour "the node rejoins"
power_on n2
say online >"$pve_state/node/n2"
say n2 >"$pve_state/guest/101"
wait_for_status "$healthy"
behaviour "the cluster is healthy again"
