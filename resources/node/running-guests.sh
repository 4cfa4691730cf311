#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Prints the id of each running guest, without starting a process. $R is /proc, $D the folder of
# QEMU's pid files and $G /sys/fs/cgroup.
#
# A VM runs if its pid file names a live process. The pid of a dead QEMU may have been reused, so the
# process must also have QEMU's name, if the kernel reports one. An LXC container has a control group
# while it runs. OpenVZ containers are in the kernel's list, which Proxmox VE 3 also uses
# (PVE/OpenVZ.pm, check_running). An unreadable file is an error, never "no guest".
#
# shellcheck disable=SC2015 # the last part runs if either test fails
# Inputs: R D G
lost() { echo "cannot read $1" >&2; exit 1; }
[ -d "$R" ] || lost "$R"
if [ -d "$D" ]; then [ -r "$D" ] && [ -x "$D" ] || lost "$D"; fi
for f in "$D"/*.pid; do
 p=; c=; i=${f##*/}; i=${i%.pid}
 case $i in ''|*[!0-9]*) continue;; esac
 if [ -e "$f" ] && ! [ -r "$f" ]; then lost "$f"; fi
 { read -r p <"$f"; } 2>/dev/null
 case $p in ''|*[!0-9]*) continue;; esac
 [ -d "$R/$p" ] || continue
 { read -r c <"$R/$p/comm"; } 2>/dev/null
 case $c in ''|*kvm*|*qemu*) echo "$i";; esac
done
for d in "$G"/lxc/[0-9]* "$G"/systemd/lxc/[0-9]*; do
 if [ -d "$d" ]; then echo "${d##*/}"; fi
done
v=$R/vz/vestat
if [ -e "$v" ]; then
 [ -r "$v" ] || lost "$v"
 while read -r i c; do
  case $i in ''|*[!0-9]*) ;; *) echo "$i";; esac
 done <"$v"
fi
:
