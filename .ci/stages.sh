# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
#
# Runs the stages of .ci/run, or of the script that $stages_of names, some of them in parallel. The first failure stops
# the others. On exit, prints a table of the stages.

stage_files=$(mktemp -d)
declare -A stage_process=() # process IDs of the stages that have not been collected

say() { printf '%s\n' "$*"; }
row() { printf '%-50s %7s  %s\n' "$1" "$2" "$3"; }

# Called by a stage: remark TEXT goes in its row, and detail NAME TEXT in a row below.
remark() { say "$1" >"$stage_files/$stage_name.remark"; }
detail() { row "  $1" - "$2" >>"$stage_files/$stage_name.details"; }

not_run()
{
    say "=== not run: $1: $2"
    row "$1" - "not run: $2" >>"$stage_files/table"
}

# launch NAME COMMAND...: runs it in its own process group, so that all its child processes can be killed.
launch()
{
    stage_name=$1
    shift
    set -m
    (
        # shellcheck disable=SC2034 # the trap reads it
        began=$SECONDS
        trap 'say "$? $((SECONDS - began))" >"$stage_files/$stage_name.end"' EXIT
        "$@"
    ) </dev/null &
    set +m
    stage_process[$stage_name]=$!
}

# Adds a stage that has ended to the table, and exits if it failed.
collect()
{
    local file=$stage_files/$1 status=1 seconds=- text=
    wait "${stage_process[$1]}" 2>/dev/null || true
    unset 'stage_process[$1]'
    [ ! -s "$file.end" ] || read -r status seconds <"$file.end"
    [ ! -e "$file.log" ] || { say "=== $1" && cat "$file.log"; }
    [ ! -e "$file.remark" ] || text=$(<"$file.remark")
    [ "$status" = 0 ] || text=FAILED
    { row "$1" "$seconds" "$text" && cat "$file.details" 2>/dev/null; } >>"$stage_files/table" || true
    [ "$status" = 0 ] || { failed_stage=$1 && exit 1; }
}

# start_stage NAME COMMAND...: runs in the background. Its output is printed as soon as it ends.
start_stage() { launch "$@" >"$stage_files/$1.log" 2>&1; }

# finish_stage NAME: waits for it, and meanwhile collects any other stage that ends.
finish_stage()
{
    local name
    while [ -n "${stage_process[$1]:-}" ]; do
        for name in "${!stage_process[@]}"; do
            kill -0 "${stage_process[$name]}" 2>/dev/null || collect "$name"
        done
        [ -z "${stage_process[$1]:-}" ] || sleep 0.2
    done
}

# stage NAME COMMAND...: runs in the foreground.
stage()
{
    say "=== $1"
    launch "$@"
    finish_stage "$1"
}

end_stages()
{
    local name
    for name in "${!stage_process[@]}"; do
        kill -- "-${stage_process[$name]}" 2>/dev/null || true
        row "$name" - stopped >>"$stage_files/table"
    done
    wait
    if [ -e "$stage_files/table" ]; then
        say
        row stage seconds ""
        cat "$stage_files/table"
        row total "$SECONDS" ""
    fi
    [ -z "${failed_stage:-}" ] || say "${stages_of:-.ci/run}: FAILED in the stage \"$failed_stage\"" >&2
    rm -rf "$stage_files"
}
trap end_stages EXIT
trap 'exit 130' INT TERM HUP
