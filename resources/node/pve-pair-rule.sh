#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Usage: pve-pair-rule.sh NAME SERVICE NODES
# Restricts an HA service to NODES, through the rule or group NAME.
name=$1 service=$2 nodes=$3
ha=$BINOME_ROOT/etc/pve/ha

# A rule accepts only HA resources. The manager does not place one that is ignored.
grep -qsxF "${service%%:*}: ${service#*:}" "$ha/resources.cfg" ||
  ha-manager add "$service" --state ignored || exit

# Rules exist from release 9, and are refused until all groups have been migrated.
if grep -qs '^group:' "$ha/groups.cfg" || ! ha-manager rules config >/dev/null 2>&1; then
  grep -qsxF "group: $name" "$ha/groups.cfg" ||
    ha-manager groupadd "$name" --nodes "$nodes" --restricted 1 || exit
  exec ha-manager set "$service" --group "$name"
fi

listed=$(sed -n "/^node-affinity: $name\$/,/^\$/ s/^[[:blank:]]*resources //p" "$ha/rules.cfg" 2>/dev/null)
[ -z "$listed" ] || exec ha-manager rules set node-affinity "$name" --resources "$listed,$service"
exec ha-manager rules add node-affinity "$name" --resources "$service" --nodes "$nodes" --strict 1
