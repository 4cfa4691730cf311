#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The part of the setup survey that runs on every machine. It follows survey-queries.sh.
# shellcheck disable=SC1091 # /etc/os-release is the node's
checksum() { sha256sum | cut -d ' ' -f 1; }
certificateSum() { certutil -L -n 'QNet CA' -r -d "$1" 2>/dev/null | checksum; }
fact hostname "$(uname -n)"
fact boot-id "$(cat /proc/sys/kernel/random/boot_id)"
[ ! -s /etc/machine-id ] || fact machine-id "$(checksum </etc/machine-id | cut -c 1-16)"
fact uid "$(id -u)"
fact system "$(. /etc/os-release && echo "$ID $VERSION_ID")"
holds systemd test -d /run/systemd/system
[ -z "$(dpkg --audit)" ] || fact unfinished-packages yes
for program in apt-get corosync-quorumtool pacemakerd crm_mon fence_ipmilan ipmitool \
    corosync-qdevice-net-certutil corosync-qnetd-tool smartctl sudo; do
  ! command -v $program >/dev/null || fact program $program
done
for disk in /sys/block/sd* /sys/block/nvme*; do
  [ ! -e "$disk/device" ] || fact smart-disk "${disk##*/}"
done
