#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Prints the settings of a node that do harm only at a reboot, an upgrade or a failure; see
# core/parse/hostreport.h. It changes nothing, and needs no privileges beyond those of binome-query.
# The caller sets $root, the prefix of every path, and defines diskUsers.
# shellcheck disable=SC2154
exec 2>/dev/null

hasTimestampsInCib() {
  case $(pacemakerd --version) in
  'Pacemaker 1.'* | 'Pacemaker 2.0.'* | 'Pacemaker 2.1.'[0-6][!0-9]*) return 1 ;;
  'Pacemaker '*) return 0 ;;
  *) return 1 ;;
  esac
}

hasDualPrimaryGuest() {
  cibadmin --query --scope resources |
    awk '/name="promoted-max" value="2"/ { dual = 1 } /"\/etc\/binome\/guests\// { guest = 1 } END { exit !(dual && guest) }'
}

fenceHandlers() {
  # Without a module, drbdadm may expect the syntax of another DRBD version.
  configuration=$(drbdadm dump ||
    sed 's/#.*//' "$root/etc/drbd.conf" "$root"/etc/drbd.d/*.conf "$root"/etc/drbd.d/*.res | tr '\t{;' ' \n')
  case $configuration in *fencing*' resource-'*) ;; *) return ;; esac
  printf '%s\n' "$configuration" | sed -n 's/^ *fence-peer  *"*\([^ ";]*\).*/\1/p' | sort -u | while read -r handler; do
    case $handler in
    */binome-crm-handler)
      if [ ! -x "$root$handler" ]; then
        echo "missing-handler $handler"
      elif ! grep -q net-hickup "$root$handler" && hasDualPrimaryGuest; then
        echo "outdated-handler $handler"
      fi
      ;;
    */crm-fence-peer.sh | */crm-fence-peer.9.sh)
      # A corrected handler tests whether in_ccm is a number.
      hasTimestampsInCib && grep -q in_ccm "$root$handler" &&
        ! grep -qE 'in_ccm.*(0-9|:digit:| -gt | -eq )' "$root$handler" && echo "outdated-handler $handler"
      ;;
    esac
  done
}

libvirtGuests() {
  [ -e "$root/usr/lib/libvirt/libvirt-guests.sh" ] || return
  systemctl --quiet is-active libvirt-guests || systemctl --quiet is-enabled libvirt-guests || return
  cibadmin --query --scope resources | grep -q 'type="VirtualDomain"' && echo "libvirt-guests yes"
}

# ifupdown runs the stanzas of an interface in order, and gives up if the first finds no device.
# ifupdown2 merges them, and prints no colons.
shadowedInterface() {
  read -r _ name <"$root/etc/network/interfaces.d/binome-replication" || return
  ifquery "$name" | awk -v name="$name" 'NR == 1 && $1 != "address:" { exit }
    /^(bridge.ports|bond.[a-z]+|slaves|ovs.type):|^pre-up:.* (link add|addbr) / || (/^vlan.raw.device:/ && name !~ /\./) {
      print "shadowed-interface", name; exit
    }'
}

leasedAddresses() {
  leased=$(ip -o -4 address show dynamic) || echo "failed ip"
  for word in $leased; do
    case $word in [0-9]*.*/*) ;; *) continue ;; esac
    { sed 's/#.*//' "$root/etc/corosync/corosync.conf"; corosync-cfgtool -s; drbdadm dump; } |
      grep -qwF "${word%/*}" && echo "leased-address ${word%/*}"
  done
}

