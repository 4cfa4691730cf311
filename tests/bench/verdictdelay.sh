#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# usage: tests/bench/verdictdelay.sh BIN_FOLDER
# Measures how long the Failover verdict takes to follow a CIB change, with 100 resources on a dedicated
# Pacemaker pair. The change bans a resource that another one depends on, so only crm_simulate can judge it.
# Needs root, like the tests in tests/realpair.
pair=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../realpair
# shellcheck source-path=SCRIPTDIR source=../realpair/machines.sh
source "$pair/machines.sh"

if [ "${2:-}" != inside ]; then
    run_in_world "$(readlink -f "$0")" "$(readlink -f "$1")" inside
    exit
fi
# shellcheck source=../realpair/desk.sh
source "$pair/desk.sh"

milliseconds() { say $((${EPOCHREALTIME/./} / 1000)); }

add_resources()
{
    local number resources=""
    for number in $(seq 99); do
        resources+="<primitive id=\"r$number\" class=\"ocf\" provider=\"pacemaker\" type=\"Dummy\"/>"
    done
    on n1 crm_attribute --type rsc_defaults --name resource-stickiness --update 1000
    on n1 cibadmin --create --scope constraints --xml-text '<rsc_location id="home" rsc="web" node="n1" score="500"/>'
    on n1 cibadmin --modify --allow-create --xml-text "<resources>$resources</resources>"
    on n1 cibadmin --create --scope constraints \
        --xml-text '<rsc_colocation id="with-web" rsc="r1" with-rsc="web" score="INFINITY"/>'
    patience=300 wait_for_status 'Service +good +100 of 100 .*Failover +good'
}

# await_failover PATTERN: reads the console's Failover verdicts until one matches.
await_failover()
{
    local verdict
    while read -r -t 30 verdict; do
        if [[ $verdict =~ $1 ]]; then return 0; fi
    done <&"${console[0]}"
    return 1
}

start_cluster unpack_packages
write_profile
wait_for_crm_mon 'fence-n1[^*]*Started n2.*fence-n2[^*]*Started n1.*web[^*]*Started n1'
add_resources
began=$(milliseconds)
on n1 crm_simulate --live-check --simulate --node-fail n2 >/dev/null
simulation=$(($(milliseconds) - began))

# Whole documents would fill the pipe between two changes, and block the console.
coproc console { ctl status --watch | grep --line-buffered -oE '"nextFailure": ?\{[^}]*'; }
await_failover Ready
delays=()
for _ in 1 2 3 4 5; do
    sleep 5 # the console is idle again, as it is before a real change
    on n1 crm_resource --resource web --ban --node n2 >/dev/null 2>&1
    began=$(milliseconds)
    await_failover 'No failover.*r1'
    delays+=($(($(milliseconds) - began)))
    sleep 5
    on n1 crm_resource --resource web --clear >/dev/null
    began=$(milliseconds)
    await_failover Ready
    delays+=($(($(milliseconds) - began)))
done
printf '%s\n' "${delays[@]}" | sort -n | awk -v simulation="$simulation" '{ delay[NR] = $1 } END {
    median = (delay[NR / 2] + delay[NR / 2 + 1]) / 2
    printf "verdict after a CIB change: median %d ms, worst %d ms, %.1f times one crm_simulate  (target: < 2 s, %s)\n",
        median, delay[NR], median / simulation, delay[NR] < 2000 ? "met" : "MISSED" }'
