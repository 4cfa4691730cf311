#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Faults for the nodes of a reference cluster. To be sourced after packages.sh.
# shellcheck disable=SC2154

# wrap FILE COMMANDS: makes the program in FILE run COMMANDS first
wrap()
{
    mkdir -p "${1%/*}/real"
    mv "$1" "${1%/*}/real"
    # shellcheck disable=SC2016
    printf '%s\n' '#!/bin/sh' "$2" 'exec "${0%/*}/real/${0##*/}" "$@"' | install -m 755 /dev/stdin "$1"
}

# Call this before the node's first boot.
# shellcheck disable=SC2016
install_faults()
{
    local root=$world/$1/root program
    before_boot "$1" cibadmin --modify --allow-create --xml-text "<primitive id='$subject'><operations>
        <op id='$subject-stop' name='stop' interval='0' timeout='1h'/></operations></primitive>"
    for program in usr/sbin/crm_attribute usr/bin/apt-get usr/local/bin/shutdown; do
        wrap "$root/$program" '[ ! -e /fault-command ] || { echo "injected failure" >&2; exit 1; }'
    done
}

# inject FAULT NODE CONSOLE_PROCESS
inject()
{
    case $1 in
    cut) unplug "$2" ;; # from the console and the quorum server
    isolate) unplug "$2" && unplug "$2-cross" ;;
    dead) power_off "$2" ;;
    reset) is_off "$2" || { power_off "$2" && power_on "$2"; } ;;
    console) kill -KILL "$3" ;;
    command) touch "$world/$2/root/fault-command" ;;
    start) touch "$world/$2/root/fault-$subject-"{start,migrate_from} ;;
    *) touch "$world/$2/root/fault-$subject-$1" ;;
    esac
}

reconnect() { { plug "$1" switch && plug "$1-cross" between; } 2>/dev/null || true; }

# Ends every fault, and powers on both nodes. It does not touch the cluster's settings.
repair_machines()
{
    local name
    for name in n1 n2; do
        rm -f "$world/$name/root"/fault-* "$world/$name/in-firmware"
        reconnect "$name"
        is_on "$name" || power_on "$name"
    done
}
