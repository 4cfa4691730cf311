#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# killedsetup.sh BIN_FOLDER: builds a pair from bare machines, and kills binomectl once in every step.
# Each later run must continue from what the machines show. Too long for CI.
# shellcheck source-path=SCRIPTDIR source=baremachines.sh
source "$(dirname "${BASH_SOURCE[0]}")/baremachines.sh"

if [ "${2:-}" != inside ]; then
    with_bare_machines "$(readlink -f "$0")" "$(readlink -f "$1")" inside
    exit
fi
# shellcheck source=desk.sh
source "${0%/*}/desk.sh"
# shellcheck source=setupdesk.sh
source "${0%/*}/setupdesk.sh"

declare -A interrupted=()
refusals_allowed=30 # while a command of the killed run ends, or a fenced node boots

# Applies the setup until a step starts that was never interrupted. Sets $outcome to "killed" or the exit status.
apply_until_a_new_step()
{
    local line process
    exec 3< <(exec "$binomectl" setup "$world/profile.json" apply --yes --lang en \
        --bmc-password-file "$world/password" 2>&1 </dev/null)
    process=$!
    : >"$world/last-output"
    while IFS= read -r -u 3 line; do
        say "$line" >>"$world/last-output"
        [[ $line =~ ^[0-9]+\.\ (.*) ]] || continue
        [ -z "${interrupted[${BASH_REMATCH[1]}]:-}" ] || continue
        interrupted[${BASH_REMATCH[1]}]=yes
        sleep "0.$((RANDOM % 6))"
        kill -9 "$process" 2>/dev/null || true
        behaviour "killed in: $line"
        break
    done
    outcome=0
    wait "$process" 2>/dev/null || outcome=$?
    [ "$outcome" != 137 ] || outcome=killed
}

start_bare_machines
write_setup
say throw-away >"$world/password"
exits_with 1 servers setup check --host-key "$(fingerprint n1)" --host-key "$(fingerprint n2)"
exits_with 77 '' setup apply quorum-server --quorum-server "${address[qs]}" --host-key "$(fingerprint qs)"

RANDOM=${BINOME_SEED:-1}
refusals=0
until apply_until_a_new_step && [ "$outcome" = 0 ]; do
    if [ "$outcome" = killed ]; then
        refusals=0
        continue
    fi
    say "    exit $outcome: $(tail -n 2 "$world/last-output" | xargs -d '\n')"
    [ $((++refusals)) -lt "$refusals_allowed" ]
    sleep 3
done

exits_with 0 'servers +done.*network +done.*cluster +done.*fencing +done.*quorum-server +done' setup check
for node in n1 n2; do
    like 'Total votes: *3' on $node corosync-quorumtool -s
    like '^$' on $node sh -c 'dpkg --audit; find /etc -name "*.binome*" -o -name "corosync.conf.new"'
done
behaviour "passed after ${#interrupted[@]} kills"
