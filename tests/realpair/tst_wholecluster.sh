#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# tst_wholecluster.sh BIN_FOLDER: stops and starts a reference cluster whose profile has no BMC, and shuts it down
# for a power failure.
# shellcheck source-path=SCRIPTDIR source=machines.sh
source "$(dirname "${BASH_SOURCE[0]}")/machines.sh"

if [ "${2:-}" != inside ]; then
    run_on_clusters "$1" inherited
    exit
fi
# shellcheck source=desk.sh
source "${0%/*}/desk.sh"
# shellcheck source=clusters.sh
source "${0%/*}/clusters.sh"

# Succeeds once, for the nodes that have shut down since the last call.
went_down()
{
    wait_for "$patience" is_off n1
    wait_for "$patience" is_off n2
    wait_for 10 like "^$1\$" xargs -a "$world/shutdowns"
    : >"$world/shutdowns"
    [ ! -s "$world/fenced" ]
}
press_power_buttons() { power_on n2 && power_on n1; }

start_reference_cluster
wait_for_status 'Failover +good +Ready'

behaviour "both nodes stop in order, and no resource moves"
starts=$(count_events 'n[12] (starting|migrated) .*')
act node stop-both n1
went_down "n1 n2"
[ "$(count_events 'n[12] (starting|migrated) .*')" = "$starts" ]

behaviour "a new console knows the cluster type, waits for the power buttons, and sees the resources running"
rm "$world/last-output"
act node cold-start n2 &
console=$!
wait_for "$patience" output_matches $'no BMC.*crm_mon.*\n1\\. Wait for n2 to boot'
press_power_buttons
wait "$console"
both_are_in_service
all_run
wait_until_whole

behaviour "the quorum server is the first to lose power"
power_off qs
wait_for "$patience" like 'Total votes: *2' on n2 corosync-quorumtool -s
act power-failure --deadline 300 --first n2
went_down "n2 n1"

behaviour "when the power returns, the resources and the QDevice start without a console"
power_on qs
press_power_buttons
wait_until_whole

behaviour "when the ordered stop is blocked, the nodes are shut down directly, despite another console's lease"
on n1 crm_attribute --name maintenance-mode --update true
expiry=$(($(on n1 cut -d . -f 1 /proc/uptime) + 300))
on n1 mkdir -p /var/lock/binome
printf '%s\n' other "$expiry" 1 other@console | on n1 tee /var/lock/binome/action >/dev/null
status=0
act power-failure --deadline 300 || status=$?
[ "$status" = 1 ]
output_matches "unmanaged resources: [^.]*$subject.*Shut down all nodes at once.*Done and verified"
went_down "(n1 n2|n2 n1)"
data_is_intact

behaviour "finished"
