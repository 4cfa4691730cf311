#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The two reference clusters, on the machines of machines.sh. Source this after desk.sh, with the cluster's name as $3.
#
#   built      What `binomectl setup` builds, taken from its runbook. vm1 is dual-primary and migrates live; vm2 is
#              single-primary.
#   inherited  Configured by hand; see inherited.xml. It has no stickiness, and no unit is enabled at boot.
# shellcheck disable=SC2154,SC2034
cluster=$3
here=${self%/*}
truth=$world/truth
patience=200
# shellcheck source=shutdown.sh
source "$here/shutdown.sh"
# shellcheck source=judge.sh
source "$here/judge.sh"

# $subject is the resource on n1 that a test acts on or breaks, and $last is the last one to start after it.
case $cluster in
built)
    declare -A home=([vm1]=n1 [vm2]=n2)
    subject=vm1 last=vm1 live_guests=(vm1) disks=(vm1 vm2)
    ;;
inherited)
    declare -A home=([fs]=n1 [db]=n1 [nfs]=n1 [vip]=n1 [mail]=n1 [web]=n1)
    subject=db last=mail live_guests=() disks=(data)
    ;;
*) say "unknown cluster: $cluster" && exit 2 ;;
esac

package_sets+=(ping)
fetch_ping() { apt_download iputils-ping; }

cib=/var/lib/pacemaker/cib/cib.xml
# before_boot NODE COMMAND...: runs one of Pacemaker's tools on the node's stored CIB
before_boot() { CIB_file=$cib chroot "$world/$1/root" "${@:2}" >/dev/null; }
add_to_cib() { before_boot "$1" cibadmin --modify --allow-create --xml-pipe; }

# runbook GUEST PRIMARIES
runbook()
{
    local name machines=
    for name in n1 n2; do
        machines+=${machines:+, }"{\"name\": \"$name\", \"address\": \"${address[$name]}\",
            \"bmc\": \"fence@${address[bmc-$name]}\",
            \"setup\": {\"replicationAddress\": \"${crossed[$name]}/24\", \"disk\": \"/dev/sdb\"}}"
    done
    say "{\"formatVersion\": 1, \"name\": \"realpair\", \"role\": \"administrator\", \"machines\": [$machines],
        \"setup\": {\"guestName\": \"$1\", \"drbdPrimaries\": \"$2\"}}" >"$world/setup.json"
    "$binomectl" setup "$world/setup.json" runbook --lang en | sed 's/^    //'
}

# follow_runbook NODE GUEST MINOR: applies its changes to the CIB, and writes the guest's files. A runbook is made
# without a survey, so it always uses the first DRBD device.
follow_runbook()
{
    local file root=$world/$1/root
    sed -nE 's/^n[12]# //; /^cibadmin .*<<END$/,/^END$/p; /^set -- /h; /^crm_resource .* allow-migrate / { x; G; p }' \
        "$world/$2.runbook" | before_boot "$1" sh -e
    for file in "/etc/binome/guests/$2.xml" "/etc/drbd.d/$2.res"; do
        sed -nE "\|^\+\+\+ $file\$|,\$ { /^\$/q; s/(drbd|minor )0/\1$3/g; s/^\+ //p }" "$world/$2.runbook" \
            | install -D -m 644 /dev/stdin "$root$file"
        [ -s "$root$file" ]
    done
}

configure_built()
{
    local name root=$world/$1/root
    [ -e "$world/vm1.runbook" ] || { runbook vm1 two >"$world/vm1.runbook" && runbook vm2 one >"$world/vm2.runbook"; }
    sed -i -E '/<resources>/,/<\/constraints>/c <resources/><constraints/>' "$root$cib"
    follow_runbook "$1" vm1 0
    follow_runbook "$1" vm2 1
    install "$here/../../resources/node/crm-handler.sh" "$root/usr/local/sbin/binome-crm-handler"
    grep -q 'name="allow-migrate"' "$root$cib"
    for name in n1 n2; do printf '%s\n' '#!/bin/sh' 'echo throw-away' | install /dev/stdin "$root/etc/binome/fence-$name"; done
    chroot "$root" /usr/local/bin/systemctl enable corosync corosync-qdevice pacemaker
    pins | add_to_cib "$1"
}
configure_inherited() { sed '/^<!--/d' "$here/inherited.xml" | add_to_cib "$1"; }

install_standins()
{
    local name root=$world/$1/root agents=$world/$1/root/usr/lib/ocf/resource.d
    install -D "$agents/heartbeat/IPaddr2" "$agents/heartbeat/real/IPaddr2"
    # On Debian 13, IPaddr2 needs GNU awk. The package's maintainer script would make it the default.
    [ ! -x "$root/usr/bin/gawk" ] || ln -sf gawk "$root/usr/bin/awk"
    for name in heartbeat/{VirtualDomain,Filesystem,pgsql,nfsserver,IPaddr2,postfix} pacemaker/Dummy; do
        install "$here/standins/service" "$agents/$name"
    done
    install -D "$here/standins/drbd" "$agents/linbit/drbd"
    install "$here/standins/agent.sh" "$root/usr/lib/ocf/lib"
    install "$here/standins/start-units" "$root/etc"
    install_shutdown "$1"
    rm -rf "$root/etc/systemd/system"
    mkdir -p "$root/etc/systemd/system/multi-user.target.wants" "$root/srv/truth" "$truth/$1/live"
    mount --bind "$truth" "$root/srv/truth"
    for name in "${disks[@]}"; do say 0 >"$truth/$1/$name"; done
}

# A test can replace this, to change a machine before its first boot.
customize_machine() { :; }

eval "plain_$(declare -f build_machine)"
build_machine()
{
    plain_build_machine "$1"
    if [ "$1" = qs ]; then
        write_profile
    else
        install_standins "$1"
        "configure_$cluster" "$1"
    fi
    customize_machine "$1"
    chroot "$world/$1/root" sh -c "rm -f $cib.sig; chown -R hacluster:haclient ${cib%/*}"
}

start_reference_cluster()
{
    behaviour "the $cluster cluster starts"
    start_cluster unpack_packages
    touch "$truth/events" "$world/reboots"
    serve_shutdowns &
    start_units_by_hand n1 n2
    wait_for "$patience" all_are_home
    unpin
    # With the short wait of the first boot, the first node of a cold start would fence the second.
    on n1 crm_attribute --name dc-deadtime --delete >/dev/null
    wait_until_whole
}

add_bmcs_to_profile()
{
    local name
    for name in n1 n2; do sed -i "s/\"name\": \"$name\",/& \"bmc\": \"fence@${address[bmc-$name]}\",/" "$world/profile.json"; done
    install -m 600 /dev/stdin "$world/bmc-password" <<<throw-away
    action_options=(--bmc-password-file "$world/bmc-password")
}

has_booted() { [ -d "$(root_of "$1")/run/systemd/system" ] && on "$1" test -e /etc/start-units; }

# start_units_by_hand NODE...: as the administrator of the Inherited cluster does after a boot
start_units_by_hand()
{
    local name
    [ "$cluster" = inherited ] || return 0
    for name; do
        wait_for "$patience" has_booted "$name" && on "$name" /usr/local/bin/systemctl start corosync-qdevice || return
    done
    wait_for "$patience" like 'Nodes: *2' on "$1" corosync-quorumtool -s || return
    for name; do on "$name" /usr/local/bin/systemctl start pacemaker || return; done
}

pins()
{
    local name
    say '<constraints>'
    for name in "${!home[@]}"; do say "<rsc_location id='pin-$name' rsc='$name' node='${home[$name]}' score='INFINITY'/>"; done
    say '</constraints>'
}
unpin()
{
    [ "$cluster" != built ] || on n1 cibadmin --delete-all --force --xpath "//rsc_location[starts-with(@id, 'pin-')]"
}

# Restores the first placement. The resources of the Inherited cluster return by themselves.
return_home()
{
    wait_until_whole
    ! all_are_home || return 0
    pins | on n1 cibadmin --modify --allow-create --xml-pipe
    wait_for "$patience" all_are_home
    unpin
    wait_until_whole
}
