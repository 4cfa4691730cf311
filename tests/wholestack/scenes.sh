#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# scenes.sh BIN_FOLDER [SCENE...]: runs in the world of run.sh. Only binomectl changes the cluster.
# shellcheck disable=SC2317 # the scenes are called by name
# shellcheck source-path=SCRIPTDIR source=servers.sh
source "$(dirname "${BASH_SOURCE[0]}")/servers.sh"
# shellcheck source=judge.sh
source "${self%/*}/judge.sh"

all_scenes=(setup second_guest migration maintenance update fence power_on power_drill network_drill quorum_drill
    cable loose_cable disk restore reinstall grow stop cold_start)
binomectl=$1/binomectl
export BINOME_DATA=$state/desk LC_ALL=C.UTF-8 DBUS_SYSTEM_BUS_ADDRESS=disabled:

ctl()
{
    log_event "binomectl $*"
    "$binomectl" "$1" "$state/profile.json" "${@:2}" --lang en 2>&1 | tee "$state/last-output" \
        | while IFS= read -r line; do printf '    %(%T)T %s\n' -1 "$line"; done
}
act() { ctl "$@" --yes --reason "a test" --bmc-password-file "$state/bmc-password"; }

# There is no /dev/ipmi0, so the profile gives the GUID of each BMC.
node_profile()
{
    cat <<END
{"name": "$1", "address": "${address[$1]}", "identityFile": "$state/key", "bmc": "fence@${address[bmc-$1]}",
 "setup": {"replicationAddress": "${crossed[$1]}/24", "replicationInterface": "vec1", "disk": "/dev/ubdb",
           "bmcGuid": "a123456789abcdefa123456789abcde${1#n}"}}
END
}
write_profile()
{
    install -m 600 /dev/stdin "$state/bmc-password" <<<throw-away
    cat >"$state/profile.json" <<END
{"formatVersion": 1, "name": "pair", "role": "administrator",
 "setup": {"guestName": "$1", "guestMemory": "128", "guestDisk": "16M", "guestBridge": "br0",
           "guestImage": "/srv/guest.img", "drbdPrimaries": "two"},
 "machines": [$(node_profile n1), $(node_profile n2),
  {"name": "qs", "kind": "quorumServer", "address": "${address[qs]}", "identityFile": "$state/key"}]}
END
}
fingerprint() { ssh-keygen -l -f "$state/$1/key.pub" | awk '{ print $2 }'; }
spread_guests() { [ "$(host_of vm1)" != "$(host_of vm2)" ] || act migrate vm2; }

scene_setup()
{
    local node
    for node in n1 n2; do power_on "$node" 0; done
    for node in n1 n2; do poll_interval=2 wait_for 300 on "$node" true; done
    write_profile vm1
    ctl trust "$(fingerprint n1)" "$(fingerprint n2)" "$(fingerprint qs)"
    act setup apply --confirm "n1-data n2-data" --confirm vm1 --confirm n1 --confirm n2
    expected_boots[vm1]=2 # its first start, and the drill
}

scene_second_guest()
{
    local stage
    write_profile vm2
    for stage in storage guest migration; do act setup apply "$stage" --confirm vm2; done
    expected_boots[vm2]=1
}

scene_migration()
{
    local home
    home=$(host_of vm1)
    act migrate vm1
    [ "$(host_of vm1)" = "$(peer_of "$home")" ]
    act migrate vm1
    [ "$(host_of vm1)" = "$home" ]
}

scene_maintenance()
{
    local first node
    first=$(host_of vm1)
    for node in "$first" "$(peer_of "$first")"; do
        act node maintenance "$node"
        [ "$(host_of vm1)" = "$(peer_of "$node")" ]
        act node end-maintenance "$node"
        judge
    done
}

