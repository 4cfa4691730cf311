#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Part of the setup survey: what a Debian node has, and its replacement would need.
#
# Inputs: peer
for program in drbdadm lvcreate virsh libvirtd qemu-system-x86_64 qemu-img; do
  ! command -v $program >/dev/null || fact program $program
done
for file in /etc/drbd.d/* /usr/local/sbin/binome-crm-handler /usr/local/sbin/binome-fence-peer /etc/binome/guests/*.xml \
    /etc/apt/apt.conf.d/99binome-cluster /etc/corosync/qdevice/net/nssdb/* /var/lib/binome-monitor/.ssh/*_keys; do
  [ ! -f "$file" ] || [ ! -s "$file" ] || fact shared-file "$(checksum <"$file") $(stat -L -c %a "$file") $file"
done
holds migration-config test -e /etc/ssh/ssh_config.d/binome.conf
if command -v lvcreate >/dev/null; then
  if lvmconfig devices/global_filter | grep -qF 'r|^/dev/drbd|'; then fact hides-drbd yes
  else encoded unfiltered-lvm-conf cat /etc/lvm/lvm.conf; fi
fi

# A path on the replicated storage moves with its resource.
describePath() {
  case $1 in /dev/* | /proc/* | /sys/* | /run/* | /var/run/*) return ;; esac
  [ -e "$1" ] || return
  case $(timeout 10 findmnt -n -o SOURCE -T "$1") in /dev/drbd*) return ;; esac
  fact resource-need "$1"
  case $1 in *.xml) ;; *) return ;; esac
  sed -n "s/.*<source bridge=[\"']\([^\"']*\).*/\1/p" "$1" | while read -r name; do
    [ ! -d "/sys/class/net/$name" ] || fact resource-need "bridge $name (MTU $(cat "/sys/class/net/$name/mtu"))"
  done
}
describeAgent() {
  attribute() { printf '%s\n' "$2" | sed -n "s/.* $1=\"\([^\"]*\)\".*/\1/p"; }
  type=$(attribute type "$1")
  case $(attribute class "$1") in
  ocf) agent=/usr/lib/ocf/resource.d/$(attribute provider "$1")/$type ;;
  lsb) agent=/etc/init.d/$type ;;
  stonith) agent=/usr/sbin/$type ;;
  systemd | service) ! systemctl cat -- "$type" >/dev/null || fact resource-need "${type%.service}.service"; return ;;
  *) return ;;
  esac
  [ ! -x "$agent" ] || fact resource-need "$agent"
}
if pidof pacemakerd >/dev/null; then
  cib=$(queryCib cibadmin --query --scope configuration)
  case $cib in *' id="binome-new-'*)
    fact needs-listed yes
    # Each node has only the password script that fences its peer.
    printf '%s\n' "$cib" | grep -vE 'value="/etc/binome/(fence|pdu)-' | sed -n 's/.*<nvpair.* value="\(\/[^"]*\)".*/\1/p' |
      sort -u | while read -r path; do describePath "$path"; done
    printf '%s\n' "$cib" | grep -E '<(primitive|template) ' | while read -r line; do describeAgent "$line"; done | sort -u
    case $cib in *"/etc/binome/pdu-$peer\""*) [ -x "/etc/binome/pdu-$peer" ] || fact resource-lack "/etc/binome/pdu-$peer" ;; esac
    ;;
  esac
fi
