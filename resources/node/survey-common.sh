#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The start of the setup survey on every machine. Defines the functions that the other parts use.
# shellcheck disable=SC1091 # /etc/os-release is the node's
fact() { printf '%s %s\n' "$1" "$2"; }
encoded() { name=$1; shift; fact "$name" "$("$@" 2>/dev/null | base64 | tr -d '\n')"; }
holds() { name=$1; shift; if "$@" >/dev/null 2>&1; then fact "$name" yes; fi; }
checksum() { sha256sum | cut -d ' ' -f 1; }
certificateSum() { certutil -L -n 'QNet CA' -r -d "$1" 2>/dev/null | checksum; }
# abandon REASON COMMAND: the survey ends without a result.
abandon() { fact "$1" "$2" >&9; kill $$; }
# Runs a query whose silence would read as "not set up". It may fail, but must not time out.
required() {
  timeout 60 "$@"
  set -- $? "$1"
  [ "$1" != 124 ] || abandon timed-out "$2"
  return "$1"
}
# The same, for a query that also succeeds when there is nothing to report.
succeeding() { required "$@" || abandon failed "$1 $2"; }
# The same, for a query of the CIB, which returns 105 for no match. It fails while Pacemaker starts, so core decides.
queryCib() {
  required "$@"
  case $? in 0 | 105) ;; *) fact cib-failed "$1" >&9;; esac
}
# Without a DRBD device, a failure only means that DRBD is not set up.
drbdResources() {
  required drbdadm sh-resources || ! ls /sys/block/drbd* >/dev/null || abandon failed 'drbdadm sh-resources'
}
readableIfPresent() { for path; do [ ! -e "$path" ] || cat "$path" >/dev/null || abandon failed "cat $path"; done; }
exec 2>/dev/null 9>&1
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