# Installs version 1 of a package, and offers version 2, which asks for a reboot.
offer_upgrade()
{
    mkdir -p /tmp/package/DEBIAN && cd /srv/repository || return
    for version in 1 2; do
        printf '%s\n' "Package: sample" "Version: $version" "Architecture: all" "Maintainer: root" "Description: sample" \
            >/tmp/package/DEBIAN/control
        printf '#!/bin/sh\n[ %s = 1 ] || touch /run/reboot-required\n' "$version" \
            | install /dev/stdin /tmp/package/DEBIAN/postinst
        dpkg-deb -Znone --build /tmp/package "sample-$version.deb"
    done
    dpkg -i sample-1.deb
    printf '%s\n' "$(</tmp/package/DEBIAN/control)" "Filename: ./sample-2.deb" "Size: $(stat -c %s sample-2.deb)" \
        "SHA256: $(sha256sum sample-2.deb | cut -d ' ' -f 1)" >Packages
    apt-get -qq update
}
scene_update()
{
    local node
    local -A before=([n1]=$(node_boots n1) [n2]=$(node_boots n2))
    on_both "set -e; $(declare -f offer_upgrade); offer_upgrade >/dev/null"
    act node update-both n1
    for node in n1 n2; do
        [ "$(node_boots "$node")" = $((before[$node] + 1)) ]
        [ "$(on "$node" dpkg-query --show sample)" = $'sample\t2' ]
    done
}

# lose_host_of_vm1 COMMAND...
lose_host_of_vm1()
{
    local node
    node=$(host_of vm1)
    expect_boot_of_guests_on "$node"
    act "$@" "$node" --confirm "$node"
}
scene_fence() { lose_host_of_vm1 fence; }
scene_power_drill() { lose_host_of_vm1 node test-power-loss; }
scene_network_drill() { lose_host_of_vm1 node test-network-loss; }
scene_quorum_drill() { act node test-quorum-loss; }

scene_power_on()
{
    local node
    node=$(host_of vm1)
    act node shutdown "$node"
    is_off "$node"
    act power "$node" on
}

is_demoted() { [ "$(on "$1" drbdadm role "$2")" = Secondary/Unknown ]; }
# The handler of the guest's node starts late, so that it would lose a fair race.
handler=/usr/local/sbin/binome-crm-handler
delay_handlers() { on_both "sed -i '1a [ ! -e /run/libvirt/qemu/\$DRBD_RESOURCE.pid ] || sleep 10 # late' $handler"; }
restore_handlers() { on_both "sed -i '/# late\$/d' $handler"; }
scene_cable()
{
    local guest
    local -A home
    spread_guests
    for guest in $(guests); do home[$guest]=$(host_of "$guest"); done
    delay_handlers
    log_event "the replication cable is pulled"
    unplug n2-cross
    for guest in "${!home[@]}"; do
        poll_interval=3 wait_for 300 is_demoted "$(peer_of "${home[$guest]}")" "$guest"
        writes "${home[$guest]}" "$guest"
    done
    restore_handlers
    ctl status || [ $? = 1 ]
    log_event "the replication cable is plugged in"
    plug n2-cross between
}

# The cable returns during the demotions. DRBD does not resync to a node that is still Primary, and disconnects it.
has_answered() { [[ $(on "$1" drbdadm cstate "$2") =~ ^(Connected|StandAlone)$ ]]; }
is_disconnected() { [[ $(on n1 cat /proc/drbd) != *cs:Connected* ]]; }
scene_loose_cable()
{
    local guest node
    log_event "the replication cable is pulled"
    unplug n2-cross
    poll_interval=1 wait_for 60 is_disconnected
    log_event "the replication cable is plugged in"
    plug n2-cross between
    on n1 crm_resource --wait
    for guest in $(guests); do
        node=$(peer_of "$(host_of "$guest")")
        poll_interval=2 wait_for 120 has_answered "$node" "$guest"
        [ "$(on "$node" drbdadm cstate "$guest")" = Connected ] || act drbd connect "$guest" "$node"
    done
}

