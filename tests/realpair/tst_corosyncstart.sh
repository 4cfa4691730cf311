#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# tst_corosyncstart.sh BIN_FOLDER: compares `binomectl lint` with the start of a real corosync and corosync-qdevice,
# on generated files. BINOME_COROSYNC_SEEDS=FIRST-LAST selects the seeds.
# shellcheck source-path=SCRIPTDIR source=machines.sh
source "$(dirname "${BASH_SOURCE[0]}")/machines.sh"

if [ "${2:-}" != inside ]; then
    command -v python3 >/dev/null || skip "python3 is not installed"
    run_in_world unshare --uts --ipc "$(readlink -f "$0")" "$(readlink -f "$1")" inside
    exit
fi

mount -t tmpfs world "$world"
unpack_packages
mount -t overlay -o "lowerdir=$world/image/usr:/usr" usr /usr
for folder in /etc /var/lib /var/log; do mount_overlay "${folder##*/}" "$world/disk$folder" "$folder" "$folder"; done
for folder in /run /dev/shm; do mount -t tmpfs private "$folder"; done
[ ! -d /sys/fs/cgroup ] || mount -t tmpfs private /sys/fs/cgroup # corosync would leave its control group

hostname n1
printf '%s\n' '127.0.0.1 localhost' '192.0.2.1 n1' '192.0.2.2 n2' '192.0.2.3 n3' '192.0.2.9 qs' >/etc/hosts
ip link set lo up
ip link add lan up type veth peer name unplugged
ip link set unplugged up
for own in 192.0.2.1/24 198.51.100.1/24; do ip address add "$own" dev lan; done
ip address add 2001:db8::1/64 dev lan nodad 2>/dev/null || export BINOME_NO_IPV6=1

mkdir -p /var/lib/corosync /var/log/corosync /run/corosync-qdevice /etc/corosync/qdevice/net/nssdb
head -c 256 /dev/urandom >/etc/corosync/authkey
certutil -N --empty-password -d /etc/corosync/qdevice/net/nssdb
python3 -B "${0%/*}/corosyncstart.py" "$1/binomectl" "${BINOME_COROSYNC_SEEDS:-1-12}"
