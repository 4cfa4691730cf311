#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Two servers and a quorum server on User Mode Linux. Their disks are files in $state, and their BMCs end and start the
# kernels, so a power cut loses the page cache. Started as a program, this file acts like realpair/machines.sh.

# Only the kernel of Debian testing has the seccomp mode, without which Pacemaker's operations time out.
BINOME_UML_SUITE=${BINOME_UML_SUITE:-forky}
# shellcheck source-path=SCRIPTDIR source=../drbdpair/uml.sh
source "$(dirname "${BASH_SOURCE[0]}")/../drbdpair/uml.sh"

self=$(readlink -f "${BASH_SOURCE[0]}")
state=${BINOME_STACK:-/var/tmp/binome-stack}
firmware_seconds=20
declare -A memory=([n1]=1536M [n2]=1536M [qs]=384M)
# shellcheck source=images.sh
source "${self%/*}/images.sh"

log_event() { say "$(date +%T) $*" >>"$state/events"; }

# Writes fail from now on, and reads still work.
break_disk() { log_event "the disk of $1 fails" && chattr +i "$state/$1/data"; }
# The machine must be off.
new_disk()
{
    [ ! -e "$state/$1/data" ] || chattr -i "$state/$1/data"
    rm -f "$state/$1/data"
    truncate -s 256M "$state/$1/data"
}

# The machine must be off. It gets another host key and machine ID.
reinstall()
{
    log_event "$1 is reinstalled"
    sed -i "/^${address[$1]} /d" "$state/known_hosts"
    install_system "$1" node
    cp "$state/known_hosts" "$world"
    new_disk "$1"
}

# A kernel reboots by executing its argv[0], which would skip the firmware, so that name does not exist. As the leader
# of a process group, the kernel cannot call setsid(), and keeps its scheduling group. corosync needs rt_group_sched=0.
run_kernel()
{
    local options
    mapfile -t options < <(kernel_options "$1")
    # shellcheck disable=SC2016 # Perl's variables
    unshare --pid --fork --kill-child --mount-proc="$world/$1/root/proc" taskset -c "$((${address[$1]##*.} % $(nproc)))" \
        env -i HOME=/dev/shm TMPDIR=/dev/shm perl -e 'chroot shift; chdir "/";
            if ($kernel = fork) { waitpid $kernel, 0; exit !!$? }
            setpgrp; exec { "/usr/bin/linux.uml" } "/reset", @ARGV' "$world/$1/root" \
        "mem=${memory[$1]}" root=/dev/ubda ubda=/disks/system ubdb=/disks/data "umid=$1-$RANDOM" "${options[@]}" \
        pty.legacy_count=0 init_on_alloc=0 audit=0 rt_group_sched=0 loop.max_loop=0
}
# The exit status is 0 after a reboot and after a power-off.
has_rebooted() { [[ $(tail -n 2 "$world/$1/console") == *"Failed to exec kernel"* ]]; }

# boot MACHINE FIRMWARE_SECONDS: runs as the machine's first process
boot()
{
    local process
    read -r process _ </proc/self/stat
    say "$process" >"$world/$1/process"
    sleep "$2"
    while [ -e "$state/$1/no-boot" ]; do sleep 1; done
    until log_event "$1 boots" && run_kernel "$1" && ! has_rebooted "$1"; do sleep "$firmware_seconds"; done
    log_event "$1 powers itself off"
}
# power_on MACHINE [FIRMWARE_SECONDS]
power_on()
{
    is_off "$1" || return 0
    setsid --fork unshare --pid --fork --kill-child "$self" "$1" boot "${2:-$firmware_seconds}" \
        >>"$world/$1/console" 2>&1 </dev/null
    wait_for 10 is_on "$1"
}
chassis()
{
    [ "$2" = get ] || log_event "BMC of $*"
    case "${*:2}" in
    "get power") if is_on "$1"; then say power:1; else say power:0; fi ;;
    "set power 0") power_off "$1" ;;
    "set power 1") power_on "$1" ;;
    "set reset 1") power_off "$1" && power_on "$1" ;;
    esac
}

install_servers()
{
    local name
    ssh-keygen -q -t ed25519 -N '' -C stack -f "$state/key"
    build_guest_image
    install_system n1 node
    install_system n2 node
    install_system qs quorum
    for name in n1 n2 qs; do new_disk "$name"; done
}

# Runs in the first process of a world. Leaves the nodes powered off.
start_rack()
{
    local name
    mount -t tmpfs world "$world"
    cp -p "$state"/{key,known_hosts} "$world"
    start_switches
    for name in n1 n2 qs; do
        build_chassis "$name"
        mount --bind "$state/$name" "$world/$name/root/disks"
    done
    for name in n1 n2; do
        ip address add "${address[bmc-$name]}/24" dev switch
        start_bmc "$name"
    done
    power_on qs 0
}

if [ "${BASH_SOURCE[0]}" = "$0" ]; then
    if [ "${2:-}" = boot ]; then boot "$1" "$3"; else chassis "$@"; fi
fi
