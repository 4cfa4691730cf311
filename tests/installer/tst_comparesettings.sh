#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# usage: tst_comparesettings.sh SOURCE_FOLDER
# The release step names a setting that upstream has added, and never takes a missing source for agreement.
set -euo pipefail
compare=$1/installer/compare-settings
upstream=$(mktemp -d)
trap 'rm -rf "$upstream"' EXIT

# write FILE LINE...
write()
{
    mkdir -p "$upstream/${1%/*}"
    printf '%s\n' "${@:2}" >>"$upstream/$1"
}
plugin() { write "$1" "sub type {" "    return '$2';" "}" "sub options {" "        $3 => {}," "}"; }

# expect STATUS TEXT
expect()
{
    local status=0 output
    output=$("$compare" "$upstream" 2>&1) || status=$?
    [[ $status == "$1" && $output == *"$2"* ]] && return
    printf 'expected status %s and "%s", but got %s:\n%s\n' "$1" "$2" "$status" "$output"
    exit 1
}

write pacemaker/include/crm/common/options.h '#define PCMK_OPT_A "batch-limit"' '#define PCMK_META_A "priority"'
write pacemaker/lib/common/options.c '"pcmk_host_list"'
write pacemaker/xml/constraints-9.0.rng '<element name="rsc_order">'
write corosync/exec/votequorum.c '"quorum.two_node"'
plugin pve-ha-manager/src/PVE/HA/Rules/NodeAffinity.pm node-affinity strict
plugin pve-storage/src/PVE/Storage/NFSPlugin.pm nfs server
# shellcheck disable=SC2016 # Perl's variables
write pve-cluster/src/PVE/DataCenterConfig.pm 'my $ha_format = {' '    shutdown_policy => {},' '};' \
    'my $crs_format = {' '    ha => {},' '};' 'my $datacenter_schema = {' '        keyboard => {},' '};'
expect 2 ReplicationConfig.pm

plugin pve-guest-common/src/PVE/ReplicationConfig.pm local target
expect 0 "of which 0 have no class"

plugin pve-ha-manager/src/PVE/HA/Rules/RackAffinity.pm rack-affinity racks
expect 1 $'[ha] racks\n[ha] type=rack-affinity'
