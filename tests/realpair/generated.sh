#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Seeded Pacemaker configurations on the real pair. For each seed, binomectl predicts the loss of a node or
# plans an action; the test then makes it happen and compares with crm_resource.
# Source this after desk.sh and predicted.sh.
# shellcheck disable=SC2154
guests=(web a b g1 g2 p-clone)

# pick CHOICE...: sets $picked. Bash's own RANDOM differs between versions.
pick()
{
    state=$(((state * 1103515245 + 12345) % 2147483648))
    shift $(((state >> 16) % $#))
    picked=$1
}

primitive() # ID AGENT
{
    printf '<primitive id="%s" class="ocf" provider="pacemaker" type="%s">' "$1" "$2"
    printf '<meta_attributes id="%s-m"><nvpair id="%s-t" name="migration-threshold" value="1"/></meta_attributes>' "$1" "$1"
    printf '<utilization id="%s-u"><nvpair id="%s-cpu" name="cpu" value="1"/></utilization></primitive>' "$1" "$1"
}

add_generated_resources()
{
    local promotable='<meta_attributes id="p-c"><nvpair id="p-p" name="promotable" value="true"/></meta_attributes>'
    on n1 cibadmin --modify --allow-create --xml-text "<resources>$(primitive a Dummy)$(primitive b Dummy)
        <group id=\"g\">$(primitive g1 Dummy)$(primitive g2 Dummy)</group>
        <clone id=\"p-clone\">$promotable$(primitive p Stateful)</clone>
        <clone id=\"c-clone\">$(primitive c Dummy)</clone></resources>"
}

# add_constraint ID: appends to $constraints. Dependencies only point down the list, so there is no cycle.
add_constraint()
{
    local units=(a b g p-clone c-clone) first second
    pick 0 1 2 && first=$picked
    # shellcheck disable=SC2046
    pick $(seq $((first + 1)) 4) && second=${units[picked]}
    first=${units[first]}
    pick location location promotion colocation colocation order
    case $picked in
    location)
        pick n1 n2 && constraints+="<rsc_location id=\"$1\" rsc=\"$first\" node=\"$picked\""
        pick -INFINITY 50 INFINITY && constraints+=" score=\"$picked\"/>"
        ;;
    promotion)
        pick n1 n2
        constraints+="<rsc_location id=\"$1\" rsc=\"p-clone\" role=\"Master\" node=\"$picked\" score=\"-INFINITY\"/>"
        ;;
    colocation)
        pick INFINITY INFINITY -INFINITY 100
        constraints+="<rsc_colocation id=\"$1\" rsc=\"$first\" with-rsc=\"$second\" score=\"$picked\""
        [ "$second" != p-clone ] || constraints+=' with-rsc-role="Master"'
        constraints+='/>'
        ;;
    order) constraints+="<rsc_order id=\"$1\" first=\"$second\" then=\"$first\"/>" ;;
    esac
}

# crm_resource --wait can wait for ever for an action that the scheduler never runs.
is_idle() { like S_IDLE on "$1" crmadmin --status "$(on "$1" crmadmin --dc_lookup | sed 's/.* //')"; }
settle() { wait_for "$patience" holds_for 3 is_idle "$1"; }

set_option() { on n1 crm_attribute --name "$1" --update "$2"; }

# Stickiness makes the outcome depend on where the resources ran before, so each seed starts with none running.
stop_everything()
{
    set_option stop-all-resources true
    settle n1
    on n1 crm_resource --cleanup >/dev/null
}

# Stateful changes its promotion score during a transition, which makes Pacemaker schedule again from the
# half-finished state. When capacity is short, the result then depends on timing, and no test can expect one.
choose_placement()
{
    local node role=Started
    pick default utilization && set_option placement-strategy "$picked"
    [ "$picked" = default ] || role=Stopped
    on n1 crm_resource --resource p-clone --meta --set-parameter target-role --parameter-value "$role" >/dev/null
    pick 0 200 && on n1 crm_attribute --type rsc_defaults --name resource-stickiness --update "$picked"
    for node in n1 n2; do
        pick 3 4 9 && on n1 crm_attribute --node "$node" --utilization --name cpu --update "$picked"
    done
}

