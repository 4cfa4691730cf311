#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Builds the machine images of the real-cluster tests, so that CI can do it while it compiles.
# A test that finds no image builds it itself.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"

sites/withpacemaker.sh true
drbdpair/umlmachines.sh
for suite in bookworm trixie; do BINOME_BARE_SUITE=$suite realpair/baremachines.sh; done
