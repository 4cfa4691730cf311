#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Prints what a replacement of this node would need, and what must match its peer; see
# core/parse/nodeconfiguration.h. Only the sources below are read. Comments are dropped, and a line
# that may hold a secret is masked.
#
# Inputs: root
exec 2>/dev/null

# item KIND NAME: its text comes from the standard input.
item() {
  echo "$1 $2"
  head -c 32768 | awk '/<!--/ { inComment = 1 } inComment { inComment = !/-->/; next } /^[ \t]*(#|$)/ { next }
    tolower($0) ~ /passw|passphrase|pass *=|secret|token|psk|(private|wireless|api).?key|credential|community|ipmitool|:\/\/[^\/ ]*@/ { $0 = "***" }
    { sub(/[ \t\r]+$/, ""); print "\t" $0 }'
}

# shellcheck disable=SC2016 # a format of dpkg-query
dpkg-query -W -f '${Status} ${Package} ${Version}\n' corosync corosync-qdevice pacemaker resource-agents \
  resource-agents-base fence-agents drbd-utils drbd8-utils libvirt-daemon qemu-system-x86 pve-manager pve-cluster \
  pve-ha-manager pve-qemu-kvm qemu-server pve-container zfsutils-linux redhat-cluster-pve |
  awk '$3 == "installed" { print "package " $4 "\n\t" $5 }'

for bridge in "$root"/sys/class/net/*/bridge; do
  bridge=${bridge%/*}
  # Containers and firewalls create these as needed.
  case ${bridge##*/} in fwbr* | docker* | br-* | virbr* | lxcbr* | vmbr*v*) continue ;; esac
  ! read -r mtu <"$bridge/mtu" || printf 'bridge %s\n\tmtu %s\n' "${bridge##*/}" "$mtu"
done

# A definition elsewhere may be on a replicated disk, which only one node has mounted. Only root can
# tell that one is missing.
if command -v cibadmin >/dev/null; then
  cibadmin --query --scope resources | sed -n 's|.*name="config" value="\(/etc/[^" ]*\.xml\)".*|\1|p' | sort -u |
    while read -r path; do
      if [ -r "$root$path" ]; then
        item guest "$path" <"$root$path"
      elif [ "$(id -u)" = 0 ]; then
        echo "guest $path"
      fi
    done
fi

cd "$root/etc" || exit
for path in hostname hosts fstab modules network/interfaces network/interfaces.d/* drbd.conf drbd.d/*.conf drbd.d/*.res \
  default/grub kernel/cmdline modprobe.d/*.conf apt/sources.list apt/sources.list.d/*.list apt/sources.list.d/*.sources \
  chrony/chrony.conf iscsi/initiatorname.iscsi default/redhat-cluster-pve; do
  [ ! -f "$path" ] || [ ! -r "$path" ] || item file "/etc/$path" <"$path"
done
for device in "$root"/sys/class/net/*/device; do
  device=${device%/*}
  ! read -r address <"$device/address" || echo "${device##*/} $address"
done | item file "(interfaces)"
# The lsblk of Debian 7 has no SERIAL column.
{ timeout 5 lsblk -e 147,230 -io NAME,SIZE,LOG-SEC,SERIAL,FSTYPE ||
  timeout 5 lsblk -e 147,230 -io NAME,SIZE,LOG-SEC,FSTYPE; } | item file "(disks)"
echo end
