#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Three freshly installed Debian machines with systemd, sshd and apt, and no cluster software. Their packages come
# from a local repository, so apt-get runs the real maintainer scripts without a network. Source this file in place
# of machines.sh, whose network and BMCs it uses. BINOME_BARE_SUITE selects the release (default: bookworm).
# Started without arguments, it only builds the image.
# shellcheck source-path=SCRIPTDIR source=machines.sh
source "$(dirname "${BASH_SOURCE[0]}")/machines.sh"

self=$(readlink -f "${BASH_SOURCE[0]}")
suite=${BINOME_BARE_SUITE:-bookworm}
image=$images/bare-$suite

# fill_image PACKAGE...: the base system, and a repository with these packages
fill_image()
{
    local options=(-qq -o Dir="$image/base" -o Dir::State::status="$image/base/var/lib/dpkg/status"
        -o Dir::Cache::archives="$image/repository" -o APT::Sandbox::User=root)
    mkdir -p "$image/repository/partial"
    bootstrap "$suite" "$image/base" --variant=apt --skip=cleanup/apt/lists \
        --include=systemd-sysv,dbus,openssh-server,ifupdown,iproute2,iputils-ping,procps || return
    apt-get "${options[@]}" install --yes --download-only --no-install-recommends "$@" >/dev/null || return
    (cd "$image/repository" && dpkg-scanpackages . >Packages 2>/dev/null) || return
    rm -rf "$image"/base/var/lib/apt/lists/* "$image"/base/etc/ssh/ssh_host_*
    say 'deb [trusted=yes] file:/srv/repository ./' >"$image/base/etc/apt/sources.list"
}
build_image()
{
    local agent=fence-agents-ipmilan packages
    [ "$suite" != bookworm ] || agent=fence-agents
    packages=(corosync corosync-qdevice corosync-qnetd pacemaker pacemaker-cli-utils resource-agents "$agent" ipmitool
        bridge-utils drbd-utils unattended-upgrades)
    [ "$suite" != bookworm ] || packages+=(sudo) # for the read-only login
    cached_image "$image" "${packages[*]}" fill_image "${packages[@]}"
}

# with_bare_machines COMMAND...: like run_in_world. systemd needs a control group, which outlives the namespaces.
with_bare_machines()
{
    local program
    [ "$(id -u)" = 0 ] || skip "only root can create the namespaces of the machines"
    for program in mmdebstrap dpkg-scanpackages flock; do
        command -v "$program" >/dev/null || skip "$program is not installed"
    done
    build_image || skip "the base system of $suite cannot be built"
    BINOME_BARE_GROUP=$(awk '$3 == "cgroup2" { print $2; exit }' /proc/mounts)/binome-bare-$$
    export BINOME_BARE_GROUP
    mkdir "$BINOME_BARE_GROUP" 2>/dev/null || skip "control groups cannot be created here"
    trap 'wait_for 20 find "$BINOME_BARE_GROUP" -depth -type d -delete' EXIT
    run_in_world "$@"
}

build_machine()
{
    local root=$world/$1/root unit
    mount_overlay "$1" "$world/$1/disk" "$image/base" "$root"
    mount_overlay "$1-repository" "$world/$1/repository" "$image/repository" "$root/srv/repository"
    say "$1" >"$root/etc/hostname"
    printf '127.0.0.1 localhost\n127.0.1.1 %s\n' "$1" >"$root/etc/hosts" # as Debian's installer writes it
    tr -d - </proc/sys/kernel/random/uuid >"$root/etc/machine-id"
    for unit in getty.target sys-kernel-{debug,tracing}.mount dev-hugepages.mount; do
        ln -s /dev/null "$root/etc/systemd/system/$unit"
    done
    ssh-keygen -q -t ed25519 -N '' -f "$root/etc/ssh/ssh_host_ed25519_key"
    install -D -m 600 "$world/key.pub" "$root/root/.ssh/authorized_keys"
    [ "$1" != qs ] || return 0
    # There is no /dev/ipmi0. Once ipmitool is installed, local requests go to the machine's BMC over the network.
    install -m 755 /dev/stdin "$root/opt/ipmitool" <<END
#!/bin/sh
case " \$* " in *" -H "*) exec /usr/bin/ipmitool "\$@" ;; esac
IPMI_PASSWORD=throw-away exec /usr/bin/ipmitool -I lanplus -C 3 -H ${address[bmc-$1]} -U fence -E "\$@"
END
    say 'DPkg::Post-Invoke { "test ! -e /usr/bin/ipmitool || cp /opt/ipmitool /usr/local/bin"; };' \
        >"$root/etc/apt/apt.conf.d/local-ipmi"
}

# A real server's firmware takes longer than the fence, and than the peer needs to detect the loss.
fencing_has_ended()
{
    local peer=n1
    [ "$1" != n1 ] || peer=n2
    ! pgrep -f fence_ipmilan && ! on "$peer" corosync-quorumtool -l | grep -qw "$1"
}
firmware()
{
    wait_for 60 fencing_has_ended "$1" || true
    power_on "$1"
    rm "$world/$1/in-firmware"
}

mount_system_folders()
{
    local device
    mount -t proc proc proc
    mount --bind -o ro proc/sys proc/sys
    # A node that fences itself would otherwise reboot this computer.
    [ ! -e proc/sysrq-trigger ] || mount --bind /dev/null proc/sysrq-trigger
    mount -t tmpfs run run
    cat /proc/sys/kernel/random/uuid >run/boot_id
    mount --bind run/boot_id proc/sys/kernel/random/boot_id
    mount -t sysfs -o ro sys sys
    mount -t cgroup2 cgroup sys/fs/cgroup
    mount -t tmpfs -o mode=755 dev dev
    mkdir -m 1777 dev/shm
    mount --mkdir -t devpts -o newinstance devpts dev/pts # for units with PrivateDevices
    ln -s pts/ptmx dev/ptmx
    for device in null zero full random urandom tty; do
        touch "dev/$device"
        mount --bind "/dev/$device" "dev/$device"
    done
}

# The second cable is plugged in, but its interface has no address until the machine configures one.
boot()
{
    local process group
    read -r process _ </proc/self/stat
    say "$process" >"$world/$1/process"
    ip link set lo up
    plug_in "$1" lan "${address[$1]}" switch
    if [ -n "${crossed[$1]:-}" ]; then
        plug_in "$1-cross" cross "${crossed[$1]}" between
        ip address flush dev cross
    fi
    hostname "$1"
    group=$(mktemp -d "$BINOME_BARE_GROUP/$1-XXXXXX")
    say 0 >"$group/cgroup.procs"
    exec unshare --cgroup "$self" "$1" init
}
init()
{
    cd "$world/$1/root"
    mount_system_folders
    mkdir -p old
    pivot_root . old
    umount --lazy old
    mount --make-rshared / # systemd mounts the credentials of a unit from another namespace
    exec env -i container=namespaces PATH=/usr/sbin:/usr/bin \
        setpriv --bounding-set=-sys_time,-sys_module /usr/lib/systemd/systemd --show-status=no
}

# The BMC reports "on" at once, but the machine only starts after its firmware.
chassis()
{
    case "${*:2}" in
    "get power") if is_on "$1" || [ -e "$world/$1/in-firmware" ]; then say power:1; else say power:0; fi ;;
    "set power 0")
        say "$1" >>"$world/fenced"
        power_off "$1"
        ;;
    "set power 1")
        touch "$world/$1/in-firmware"
        setsid --fork "$self" "$1" firmware >/dev/null 2>&1 </dev/null
        ;;
    esac
}

if [ "${BASH_SOURCE[0]}" = "$0" ]; then
    case ${2:-} in
    boot | init | firmware) "$2" "$1" ;;
    '') build_image ;;
    *) chassis "$@" ;;
    esac
fi
