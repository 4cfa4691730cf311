#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# tst_completion.sh SOURCE_FOLDER BIN_FOLDER: tests bash completion with the real programs.
set -uo pipefail

source_folder=$1
bin=$2
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
unset BINOME_DATA # the completion must find the default folder
export XDG_CONFIG_HOME=$work XDG_DATA_HOME=$work
mkdir -p "$work/binome/clusters"
: >"$work/binome/clusters/atelier.json"
: >"$work/binome/clusters/Site de Lyon.json"
failures=0
# shellcheck disable=SC2317 # the completions call it
compopt() { :; } # a stub: the builtin works only during a completion

# offers EXPECTED LINE...: the last word of LINE is the one being completed.
offers()
{
    local expected=$1 program=$2 function
    shift
    # shellcheck disable=SC1090
    . "$source_folder/installer/linux/completion/$program"
    function=_${program//-/_}
    COMP_WORDS=("$@")
    COMP_CWORD=$(($# - 1))
    COMPREPLY=()
    "$function" "$bin/$program" "${COMP_WORDS[COMP_CWORD]}" "${COMP_WORDS[COMP_CWORD - 1]}"
    if grep -qxF -e "$expected" < <(printf '%s\n' "${COMPREPLY[@]}"); then
        printf 'ok    %s offers %s\n' "$*" "$expected"
    else
        printf 'FAIL  %s does not offer %s but: %s\n' "$*" "$expected" "${COMPREPLY[*]}"
        failures=$((failures + 1))
    fi
}

offers status binomectl s
offers --lang binomectl --
offers fr binomectl --lang ''
offers lint binomectl --lang fr l
offers proc-drbd binomectl parse proc
offers atelier binomectl status ''
offers 'Site\ de\ Lyon' binomectl status S
offers --json binomectl status atelier --
offers activate binomectl conf a
offers diff binomectl conf ''
offers maintenance binomectl node atelier m
offers quorum-alone binomectl node atelier quorum-a
offers quorum-restore binomectl node atelier quorum-r
offers stop-rgmanager binomectl node atelier st
offers cold-start binomectl node atelier --plan co
offers test-power-loss binomectl node atelier t
offers test-network-loss binomectl node atelier test-n
offers recover binomectl ha atelier ''
offers status binomectl ha atelier st
offers log binomectl tasks atelier l
offers --failed binomectl tasks atelier --
offers shutdown binomectl ha atelier sh
offers status binomectl power atelier node1 s
offers identify binomectl power atelier node1 i
offers --acknowledge binomectl fence atelier node1 --
offers --quorum-server binomectl setup atelier apply --q
offers --empty binomectl migrate atelier --
offers --reason binomectl ha atelier disable 100 --
offers --confirm binomectl fence atelier node1 --
offers --json binomectl node atelier leave node1 --
offers split-brain binomectl sp
offers power-failure binomectl power-
offers update-both binomectl node atelier up
offers invalidate binomectl drbd atelier in
offers fencing binomectl setup atelier apply f
offers pdf binomectl incidents atelier export latest report --format = p
offers reboot binomectl node --reason = upgrade atelier reb
offers atelier binomectl journal a
offers atelier binomectl node a
offers drill binomectl d
offers remove binomectl cluster atelier ''
offers migrate binomectl guest atelier m
offers standby binomectl node atelier sta
offers off binomectl power atelier ''
offers activate binomectl conf atelier a
offers atelier binome ''
offers --demo binome --d
offers dark binome --theme ''
offers up binome-lab ''
offers power-cut binome-lab power
offers heal binome-lab h
offers clock binome-lab 'do' c
offers lan:node1 binome-lab cut lan
exit "$((failures > 0))"
