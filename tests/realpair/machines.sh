#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# A real cluster of two nodes and a quorum server, with the distribution's corosync and Pacemaker. Tests source this
# file. The machines' BMCs run it as a program: machines.sh MACHINE get|set power [VALUE].
#
# A machine is a process with its own namespaces, and is powered on while that process runs. All machines, their files
# and their network are inside the namespaces of one more process, the world. Nothing remains when it ends, for whatever
# reason, and two worlds are isolated from each other.
set -Eeuo pipefail
# shellcheck source-path=SCRIPTDIR source=downloads.sh
source "${BASH_SOURCE[0]%/*}/downloads.sh"

self=$(readlink -f "${BASH_SOURCE[0]}")
world=/media # covered by a file system in memory, for the world only
# The addresses of the nodes and the quorum server are also in corosync.conf, and those of the BMCs in cib.xml. All
# machines share one switch, and a second cable connects the two nodes.
declare -A address=(
    [n1]=192.0.2.1 [n2]=192.0.2.2 [qs]=192.0.2.3
    [bmc-n1]=192.0.2.11 [bmc-n2]=192.0.2.12 [desk]=192.0.2.21
)
declare -A crossed=([n1]=198.51.100.1 [n2]=198.51.100.2)

say() { printf '%s\n' "$*"; }
skip()
{
    say "not run: $*"
    exit 77
}

# wait_for SECONDS COMMAND...: repeats the command until it succeeds. $poll_interval is in seconds.
wait_for()
{
    local end=$((SECONDS + $1))
    shift
    until "$@" >/dev/null 2>&1; do
        [ "$SECONDS" -lt "$end" ] || return 1
        sleep "${poll_interval:-0.2}"
    done
}

# ---- the world

# run_in_world COMMAND...: runs it as the world's first process. Descriptor 9 is the outer network, for downloads.
run_in_world()
{
    local program
    [ "$(id -u)" = 0 ] || skip "only root can create the namespaces of the machines"
    for program in apt-get ip ipmi_sim ipmitool nsenter setpriv sshd unshare; do
        command -v "$program" >/dev/null || skip "$program is not installed"
    done
    [[ " $*" != *" $world/"* ]] || skip "the test's files are under $world, which the cluster mounts over"
    unshare --mount --net --pid --fork --mount-proc sh -c "mount -t tmpfs world $world && cd $world && mkdir u w o \
        && mount -t overlay -o lowerdir=/,upperdir=u,workdir=w o o" 2>/dev/null \
        || skip "namespaces or overlays are refused here, as in a chroot or a container without privileges"
    setpriv --pdeathsig KILL unshare --mount --net --pid --fork --kill-child --mount-proc "$@" 9</proc/self/ns/net &
    # shellcheck disable=SC2064
    trap "kill -KILL $!" INT TERM HUP
    wait $!
}

# run_on_clusters BIN_FOLDER DEFAULT [ARGUMENT...]: runs this test in a new world for each reference cluster in
# $BINOME_CLUSTERS; see clusters.sh.
run_on_clusters()
{
    local name
    command -v python3 >/dev/null || skip "python3 is not installed"
    for name in ${BINOME_CLUSTERS:-$2}; do
        run_in_world "$(readlink -f "$0")" "$(readlink -f "$1")" inside "$name" "${@:3}"
    done
}

# mount_overlay NAME UPPER LOWER MOUNTPOINT: mounts an overlay; writes go to UPPER
mount_overlay()
{
    mkdir -p "$2" "$world/work/$1" "$4"
    mount -t overlay -o "lowerdir=$3,upperdir=$2,workdir=$world/work/$1" "$1" "$4"
}

apt() { nsenter --net=/proc/self/fd/9 apt-get -qq -o Debug::NoLocking=1 "$@" >>"$world/apt.log" 2>&1; }
apt_install() { apt install --yes --download-only --no-install-recommends "$@"; }
# Downloads only these packages, without their dependencies.
apt_download() { (cd /var/cache/apt/archives && apt download "$@"); }

# A test can add a set NAME, with a function fetch_NAME.
package_sets=(cluster)
# The fence agent's package depends on the libraries of every cloud.
fetch_cluster()
{
    local agents
    mapfile -t agents < <(apt-cache pkgnames fence-agents | grep -xE 'fence-agents(-base|-common|-ipmilan)?')
    apt_install corosync-qdevice corosync-qnetd pacemaker pacemaker-cli-utils python3-pexpect python3-pycurl sudo \
        && apt_download "${agents[@]}"
}

