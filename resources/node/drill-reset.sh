#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Resets the node for a drill, one second after this script has returned. In a container, which sees
# no kernel threads, the kernel's trigger would reset the host. On a training node, it would reset
# the workstation.
reset='systemctl reboot --force --force'
if [ -z "$BINOME_ROOT" ] && [ -w /proc/sysrq-trigger ] && grep -qsx kthreadd /proc/2/comm; then
  reset='echo b >/proc/sysrq-trigger'
elif ! command -v systemctl >/dev/null; then
  echo "neither /proc/sysrq-trigger nor systemctl can reset this node" >&2
  exit 1
fi
setsid sh -c "sleep 1; $reset" </dev/null >/dev/null 2>&1 &
