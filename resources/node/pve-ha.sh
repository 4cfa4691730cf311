#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Runs in /etc/pve. Prints the state and configuration of the HA manager.
#
# One process reads all files: the shell's own `read` would call into pmxcfs for each byte. Of most
# lines of datacenter.cfg only the key is printed, because a value may be a proxy password. systemd keeps
# a link "$u:UNIT" for each running unit; the one of pve-cluster shows that this release does so.
#
# Inputs: u
echo "now ${BINOME_NOW:-$(date +%s)}"
if [ -L "$u:pve-cluster.service" ]; then
 for unit in pve-ha-lrm pve-ha-crm watchdog-mux; do
  [ -L "$u:$unit.service" ] || echo "stopped $unit"
 done
fi
set -- .members
for f in ha/manager_status ha/resources.cfg ha/groups.cfg ha/rules.cfg nodes/*/lrm_status \
 datacenter.cfg binome-stopped-guests binome/paused-*; do
 [ -e "$f" ] && set -- "$@" "$f"
done
exec grep -H -o -E '^([{[:blank:]]|"cluster"|(ha|crs|fencing|vm|ct|group|[a-z]+-affinity):).*|^[a-z][a-z0-9_-]*:' -- "$@"
