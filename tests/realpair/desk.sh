#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The workstation that runs binomectl, and the assertions of the tests. Source this after machines.sh, with the folder
# of binomectl as $1.
# shellcheck disable=SC2154
binomectl=$1/binomectl
patience=90 # timeout in seconds, long enough for a heavily loaded machine

machine_names=(n1 n2 qs)
action_options=()

write_profile()
{
    local name kind machines=
    for name in "${machine_names[@]}"; do
        kind=node
        [ "$name" != qs ] || kind=quorumServer
        machines+=${machines:+, }"{\"name\": \"$name\", \"kind\": \"$kind\", \"address\": \"${address[$name]}\",
            \"identityFile\": \"$world/key\", \"knownHostsFile\": \"$world/known_hosts\"}"
        say "${address[$name]} $(cat "$world/key.pub")" >>"$world/known_hosts"
    done
    say "{\"formatVersion\": 1, \"name\": \"realpair\", \"role\": \"administrator\", \"machines\": [$machines]}" \
        >"$world/profile.json"
    export BINOME_DATA=$world/desk/binome LC_ALL=C.UTF-8 DBUS_SYSTEM_BUS_ADDRESS=disabled:
}
# Callers poll, or expect a failure, so a crash is recorded here and fails the test when it ends.
ctl()
{
    local status=0
    "$binomectl" "$1" "$world/profile.json" "${@:2}" --lang en 2>&1 || status=$?
    if [ "$status" -gt 128 ] && [[ $(kill -l "$status") =~ ^(SEGV|ABRT|BUS|ILL|FPE)$ ]]; then
        say "FAIL!  : binomectl crashed with status $status: $*" >>"$world/crashes"
    fi
    return "$status"
}
trap 'if cat "$world/crashes" 2>/dev/null; then exit 1; fi' EXIT
act()
{
    say "    binomectl $*"
    ctl "$@" "${action_options[@]}" --yes --reason "a test" >"$world/last-output" || return
}

# These wait until the whole output matches an extended regular expression, in which "." also matches a line end. Polls
# are infrequent, because each one slows the cluster down.
wait_for_status() { poll_interval=2 wait_for "$patience" like "$1" unwrapped_status; }
unwrapped_status() { ctl status --verbose | tr -s '\n ' ' '; }
wait_for_crm_mon() { poll_interval=1 wait_for "$patience" like "$1" on n2 crm_mon -1r; }
like() { [[ $("${@:2}") =~ $1 ]]; }

behaviour() { say "$SECONDS s: $*"; }
report_failure()
{
    local frame=0
    set +eE
    printf '%s\n' "FAIL!  : $(sed -n "${BASH_LINENO[-2]}p" "$0")" "--- the last action" "$(cat "$world/last-output" 2>&1)" \
        "--- binomectl status" "$(ctl status --verbose)" "--- crm_mon" "$(on n2 crm_mon -1r 2>&1)" \
        "--- consoles" "$(tail -n 5 "$world"/*/console 2>&1)" "--- call stack"
    while caller $((frame++)); do :; done
    [ ! -e "$world/truth/events" ] || { say "--- the agents' events" && grep -v wrote "$world/truth/events" | tail -n 40; }
    [ ! -e "$world/alerts" ] || { say "--- the alerts" && cat "$world/alerts"; }
    exit 1
}
trap report_failure ERR
