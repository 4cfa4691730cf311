#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Compares binomectl's prediction of a failure with what the cluster then does. Source this after machines.sh, in a test
# that defines `ctl` and `patience`. The only guest is "web".
# shellcheck disable=SC2154

# holds_for SECONDS COMMAND...: the command must succeed throughout
holds_for()
{
    local end=$((SECONDS + $1))
    shift
    while [ "$SECONDS" -lt "$end" ]; do
        "$@" || return
        sleep 0.5
    done
}

# predicted_timeline KIND NODE: prints the predicted timeline of that failure, as one line of JSON
predicted_timeline()
{
    local predicted_json head="{ \"failures\": [ { \"kind\": \"$1\", \"node\": \"$2\" } ]"
    predicted_json=$({ ctl status --json || true; } | tr -d '\n' | sed 's/  */ /g; s/"node": null/"node": ""/g')
    [[ $predicted_json == *"$head"* ]] || return
    predicted_json=${predicted_json#*"$head"}
    printf '%s' "${predicted_json%%"{ \"failures\":"*}"
}

web_state_file() { printf '/proc/%s/root%s' "$(process_of "$1")" /run/web; } # this file exists while the guest runs
# Prints the node that runs the guest, or nothing.
runs_on()
{
    local node
    for node in n1 n2; do
        [ ! -e "$(web_state_file "$node")" ] || printf '%s' "$node"
    done
}
runs_only_on() { [ "$(runs_on)" = "$1" ]; }
# A restart recreates the state file.
is_untouched() { [ "$(stat -c %i.%Y "$(web_state_file "$1")")" = "$2" ]; }

has_quorum() { on "$1" corosync-quorumtool -s | grep -q 'Quorate: *Yes'; }
lacks_quorum() { ! has_quorum "$1"; }
fenced_since() { tail -n "+$(($1 + 1))" "$world/fenced" | sort -u; }
is_fenced_since() { [ "$(fenced_since "$1")" = "$2" ]; }

# check_prediction KIND NODE CAUSE...: runs CAUSE and compares the result with the prediction. NODE is "" if none is involved.
check_prediction()
{
    local restart predicted_json home start begun fences victim="" web_outcome node from=0 to=0 took=0
    predicted_json=$(predicted_timeline "$1" "$2")
    home=$(runs_on)
    start=$(stat -c %i.%Y "$(web_state_file "$home")")
    fences=$(wc -l <"$world/fenced")
    begun=${EPOCHREALTIME/./}
    "${@:3}"
    restart='"web: restart on (n[12])[^"]*", "fromSeconds": ([0-9]+), "toSeconds": ([0-9]+)'
    if [[ $predicted_json =~ $restart ]]; then
        node=${BASH_REMATCH[1]} from=${BASH_REMATCH[2]} to=${BASH_REMATCH[3]}
        web_outcome="restarts on $node after $from to $to s"
        wait_for "$patience" runs_only_on "$node"
        took=$(((${EPOCHREALTIME/./} - begun) / 1000000))
        web_outcome+=" (after $took s)"
        [ "$took" -ge "$from" ]
        [ "$took" -le "$to" ]
    elif [[ $predicted_json == *'"web: down until quorum is restored"'* ]]; then
        web_outcome="stays down"
        wait_for "$patience" runs_only_on ""
        holds_for 15 runs_only_on "" # longer than a failover takes here
    else
        web_outcome="keeps running"
        holds_for 15 is_untouched "$home" "$start"
    fi
    [[ ! $predicted_json =~ n[12]\ fences\ (n[12]) ]] || victim=${BASH_REMATCH[1]}
    wait_for "$patience" is_fenced_since "$fences" "$victim"
    for node in n1 n2; do
        [[ $predicted_json != *"$node keeps quorum"* ]] || has_quorum "$node"
        [[ $predicted_json != *"$node loses quorum"* ]] || lacks_quorum "$node"
    done
    say "    $1 $2: web $web_outcome, fenced: ${victim:-none}"
}
