#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Part of the setup survey: the cluster services and guests of a Proxmox VE 3 node.
for program in drbdadm iscsiadm parted; do
  ! command -v $program >/dev/null || fact program $program
done
fact own-address "$(hostname -i)"
readableIfPresent /etc/network/interfaces /etc/pve/cluster.conf /etc/pve/storage.cfg
encoded interfaces cat /etc/network/interfaces
encoded cluster-conf cat /etc/pve/cluster.conf
holds interfaces-pending test -e /etc/network/interfaces.new
sed -n 's/^InitiatorName=/initiator /p' /etc/iscsi/initiatorname.iscsi
required iscsiadm -m node | sed -n 's/^\(.*\):3260,.* iqn.2013-10.local.binome:.*/quorum-portal \1/p'
holds cman-key test -e /var/lib/pve-cluster/corosync.authkey
encoded cman required cman_tool status
required fence_tool ls | sed -n 's/^member count */fence-members /p; s/^victim count */fence-victims /p'
holds fence-join grep -E '^FENCE_JOIN="?yes' /etc/default/redhat-cluster-pve
holds rgmanager required service rgmanager status
for file in /etc/pve/nodes/*/qemu-server/*.conf /etc/pve/nodes/*/openvz/*.conf; do
  name=${file##*/}; [ ! -e "$file" ] || fact guest "${name%.conf}"
done
for file in /var/run/qemu-server/*.pid; do
  name=${file##*/}; ! { read -r pid <"$file" && [ -d "/proc/$pid" ]; } || fact running "${name%.pid}"
done
required vzlist -H -o ctid | sed 's/^ */running /'
for file in /var/lib/binome/setup/*; do
  ! read -r value <"$file" || fact "record-${file##*/}" "$value"
done
