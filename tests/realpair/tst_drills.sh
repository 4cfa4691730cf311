#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# tst_drills.sh BIN_FOLDER: runs drills on a reference cluster. A seed in $BINOME_DRILLS chooses the timeouts, the
# fence delay, the links and the failure. The outage is measured here, until the last start has completed.
# shellcheck source-path=SCRIPTDIR source=machines.sh
source "$(dirname "${BASH_SOURCE[0]}")/machines.sh"
if [ "${2:-}" != inside ]; then
    for seed in ${BINOME_DRILLS:-6}; do run_on_clusters "$1" built "$seed"; done
    exit
fi
# shellcheck source=desk.sh
source "${0%/*}/desk.sh"
# shellcheck source=clusters.sh
source "${0%/*}/clusters.sh"

seed=$4
token=$((5000 + seed % 3 * 4000)) delay=$((seed * 7 % 31)) failure=power
[ $((seed % 2)) = 0 ] || failure=network

customize_machine()
{
    local edit="s/token: 5000/token: $token/"
    [ $((seed % 4)) != 3 ] || edit+='; /ring1_addr/d; s/linknumber: 1/linknumber: 0/'
    install /dev/stdin "$world/$1/root/etc/before-services" <<END
#!/bin/sh
mount -t sysfs -o ro sys /sys
sed -i '$edit' /etc/corosync/corosync.conf
END
}

is_disconnected() { ip link show n1 | grep -q NO-CARRIER; }

# A reset node stays in its firmware until it has been fenced, as a real one would.
play_hardware()
{
    local failed
    if [ "$failure" = power ]; then
        wait_for 300 test -e "$world/n1/root/reset"
        touch "$world/n1/in-firmware"
        unplug n1 # otherwise its dying processes would close their connections, which qnetd notices at once
        power_off n1
        power_on n1
    else
        wait_for 300 is_disconnected
    fi
    failed=$SECONDS
    wait_for 300 runs "$last" n2
    say $((SECONDS - failed)) >"$world/outage"
    sleep 5 # simulates the firmware's boot time
    finish_boot n1
}

behaviour "seed $seed: $failure loss, token $token ms, fence delay $delay s"
start_reference_cluster
on n1 crm_resource --resource fence-n1 --set-parameter pcmk_delay_base --parameter-value "$delay" >/dev/null
wait_for_status 'Failover +good'

play_hardware &
act node "test-$failure-loss" n1 --confirm n1
wait $!
[[ $(tr -s '\n ' ' ' <"$world/last-output") =~ down\ for\ ([0-9]+)\ s\ \(predicted:\ ([0-9]+)\ s\ to\ ([0-9]+)\ s ]]
reported=${BASH_REMATCH[1]} least=${BASH_REMATCH[2]} most=${BASH_REMATCH[3]} outage=$(cat "$world/outage")
behaviour "outage $outage s, reported $reported s, predicted $least to $most s"
((outage >= least - 1 && outage <= most && reported >= outage - 2))
((most <= 2 * least || most - least <= 15))
[ "$(sort -u "$world/fenced")" = n1 ]
is_back

if [ $((seed % 6)) = 0 ]; then
    behaviour "the quorum server is lost, and returns"
    wait_for_status 'Failover +good'
    poll_interval=1 wait_for 300 has_votes n2 2 &
    routine node test-quorum-loss
    wait $!
    grep -q 'no guest was down' "$world/last-output"
    has_votes n2 3
fi
data_is_intact
behaviour "passed"
