#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# withpacemaker.sh COMMAND...: runs the command with Debian's Pacemaker tools in its PATH.
# The packages are unpacked into the cache. Nothing is installed, and root is not needed.
set -euo pipefail
# shellcheck source=tests/realpair/downloads.sh
source "$(dirname "${BASH_SOURCE[0]}")/../realpair/downloads.sh"

# apt lists only what this computer lacks.
unpack_tools()
(
    cd "$1" || exit
    packages=$(apt-get install --simulate --no-install-recommends pacemaker-cli-utils | awk '$1 == "Inst" { print $2 }') || exit
    xargs apt-get download --quiet=2 -o APT::Sandbox::User="$(id -un)" <<<"$packages" || exit
    for package in *.deb; do dpkg-deb --extract "$package" . && rm "$package" || exit; done
)

if [ ! -x /usr/sbin/crm_simulate ]; then
    tools=$images/pacemaker-tools
    if ! cached_image "$tools" "$(sha256sum </var/lib/dpkg/status)" unpack_tools "$tools"; then
        echo "not run: Debian's package pacemaker-cli-utils cannot be fetched"
        exit 77
    fi
    libraries=("$tools"/usr/lib{,/*-linux-gnu*} "$tools"/lib/*-linux-gnu*)
    LD_LIBRARY_PATH=$(IFS=: && echo "${libraries[*]}")
    export LD_LIBRARY_PATH PCMK_schema_directory=$tools/usr/share/pacemaker
fi
PATH=$PATH:${tools:-}/usr/sbin exec "$@"
