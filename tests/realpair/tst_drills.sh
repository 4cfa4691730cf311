#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# tst_drills.sh BIN_FOLDER: runs drills on a real Pacemaker pair. A seed in $BINOME_DRILLS chooses the timeouts, the
# fence delay and the failure. The outage is measured here, by the resource's own state file.
# shellcheck source-path=SCRIPTDIR source=machines.sh
source "$(dirname "${BASH_SOURCE[0]}")/machines.sh"
if [ "${2:-}" != inside ]; then
    for seed in ${BINOME_DRILLS:-6}; do run_in_world "$(readlink -f "$0")" "$(readlink -f "$1")" inside "$seed"; done
    exit
fi
# shellcheck source=desk.sh
source "${0%/*}/desk.sh"

seed=$3
token=$((5000 + seed % 3 * 4000)) delay=$((seed * 7 % 31)) failure=power
[ $((seed % 2)) = 0 ] || failure=network

prepare_machines()
{
    local edit="s/token: 5000/token: $token/"
    [ "$failure" = power ] || edit+='; /ring1_addr/d; s/linknumber: 1/linknumber: 0/'
    unpack_packages
    install /dev/stdin "$world/image/etc/before-services" <<END
#!/bin/sh
mount -t sysfs -o ro sys /sys
sed -i '$edit' /etc/corosync/corosync.conf
END
    install -D /dev/stdin "$world/image/usr/local/bin/systemctl" <<'END'
#!/bin/sh
[ "$*" = 'reboot --force --force' ] && touch /reset
END
}

is_disconnected() { ip link show n1 | grep -q NO-CARRIER; }
has_votes() { like "Total votes: *$1" on n2 corosync-quorumtool -s; }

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
    wait_for 300 on n2 test -e /run/web
    say $((SECONDS - failed)) >"$world/outage"
    sleep 5 # simulates the firmware's boot time
    finish_boot n1
}

behaviour "seed $seed: $failure loss, token $token ms, fence delay $delay s"
start_cluster prepare_machines
write_profile
wait_for_crm_mon 'web.*Started n1'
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
like 'Online: \[ n1 n2 \]' on n2 crm_mon -1

if [ $((seed % 6)) = 0 ]; then
    behaviour "the quorum server is lost, and returns"
    wait_for_status 'Failover +good'
    poll_interval=1 wait_for 300 has_votes 2 &
    act node test-quorum-loss
    wait $!
    grep -q 'no guest was down' "$world/last-output"
    has_votes 3
fi
behaviour "passed"
