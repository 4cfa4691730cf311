#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# tst_faults.sh BIN_FOLDER: injects one fault into an update, a cluster stop or a power failure on a reference
# cluster, and judges the result by the machines' processes and files.
#
# BINOME_FAULTS lists the cases. Each is a seed, or ACTION:STEP:FAULT:NODE, or "ups". Step 0 is before the action.
# shellcheck source-path=SCRIPTDIR source=machines.sh
source "$(dirname "${BASH_SOURCE[0]}")/machines.sh"

if [ "${2:-}" != inside ]; then
    for program in cc dpkg-scanpackages; do
        command -v "$program" >/dev/null || skip "$program is not installed"
    done
    run_on_clusters "$1" built
    exit
fi
# shellcheck source=desk.sh
source "${0%/*}/desk.sh"
# shellcheck source=clusters.sh
source "${0%/*}/clusters.sh"
# shellcheck source=packages.sh
source "${0%/*}/packages.sh"
# shellcheck source=faults.sh
source "${0%/*}/faults.sh"
# shellcheck source=ups.sh
source "${0%/*}/ups.sh"
cases=${BINOME_FAULTS:-update-both:0:start:n2 stop-both:0:command:n2 power-failure:0:stop:n1 ups}
faults=(cut isolate dead reset command console start stop hang)
deadline=75
version=1

customize_machine()
{
    [ "$1" != qs ] || { install_nut; return; }
    prepare_for_updates "$1"
    install_faults "$1"
}

# Nothing can shut down a node that is cut off before step 1 of a power failure has started its timer.
case_of_seed()
{
    local hash steps=(update-both:{1..16} stop-both:{1..3}{,,,} power-failure:{2..5}{,,,})
    hash=$(sha256sum <<<"$1")
    say "${steps[0x${hash:0:4} % ${#steps[@]}]}:${faults[0x${hash:4:4} % ${#faults[@]}]}:n$((0x${hash:8:1} % 2 + 1))"
}

publish_update()
{
    local name
    new_package application $((++version)) >/dev/null
    publish_packages
    for name in n1 n2; do on "$name" apt-get update >/dev/null 2>&1; done
}

is_updated()
{
    # shellcheck disable=SC2016
    [ "$(on "$1" dpkg-query -W -f '${Version} ${db:Status-Status}' application)" = "$version installed" ]
}

# Binôme waits for many minutes for a node or a resource, so these faults end by themselves.
end_lasting_fault()
{
    sleep 60
    rm -f "$world/$node/root/fault-$subject-hang"
    reconnect "$node"
    [ "$action" != update-both ] || [ "$fault" = start ] || repair_machines
}

# run_with_fault COMMAND ARGUMENTS...: sets $status
run_with_fault()
{
    local console line begun=0 repairer=
    [ "$step" != 0 ] || inject "$fault" "$node"
    "$binomectl" "$1" "$world/profile.json" "${@:2}" --yes --reason "a test" --lang en >"$world/output" 2>&1 &
    console=$!
    while IFS= read -r line; do
        say "$line"
        if [[ $line =~ ^[0-9]+\.\  ]] && [ $((++begun)) = "$step" ]; then
            kill -STOP "$console"
            inject "$fault" "$node" "$console" || is_off "$node"
            kill -CONT "$console" 2>/dev/null || true
            [ "$action" = power-failure ] || { end_lasting_fault & repairer=$!; }
        fi
    done <"$world/output" >"$world/last-output"
    status=0
    wait "$console" 2>/dev/null || status=$?
    [ -z "$repairer" ] || kill "$repairer" 2>/dev/null || true
    [ "$begun" -ge "$step" ]
    [ "$status" -lt 128 ] || [ "$fault" = console ]
    say "    exit status $status: $(tail -n 1 "$world/last-output")"
}

# The manual says to remove the lease of a killed console in this way. A node that was cut off keeps it too.
release_lease() { for name in n1 n2; do on "$name" rm -f /run/binome-lease/action /var/lock/binome/action || true; done; }

# A node that is still shutting down, or being fenced, has to be powered on once more.
have_joined()
{
    repair_machines && patience=10 start_units_by_hand n1 n2 \
        && like 'n1 member.*n2 member' on n1 crm_node -l && like 'n1 member.*n2 member' on n2 crm_node -l
}

# The result must name a command, unless the safe state was reached, and that command must restore the service.
follow_advice()
{
    local advice
    read -r -a advice <<<"$(sed -nE 's/.*run: binomectl (node|cluster|update) [^ ]+ /\1 /p' "$world/last-output" | tail -n 1)"
    if [ "$fault" = console ]; then
        advice=(node "${action/stop-both/cold-start}" n1)
    elif output_matches 'Safe state reached'; then
        all_run
    else
        [ "${#advice[@]}" != 0 ]
        runs "$subject" || output_matches "now stopped or in an unknown state: [^.]*$subject"
    fi
    wait_for "$patience" have_joined
    release_lease
    [ "${#advice[@]}" = 0 ] || wait_for "$patience" succeeds_or_is_needless "${advice[@]}"
}
succeeds_or_is_needless() { have_joined && { act "$@" || output_matches 'up to date|neither in standby'; }; }

check_node_action()
{
    [ "$action" != update-both ] || publish_update
    run_with_fault node "$action" n1
    # The other node is healthy, so the resources must be running without manual recovery.
    [ "$fault" != start ] || [ "$action" = stop-both ] || all_run
    if [ "$status" != 0 ]; then
        follow_advice
    elif [ "$action" = stop-both ]; then
        wait_for 20 both_are_off
    elif [ "$action" = update-both ]; then
        is_updated n1
        is_updated n2
        all_run
    fi
}

check_power_failure()
{
    local began=$SECONDS
    run_with_fault power-failure --deadline "$deadline"
    [ "$status" != 0 ] || wait_for 20 both_are_off
    wait_for $((began + deadline + patience - SECONDS)) both_are_off
    say "    both nodes were off after at most $((SECONDS - began)) s"
}

check_ups()
{
    drain_battery >"$world/last-output" 2>&1
    wait_for 20 both_are_off
    output_matches 'Stop the whole cluster.*Done and verified'
    power_off qs
    power_on qs
}

reset_cluster()
{
    release_lease
    on n1 crm_resource --cleanup >/dev/null
    on n1 stonith_admin --cleanup --history '*' >/dev/null
    for name in n1 n2; do on "$name" rm -f /var/lib/binome/update/record; done
    return_home
    wait_for_status 'Failover +good +Ready'
}

start_reference_cluster
mkfifo "$world/output"
new_package application 1 >/dev/null
new_kernel 1.0 9.2.0
install_packages application linux-image-generic

for one in $cases; do
    [[ ! $one =~ ^[0-9]+$ ]] || one=$(case_of_seed "$one")
    IFS=: read -r action step fault node <<<"$one"
    behaviour "$one"
    reset_cluster
    case $action in
    ups) check_ups ;;
    power-failure) check_power_failure ;;
    *) check_node_action ;;
    esac
    wait_for "$patience" have_joined
    wait_until_whole
    data_is_intact
done
behaviour "finished"
