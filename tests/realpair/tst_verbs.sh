#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# tst_verbs.sh BIN_FOLDER: runs the verbs on a reference cluster. When an action reports Done, its result must be true
# at once. BINOME_SCENES lists the scenes, or is "all".
# shellcheck source-path=SCRIPTDIR source=machines.sh
source "$(dirname "${BASH_SOURCE[0]}")/machines.sh"
if [ "${2:-}" != inside ]; then
    run_on_clusters "$1" inherited
    exit
fi
# shellcheck source=desk.sh
source "${0%/*}/desk.sh"
# shellcheck source=clusters.sh
source "${0%/*}/clusters.sh"
# shellcheck source=packages.sh
source "${0%/*}/packages.sh"
customize_machine() { [ "$1" = qs ] || prepare_for_updates "$1"; }

# Each verb of the product's table is in one of these lists.
declare -A verbs_of_scene=(
    [standby]='maintenance endMaintenance'
    [membership]='stopCman startCman'
    [reboot]=rebootNode
    [shutdown]='shutDownNode identify powerOn'
    [restore]=restoreNode
    [fence]=fence
    [hung_node]='powerOff powerCycle powerReset'
    [last_node]='lowerVotes ackFence restoreVotes'
    [move]='migrate clearBans'
    [stop]='disableService enableService'
    [unmanage]='freezeService thawService disarmHa armHa'
    [failed_migration]=''
    [failed_start]=recoverService
    [configuration]='activateConfig restartDaemons'
    [abandoned_update]=abandonUpdate
)
declare -A verbs_of_test=(
    [tst_update]='refreshPackages updateNodes'
    [tst_wholecluster]='stopBoth coldStart'
    [tst_drills]='drillPowerLoss drillNetworkLoss drillQuorumLoss'
)
declare -A not_applicable=(
    ['offered only on Proxmox VE']='emptyNode stopRgmanager startRgmanager powerSoft replicate startGuest shutdownGuest
        takeOverGuest relocate restartService stopGuest resetGuest manageGuest releaseGuest protectGuest unprotectGuest
        pauseReplication discardWrites replaceDisk'
    ['needs the DRBD module, and these nodes have no kernel of their own']='connect disconnect pauseSync resumeSync verify
        repair primary secondary attach detach adjust invalidate setRate restoreCopy dropCopy acknowledgeLoss'
)

# shows PATTERN [NODE]
shows() { like "$1" on "${2:-n2}" crm_mon -1rf; }

# with_boot NODE ARGUMENT...: for an action that powers the node on
with_boot()
{
    wait_for "$patience" rm "$world/$1/in-firmware" &
    routine "${@:2}"
    wait $!
}

scene_standby()
{
    routine node maintenance n1
    all_run n2
    shows $'Node n1: standby\n'
    routine node end-maintenance n1
    is_back
}

scene_membership()
{
    routine node leave n1
    all_run n2
    fails on n1 pidof pacemakerd corosync
    routine node join n1
    is_back
}

# The nodes report this computer's uptime, so only their absence shows a reboot.
scene_reboot()
{
    : >"$world/reboots"
    : >"$world/last-output"
    touch "$world/n1/in-firmware"
    wait_for 600 output_matches $'\n[0-9]\\. Wait for n1 to boot' && finish_boot n1 &
    routine node reboot n1
    [ "$(cat "$world/reboots")" = n1 ]
    is_back
}

scene_shutdown()
{
    routine node shutdown n1
    is_off n1
    all_run n2
    fails act power n1 identify
    output_matches 'Not confirmed.*The LED can only be checked on the machine'
    rm "$world/n1/identified"
    with_boot n1 power n1 on
    is_back
}

scene_restore()
{
    local before
    routine node shutdown n1
    before=$(constraints)
    if [ "$cluster" = built ]; then
        with_boot n1 node restore n1 --move-back vm1
        runs vm1 n1
    else # its resources prefer n1, and restart to move there
        wait_for "$patience" rm "$world/n1/in-firmware" &
        fails act node restore n1
        output_matches 'would interrupt'
        shows 'Online: \[ n1 n2 \]'
        all_run n2
        act node restore n1 --confirm n1
    fi
    is_back
    [ "$(constraints)" = "$before" ]
}

scene_fence()
{
    local boot
    boot=$(process_of n1)
    act fence n1
    [ "$(process_of n1)" != "$boot" ]
    wait_for "$patience" all_run n2
    finish_boot n1
    start_units_by_hand n1
}

# The node has left the cluster, and then stops responding.
hang_n2() { on n2 /usr/local/bin/systemctl stop corosync && unplug n2; }
scene_hung_node()
{
    local action
    for action in cycle reset; do
        hang_n2
        with_boot n2 power n2 "$action" --confirm n2
        is_back
        wait_until_whole
    done
    hang_n2
    routine power n2 off --confirm n2
    is_off n2
    power_on n2
    start_units_by_hand n2
}

