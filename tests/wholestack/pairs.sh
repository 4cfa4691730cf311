#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Scenes with two faults, for scenes.sh. Each starts with vm1 on $other and vm2 on $home, and follows Binôme's advice.
# shellcheck disable=SC2034,SC2154,SC2317 # shares its variables with scenes.sh, which calls the scenes by name

all_pairs=(cable_then_power cable_then_wipe cable_then_disk cable_then_stop power_then_power power_then_wipe
    disk_then_cable disk_then_power)

share_host_keys()
{
    local name
    for name in watcher recorder; do install -D "$BINOME_DATA/state/known_hosts" "$observed/$name/state/known_hosts"; done
}
start_watcher()
{
    BINOME_DATA=$observed/watcher "$binomectl" watch "$observed/watch.json" >>"$observed/watcher.log" 2>&1 &
    observers[0]=$!
}
# After a node replacement, the manual has the operator give the new host key to the watcher.
renew_host_keys()
{
    share_host_keys
    kill "${observers[0]}"
    wait "${observers[0]}" || true
    start_watcher
}

# A watcher and a recorder follow the pair from data folders of their own, so they know nothing of the actions.
start_observers()
{
    observed=$state/observed/$scene
    rm -rf "$observed"
    share_host_keys
    install -m 755 /dev/stdin "$observed/note-alert" <<END
#!/usr/bin/env python3
import json, sys, time
with open("$observed/alerts", "a", encoding="utf-8") as alerts:
    print(time.strftime("%T"), "{event} {title} {message!r}".format(**json.load(sys.stdin)), file=alerts)
END
    say "{\"language\": \"en\", \"targets\": [{\"type\": \"command\", \"command\": [\"$observed/note-alert\"]}],
        \"clusters\": [{\"profile\": \"$state/profile.json\", \"bmcPasswordFile\": \"$state/bmc-password\"}]}" \
        >"$observed/watch.json"
    start_watcher
    BINOME_DATA=$observed/recorder "${binomectl%/*}/wholestack_recorder" "$state/profile.json" "$state/bmc-password" \
        >"$observed/recorder.log" 2>&1 &
    observers+=($!)
    python3 "${self%/*}/counters.py" "$state" log >"$observed/$scene.counters" &
    observers+=($!)
    poll_interval=1 wait_for 120 grep -q ready "$observed/recorder.log"
}
stop_observers()
{
    [ -n "${observers[*]:-}" ] || return 0
    kill "${observers[@]}"
    wait "${observers[@]}" || true
    observers=()
    find "$observed/recorder" -name '*.binrec' -exec cp {} "$observed/$scene.binrec" \;
}
trap stop_observers EXIT

begin_pair()
{
    spread_guests
    home=$(host_of vm2) other=$(host_of vm1)
    start_observers
}

# Each node then has the only current copy of its guest.
pull_cable()
{
    log_event "the replication cable is pulled"
    unplug n2-cross
    poll_interval=3 wait_for 300 is_demoted "$home" vm1
    poll_interval=3 wait_for 300 is_demoted "$other" vm2
    poll_interval=1 wait_for 120 has_counted_past "$home" vm2 $(($(count_on "$other" vm2) + 15))
}
plug_cable() { log_event "the replication cable is plugged in" && plug n2-cross between; }

# The node stays in its firmware when it is fenced.
kill_node()
{
    touch "$state/$1/no-boot"
    log_event "$1 dies"
    power_off "$1"
}
lose_node()
{
    kill_node "$1"
    poll_interval=2 wait_for 300 is_fenced "$1"
    power_off "$1"
}
repair_node() { rm "$state/$1/no-boot"; }
wipe_node()
{
    reinstall "$1"
    repair_node "$1"
    power_on "$1" 0
    poll_interval=2 wait_for 300 on "$1" true
}

printed() { tr -s '\n ' ' ' <"$state/last-output" | grep -qE -- "$1"; }
lacks() { ! printed "$1"; }
shows() { ctl problems --bmc-password-file "$state/bmc-password" || true; printed "$1"; }
await_problem() { poll_interval=2 wait_for 240 shows "$1" && cat "$state/last-output"; }
loss_on() { say "lose writes of vm2 on $1"; }
# refuses_loss NODE COMMAND...: the command must name the text that accepts the loss.
refuses_loss()
{
    local status=0
    act "${@:2}" || status=$?
    [ "$status" != 0 ]
    printed "$(loss_on "$1")"
}
accept_loss() { accepted_loss=vm2; }
announces_loss() { poll_interval=2 wait_for 240 grep -q ' ended .*Resolved with data loss' "$observed/alerts"; }
is_in_sync() { [ "$(on "$1" drbdadm dstate "$2")" = UpToDate/UpToDate ]; }
is_reconnected() { [[ $(on n1 cat /proc/drbd) != *cs:WF* ]]; }
has_no_guest() { ! on "$1" test -e "/run/libvirt/qemu/$2.pid"; }
# stays_stopped NODE SECONDS: nothing writes to the node's copy of vm2
stays_stopped() { ! wait_for "$2" has_counted_past "$1" vm2 "$(count_on "$1" vm2)"; }

