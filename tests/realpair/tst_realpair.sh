#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# tst_realpair.sh BIN_FOLDER: compares binomectl's status and predictions with a real cluster's own tools. With
# BINOME_REALPAIR=all, each machine and cable fails once, which takes several more minutes.
# shellcheck source-path=SCRIPTDIR source=machines.sh
source "$(dirname "${BASH_SOURCE[0]}")/machines.sh"

if [ "${2:-}" != inside ]; then
    run_in_world "$(readlink -f "$0")" "$(readlink -f "$1")" inside
    exit
fi
# shellcheck source=desk.sh
source "${0%/*}/desk.sh"
# shellcheck source=predicted.sh
source "${0%/*}/predicted.sh"
# shellcheck source=logins.sh
source "${0%/*}/logins.sh"
wait_for_quorumtool() { wait_for "$patience" like "$1" on n2 corosync-quorumtool -s; }

behaviour "the cluster starts"
start_cluster unpack_packages
write_profile
wait_for_crm_mon 'fence-n1[^*]*Started n2.*fence-n2[^*]*Started n1.*web[^*]*Started n1'

behaviour "the status lists every machine, and failover is ready"
member=$'good [^\n]*quorate, 3 of 3 votes +connected'
healthy_status="Service +good +1 of 1 .*Failover +good +Ready.*n1 +$member.*n2 +$member.*qs +good +connected"
wait_for_quorumtool 'Total votes: *3'
wait_for_status "$healthy_status"

behaviour "a login with sudo works under tcsh, fish and zsh"
prepare_logins
use_login binome sudo
wait_for_status "$healthy_status"
act ha freeze web
wait_for_crm_mon 'web[^*]*unmanaged'
on n1 crm_resource --resource web --meta --delete-parameter is-managed >/dev/null

behaviour "the read-only login sees the whole cluster, and can change nothing"
check_monitoring_login

if [ "${BINOME_REALPAIR:-}" = all ]; then
    behaviour "the probe readers run while the console is connected, and exit when it is lost"
    check_lost_console
fi

behaviour "a node loses power, with the predicted result"
check_prediction node-power n1 power_off n1
wait_for_status 'Service +good +1 of 1 .*Failover +warning +No failover if n2 fails.*n1 +unknown .*cannot be reached'
finish_boot n1
wait_for_status "$healthy_status"

behaviour "failover is not ready without the quorum server"
power_off qs
wait_for_quorumtool 'Total votes: *2'
wait_for_status 'Failover +warning +No failover if either node fails: web would stay down.*qs +unknown'
if [ "${BINOME_REALPAIR:-}" = all ]; then
    check_prediction node-power n1 power_off n1
    power_on qs # restores quorum, so fencing can proceed
    finish_boot n1
    wait_for_status "$healthy_status"
    power_off qs
    wait_for_quorumtool 'Total votes: *2'
    check_prediction node-power n2 power_off n2
    power_on qs
    finish_boot n2
    wait_for_crm_mon 'Online: \[ n1 n2 \].*web[^*]*Started n1'
    wait_for_status "$healthy_status"
else
    power_on qs
fi
wait_for_quorumtool 'Total votes: *3'
wait_for_status "$healthy_status"

if [ "${BINOME_REALPAIR:-}" = all ]; then
    behaviour "every other failure has the predicted result"
    check_prediction node-power n2 power_off n2
    finish_boot n2
    wait_for_crm_mon 'Online: \[ n1 n2 \].*web[^*]*Started n1'
    wait_for_status "$healthy_status"
    for cable in n1 n2; do
        check_prediction node-network "$cable" unplug "$cable"
        plug "$cable" switch
        wait_for_status "$healthy_status"
    done
    check_prediction quorum-disk "" unplug qs
    plug qs switch
    wait_for_status "$healthy_status"

    behaviour "with the direct link down, a LAN failure partitions the cluster"
    for cable in n1 n2; do
        unplug "$cable-cross"
        wait_for_status 'Service +good.*Failover +warning +Cluster link 1 is down'
        check_prediction node-network "$cable" unplug "$cable"
        finish_boot "$cable"
        wait_for_crm_mon 'Online: \[ n1 n2 \].*web[^*]*Started n1'
        wait_for_status "$healthy_status"
    done
fi
behaviour "finished"
