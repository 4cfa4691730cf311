#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Part of the setup survey: corosync and the QDevice client.
readableIfPresent /etc/corosync/corosync.conf /var/lib/pacemaker/cib/cib.xml
encoded corosync-conf cat /etc/corosync/corosync.conf
[ ! -s /etc/corosync/authkey ] || fact authkey "$(checksum </etc/corosync/authkey)"
holds stored-resources grep '<primitive' /var/lib/pacemaker/cib/cib.xml
holds unmanaged-data sh -c 'ls /sys/block/drbd* || pgrep -f "^[^ ]*(qemu-system|/kvm )"'
encoded quorum required corosync-quorumtool -s
fact running-version "$(required corosync-cmapctl -g totem.config_version | sed -n 's/.* = //p')"
encoded links required corosync-cfgtool -n
holds qdevice-certificate certutil -V -u C -n 'Cluster Cert' -d /etc/corosync/qdevice/net/nssdb
fact qdevice-ca "$(certificateSum /etc/corosync/qdevice/net/nssdb)"
