#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Two Debian 12 machines on User Mode Linux, with real DRBD 8.4, LVM, udev, systemd and sshd. Source this file in
# place of realpair/machines.sh, whose namespaces it uses. Started as a program, it only builds the images.
#
# The root file system is hostfs on an overlay, the disks are sparse files, and the cables are taps. There are no
# BMCs.
# shellcheck source-path=SCRIPTDIR source=uml.sh
source "$(dirname "${BASH_SOURCE[0]}")/uml.sh"

# shellcheck disable=SC2154 # from realpair/downloads.sh
system_image=$images/uml-system
system_packages=systemd-sysv,udev,kmod,openssh-server,iproute2,iputils-ping,procps,perl,drbd-utils,lvm2,e2fsprogs
# These become /dev/ubdb and so on. The name is the suffix of the disk's serial number.
disks=(r1:64M r2:64M dump:1G)

build_images()
{
    build_kernel_image \
        && cached_image "$system_image" "$system_packages" \
            bootstrap bookworm "$system_image/machine" --variant=apt --include="$system_packages"
}

# with_uml_machines COMMAND...: like run_in_world
with_uml_machines()
{
    require_uml
    build_images || skip "the images of the machines cannot be built"
    run_in_world "$@"
}

configure_system()
{
    local root=$world/$1/root/machine
    adapt_to_uml "$root"
    say "$1" >"$root/etc/hostname"
    printf '127.0.0.1 localhost\n%s n1\n%s n2\n' "${address[n1]}" "${address[n2]}" >"$root/etc/hosts"
    say 'LABEL=dump /var/lib/vz ext4 defaults,nofail' >"$root/etc/fstab"
    tr -d - </proc/sys/kernel/random/uuid >"$root/etc/machine-id"
    install -m 600 "$world/key" "$root/etc/ssh/ssh_host_ed25519_key"
    install -D -m 600 "$world/key" "$root/root/.ssh/id_ed25519"
    install -m 600 "$world/key.pub" "$root/root/.ssh/authorized_keys"
    install -m 600 "$world/known_hosts" "$root/root/.ssh/known_hosts"
    ln -sf /dev/null "$root/etc/systemd/system/systemd-logind.service"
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
    build_chassis "$1" "$system_image"
    mkdir -p "$outer"/machine/{etc/pve,var/lib/vz}
    mount -t tmpfs disks "$outer/disks"
    mount --bind "$world/pve" "$outer/machine/etc/pve" # one folder for both nodes, in place of pmxcfs
    for disk in "${disks[@]}"; do truncate -s "${disk#*:}" "$outer/disks/${disk%:*}"; done
    mkfs.ext4 -q -L dump -O ^has_journal "$outer/disks/dump"
    configure_system "$1"
}

power_on()
{
    local letters=({b..p}) options=() common disk
    mapfile -t common < <(kernel_options "$1")
    for disk in "${disks[@]}"; do options+=("ubd${letters[${#options[@]}]}=/disks/${disk%:*}"); done
    setsid --fork env -i HOME=/dev/shm TMPDIR=/dev/shm "$(command -v chroot)" "$world/$1/root" /usr/bin/linux.uml \
        mem=256M root=/dev/root rootfstype=hostfs hostfs=/machine "${options[@]}" "${common[@]}" \
        >>"$world/$1/console" 2>&1 </dev/null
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
    start_switches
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
