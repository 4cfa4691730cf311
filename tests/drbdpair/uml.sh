#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# User Mode Linux: the kernel, its cables and SSH. Source this file in place of realpair/machines.sh, whose namespaces
# it uses. BINOME_UML_SUITE selects the Debian release of the kernel.
# shellcheck source-path=SCRIPTDIR source=../realpair/machines.sh
source "$(dirname "${BASH_SOURCE[0]}")/../realpair/machines.sh"

kernel_suite=trixie
# Debian 13's kernel cannot restore the registers of a processor with AMX, and panics as it starts init.
if grep -qw amx_tile /proc/cpuinfo; then kernel_suite=forky; fi
kernel_suite=${BINOME_UML_SUITE:-$kernel_suite}
# shellcheck disable=SC2154 # from realpair/downloads.sh
kernel_image=$images/uml-kernel-$kernel_suite

# $kernel_image/root has the kernel and its C library. The modules are in root/machine.
fill_kernel_image()
{
    local root=$kernel_image/root
    bootstrap "$kernel_suite" "$root" --variant=extract --include=user-mode-linux || return
    [ -e "$root/lib64" ] || ln -s usr/lib64 "$root/lib64"
    [ -e "$root/lib" ] || ln -s usr/lib "$root/lib"
    mkdir -p "$root/machine/usr/lib" && mv "$root/usr/lib/uml/modules" "$root/machine/usr/lib"
}
build_kernel_image() { cached_image "$kernel_image" user-mode-linux fill_kernel_image; }

require_uml()
{
    local program
    [ "$(id -u)" = 0 ] || skip "only root can create the namespaces of the machines"
    [ "$(uname -m)" = x86_64 ] || skip "User Mode Linux requires an x86-64 processor"
    [ -c /dev/net/tun ] || skip "/dev/net/tun is missing"
    for program in mmdebstrap mkfs.ext4 flock; do
        command -v "$program" >/dev/null || skip "$program is not installed"
    done
}

# adapt_to_uml ROOT: system calls are slow here, so the system does as little as it can.
adapt_to_uml()
{
    local unit
    rm -f "$1"/etc/ssh/ssh_host_*
    say 'UsePAM no' >"$1/etc/ssh/sshd_config.d/pair.conf"
    # shellcheck disable=SC2016 # the inner shell expands it
    chroot "$1" sh -ec 'usermod -p "*" root; depmod "$(ls /usr/lib/modules)"' || return
    for unit in getty.target {mdmonitor,e2scrub_reap}.service \
        {apt-daily,apt-daily-upgrade,dpkg-db-backup,e2scrub_all,fstrim}.timer; do
        ln -sf /dev/null "$1/etc/systemd/system/$unit"
    done
    # A ubd disk has no serial number, so it takes the names of its machine and of its file.
    cat >"$1/etc/udev/rules.d/59-pair.rules" <<'END'
KERNEL=="ubd?", PROGRAM="/bin/cat /etc/hostname", ENV{ID_SERIAL_SHORT}="%c"
KERNEL=="ubd?", PROGRAM="/bin/sh -c 'grep -o \"%k=[^ ]*\" /proc/cmdline | cut -d/ -f3'", ENV{ID_SERIAL_SHORT}="$env{ID_SERIAL_SHORT}-%c"
KERNEL=="ubd?", SYMLINK+="disk/by-id/ubd-$env{ID_SERIAL_SHORT}"
END
}

start_switches()
{
    ip link set lo up
    ip link add switch address 02:00:00:00:00:fe up type bridge
    ip link add between up type bridge
    ip address add "${address[desk]}/24" dev switch
}

# build_chassis MACHINE [IMAGE]: the root of the kernel's process, in $world/MACHINE/root, and two cables
build_chassis()
{
    local outer=$world/$1/root
    mount_overlay "$1" "$world/$1/upper" "${2:+$2:}$kernel_image/root" "$outer"
    mkdir -p "$outer"/{proc,dev,disks}
    mount -t proc proc "$outer/proc"
    mount -t tmpfs -o mode=755 dev "$outer/dev"
    mkdir "$outer"/dev/{net,shm}
    mknod "$outer/dev/net/tun" c 10 200
    mknod "$outer/dev/null" c 1 3
    ip tuntap add "$1" mode tap
    ip tuntap add "$1-cross" mode tap
    # The driver drops larger frames.
    ip link set "$1" up master switch gso_max_segs 1 gso_max_size 1500
    ip link set "$1-cross" up master between gso_max_segs 1 gso_max_size 1500
}

# kernel_options MACHINE: one per line
kernel_options()
{
    printf '%s\n' seccomp=auto rw con=null ssl=null con0=null,fd:1 net.ifnames=0 systemd.show_status=no \
        "vec0:transport=tap,ifname=$1,mac=02:00:00:00:00:0${address[$1]##*.}" \
        "vec1:transport=tap,ifname=$1-cross,mac=02:00:00:00:01:0${address[$1]##*.}"
}

# on MACHINE COMMAND...: the machine's shell splits the words again
on()
{
    ssh -n -F none -i "$world/key" -o UserKnownHostsFile="$world/known_hosts" -o BatchMode=yes -o ConnectTimeout=20 \
        -o ControlMaster=auto -o ControlPath="$world/$1/ssh" -o ControlPersist=yes -o ServerAliveInterval=20 \
        "root@${address[$1]}" "${@:2}"
}
on_both()
{
    on n1 "$@" &
    on n2 "$@"
    wait $!
}