scene_cable_then_power()
{
    begin_pair
    pull_cable
    lose_node "$home"
    repair_node "$home"
    await_problem "waits for $home, which has its only current copy"
    refuses_loss "$home" ha enable vm2
    plug_cable
    expect_boot vm2
    act node restore "$home"
}

scene_cable_then_wipe()
{
    local restore
    begin_pair
    pull_cable
    lose_node "$home"
    plug_cable
    wipe_node "$home"
    restore=(node restore "$home" --host-key "$(fingerprint "$home")" --new-disk "$home:/dev/ubdb" --confirm "$home")
    refuses_loss "$home" "${restore[@]}" --confirm "$home-data"
    renew_host_keys
    is_in_sync "$other" vm1
    await_problem "only on the lost disk of $home"
    stays_stopped "$other" 5
    accept_loss
    expect_boot vm2
    act "${restore[@]}" --confirm "$home-data, $(loss_on "$home")"
    announces_loss
}

scene_cable_then_disk()
{
    begin_pair
    pull_cable
    break_disk "$home"
    poll_interval=3 wait_for 300 has_no_guest "$home" vm2
    await_problem "Do not repair the replication link yet.*First keep vm2 stopped"
    act ha disable vm2 --confirm vm2
    plug_cable
    stays_stopped "$other" 40
    await_problem "start vm2 from the older copy on $other"
    refuses_loss "$home" ha enable vm2
    accept_loss
    expect_boot vm2
    act ha enable vm2 --confirm "$(loss_on "$home")"
    writes "$other" vm2
    replace_disk_of "$home"
    announces_loss
}
replace_disk_of()
{
    act node shutdown "$1" --confirm "$1"
    new_disk "$1"
    power_on "$1" 0
    poll_interval=5 wait_for 300 is_online "$1"
    act node restore "$1" --new-disk "$1:/dev/ubdb" --confirm "$1-data" --confirm "$1"
}

scene_cable_then_stop()
{
    begin_pair
    pull_cable
    act cluster stop "$home" --confirm "$home"
    plug_cable
    expect_boot vm1
    expect_boot vm2
    act cluster start "$other" --confirm "$other"
}

# $other runs both guests alone, and dies too. Then only $home returns, with the older copies.
return_stale_node()
{
    lose_node "$home"
    poll_interval=1 wait_for 300 has_counted_past "$other" vm2 $(($(count_on "$home" vm2) + 15))
    kill_node "$other"
    repair_node "$home"
    act power "$home" on --confirm "$home"
    poll_interval=2 wait_for 300 is_fenced "$other"
    power_off "$other"
    await_problem "waits for $other, which (has|may have) its only current copy"
    lacks "$other is [^.]* behind"
}

scene_power_then_power()
{
    begin_pair
    return_stale_node
    repair_node "$other"
    expect_boot vm1
    expect_boot vm2
    expect_boot vm2
    act node restore "$other"
}

# The newer copies are gone for good, and vm1 is left waiting.
scene_power_then_wipe()
{
    begin_pair
    return_stale_node
    log_event "$other is reinstalled"
    new_disk "$other"
    refuses_loss "$other" ha enable vm2
    accept_loss
    act ha enable vm2 --confirm "$(loss_on "$other")"
    writes "$home" vm2
    has_no_guest "$home" vm1
    ends_degraded=yes
}

scene_disk_then_cable()
{
    begin_pair
    break_disk "$home"
    poll_interval=2 wait_for 60 is_diskless "$home"
    log_event "the replication cable is pulled"
    unplug n2-cross
    poll_interval=2 wait_for 400 has_no_guest "$home" vm2
    poll_interval=2 wait_for 400 has_counted_past "$other" vm2 "$(count_on "$other" vm2)"
    await_problem "has lost its disk"
    lacks "Do not repair"
    plug_cable
    # A plan is refused if DRBD reconnects between its display and its run.
    poll_interval=2 wait_for 120 is_reconnected
    expect_boot vm2
    replace_disk_of "$home"
}

scene_disk_then_power()
{
    begin_pair
    break_disk "$other"
    poll_interval=2 wait_for 60 is_diskless "$other"
    poll_interval=1 wait_for 120 has_counted_past "$home" vm2 $(($(count_on "$other" vm2) + 15))
    lose_node "$home"
    repair_node "$home"
    await_problem "waits for $home"
    act power "$home" on --confirm "$home"
    poll_interval=2 wait_for 400 has_counted_past "$home" vm2 "$(count_on "$home" vm2)"
    ends_degraded=yes
}
