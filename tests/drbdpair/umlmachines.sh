#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Two Debian 12 machines on User Mode Linux, with real DRBD 8.4, LVM, udev, systemd and sshd. Source this file in
# place of realpair/machines.sh, whose namespaces it uses. Started as a program, it only builds the images.
#
# The root file system is hostfs on an overlay, the disks are sparse files, and the cables are taps. There are no
# BMCs. BINOME_UML_SUITE selects the Debian release of the kernel.
# shellcheck source-path=SCRIPTDIR source=../realpair/machines.sh
source "$(dirname "${BASH_SOURCE[0]}")/../realpair/machines.sh"

kernel_suite=trixie
# Debian 13's kernel cannot restore the registers of a processor with AMX, and panics as it starts init.
if grep -qw amx_tile /proc/cpuinfo; then kernel_suite=forky; fi
kernel_suite=${BINOME_UML_SUITE:-$kernel_suite}
# shellcheck disable=SC2154 # from realpair/downloads.sh
kernel_image=$images/uml-kernel-$kernel_suite
system_image=$images/uml-system
system_packages=systemd-sysv,udev,kmod,openssh-server,iproute2,iputils-ping,procps,perl,drbd-utils,lvm2,e2fsprogs
# These become /dev/ubdb and so on. The name is the suffix of the disk's serial number.
disks=(r1:64M r2:64M dump:1G)

# $kernel_image/root has the kernel and its C library. A machine sees only root/machine.
fill_kernel_image()
{
    local root=$kernel_image/root
    bootstrap "$kernel_suite" "$root" --variant=extract --include=user-mode-linux || return
    [ -e "$root/lib64" ] || ln -s usr/lib64 "$root/lib64"
    [ -e "$root/lib" ] || ln -s usr/lib "$root/lib"
    mkdir -p "$root/machine/usr/lib" && mv "$root/usr/lib/uml/modules" "$root/machine/usr/lib"
}
build_images()
{
    cached_image "$kernel_image" user-mode-linux fill_kernel_image \
        && cached_image "$system_image" "$system_packages" \
            bootstrap bookworm "$system_image/machine" --variant=apt --include="$system_packages"
}

# with_uml_machines COMMAND...: like run_in_world
with_uml_machines()
{
    local program
    [ "$(id -u)" = 0 ] || skip "only root can create the namespaces of the machines"
    [ "$(uname -m)" = x86_64 ] || skip "User Mode Linux requires an x86-64 processor"
    [ -c /dev/net/tun ] || skip "/dev/net/tun is missing"
    for program in mmdebstrap mkfs.ext4 flock; do
        command -v "$program" >/dev/null || skip "$program is not installed"
    done
    build_images || skip "the images of the machines cannot be built"
    run_in_world "$@"
}

configure_system()
{
    local root=$world/$1/root/machine unit
    say "$1" >"$root/etc/hostname"
    printf '127.0.0.1 localhost\n%s n1\n%s n2\n' "${address[n1]}" "${address[n2]}" >"$root/etc/hosts"
    say 'LABEL=dump /var/lib/vz ext4 defaults,nofail' >"$root/etc/fstab"
    tr -d - </proc/sys/kernel/random/uuid >"$root/etc/machine-id"
    rm -f "$root"/etc/ssh/ssh_host_*
    install -m 600 "$world/key" "$root/etc/ssh/ssh_host_ed25519_key"
    install -D -m 600 "$world/key" "$root/root/.ssh/id_ed25519"
    install -m 600 "$world/key.pub" "$root/root/.ssh/authorized_keys"
    install -m 600 "$world/known_hosts" "$root/root/.ssh/known_hosts"
    say 'UsePAM no' >"$root/etc/ssh/sshd_config.d/pair.conf" # each system call is slow here
    # shellcheck disable=SC2016 # the inner shell expands it
    chroot "$root" sh -ec 'usermod -p "*" root; depmod "$(ls /usr/lib/modules)"'
    for unit in getty.target {systemd-logind,mdmonitor,e2scrub_reap}.service \
        {apt-daily,apt-daily-upgrade,dpkg-db-backup,e2scrub_all,fstrim}.timer; do
        ln -sf /dev/null "$root/etc/systemd/system/$unit"
    done
    # A ubd disk has no serial number, so it takes the name of its file.
    cat >"$root/etc/udev/rules.d/59-pair.rules" <<END
KERNEL=="ubd?", PROGRAM="/bin/sh -c 'grep -o \"%k=[^ ]*\" /proc/cmdline | cut -d/ -f3'", ENV{ID_SERIAL_SHORT}="$1-%c"
KERNEL=="ubd?", SYMLINK+="disk/by-id/ubd-\$env{ID_SERIAL_SHORT}"
END
    cat >"$root/etc/systemd/system/pair-network.service" <<END
[Unit]
Before=ssh.service
[Service]
Type=oneshot
ExecStart=sh -c 'ip address add ${address[$1]}/24 dev vec0; ip link set vec0 up; \\
    ip address add ${crossed[$1]}/24 dev vec1; ip link set vec1 up'
END
    ln -s ../pair-network.service "$root/etc/systemd/system/multi-user.target.wants"
    install -m 755 "${BASH_SOURCE[0]%/*}/pve3.sh" "$root/usr/local/sbin/pve3"
}

