#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# tst_wholecluster.sh BIN_FOLDER: stops and starts a real Pacemaker pair whose profile has no BMC, and shuts it down
# for a power failure.
# shellcheck source-path=SCRIPTDIR source=machines.sh
source "$(dirname "${BASH_SOURCE[0]}")/machines.sh"

if [ "${2:-}" != inside ]; then
    run_in_world "$(readlink -f "$0")" "$(readlink -f "$1")" inside
    exit
fi
# shellcheck source=desk.sh
source "${0%/*}/desk.sh"
# shellcheck source=shutdown.sh
source "${0%/*}/shutdown.sh"

output_matches() { like "$1" cat "$world/last-output"; }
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
is_in_service() { wait_for_crm_mon 'Online: \[ n1 n2 \].*web[^*]*Started n1'; }
starts_of_web_on_n2() { grep -c 'Result of start operation for web on n2' "$world/n2/root/var/log/pacemaker/pacemaker.log" || true; }

behaviour "the cluster starts"
start_cluster unpack_packages
write_profile
for name in n1 n2; do
    install_shutdown "$name"
    # These machines start their services at boot.
    ln -s /bin/true "$world/$name/root/usr/local/bin/systemctl"
done
serve_shutdowns &
is_in_service
wait_for_status 'Failover +good +Ready'

behaviour "both nodes stop in order, and the resource does not move"
starts=$(starts_of_web_on_n2)
act node stop-both n1
went_down "n1 n2"
[ "$(starts_of_web_on_n2)" = "$starts" ]

behaviour "a new console knows the cluster type, waits for the power buttons, and sees the resource running"
rm "$world/last-output"
act node cold-start n2 &
console=$!
wait_for "$patience" output_matches $'no BMC.*crm_mon.*\n1\\. Wait for n2 to boot'
press_power_buttons
wait "$console"
like 'web[^*]*Started' on n2 crm_mon -1r
is_in_service

behaviour "the quorum server is the first to lose power"
power_off qs
wait_for "$patience" like 'Total votes: *2' on n2 corosync-quorumtool -s
act power-failure --deadline 300 --first n2
went_down "n2 n1"

behaviour "when the power returns, the resource starts without a console"
power_on qs
press_power_buttons
is_in_service

behaviour "when the ordered stop is blocked, the nodes are shut down directly, despite another console's lease"
on n1 crm_attribute --name maintenance-mode --update true
expiry=$(($(on n1 cut -d . -f 1 /proc/uptime) + 300))
on n1 mkdir -p /var/lock/binome
printf '%s\n' other "$expiry" 1 other@console | on n1 tee /var/lock/binome/action >/dev/null
status=0
act power-failure --deadline 300 || status=$?
[ "$status" = 1 ]
output_matches 'unmanaged resources: web.*Shut down all nodes at once.*Done and verified'
went_down "(n1 n2|n2 n1)"

behaviour "finished"
