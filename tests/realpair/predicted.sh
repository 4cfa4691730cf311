#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Compares binomectl's prediction of a failure with what the cluster then does. Source this after machines.sh, in a test
# that defines `ctl` and `patience`. The only guest is "web".
# shellcheck disable=SC2154

# stays SECONDS COMMAND...: the command must succeed throughout
stays()
{
    local end=$((SECONDS + $1))
    shift
    while [ "$SECONDS" -lt "$end" ]; do
        "$@" || return
        sleep 0.5
    done
}

# foretold KIND NODE: prints the predicted timeline of that failure, as one line of JSON
foretold()
{
    local told head="{ \"failures\": [ { \"kind\": \"$1\", \"node\": \"$2\" } ]"
    told=$({ ctl status --json || true; } | tr -d '\n' | sed 's/  */ /g; s/"node": null/"node": ""/g')
    [[ $told == *"$head"* ]] || return
    told=${told#*"$head"}
    printf '%s' "${told%%"{ \"failures\":"*}"
}

web_on() { printf '/proc/%s/root%s' "$(process_of "$1")" /run/web; } # this file exists while the guest runs
# Prints the node that runs the guest, or nothing.
runs_on()
{
    local node
    for node in n1 n2; do
        [ ! -e "$(web_on "$node")" ] || printf '%s' "$node"
    done
}
runs_only_on() { [ "$(runs_on)" = "$1" ]; }
# A restart recreates the state file.
is_untouched() { [ "$(stat -c %i.%Y "$(web_on "$1")")" = "$2" ]; }

has_quorum() { on "$1" corosync-quorumtool -s | grep -q 'Quorate: *Yes'; }
lacks_quorum() { ! has_quorum "$1"; }
fenced_since() { tail -n "+$(($1 + 1))" "$world/fenced" | sort -u; }
is_fenced_since() { [ "$(fenced_since "$1")" = "$2" ]; }

# hold KIND NODE CAUSE...: runs CAUSE and compares the result with the prediction. NODE is "" if none is involved.
hold()
{
    local restart told home start begun fences victim="" fate node from=0 to=0 took=0
    told=$(foretold "$1" "$2")
    home=$(runs_on)
    start=$(stat -c %i.%Y "$(web_on "$home")")
    fences=$(wc -l <"$world/fenced")
    begun=${EPOCHREALTIME/./}
    "${@:3}"
    restart='"web: restart on (n[12])[^"]*", "fromSeconds": ([0-9]+), "toSeconds": ([0-9]+)'
    if [[ $told =~ $restart ]]; then
        node=${BASH_REMATCH[1]} from=${BASH_REMATCH[2]} to=${BASH_REMATCH[3]}
        fate="restarts on $node after $from to $to s"
        wait_for "$patience" runs_only_on "$node"
        took=$(((${EPOCHREALTIME/./} - begun) / 1000000))
        fate+=" (after $took s)"
        [ "$took" -ge "$from" ]
        [ "$took" -le "$to" ]
    elif [[ $told == *'"web: down until quorum is restored"'* ]]; then
        fate="stays down"
        wait_for "$patience" runs_only_on ""
        stays 15 runs_only_on "" # longer than a failover takes here
    else
        fate="keeps running"
        stays 15 is_untouched "$home" "$start"
    fi
    [[ ! $told =~ n[12]\ fences\ (n[12]) ]] || victim=${BASH_REMATCH[1]}
    wait_for "$patience" is_fenced_since "$fences" "$victim"
    for node in n1 n2; do
        [[ $told != *"$node keeps quorum"* ]] || has_quorum "$node"
        [[ $told != *"$node loses quorum"* ]] || lacks_quorum "$node"
    done
    say "    $1 $2: web $fate, fenced: ${victim:-none}"
}
