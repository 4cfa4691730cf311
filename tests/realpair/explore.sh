#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# explore.sh BIN_FOLDER built|inherited: starts a reference cluster, then runs each line of standard input with the
# functions of the tests, such as `ctl status`, `act node maintenance n1`, `on n1 crm_mon -1r` or `power_off n2`.
# shellcheck source-path=SCRIPTDIR source=machines.sh
source "$(dirname "${BASH_SOURCE[0]}")/machines.sh"
if [ "${2:-}" != inside ]; then
    BINOME_CLUSTERS=${2:-} run_on_clusters "$1" built 8<&0
    exit
fi
# shellcheck source=desk.sh
source "${0%/*}/desk.sh"
# shellcheck source=clusters.sh
source "${0%/*}/clusters.sh"

start_reference_cluster
add_bmcs_to_profile
behaviour "ready"
while read -r -u 8 line; do
    : >"$world/last-output"
    eval "$line" || say "exit status $?"
    cat "$world/last-output"
done
