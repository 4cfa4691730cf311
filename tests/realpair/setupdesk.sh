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
    export BINOME_DATA=$world/desk/binome LC_ALL=C.UTF-8 DBUS_SYSTEM_BUS_ADDRESS=disabled:
    for name in n1 n2 qs; do wait_for "$patience" on "$name" systemctl is-active ssh; done
}

fingerprint() { ssh-keygen -l -f "$world/$1/root/etc/ssh/ssh_host_ed25519_key.pub" | cut -d ' ' -f 2; }

# Leaves a node as a reinstallation does, except for its packages, network and host key.
forget_cluster()
{
    on "$1" sh -ec 'systemctl --quiet disable --now pacemaker corosync-qdevice corosync
        rm -rf /var/lib/pacemaker/cib/* /var/lib/corosync/* /etc/binome /etc/corosync/authkey \
            /etc/corosync/corosync.conf /etc/corosync/qdevice/net/nssdb'
}

# A PDU whose outlets 1 and 2 power the nodes. Nothing is plugged into the others.
install_pdu_agent()
{
    local name
    for name in n1 n2; do
        on "$name" install -m 755 /dev/stdin /usr/sbin/fence_outlet <<END
#!/bin/sh
input=\$(cat)
case \$input in
*action=meta*) echo action=metadata | exec fence_ipmilan ;;
*plug=[12]*)
    { echo "\$input" | sed '/^ip=/d; s/^plug=1/ip=${address[bmc-n1]}/; s/^plug=2/ip=${address[bmc-n2]}/'
      printf 'lanplus=1\\ncipher=3\\n'; } | fence_ipmilan ;;
esac
END
    done
}

# $interface and $bmcs override the correct values. $outlets adds the PDU.
write_setup()
{
    local name bmc outlet pdu machines=
    read -ra outlet <<<"none ${outlets:-}"
    read -ra bmc <<<"none ${bmcs:-bmc-n1 bmc-n2}"
    for name in n1 n2; do
        pdu=${outlets:+"\"pdu\": \"fence@pdu\", \"pduOutlet\": \"${outlet[${name#n}]}\", "}
        machines+=${machines:+, }"{\"name\": \"$name\", \"address\": \"${address[$name]}\",
            \"identityFile\": \"$world/key\", \"bmc\": \"fence@${address[${bmc[${name#n}]}]}\",
            \"setup\": {$pdu\"replicationAddress\": \"${crossed[$name]}/24\", \"replicationInterface\": \"${interface:-cross}\"}}"
    done
    say "{\"formatVersion\": 1, \"name\": \"bare\", \"role\": \"administrator\", \"machines\": [$machines],
        \"setup\": {\"pduAgent\": \"fence_outlet\"}}" >"$world/profile.json"
}

# exits_with STATUS PATTERN ARGUMENT...: binomectl exits with that status, and its output matches.
exits_with()
{
    local status=0 began=$SECONDS
    ctl "${@:3}" >"$world/last-output" || status=$?
    say "    binomectl ${*:3}: $((SECONDS - began)) s"
    cat "$world/last-output" >>"$world/transcript"
    [ "$status" = "$1" ] && like "$2" cat "$world/last-output"
}

# appears_nowhere GREP_ARGUMENT...: an unreadable file is a failure too.
appears_nowhere()
{
    local status=0
    grep -r "$@" || status=$?
    [ "$status" = 1 ]
}
