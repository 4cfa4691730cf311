#!/bin/bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Stand-ins for the programs of Proxmox VE 3 that no longer exist as packages. Runs on a node of umlmachines.sh,
# under the name of each program. Membership changes only with "pve3 reboot". DRBD, LVM and the guests' writes are real.
#
# A guest is a process named kvm that holds its volumes open. "pve3 write VMID TEXT" fills the first MiB of each of
# its disks with TEXT, and "pve3 read GROUP/VOLUME" prints that text and the SHA-256 of the volume.
# shellcheck disable=SC2015 # the last part of each list runs if any earlier part fails

me=$(</etc/hostname) id=${me#n} run=/var/run/qemu-server services=/etc/pve/.rg booting=/run/pve3-booting

on() { if [ "$1" = "$me" ]; then "${@:2}"; else ssh -n "$@"; fi; }
pid_of() { pid=0; [ ! -e "$run/$1.pid" ] || read -r pid <"$run/$1.pid"; [ -d "/proc/$pid" ] || pid=0; }
disks_of() { sed -n 's/^virtio[0-9]*: *\(drbd[0-9]\):\([^,]*\).*/\1vg\/\2/p' /etc/pve/nodes/*/qemu-server/"$1".conf; }
log_task() { printf 'UPID:%s:%08X:00000100:%08X:%s:%d:root@pam: %08X OK\n' "$me" $$ "$EPOCHSECONDS" "$1" "$2" \
    "$EPOCHSECONDS" >>/var/log/pve/tasks/index; }
list_guests()
{
    local file separator=
    printf '{\n"version": %d,\n"ids": {\n' "$EPOCHSECONDS"
    for file in /etc/pve/nodes/*/qemu-server/*.conf; do
        [[ $file =~ nodes/(.*)/qemu-server/(.*)\.conf ]]
        printf '%s"%s": { "node": "%s", "type": "qemu", "version": 4 }' "$separator" "${BASH_REMATCH[2]}" "${BASH_REMATCH[1]}"
        separator=$',\n'
    done
    printf '}\n\n}\n'
} >/etc/pve/.vmlist

# shellcheck disable=SC2034 # the descriptors only stay open
kvm() { local device; for device; do exec {fd}<>"$device" || exit; done; read -r <> <(:); }

qm()
{
    local file volumes config=/etc/pve/nodes/$me/qemu-server/$2.conf
    if [ "$1" = list ]; then
        printf '%10s %-20s %-10s %-10s %12s %-10s\n' VMID NAME STATUS 'MEM(MB)' 'BOOTDISK(GB)' PID
        for file in /etc/pve/nodes/"$me"/qemu-server/*.conf; do
            [[ $file =~ ([0-9]+)\.conf ]] && pid_of "${BASH_REMATCH[1]}" || continue
            printf '%10d %-20s %-10s %-10d %12.2f %-10d\n' "${BASH_REMATCH[1]}" "vm${BASH_REMATCH[1]}" \
                "$([ "$pid" = 0 ] && echo stopped || echo running)" 16 0.02 "$pid"
        done
        return
    fi
    [ -e "$config" ] || { echo "Configuration file '${config#/etc/pve/}' does not exist" >&2; exit 255; }
    pid_of "$2"
    mapfile -t volumes < <(disks_of "$2")
    case $1 in
    status) [ "$pid" = 0 ] && echo "status: stopped" || echo "status: running" ;;
    config) cat "$config" ;;
    start)
        [ "$pid" = 0 ] || { echo "VM $2 already running" >&2; exit 255; }
        lvchange -ay "${volumes[@]}" || exit 255
        setsid /usr/local/sbin/kvm "${volumes[@]/#//dev/}" >/dev/null 2>&1 </dev/null &
        echo $! >"$run/$2.pid"
        log_task qmstart "$2" ;;
    stop | shutdown)
        [ "$pid" != 0 ] || return 0
        kill "$pid"
        while [ -d "/proc/$pid" ]; do sleep 0.2; done
        rm -f "$run/$2.pid"
        lvchange -an "${volumes[@]}" 2>/dev/null # as qemu-server 3 does
        log_task "qm$1" "$2" ;;
    *) echo "ERROR: unknown command '$1'" >&2; exit 255 ;;
    esac
}

clusvcadm()
{
    local vm=${2#pvevm:} state owner last to
    read -r state owner last _ <"$services/$vm" || exit 252
    [ "$owner" != none ] || owner=$last
    [ "$3" = -m ] && to=$4 || to=$owner
    case $1 in
    -d) on "$owner" env qm shutdown "$vm" || exit 255
        echo "disabled none $owner $EPOCHSECONDS" >"$services/$vm" ;;
    -e) [ "$state" != started ] || { echo "Service is already running"; return; }
        [ "$to" = "$owner" ] || { mv /etc/pve/nodes/{"$owner","$to"}/qemu-server/"$vm".conf && list_guests; }
        on "$to" env qm start "$vm" || { echo "failed none $owner $EPOCHSECONDS" >"$services/$vm"; exit 255; }
        echo "started $to $owner $EPOCHSECONDS" >"$services/$vm" ;;
    *) echo "not supported by this stand-in" >&2; exit 255 ;;
    esac
    echo Success
}

clustat()
{
    local file node state owner last since
    declare -A code=([started]=112 [failed]=114 [disabled]=119)
    echo '<?xml version="1.0"?><clustat version="4.1.1"><cluster name="pair" id="6765" generation="8"/>'
    echo '<quorum quorate="1" groupmember="1"/><nodes>'
    for node in 1 2; do
        echo "<node name=\"n$node\" state=\"1\" local=\"$((node == id))\" estranged=\"0\" rgmanager=\"1\"" \
            "rgmanager_master=\"0\" qdisk=\"0\" nodeid=\"0x0000000$node\"/>"
    done
    echo '</nodes><groups>'
    for file in "$services"/*; do
        read -r state owner last since <"$file" || continue
        echo "<group name=\"pvevm:${file##*/}\" state=\"${code[$state]}\" state_str=\"$state\" flags=\"0\" flags_str=\"\"" \
            "owner=\"$owner\" last_owner=\"$last\" restarts=\"0\" last_transition=\"$since\" last_transition_str=\"\"/>"
    done
    echo '</groups></clustat>'
}

