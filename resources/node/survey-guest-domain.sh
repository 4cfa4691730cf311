#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Part of the setup survey: the libvirt domain and Pacemaker resource of a guest on Debian.
#
# Inputs: bridge image domainFile guest self
holds kvm test -c /dev/kvm
holds container systemd-detect-virt --container
fact cpu "$(sed -n '/^model name/{s/.*: //p;q}' /proc/cpuinfo)"
fact memory-kib "$(sed -n 's/^MemTotal: *\([0-9]*\).*/\1/p' /proc/meminfo)"
holds bridge test -d "/sys/class/net/$bridge/bridge"
[ ! -f "$image" ] || fact image-size "$(stat -L -c %s "$image")"
[ ! -s "$domainFile" ] || fact domain-file "$(checksum <"$domainFile")"
holds domain-defined test -e "/etc/libvirt/qemu/$guest.xml"
for file in /run/libvirt/qemu/*.pid; do
  file=${file##*/}; case $file in '*.pid'|driver.pid) ;; *) fact running-domain "${file%.pid}";; esac
done
[ ! -e "/run/libvirt/qemu/$guest.pid" ] ||
  fact guest-capacity "$(LC_ALL=C timeout 45 virsh --connect qemu:///system domblkinfo "$guest" vda | sed -n 's/^Capacity: *//p')"
if pidof pacemakerd >/dev/null; then
  queryCib cibadmin --query --xpath "//primitive[@id='$guest']" | sed -En \
    's/.*name="(config|allow-migrate)" value="([^"]*)".*/guest-\1 \2/p'
  queryCib cibadmin --query --node-path --xpath "//primitive[.//nvpair[contains(@value, 'binome-peer')]]
    [.//nvpair[@name='allow-migrate' and @value='true']]" | sed 's/^/migrating-guest /'
  queryCib cibadmin --query --xpath "//nodes/node[@uname='$self']" | sed -En \
    's/.*name="binome-(migration-test|drill)" value="([^"]*)".*/\1 \2/p'
fi
[ ! -e /etc/ssh/ssh_config.d/binome.conf ] || holds migration-login timeout 45 ssh -n binome-peer true
