#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Part of the setup survey: the storage, guests and replicas of a Proxmox VE node.
# Only the named keys leave the node: a guest's file can hold a password hash.
if cd /etc/pve; then
  readableIfPresent storage.cfg replication.cfg ha/resources.cfg
  encoded storages grep -HE '^([a-z]+:|\s+(pool|nodes|content|shared|disable|target|schedule|comment|remove_job)\b)' \
    storage.cfg replication.cfg
  encoded guest-files grep -HE '^((ide|sata|scsi|virtio|efidisk|tpmstate|hostpci|usb|unused|net|mp)[0-9]+:|(rootfs|memory|vmstate|delete):|\[)' \
    nodes/*/qemu-server/*.conf nodes/*/lxc/*.conf
  encoded ha-resources grep -E '^((vm|ct):|\s+state\b)' ha/resources.cfg
  for file in nodes/*/qemu-server/*.conf nodes/*/lxc/*.conf; do [ ! -e "$file" ] || fact guest "$file"; done
  grep -HE -m 1 '^(name|hostname):' nodes/*/qemu-server/*.conf nodes/*/lxc/*.conf | sed 's/^/guest-name /'
  grep -H '' binome/* | sed 's,^binome/,record ,'
  cd /
fi
for file in /var/run/qemu-server/*.pid; do
  if read -r process <"$file" && [ -d "/proc/$process" ]; then file=${file##*/}; fact running "${file%.pid}"; fi
done
for group in /sys/fs/cgroup/lxc/[0-9]*; do [ ! -d "$group" ] || fact running "${group##*/}"; done
encoded replicas sh -c 'cat /var/lib/pve-manager/pve-replication-state.json && date "+%nnow %s %z"'
