#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# tst_generated.sh BIN_FOLDER: binomectl's predictions and plans on generated Pacemaker configurations.
# BINOME_SEEDS lists the configurations (default: 1 2 3 4, one for each kind of event).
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
# shellcheck source=generated.sh
source "${0%/*}/generated.sh"

behaviour "the cluster starts"
start_cluster unpack_packages
write_profile
wait_for_crm_mon 'fence-n1[^*]*Started n2.*fence-n2[^*]*Started n1.*web[^*]*Started n1'
add_generated_resources
for seed in ${BINOME_SEEDS:-1 2 3 4}; do compare_seed "$seed"; done
behaviour "finished"
