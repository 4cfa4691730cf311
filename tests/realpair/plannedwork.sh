#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The episodes of tst_lives.sh that involve an action or a mode. $node is the node that the life has chosen.
# shellcheck disable=SC2154

customize_machine() { [ "$1" = qs ] || prepare_for_updates "$1"; }

stays_silent() { is_healthy && expect_alerts ''; }
await_alert() { poll_interval=1 wait_for "$patience" alerts_match "$1" || { cat "$world/alerts"; return 1; }; }
all_are_resolved() { [ "$(grep -c ^opened "$world/alerts")" -le "$(grep -c ^ended "$world/alerts")" ]; }
await_resolution() { is_healthy && poll_interval=1 wait_for "$patience" all_are_resolved; }
await_step() { wait_for 600 output_matches $'\n'"[0-9]+\\. $1"; }

episode_standby()
{
    routine node maintenance "$node"
    routine node end-maintenance "$node"
    stays_silent
}

episode_leave()
{
    routine node leave "$node"
    routine node join "$node"
    stays_silent
}

episode_cluster_stop()
{
    act node stop-both "$node"
    wait_for "$patience" both_are_off
    power_on n1
    power_on n2
    start_units_by_hand n1 n2
    stays_silent
}

# reboot_around NODE COMMAND...: runs the command while the node is in its firmware
reboot_around()
{
    local action
    : >"$world/last-output"
    touch "$world/$1/in-firmware"
    act node reboot "$1" &
    action=$!
    await_step "Wait for $1 to boot"
    "${@:2}"
    finish_boot "$1"
    wait "$action"
}

episode_reboot()
{
    reboot_around "$node" like "Restart $node.*Run by .*@.* step [0-9]" ctl jobs
    stays_silent
}

episode_shutdown()
{
    routine node shutdown "$node"
    finish_boot "$node" &
    routine power "$node" on
    stays_silent
}

episode_fence()
{
    act fence "$node"
    bring_back "$node"
    stays_silent
}

episode_modes()
{
    routine ha freeze "$subject"
    routine ha thaw "$subject"
    routine node disarm-ha "$node" --confirm realpair
    routine node arm-ha "$node"
    stays_silent
}

episode_move()
{
    act migrate "$subject"
    [ "$cluster" = built ] || act ha clear "$subject"
    act ha disable "$subject" --confirm "$subject"
    act ha enable "$subject"
    stays_silent
}

# The hardware's part in a drill. The node then stays in its firmware.
reset_on_request()
{
    wait_for 300 rm "$world/$1/root/reset"
    touch "$world/$1/in-firmware"
    unplug "$1"
    power_off "$1"
    power_on "$1"
}

episode_drill()
{
    : >"$world/last-output"
    { reset_on_request "$node" && await_step "Wait for $node to boot" && finish_boot "$node"; } &
    act node test-power-loss "$node" --confirm "$node"
    stays_silent
}

break_and_repair()
{
    crash_and_fail start
    await_alert "opened guest-failure [^']*$subject"
    on n1 rm "/run/fault-$subject-start"
    on n1 crm_resource --cleanup >/dev/null
}

episode_fault_during_reboot()
{
    reboot_around n2 break_and_repair
    await_resolution
    fails alerts_match node-failure
}

episode_death_in_standby()
{
    on n1 crm_standby -N "$node" -v on
    on n1 crm_resource --wait
    wait_for_status "Maintenance of $node"
    power_off "$node"
    expect_alerts 'opened node-failure'
    bring_back "$node"
    wait_for "$patience" on n1 crm_standby -N "$node" -D
    expect_alerts 'opened node-failure ended node-failure'
}

episode_both_in_standby()
{
    on n1 sh -c 'crm_standby -N n2 -v on && crm_standby -N n1 -v on'
    patience=75 await_alert 'Critical'
    on n1 sh -c 'crm_standby -N n1 -D && crm_standby -N n2 -D'
    await_resolution
}

# The resource cannot start on the survivor, and the node does not boot.
episode_failed_drill()
{
    local began=$SECONDS
    on n2 touch "/run/fault-$subject-start"
    reset_on_request n1 &
    fails act node test-power-loss n1 --confirm n1
    output_matches "$subject failed to start on n2"
    ((SECONDS - began < patience))
    await_alert "opened node-failure"
    like "Service +(bad|critical)" ctl status
    await_alert "$subject"
    await_alert 'Drill not finished'
    on n2 rm "/run/fault-$subject-start"
    finish_boot n1
    wait_for "$patience" has_booted n1
    [ "$cluster" = inherited ] || wait_until_whole
    poll_interval=5 wait_for "$patience" act jobs resume drill
    clean_up
    await_resolution
}

publish_application()
{
    application_version=$((${application_version:-0} + 1))
    add_script "$(new_package application "$application_version")" postinst <<<'[ ! -e /fail ]'
    publish_packages
}

episode_failed_update()
{
    if [ -z "${application_version:-}" ]; then
        new_kernel 1.0 9.2.0
        publish_application
        install_packages application linux-image-generic
    fi
    publish_application
    act node refresh-packages "$node"
    on "$node" touch /fail
    fails act node update-both "$node"
    await_alert 'opened problem .*Update not finished'
    like 'WARNING.*Update not finished' ctl check
    fails act node end-maintenance "$node"
    output_matches 'partly[[:space:]]+upgraded'
    on "$node" rm /fail
    BINOME_DATA=$world/colleague act jobs resume update
    expect_alerts 'opened problem ended problem'
}