build_machine()
{
    local outer=$world/$1/root disk
    mount_overlay "$1" "$world/$1/upper" "$system_image:$kernel_image/root" "$outer"
    mkdir -p "$outer"/{proc,dev,disks} "$outer"/machine/{etc/pve,var/lib/vz}
    mount -t proc proc "$outer/proc"
    mount -t tmpfs -o mode=755 dev "$outer/dev"
    mkdir "$outer"/dev/{net,shm}
    mknod "$outer/dev/net/tun" c 10 200
    mknod "$outer/dev/null" c 1 3
    mount -t tmpfs disks "$outer/disks"
    mount --bind "$world/pve" "$outer/machine/etc/pve" # one folder for both nodes, in place of pmxcfs
    for disk in "${disks[@]}"; do truncate -s "${disk#*:}" "$outer/disks/${disk%:*}"; done
    mkfs.ext4 -q -L dump -O ^has_journal "$outer/disks/dump"
    configure_system "$1"
    ip tuntap add "$1" mode tap
    ip tuntap add "$1-cross" mode tap
    # The driver drops larger frames.
    ip link set "$1" up master switch gso_max_segs 1 gso_max_size 1500
    ip link set "$1-cross" up master between gso_max_segs 1 gso_max_size 1500
}

power_on()
{
    local letters=({b..p}) options=() disk
    for disk in "${disks[@]}"; do options+=("ubd${letters[${#options[@]}]}=/disks/${disk%:*}"); done
    setsid --fork env -i HOME=/dev/shm TMPDIR=/dev/shm "$(command -v chroot)" "$world/$1/root" /usr/bin/linux.uml \
        mem=256M seccomp=auto root=/dev/root rootfstype=hostfs hostfs=/machine rw "${options[@]}" \
        con=null ssl=null con0=null,fd:1 net.ifnames=0 systemd.show_status=no \
        "vec0:transport=tap,ifname=$1,mac=02:00:00:00:00:0${1#n}" \
        "vec1:transport=tap,ifname=$1-cross,mac=02:00:00:00:01:0${1#n}" >>"$world/$1/console" 2>&1 </dev/null
}

# on NODE COMMAND...: the node's shell splits the words again
on()
{
    ssh -n -F none -i "$world/key" -o UserKnownHostsFile="$world/known_hosts" -o BatchMode=yes -o ConnectTimeout=20 \
        -o ControlMaster=auto -o ControlPath="$world/$1/ssh" -o ControlPersist=yes "root@${address[$1]}" "${@:2}"
}
on_both()
{
    on n1 "$@" &
    on n2 "$@"
    wait $!
}

has_booted() { on "$1" mountpoint -q /var/lib/vz; }
boot_has_ended() { grep -qa 'Kernel panic' "$world/$1/console" || has_booted "$1"; }

# Runs as the first process of a world (see realpair/machines.sh).
start_uml_machines()
{
    local node
    mount -t tmpfs world "$world"
    mkdir "$world/pve"
    ssh-keygen -q -t ed25519 -N '' -C pair -f "$world/key"
    say "${address[n1]},${address[n2]},n1,n2 $(<"$world/key.pub")" >"$world/known_hosts"
    ip link set lo up
    ip link add switch address 02:00:00:00:00:fe up type bridge
    ip link add between up type bridge
    ip address add "${address[desk]}/24" dev switch
    for node in n1 n2; do
        build_machine "$node"
        power_on "$node"
    done
    for node in n1 n2; do
        wait_for 600 boot_has_ended "$node"
        has_booted "$node"
    done
}

if [ "${BASH_SOURCE[0]}" = "$0" ]; then build_images; fi
