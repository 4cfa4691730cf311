#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# usage: tests/bench/quietpair.sh BIN_FOLDER     (as root; takes 16 minutes)
# Runs quietnode.sh on the Built reference cluster. Its nodes get systemd's journal, as real ones have: without it,
# the votes are polled nine times as often.
pair=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../realpair
# shellcheck source=tests/realpair/machines.sh
source "$pair/machines.sh"
if [ "${2:-}" != inside ]; then
    run_on_clusters "$1" built
    exit
fi
# shellcheck source=tests/realpair/desk.sh
source "$pair/desk.sh"
# shellcheck source=tests/realpair/clusters.sh
source "$pair/clusters.sh"

customize_machine() { install "$pair/standins/start-journal" "$world/$1/root/etc/before-services"; }

start_reference_cluster
add_bmcs_to_profile
# Pacemaker would take the load of this computer for that of the node.
on n1 crm_attribute --name load-threshold --update 10000%
like Members on n1 journalctl --identifier corosync
"$pair/../bench/quietnode.sh" "ssh -F /dev/null -i $world/key -o UserKnownHostsFile=$world/known_hosts root@${address[n1]}" \
    "$binomectl status $world/profile.json --watch"
