#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Runs the survey scripts of the setup and the update against the real kernel and the real apt.
# shellcheck source-path=SCRIPTDIR source=machines.sh
source "$(dirname "${BASH_SOURCE[0]}")/machines.sh"

if [ "${1:-}" != inside ]; then
    command -v busybox >/dev/null || skip "busybox is not installed"
    run_in_world "$(readlink -f "$0")" inside
    exit
fi
trap 'say "FAIL!  : line $LINENO: $BASH_COMMAND"' ERR
scripts=${0%/*}/../../resources/node
mount -t tmpfs world "$world"
mount -t tmpfs private /run

network_survey()
{
    peerAddress=${address[n2]} sh -c "ping() { busybox ping \"\$@\"; }; $(cat "$scripts"/survey-{queries,common,network}.sh)"
}

say "a peer that drops ping is reachable until it is disconnected"
ip netns add peer
ip link add lan up type veth peer name lan netns peer
ip address add "${address[n1]}/24" dev lan
ip -n peer address add "${address[n2]}/24" dev lan
ip -n peer link set lan up
ip netns exec peer sh -c 'echo 1 >/proc/sys/net/ipv4/icmp_echo_ignore_all'
[[ $(network_survey) == *"cluster-ping yes"* ]]
ip neigh change "${address[n2]}" dev lan nud stale
[[ $(network_survey) == *"cluster-ping yes"* ]]
ip -n peer address flush dev lan
ip neigh change "${address[n2]}" dev lan nud stale
[[ $(network_survey) != *"cluster-ping yes"* ]]

package_survey() { R=$world state=$world sh -c "upgrading() { false; }; $(<"$scripts/update-packages.sh")"; }

say "a source counts only once it has offered pve-manager, and its list keeps its date"
list=$world/repository/dists/stable/pve-enterprise/binary-$(dpkg --print-architecture)/Packages
mkdir -p "$world"/{etc/{pve,apt/{apt.conf.d,preferences.d}},var/{lib/{apt/lists/partial,dpkg},cache/apt}} "${list%/*}"
export APT_CONFIG=$world/apt.conf
say "Dir \"$world\"; APT::Sandbox::User root;" >"$APT_CONFIG"
say "deb [trusted=yes] copy:$world/repository stable pve-enterprise" >"$world/etc/apt/sources.list"
package=$'Package: pve-manager\nVersion: 9.2\nArchitecture: all'
printf '%s\n' "$package" 'Status: install ok installed' >"$world/var/lib/dpkg/status"
if apt-get -qq update 2>/dev/null; then false; fi
[[ $(package_survey) == *no-proxmox-source* ]]
[[ $(package_survey) == *"lists-age 999999999"* ]]
printf '%s\n' "$package" 'Filename: pve-manager.deb' 'Size: 1' >"$list"
touch -d '-17000000 seconds' "$list"
apt-get -qq update
[[ $(package_survey) != *no-proxmox-source* ]]
[[ $(package_survey) != *"lists-age 999999999"* ]]
[[ $(package_survey) == *"proxmox-age 1700"* ]]

say "the list of a source that failed or needs a lapsed subscription does not count"
source_url=$(apt-cache madison pve-manager | awk '/ Packages$/ { print $5 }')
say "E: Failed to fetch $source_url/dists/stable/InRelease  401  Unauthorized" >"$world/refresh-errors"
[[ $(package_survey) == *no-proxmox-source* ]]
: >"$world/refresh-errors"
mkdir -p "$world/subscription"
printf '%s\n' '#!/bin/sh' 'printenv REPLY_LINE' >"$world/subscription/pvesubscription"
chmod +x "$world/subscription/pvesubscription"
[[ $(PATH=$world/subscription:$PATH REPLY_LINE='status: active' package_survey) != *no-proxmox-source* ]]
[[ $(PATH=$world/subscription:$PATH REPLY_LINE='status: expired' package_survey) == *no-proxmox-source* ]]