is_diskless() { [[ $(on "$1" cat /proc/drbd) != *ds:UpToDate/* ]]; }
is_online() { [[ $(on "$1" crm_mon -1) == *"Online: [ n1 n2 ]"* ]]; }
has_low_score() { [ "$(on n1 crm_attribute --node "$1" --name "master-drbd-$2" --lifetime reboot --query --quiet)" = 10 ]; }
scene_disk()
{
    local guest node
    node=$(peer_of "$(host_of vm1)")
    break_disk "$node"
    poll_interval=2 wait_for 60 is_diskless "$node"
    # At the agent's next monitor, Pacemaker moves the node's guest by itself, which would change a plan made earlier.
    for guest in $(guests); do poll_interval=3 wait_for 120 has_low_score "$node" "$guest"; done
    on n1 crm_resource --wait
    act node shutdown "$node"
    new_disk "$node"
    power_on "$node"
    poll_interval=5 wait_for 300 is_online "$node"
    act setup apply replace-disk --new-disk "$node:/dev/ubdb" --confirm "$node-data"
}

scene_restore()
{
    local node
    node=$(host_of vm1)
    act node shutdown "$node"
    on "$(peer_of "$node")" drbdadm disconnect vm1 # leaves the survivor StandAlone
    act node restore "$node" --move-back vm1
    [ "$(host_of vm1)" = "$node" ]
}

is_fenced() { [[ $(on "$(peer_of "$1")" crm_mon -1) == *"OFFLINE: [ $1 ]"* ]]; }
# The survivor's guests keep counting. Then it is fenced, so that they depend on the new copy.
scene_reinstall()
{
    local node survivor
    survivor=$(host_of vm1) node=$(peer_of "$survivor")
    expect_boot_of_guests_on "$node"
    power_off "$node"
    poll_interval=2 wait_for 300 is_fenced "$node"
    power_off "$node"
    reinstall "$node"
    power_on "$node" 0
    poll_interval=2 wait_for 300 on "$node" true
    act node restore "$node" --host-key "$(fingerprint "$node")" --new-disk "$node:/dev/ubdb" \
        --confirm "$node" --confirm "$node-data"
    judge
    expect_boot_of_guests_on "$survivor"
    act fence "$survivor" --confirm "$survivor"
}

scene_grow()
{
    local node
    act setup apply grow-disk --size vm1:32M --confirm vm1
    for node in n1 n2; do [ "$(on "$node" blockdev --getsize64 /dev/drbd/by-res/vm1/0)" -ge $((32 << 20)) ]; done
    [ "$(on "$(host_of vm1)" virsh domblkinfo vm1 vda | awk '/^Capacity/ { print $2 }')" -ge $((32 << 20)) ]
}

# After this scene, "run.sh save" keeps a state that resumes with cold_start.
scene_stop()
{
    act node stop-both n2
    is_off n1
    is_off n2
}
scene_cold_start()
{
    local guest
    for guest in $(guests); do expect_boot "$guest"; done
    act node cold-start n1
}

# shellcheck source=pairs.sh
source "${self%/*}/pairs.sh"

report_failure()
{
    [ "$BASHPID" = $$ ] || return 0
    printf '%s\n' "FAIL!  : $scene: $(sed -n "${BASH_LINENO[0]}p" "${BASH_SOURCE[1]}")" "$(counters)" \
        "$(tail -n 20 "$state/events")"
}
trap report_failure ERR

scenes=("${@:2}")
[ $# -gt 1 ] || mapfile -t scenes < <(printf '%s\n' "${all_scenes[@]}" | grep -vxFf <(cut -d ' ' -f 1 "$state/passed"))
for scene in "${scenes[@]}"; do
    [[ " ${all_scenes[*]} ${all_pairs[*]} " == *" $scene "* ]] \
        || { say "unknown scene $scene; use: ${all_scenes[*]} ${all_pairs[*]}" && exit 64; }
done
code=$("${self%/*}/../../installer/release-check" --fingerprint 2>/dev/null || say unknown)
for scene in "${scenes[@]}"; do
    began=$SECONDS first_event=$(($(wc -l <"$state/events") + 1)) accepted_loss='' ends_degraded=''
    remember_boots
    "scene_$scene"
    if [ "$scene" = stop ] || [ -n "$ends_degraded" ]; then has_lost_only_accepted_writes; else judge; fi
    stop_observers
    say "$scene $code" >>"$state/passed"
    say "PASS   : $scene, $((SECONDS - began)) s"
done
