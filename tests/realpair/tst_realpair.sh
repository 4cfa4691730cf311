#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# tst_realpair.sh BIN_FOLDER: compares binomectl's status, predictions and actions with a real cluster's own tools. With
# BINOME_REALPAIR=all, each machine and cable fails once, which takes several more minutes.
# shellcheck source-path=SCRIPTDIR source=machines.sh
source "$(dirname "${BASH_SOURCE[0]}")/machines.sh"

if [ "${2:-}" != inside ]; then
    in_a_world "$(readlink -f "$0")" "$(readlink -f "$1")" inside
    exit
fi
# shellcheck source=desk.sh
source "${0%/*}/desk.sh"
# shellcheck source=predicted.sh
source "${0%/*}/predicted.sh"
# shellcheck source=logins.sh
source "${0%/*}/logins.sh"
corosync_says() { wait_for "$patience" like "$1" on n2 corosync-quorumtool -s; }

behaviour "the cluster starts"
start_cluster unpack_packages
write_profile
pacemaker_says 'fence-n1[^*]*Started n2.*fence-n2[^*]*Started n1.*web[^*]*Started n1'

empty_and_use()
{
    act node maintenance n1
    pacemaker_says 'Node n1: standby.*web[^*]*Started n2'
    act node end-maintenance n1
    pacemaker_says 'Online: \[ n1 n2 \].*web[^*]*Started n1'
}
behaviour "a node is evacuated and returned to service"
empty_and_use

behaviour "the status lists every machine, and failover is ready"
member=$'good [^\n]*quorate, 3 of 3 votes +connected'
whole="Service +good +1 of 1 .*Failover +good +Ready.*n1 +$member.*n2 +$member.*qs +good +connected"
corosync_says 'Total votes: *3'
binomectl_says "$whole"

behaviour "a login with sudo works under tcsh, fish and zsh"
prepare_logins
use_login binome sudo
binomectl_says "$whole"
empty_and_use

behaviour "the read-only login sees the whole cluster, and can change nothing"
check_monitoring_login

if [ "${BINOME_REALPAIR:-}" = all ]; then
    behaviour "the probe readers run while the console is connected, and exit when it is lost"
    check_lost_console
fi

behaviour "a node loses power, with the predicted result"
hold node-power n1 power_off n1
boots n1
binomectl_says "$whole"

behaviour "failover is not ready without the quorum server"
power_off qs
corosync_says 'Total votes: *2'
binomectl_says 'Failover +warning +No failover if n1 fails: web would stay down.*qs +unknown'
if [ "${BINOME_REALPAIR:-}" = all ]; then
    hold node-power n1 power_off n1
    power_on qs # restores quorum, so fencing can proceed
    boots n1
    binomectl_says "$whole"
    power_off qs
    corosync_says 'Total votes: *2'
    hold node-power n2 power_off n2
    power_on qs
    boots n2
    pacemaker_says 'Online: \[ n1 n2 \].*web[^*]*Started n1'
    binomectl_says "$whole"
else
    power_on qs
fi
corosync_says 'Total votes: *3'
binomectl_says "$whole"

behaviour "a node is fenced, is reported as powered off, and rejoins"
act fence n1
pacemaker_says 'OFFLINE: \[ n1 \].*web[^*]*Started n2'
binomectl_says 'Service +good +1 of 1 .*Failover +warning +No failover if n2 fails.*n1 +unknown .*cannot be reached'
boots n1
pacemaker_says 'Online: \[ n1 n2 \].*web[^*]*Started n1'
binomectl_says "$whole"

if [ "${BINOME_REALPAIR:-}" = all ]; then
    behaviour "every other failure has the predicted result"
    hold node-power n2 power_off n2
    boots n2
    pacemaker_says 'Online: \[ n1 n2 \].*web[^*]*Started n1'
    binomectl_says "$whole"
    for cable in n1 n2; do
        hold node-network "$cable" unplug "$cable"
        plug "$cable" switch
        binomectl_says "$whole"
    done
    hold quorum-disk "" unplug qs
    plug qs switch
    binomectl_says "$whole"

    behaviour "with the direct link down, a LAN failure partitions the cluster"
    for cable in n1 n2; do
        unplug "$cable-cross"
        binomectl_says 'Service +good.*Failover +warning +Cluster link 1 is down'
        hold node-network "$cable" unplug "$cable"
        boots "$cable"
        pacemaker_says 'Online: \[ n1 n2 \].*web[^*]*Started n1'
        binomectl_says "$whole"
    done
fi
behaviour "finished"