# One failure bans the resource from its node (migration-threshold=1).
fail_one_resource()
{
    local node
    pick a b g2 none none
    [ "$picked" != none ] || return 0
    node=$(on n1 crm_resource --locate --quiet --resource "$picked" 2>/dev/null)
    [ -n "$node" ] || return 0
    on n1 crm_resource --fail --resource "$picked" --node "$node" >/dev/null
    settle n1
}

configure_seed()
{
    local constraints number
    state=$(($1 * 7919))
    stop_everything
    constraints=$(grep '<rsc_location' "${0%/*}/cib.xml")
    for number in 1 2 3 4; do add_constraint "generated-$number"; done
    on n1 cibadmin --replace --scope constraints --xml-text "<constraints>$constraints</constraints>"
    choose_placement
    settle n1
    set_option stop-all-resources false
    settle n1
    fail_one_resource
}

# running_guests NODE: as Pacemaker reports them there. For p-clone, the promoted role counts.
running_guests()
{
    local guest pattern
    for guest in "${guests[@]}"; do
        pattern='is running on'
        [ "$guest" != p-clone ] || pattern='Promoted|Master'
        ! like "$pattern" on "$1" crm_resource --locate --resource "$guest" 2>/dev/null || printf '%s ' "$guest"
    done
}
# lasting_guests NODE: those that run now and after one more transition, which Pacemaker would otherwise
# only compute at its next recheck.
lasting_guests()
{
    local first guest
    first=$(running_guests "$1")
    on "$1" crm_attribute --name cluster-recheck-interval --update "$((900 + SECONDS))s"
    settle "$1"
    for guest in $(running_guests "$1"); do
        [[ " $first" != *" $guest "* ]] || printf '%s ' "$guest"
    done
}
runs_exactly() { [ "$(running_guests "$1")" = "$2" ]; }

has_prediction()
{
    prediction=$(predicted_timeline node-power "$1") && [[ $prediction != *'"verdict": "unknown"'* ]]
}

compare_node_loss() # VICTIM SURVIVOR
{
    local prediction guest expected=""
    wait_for "$patience" has_prediction "$1"
    for guest in "${guests[@]}"; do
        [[ ! $prediction =~ \"name\":\ \"$guest\",\ \"fate\":\ \"(restarts|goes-on)\" ]] || expected+="$guest "
    done
    local before lasting
    before=$(running_guests "$2")
    power_off "$1"
    wait_for "$patience" like "OFFLINE: \[ $1 \]" on "$2" crm_mon -1
    settle "$2"
    # A stopped resource may start once capacity or a constraint allows it; that does not count as a
    # loss.
    lasting=$(lasting_guests "$2")
    for guest in $lasting; do
        [[ " $before" != *" $guest "* ]] || [[ " $expected" == *" $guest "* ]]
    done
    for guest in $expected; do [[ " $lasting" == *" $guest "* ]]; done
    say "    $1 lost, as predicted; still running: $expected"
    finish_boot "$1"
    wait_for_crm_mon 'Online: \[ n1 n2 \]'
}

# compare_action ARGUMENT...: it is refused and changes nothing, or it stops exactly what its plan names.
compare_action()
{
    local before guest lasting named status=0
    before=$(running_guests n1)
    act "$@" --verbose --confirm "${*: -1}" || status=$?
    settle n1
    if [ "$status" = 77 ]; then
        runs_exactly n1 "$before"
        return
    fi
    [ "$status" = 0 ]
    named=$(sed -n 's/.*Will stop without failover: \(.*\)  (impact.stopped)/\1/p' "$world/last-output" | tr -d ,)
    lasting=$(lasting_guests n1)
    for guest in $before; do
        if [[ " $named " == *" $guest "* ]]; then
            [[ " $lasting" != *" $guest "* ]]
        else
            [[ " $lasting" == *" $guest "* ]]
        fi
    done
}

compare_seed()
{
    behaviour "generated configuration $1"
    configure_seed "$1"
    pick a b g p-clone
    case $(($1 % 4)) in
    0) compare_node_loss n2 n1 ;;
    1) compare_node_loss n1 n2 ;;
    2) compare_action migrate "$picked" ;;
    3)
        compare_action node maintenance n1
        on n1 crm_standby --node n1 --delete >/dev/null
        ;;
    esac
}