aptValues() { printf '%s\n' "$aptSettings" | sed -En "s/^($1)(::)? \"(.+)\";\$/\\3/Ip"; }
# The entries of both lists are regular expressions for the start of a name.
isListed() { aptValues "Unattended-Upgrade::Package-$1" | awk -v name="$2" 'name ~ "^(" $0 ")" { found = 1 } END { exit !found }'; }
mayUpgrade() {
  ! isListed Blacklist "$1" && { [ -z "$(aptValues Unattended-Upgrade::Package-Whitelist)" ] || isListed Whitelist "$1"; }
}
unattendedUpgrades() {
  [ -x "$root/usr/bin/unattended-upgrade" ] && systemctl --quiet is-enabled apt-daily-upgrade.timer || return
  aptSettings=$(apt-config dump) || echo "failed apt-config"
  case $(aptValues APT::Periodic::Unattended-Upgrade)/$(aptValues APT::Periodic::Enable) in /* | 0/* | */0) return ;; esac
  case $(aptValues Unattended-Upgrade::Automatic-Reboot) in [Tt]rue | yes | on | 1) echo "unattended linux-image" ;; esac
  # Proxmox VE has its own cluster packages, which the default origins do not include.
  [ ! -d "$root/etc/pve" ] ||
    aptValues 'Unattended-Upgrade::Origins-Pattern|Unattended-Upgrade::Allowed-Origins' | grep -qiE 'proxmox|^(\w+=)?\*' || return
  dpkg --get-selections corosync pacemaker pve-cluster pve-ha-manager | while read -r package selection; do
    [ "$selection" = install ] && mayUpgrade "$package" && echo "unattended $package"
  done
}

# Adds a device, and every device that it is built on, to $disks.
addDisks() {
  [ -e "$root/sys/class/block/$1" ] || return
  disks="$disks $1"
  for below in "$root/sys/class/block/$1"/slaves/*; do addDisks "${below##*/}"; done
  for partition in "$root"/sys/block/*/"$1"; do
    [ ! -e "$partition" ] || { partition=${partition%/*} && disks="$disks ${partition##*/}"; }
  done
}

backingDisk() {
  minor=${1##*/drbd} device=$1
  set -- "$device"/slaves/*
  for backing; do addDisks "${backing##*/}"; done
  if [ $# = 1 ] && [ -e "$1" ]; then
    device=$1
  else
    # Old modules do not name the backing device, but take over its sector size while it is attached.
    grep -q "^ *$minor: .* ds:UpToDate/" "$root/proc/drbd" || return
  fi
  { read -r size <"$device/queue/logical_block_size" || read -r size <"$device/../queue/logical_block_size"; } &&
    echo "backing $minor $size /dev/${device##*/}"
}

replicatedDisks() {
  disks=
  for drbd in "$root"/sys/block/drbd*; do [ ! -e "$drbd" ] || backingDisk "$drbd"; done
  # On a suspended pool, zpool can block in a way that no signal ends.
  if [ -e "$root/sys/module/zfs" ] && ! grep -qs SUSPENDED "$root"/proc/spl/kstat/zfs/*/state; then
    # Before 0.6.5, zpool refuses -P and -L with status 2, which no administrator can repair.
    members=$(timeout 5 zpool list -vHPL) || [ $? = 2 ] || echo "failed zpool"
    for word in $members; do
      case $word in /dev/*) addDisks "${word##*/}" ;; esac
    done
  fi
  [ -n "$disks" ] || return
  set --
  for disk in $disks; do set -- "$@" "$root/dev/$disk"; done
  { diskUsers "$root/proc" "$@" || echo "failed perl"; } |
    sed -En '/^failed /p; / (drbdmeta|mdadm|zpool|(lv|vg|pv)[a-z]+)\[/d; s|^writes .*(/dev/[^ ]+ )|open-disk \1|p'
}

if command -v pacemakerd >/dev/null; then
  fenceHandlers
  libvirtGuests
fi
shadowedInterface
leasedAddresses
unattendedUpgrades
replicatedDisks
# machine-id(5) asks that the ID itself stay on the machine.
[ ! -s "$root/etc/machine-id" ] || echo "machine-id $(sha256sum <"$root/etc/machine-id" | cut -c 1-16)"
echo "checked yes"