# n2 loses the other node, the quorum server, and its route to the BMC.
scene_last_node()
{
    on n2 ip route add prohibit "${address[bmc-n1]}"
    power_off qs
    power_off n1
    wait_for_crm_mon 'WITHOUT quorum'
    act node quorum-alone n2 --confirm n2
    like 'Quorate: *Yes' on n2 corosync-quorumtool -s
    act fence n1 --acknowledge --confirm n1
    shows 'OFFLINE: \[ n1 \]'
    wait_for "$patience" all_run n2
    wait_for "$patience" fails shows 'Pending Fencing'
    on n2 ip route delete prohibit "${address[bmc-n1]}"
    power_on qs
    power_on n1
    start_units_by_hand n1
    wait_for_crm_mon 'Online: \[ n1 n2 \]'
    wait_for "$patience" on n2 crm_resource --wait # resources without stickiness move back
    routine node quorum-restore n2
    has_votes n2 3
    on n2 sh -c 'crm_resource --cleanup && stonith_admin --cleanup --history n1' >/dev/null
}

# Without stickiness, only a constraint keeps a resource off its preferred node.
scene_move()
{
    local before boots
    before=$(constraints) boots=$(boots_of_live_guests)
    if [ "$cluster" = built ]; then
        routine migrate vm1
        all_run n2
        routine migrate vm2
        runs vm2 n1
        on n2 crm_resource --resource vm1 --ban --node n1 >/dev/null 2>&1
    else
        act migrate db
        runs mail n2
    fi
    act ha clear "$subject"
    all_run
    [ "$(constraints)" = "$before" ]
    [ "$(boots_of_live_guests)" = "$boots" ]
}

scene_stop()
{
    act ha disable "$subject" --confirm "$subject"
    fails runs "$subject"
    act ha enable "$subject"
    all_run
}

scene_unmanage()
{
    routine ha freeze "$subject"
    shows "\* ${subject}[^*]*unmanaged"
    routine ha thaw "$subject"
    fails shows unmanaged
    routine node disarm-ha n1 --confirm realpair
    shows 'management is DISABLED'
    routine node arm-ha n1
    fails shows 'management is DISABLED'
    all_are_home
}

scene_failed_migration()
{
    [ "$cluster" = built ] || return 0
    local before
    before=$(constraints)
    touch "$world/n1/root/fault-vm1-migrate_to"
    fails act migrate vm1
    output_matches 'live migration of vm1 failed, so Pacemaker restarted it'
    rm "$world/n1/root/fault-vm1-migrate_to"
    act ha recover vm1
    all_run
    [ "$(constraints)" = "$before" ]
}

scene_failed_start()
{
    on n2 crm_resource --resource "$subject" --meta --set-parameter target-role --parameter-value Stopped >/dev/null
    on n2 crm_resource --wait
    touch "$world"/n{1,2}/root/"fault-$subject-start"
    fails act ha enable "$subject"
    output_matches Failed
    fails runs "$subject"
    on n2 crm_resource --wait
    rm "$world"/n{1,2}/root/"fault-$subject-start"
    act ha recover "$subject"
    fails shows fail-count
}

scene_configuration()
{
    local name daemon
    # corosync reloads the token, but reads the second setting only when it starts.
    sed 's/token: 5000/token: 6000/; $a system {\n    sched_rr: no\n}' "$here/corosync.conf" >"$world/new.conf"
    "$binomectl" conf activate "$world/profile.json" "$world/new.conf" --yes --confirm realpair --reason "a test" \
        >"$world/last-output" 2>&1
    for name in n1 n2; do like '= 6000' on "$name" corosync-cmapctl -g runtime.config.totem.token; done
    daemon=$(on n1 pidof corosync)
    routine node restart-services n1
    [ "$(on n1 pidof corosync)" != "$daemon" ]
    is_back
}

scene_abandoned_update()
{
    new_package application 1 >/dev/null
    new_kernel 1.0 9.2.0
    install_packages application linux-image-generic
    add_script "$(new_package application 2)" postinst <<<false
    publish_packages
    act node refresh-packages n2
    fails act node update-both n2
    output_matches 'upgrade of n2 failed at package application'
    all_run n1
    on n1 test -e /var/lib/binome/update/record
    routine node abandon-update n2
    on n1 test ! -e /var/lib/binome/update/record
    routine node end-maintenance n2
    is_back
}

behaviour "each verb is run, or has a reason why it does not apply"
diff <(sed -nE 's/^ *\{\w+, "(\w+)",.*/\1/p' "$here/../../core/plan/verbs.cpp" | sort) \
    <(grep -oE '\w+' <<<"${verbs_of_scene[*]} ${verbs_of_test[*]} ${not_applicable[*]}" | sort)

start_reference_cluster
add_bmcs_to_profile
wait_for_status "Service +good +${#home[@]} of ${#home[@]} .*Failover +good"
scenes=${BINOME_SCENES:-standby fence}
[ "$scenes" != all ] || scenes=${!verbs_of_scene[*]}
for scene in $scenes; do
    behaviour "$scene"
    return_home
    "scene_$scene"
    data_is_intact
done
behaviour "finished"