# unpack_set NAME FOLDER
unpack_set()
{
    local package
    rm -f /var/cache/apt/archives/*.deb
    if ! "fetch_$1"; then
        apt update || true # a source that these packages do not need may be down
        "fetch_$1" || return
    fi
    mkdir -p "$2"/files/usr/{bin,sbin,lib}
    ln -s usr/bin usr/sbin usr/lib "$2/files"
    for package in /var/cache/apt/archives/*.deb; do
        [ -e "$package" ] || continue # this computer may have all the packages already
        dpkg-deb --fsys-tarfile "$package" \
            | tar -x -C "$2/files" --keep-directory-symlink --exclude='./usr/share/doc/*' || return
    done
}

# The machines see these files over this computer's own. Nothing is installed, and no service starts.
# apt fetches only what this computer lacks, so a set is cached until its installed packages change.
unpack_packages()
{
    local name folder
    mount_overlay lists "$world/lists" /var/lib/apt /var/lib/apt
    mount -t tmpfs packages /var/cache/apt
    mkdir -p /var/cache/apt/archives/partial "$world/image"
    for name in "${package_sets[@]}"; do
        folder=$images/packages-$name
        cached_image "$folder" "$(declare -f "fetch_$name" | cat - /var/lib/dpkg/status | sha256sum)" \
            unpack_set "$name" "$folder" \
            || skip "the distribution's packages cannot be fetched: $(tail -n 1 "$world/apt.log")"
        cp -a "$folder/files/." "$world/image"
    done
    exec 9<&-
    umount /var/cache/apt
}

# ---- machines

# build_machine NAME: creates its disk, which persists across power cycles
build_machine()
{
    local root=$world/$1/root
    mount_overlay "$1" "$world/$1/disk" "$world/image:/" "$root"
    say "$1" >"$root/etc/hostname"
    install -m 600 "$world/key" "$world/key.pub" "$root/etc/ssh"
    install -m 644 "${self%/*}/corosync.conf" "$root/etc/corosync"
    install -D -m 600 "${self%/*}/cib.xml" "$root/var/lib/pacemaker/cib/cib.xml"
    # Replaces the packages' maintainer scripts. sshd refuses an account whose password is locked.
    chroot "$root" sh -ec "usermod -p '*' root; groupadd -f haclient
        id -u hacluster >/dev/null 2>&1 || useradd -M -g haclient hacluster
        chown -R hacluster:haclient /var/lib/pacemaker /var/log/pacemaker"
}

# Prints the PID of a machine's first process, in the world's namespace. That process exits last.
process_of() { cat "$world/$1/process" 2>/dev/null; }
root_of() { say "/proc/$(process_of "$1")/root"; }
is_on() { kill -0 "$(process_of "$1")" 2>/dev/null; }
is_off() { ! is_on "$1"; }
power_on()
{
    ip link delete "$1" 2>/dev/null || true # they are removed with their machine, but after a delay
    ip link delete "$1-cross" 2>/dev/null || true
    setsid --fork unshare --mount --net --pid --uts --ipc --fork --kill-child "$self" "$1" boot \
        >>"$world/$1/console" 2>&1 </dev/null
    wait_for 10 is_on "$1"
}
power_off()
{
    is_off "$1" || kill -KILL "$(process_of "$1")"
    wait_for 10 is_off "$1" || return
    if [ -d "$world/truth/$1" ]; then # see standins/agent.sh
        rm -f "$world/truth/$1"/live/*
        say "$(date +%s.%N) $1 off" >>"$world/truth/events"
    fi
}
# on MACHINE COMMAND...
on() { nsenter --target "$(process_of "$1")" --all --root --wd "${@:2}"; }

# plug_in CABLE CARD ADDRESS SWITCH: the MAC address stays the same after a boot, because the peers cache it.
plug_in()
{
    ip link add "$2" address "02:00:00:00:0${#2}:0${3##*.}" type veth peer name "$1" netns /proc/1/ns/net
    nsenter --net=/proc/1/ns/net ip link set "$1" up master "$4"
    ip address add "$3/24" dev "$2"
    ip link set "$2" up
}
# Like a broken switch: the link stays up. A boot restores all cables.
unplug() { ip link set "$1" nomaster; }
plug() { ip link set "$1" master "$2"; }

# Runs as a machine's first process, which sees the world's /proc until it has its own root.
boot()
{
    local root=$world/$1/root process device
    read -r process _ </proc/self/stat
    say "$process" >"$world/$1/process"
    while [ -e "$world/$1/in-firmware" ]; do sleep 0.1; done
    ip link set lo up
    plug_in "$1" lan "${address[$1]}" switch
    [ -z "${crossed[$1]:-}" ] || plug_in "$1-cross" cross "${crossed[$1]}" between
    hostname "$1"
    mount -t proc proc "$root/proc"
    # A node that fences itself would otherwise reboot this computer.
    [ ! -e "$root/proc/sysrq-trigger" ] || mount --bind /dev/null "$root/proc/sysrq-trigger"
    mount -t tmpfs home "$root/root" # otherwise each SSH command would wait for this computer's .bashrc
    mount -t tmpfs run "$root/run"
    mount -t tmpfs dev "$root/dev" # without a watchdog
    mkdir -m 755 "$root/run/sshd"
    mkdir -m 1777 "$root/run/lock" "$root/dev/shm"
    for device in null zero random urandom; do
        touch "$root/dev/$device"
        mount --bind "/dev/$device" "$root/dev/$device"
    done
    exec chroot "$root" /bin/bash -c "$(declare -f services); services $1"
}
services()
{
    [ ! -x /etc/before-services ] || /etc/before-services # an optional hook that a test installs
    /usr/sbin/sshd -f /dev/null -h /etc/ssh/key -o AuthorizedKeysFile=/etc/ssh/key.pub -o StrictModes=no
    if [ "$1" = qs ]; then
        corosync-qnetd -s off
    elif [ -x /etc/start-units ]; then
        /etc/start-units
    else
        corosync
        # A node that starts Pacemaker alone would fence its peer.
        until corosync-quorumtool -s 2>/dev/null | grep -q '^Nodes: *2'; do sleep 0.1; done
        corosync-qdevice
        pacemakerd &
    fi
    sleep infinity
}

# ---- BMCs

start_bmc()
{
    local folder=$world/bmc-$1
    mkdir "$folder"
    cat >"$folder/lan.conf" <<END
name "bmc-$1"
set_working_mc 0x20
  startlan 1
    addr ${address[bmc-$1]} 623
    priv_limit admin
    allowed_auths_admin none md2 md5 straight
    guid a123456789abcdefa123456789abcde${1#n}
  endlan
  chassis_control "$self $1"
  user 2 true "fence" "throw-away" admin 10 none md2 md5 straight
END
    printf '%s\n' 'mc_setbmc 0x20' 'mc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02' 'mc_enable 0x20' \
        "mc_set_guid 0x20 a123456789abcdefa123456789abcde${1#n}" >"$folder/bmc.emu"
    ipmi_sim -n -c "$folder/lan.conf" -f "$folder/bmc.emu" -s "$folder" >"$folder/log" 2>&1 </dev/null &
}
# chassis MACHINE get|set power [VALUE]. A node that returns before its fence has ended leaves the cluster again. A real
# boot takes a minute, so this machine stays in its firmware until the test calls `finish_boot`.
chassis()
{
    case "${*:2}" in
    "get power") if is_on "$1"; then say power:1; else say power:0; fi ;;
    "set power 0")
        say "$1" >>"$world/fenced"
        power_off "$1"
        ;;
    "set power 1")
        say "$1" >>"$world/fenced"
        touch "$world/$1/in-firmware"
        is_on "$1" || power_on "$1"
        ;;
    "set reset 1") chassis "$1" set power 0 && chassis "$1" set power 1 ;;
    "set identify "*) touch "$world/$1/identified" ;;
    esac
}
finish_boot() { wait_for 60 rm "$world/$1/in-firmware"; }

# ---- the whole cluster, run as a world's first process

# start_cluster COMMAND...: COMMAND creates $world/image, the files that the machines have in addition to this
# computer's
start_cluster()
{
    local name
    mount -t tmpfs world "$world"
    "$@"
    ssh-keygen -q -t ed25519 -N '' -f "$world/key"
    ip link set lo up
    # Without an address of its own, a bridge takes that of a port, and the BMCs vanish when a machine boots.
    ip link add switch address 02:00:00:00:00:fe up type bridge
    ip link add between up type bridge
    : >"$world/fenced"
    for name in desk bmc-n1 bmc-n2; do ip address add "${address[$name]}/24" dev switch; done
    for name in n1 n2; do start_bmc "$name"; done
    for name in qs n1 n2; do build_machine "$name"; done
    for name in qs n1 n2; do power_on "$name"; done
}

if [ "${BASH_SOURCE[0]}" = "$0" ]; then
    if [ "${2:-}" = boot ]; then boot "$1"; else chassis "$@"; fi
fi
