#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The system disks of the whole stack: Debian 13 as its installer leaves it, with a local package repository.
# The nodes have their packages already, because dpkg is very slow on User Mode Linux. The quorum server does not.
# shellcheck disable=SC2154 # from servers.sh

base_packages=systemd-sysv,udev,dbus,kmod,openssh-server,ifupdown,bridge-utils,iproute2,iputils-ping,procps,e2fsprogs,perl
node_packages=corosync,corosync-qdevice,pacemaker,pacemaker-cli-utils,resource-agents,fence-agents-ipmilan,ipmitool
node_packages+=,drbd-utils,lvm2,libvirt-daemon-system,libvirt-clients,qemu-system-x86,qemu-utils

# fill_system_disk FOLDER INSTALLED_PACKAGES AVAILABLE_PACKAGE
fill_system_disk()
{
    local root=$1/root generator
    # drbd-utils needs /run/lock. libvirt would probe a second emulator at length.
    # shellcheck disable=SC2016 # mmdebstrap passes the root as $1
    bootstrap trixie "$root" --variant=apt --include="$2" --dpkgopt=path-exclude=/usr/bin/qemu-system-i386 \
        --essential-hook='mkdir -p "$1/run/lock" "$1/srv/repository/partial"' \
        --customize-hook='chroot "$1" apt-get -qq -y --no-install-recommends --download-only \
            -o Dir::Cache::archives=/srv/repository install '"$3" || return
    (cd "$root/srv/repository" && dpkg-scanpackages . >Packages 2>/dev/null) || return
    say 'deb [trusted=yes] file:/srv/repository ./' >"$root/etc/apt/sources.list"
    cp -a "$kernel_image/root/machine/usr/lib/modules" "$root/usr/lib" && adapt_to_uml "$root" || return
    say placeholder >"$root/boot/vmlinuz-$(ls "$root/usr/lib/modules")" # the rolling update looks for the next kernel
    mkdir -p "$root"/{root/.ssh,etc/systemd/system-generators}
    for generator in "$root"/usr/lib/systemd/system-generators/*; do # they would run at each daemon-reload
        ln -s /dev/null "$root/etc/systemd/system-generators/${generator##*/}"
    done
    rm -f "$root"/etc/{hostname,hosts,machine-id,resolv.conf,network/interfaces,systemd/system/*.wants/logd.service} \
        "$root/var/lib/dbus/machine-id"
    mkfs.ext4 -q -E lazy_itable_init=0 -d "$root" "$1/system" 3G >/dev/null && rm -rf --one-file-system "$root"
}

# build_system_disk NAME INSTALLED_PACKAGES AVAILABLE_PACKAGE
build_system_disk()
{
    cached_image "$images/stack-$1" "$* $(ls "$kernel_image/root/machine/usr/lib/modules")" \
        fill_system_disk "$images/stack-$1" "$2" "$3"
}

build_images()
{
    build_kernel_image && build_system_disk node "$base_packages,$node_packages" sudo \
        && build_system_disk quorum "$base_packages" corosync-qnetd
}

# The boot sector, and from the second MiB on, data that the guest never changes
build_guest_image()
{
    as --32 -o "$state/guest.o" "${self%/*}/guest.s"
    ld -m elf_i386 -Ttext 0x7c00 --oformat binary -o "$state/guest.img" "$state/guest.o"
    truncate -s 1M "$state/guest.img"
    head -c 3M /dev/urandom >>"$state/guest.img"
}

# install_system MACHINE IMAGE
install_system()
(
    mkdir -p "$state/$1" && cd "$state/$1" && rm -f system key key.pub || exit
    cp --sparse=always "$images/stack-$2/system" system
    say "$1" >hostname
    printf '127.0.0.1 localhost\n127.0.1.1 %s\n' "$1" >hosts
    tr -d - </proc/sys/kernel/random/uuid >machine-id
    printf '%s\n' 'source /etc/network/interfaces.d/*' 'auto lo br0' 'iface lo inet loopback' 'iface br0 inet static' \
        " address ${address[$1]}/24" ' bridge_ports vec0' ' bridge_fd 0' ' bridge_hw vec0' >interfaces
    # QEMU reads its monitor one byte per system call, so asking it for each CPU feature would take minutes.
    printf '%s\n' 'capability_filters = ["cpu-unavailable-features"]' 'namespaces = []' >qemu.conf
    ssh-keygen -q -t ed25519 -N '' -C '' -f key
    say "${address[$1]} $(<key.pub)" >>../known_hosts
    debugfs -w -f - system >/dev/null 2>&1 <<'END'
write hostname /etc/hostname
write hosts /etc/hosts
write machine-id /etc/machine-id
write interfaces /etc/network/interfaces
write key /etc/ssh/ssh_host_ed25519_key
write key.pub /etc/ssh/ssh_host_ed25519_key.pub
write ../key.pub /root/.ssh/authorized_keys
write ../guest.img /srv/guest.img
rm /etc/libvirt/qemu.conf
write qemu.conf /etc/libvirt/qemu.conf
END
)