cman_tool()
{
    case $1 in
    status) printf '%s\n' 'Version: 6.2.0' 'Config Version: 5' 'Cluster Name: pair' 'Cluster Id: 6765' \
        'Cluster Member: Yes' 'Cluster Generation: 8' 'Membership state: Cluster-Member' 'Nodes: 2' \
        'Expected votes: 1' 'Total votes: 2' 'Node votes: 1' 'Quorum: 1  ' 'Active subsystems: 8' 'Flags: 2node ' \
        'Ports Bound: 0 177  ' "Node name: $me" "Node ID: $id" 'Multicast addresses: 239.192.26.135 ' \
        "Node addresses: 192.0.2.$id " ;;
    nodes) echo 'Node  Sts   Inc   Joined               Name'
        printf '%4u   M      4   2026-01-01 00:00:00  n%u\n' 1 1 2 2 ;;
    version) echo '6.2.0 config 5' ;;
    esac
}
pvecm() { cman_tool "$1"; }
fence_tool() { printf '%s\n' 'fence domain' 'member count  2' 'victim count  0' 'victim now    0' 'master nodeid 1' \
    'wait state    none' 'members       1 2 ' ''; }

# ---- pve3 VERB

# Removes the previous history, which is quicker than a boot.
pve3_wipe()
{
    local file
    [ -e /proc/drbd ] || return 0
    for file in "$run"/*.pid; do [ ! -e "$file" ] || { kill "$(<"$file")"; rm "$file"; }; done
    udevadm settle
    dmsetup ls | awk '/^drbd/ { print $1 }' | xargs -r dmsetup remove --retry
    for file in $(drbdsetup show all | sed -n 's/^resource "\?\([^" ]*\).*/\1/p'); do drbdsetup down "$file" || exit; done
    for file in /dev/disk/by-id/ubd-*-{r1,r2}; do blkdiscard -f "$file" 2>/dev/null; done
    rm -rf /dev/drbd?vg /etc/drbd.d/*.res /var/lib/binome /var/lib/vz/dump /var/log/pve/tasks
    [ "$me" = n2 ] || rm -rf /etc/pve/{nodes,.rg,storage.cfg}
    dmesg --clear
}

pve3_install()
{
    local name number
    pve3_wipe
    for name in kvm qm clusvcadm clustat cman_tool pvecm fence_tool; do ln -sf pve3 "/usr/local/sbin/$name"; done
    mkdir -p /etc/cluster /var/log/pve/tasks /var/lib/vz/dump
    [ -e /etc/lvm/lvm.conf.orig ] || cp /etc/lvm/lvm.conf{,.orig}
    sed 's/# event_activation = 1/event_activation = 0/; s/^devices {/&\n\tfilter = [ "r|^\/dev\/ubd|" ]/' \
        /etc/lvm/lvm.conf.orig >/etc/lvm/lvm.conf
    echo 'global { usage-count no; } common { disk { c-plan-ahead 0; c-min-rate 0; resync-rate 100M; } }' >/etc/drbd.d/global_common.conf
    for number in 1 2; do # dual-primary; a cut link is noticed within 3 s
        cat >"/etc/drbd.d/r$number.res" <<END
resource r$number {
    protocol C;
    startup { wfc-timeout 0; become-primary-on both; }
    net {
        cram-hmac-alg sha1; shared-secret "throw-away"; allow-two-primaries;
        after-sb-0pri discard-zero-changes; after-sb-1pri discard-secondary; after-sb-2pri disconnect;
        ping-int 3; ping-timeout 20; connect-int 3; timeout 25;
    }
    on n1 { device /dev/drbd$number; disk /dev/disk/by-id/ubd-n1-r$number; address 198.51.100.1:$((7787 + number)); meta-disk internal; }
    on n2 { device /dev/drbd$number; disk /dev/disk/by-id/ubd-n2-r$number; address 198.51.100.2:$((7787 + number)); meta-disk internal; }
}
END
    done
    cat >/etc/cluster/cluster.conf <<'END'
<?xml version="1.0"?>
<cluster config_version="5" name="pair">
  <cman two_node="1" expected_votes="1" keyfile="/var/lib/pve-cluster/corosync.authkey"/>
  <clusternodes><clusternode name="n1" nodeid="1" votes="1"/><clusternode name="n2" nodeid="2" votes="1"/></clusternodes>
  <rm><pvevm autostart="1" vmid="100"/><pvevm autostart="1" vmid="101"/></rm>
</cluster>
END
    modprobe drbd && drbdadm create-md all >/dev/null 2>&1 && drbdadm up all
}

# pve3 guest VMID NODE STORAGE...: a disk of 8 MiB on each storage
pve3_guest()
{
    local storage index=0 config=/etc/pve/nodes/$2/qemu-server/$1.conf
    printf 'memory: 16\nname: vm%s\n' "$1" >"$config"
    for storage in "${@:3}"; do
        lvcreate -qq -an -Zn -L "8M" -n "vm-$1-disk-$((++index))" "${storage}vg" 2>/dev/null
        echo "virtio$((index - 1)): $storage:vm-$1-disk-$index,size=8M" >>"$config"
    done
    list_guests
}

pve3_create()
{
    local number
    mkdir -p /etc/pve/nodes/n{1,2}/qemu-server "$services"
    cp /etc/cluster/cluster.conf /etc/pve
    printf 'pve2-node/n%d:1::9999999999\n' 1 2 >/etc/pve/.rrd # pvestatd is alive, and no guest is paused
    for number in 1 2; do
        drbdadm wait-connect "r$number"
        drbdadm new-current-uuid --clear-bitmap "r$number/0" # both disks are blank
        drbdadm primary "r$number" && vgcreate -qq "drbd${number}vg" "/dev/drbd$number" || exit
        printf 'lvm: drbd%d\n\tvgname drbd%dvg\n\tcontent images\n\tshared\n\n' "$number" "$number" >>/etc/pve/storage.cfg
    done
    pve3_guest 100 n1 drbd1 && pve3_guest 101 n2 drbd2 && pve3_guest 102 n2 drbd1 && pve3_guest 103 n1 drbd2
    echo "started n1 n1 $EPOCHSECONDS" >"$services/100"
    echo "started n2 n2 $EPOCHSECONDS" >"$services/101"
}

# Performs the steps of the init scripts.
pve3_boot()
{
    local file
    mkdir -p "$run"
    modprobe drbd && drbdadm adjust all && { timeout 30 drbdadm wait-connect all; drbdadm primary all; } || exit
    for file in /etc/pve/nodes/"$me"/qemu-server/*.conf; do
        [[ $file =~ ([0-9]+)\.conf ]] && ! grep -qs ^disabled "$services/${BASH_REMATCH[1]}" && qm start "${BASH_REMATCH[1]}"
    done
    rm -f "$booting"
}

# Leaves the node where DRBD's init script waits for the peer, before cman starts.
pve3_reboot()
{
    local file
    for file in "$run"/*.pid; do [[ $file =~ ([0-9]+)\.pid ]] && qm stop "${BASH_REMATCH[1]}"; done
    touch "$booting"
    vgchange -qq -an && drbdadm down all && drbdadm up all
}

pve3_write()
{
    local volume
    pid_of "$1"
    [ "$pid" != 0 ] || { echo "guest $1 is not running on $me" >&2; exit 1; }
    for volume in $(disks_of "$1"); do
        yes "$2" | dd "of=/dev/$volume" bs=1M count=1 iflag=fullblock oflag=direct status=none || exit
    done
}

pve3_read()
{
    local volume active
    for volume; do
        [ -e "/dev/$volume" ] && active=1 || { active=; lvchange -ay "$volume" || continue; }
        echo "$volume $(dd "if=/dev/$volume" bs=4096 count=1 iflag=direct status=none | tr -d '\0' | head -n 1)" \
            "$(dd "if=/dev/$volume" bs=1M iflag=direct status=none | sha256sum | head -c 64)"
        [ -n "$active" ] || lvchange -an "$volume"
    done
}

if [[ -e $booting && ${0##*/} =~ ^(clustat|cman_tool|pvecm|fence_tool)$ ]]; then
    echo "cman_tool: Cannot open connection to cman, is it running ?" >&2
    exit 1
fi
if [ "${0##*/}" = pve3 ]; then "pve3_$1" "${@:2}"; else "${0##*/}" "$@"; fi
