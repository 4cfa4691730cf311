#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The setup file and the assertions of a test on bare machines. Source it after baremachines.sh and desk.sh.
# shellcheck disable=SC2154

start_bare_machines()
{
    local name
    start_cluster true
    export BINOME_DATA=$world/desk/binome LC_ALL=C.UTF-8
    for name in n1 n2 qs; do wait_for "$patience" on "$name" systemctl is-active ssh; done
}

fingerprint() { ssh-keygen -l -f "$world/$1/root/etc/ssh/ssh_host_ed25519_key.pub" | cut -d ' ' -f 2; }

# $interface and $bmcs replace the right values.
write_setup()
{
    local name bmc machines=
    read -ra bmc <<<"none ${bmcs:-bmc-n1 bmc-n2}"
    for name in n1 n2; do
        machines+=${machines:+, }"{\"name\": \"$name\", \"address\": \"${address[$name]}\",
            \"identityFile\": \"$world/key\", \"bmc\": \"fence@${address[${bmc[${name#n}]}]}\",
            \"setup\": {\"replicationAddress\": \"${crossed[$name]}/24\", \"replicationInterface\": \"${interface:-cross}\"}}"
    done
    say "{\"formatVersion\": 1, \"name\": \"bare\", \"role\": \"administrator\", \"machines\": [$machines]}" \
        >"$world/profile.json"
}

# ends_with STATUS PATTERN ARGUMENT...: binomectl exits with that status, and its output matches.
ends_with()
{
    local status=0 began=$SECONDS
    ctl "${@:3}" >"$world/said" || status=$?
    say "    binomectl ${*:3}: $((SECONDS - began)) s"
    cat "$world/said" >>"$world/transcript"
    [ "$status" = "$1" ] && like "$2" cat "$world/said"
}

# appears_nowhere GREP_ARGUMENT...: an unreadable file is a failure too.
appears_nowhere()
{
    local status=0
    grep -r "$@" || status=$?
    [ "$status" = 1 ]
}
