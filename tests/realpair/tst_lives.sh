#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# tst_lives.sh BIN_FOLDER: actions, faults and repairs on a reference cluster under `binomectl watch`. Each fault must
# raise an alert while it lasts and one when it is over, also during an action. An action that goes as planned raises none.
# BINOME_LIVES lists the seeds. Without it, BINOME_EPISODES lists the episodes, for example "failed_stop:n1 lan:n2".
# shellcheck source-path=SCRIPTDIR source=machines.sh
source "$(dirname "${BASH_SOURCE[0]}")/machines.sh"
if [ "${2:-}" != inside ]; then
    run_on_clusters "$1" inherited
    exit
fi
# shellcheck source=desk.sh
source "${0%/*}/desk.sh"
# shellcheck source=clusters.sh
source "${0%/*}/clusters.sh"
# shellcheck source=packages.sh
source "${0%/*}/packages.sh"
# shellcheck source=plannedwork.sh
source "${0%/*}/plannedwork.sh"

# The watcher does not share the audit log of the console.
start_watcher()
{
    BINOME_DATA=$world/watcher "$binomectl" watch "$world/watch.json" >>"$world/watcher.log" 2>&1 &
    watcher=$!
}

# alerts_are 'EVENT TYPE...': checks all alerts since the fault began. An escalation depends on timing, so it is not counted.
uncounted='^worsened'
alerts_are()
{
    [ "$(tail -n "+$((announced + 1))" "$world/alerts" | grep -vE "$uncounted" | cut -d ' ' -f 1,2 | xargs)" = "$1" ]
}
expect_alerts()
{
    poll_interval=1 wait_for "$patience" alerts_are "$1" || { cat "$world/alerts" "$world/watcher.log"; return 1; }
}

is_healthy()
{
    return_home
    data_is_intact
    wait_for_status 'Service +good.*Failover +good'
}

# fault TYPE CAUSE REPAIR. In a life with an even seed, the watcher restarts in between.
fault()
{
    $2
    expect_alerts "opened $1"
    if [ $((seed % 2)) = 0 ]; then
        kill "$watcher"
        wait "$watcher" || true
        start_watcher
    fi
    $3
    expect_alerts "opened $1 ended $1"
}

crash_resource() { on n1 rm "/run/$subject" && say "$(date +%s.%N) n1 crashed $subject" >>"$truth/events"; }
bring_back() { finish_boot "$1" && start_units_by_hand "$1"; }
clean_up() { on n2 crm_resource --wait && on n2 crm_resource --cleanup >/dev/null; }

episode_resource() { fault guest-failure crash_resource clean_up; }
episode_link() { fault problem "unplug $node-cross" "plug $node-cross between"; }
flap() { for _ in 1 2 3 4; do unplug "$node-cross" && link_is disconnected && plug "$node-cross" between && link_is connected; done; }
link_is() { wait_for "$patience" like "LINK ID 1.*nodeid: +2:.$1" on n1 corosync-cfgtool -s; }
# The warning lasts for an hour, so no life has this episode.
episode_flapping() { flap && expect_alerts "opened problem"; }
episode_quorum() { fault quorum-server-lost "power_off qs" "power_on qs"; }
episode_power() { fault node-failure "power_off $node" "bring_back $node"; }
# The BMCs are on this network, so a fence device really fails if its monitor runs meanwhile.
episode_lan()
{
    uncounted+='|(of|device|Resolved:) fence-n[12] '
    fault problem "unplug $node" "plug $node switch"
    [ "$cluster" != inherited ] || wait_for "$patience" reaches_gateway "$node"
    clean_up
}
# The ping attribute changes only after its monitor and its dampening, and then moves the group.
reaches_gateway()
{
    like 'value="1"' on "$1" attrd_updater --query --name pingd &&
        like value=1 on "$1" crm_attribute --type status --node "$1" --name pingd --query
}

alerts_match() { like "$1" tail -n "+$((announced + 1))" "$world/alerts"; }
crash_and_fail() { on n1 touch "/run/fault-$subject-$1" && crash_resource; }
allow_start() { on n1 rm "/run/fault-$subject-start" && clean_up; }
episode_failure_in_standby()
{
    on n2 crm_standby -N n2 -v on
    fault guest-failure "crash_and_fail start" allow_start
    on n2 crm_standby -N n2 -D
}

crash_repeatedly()
{
    for _ in 1 2 3; do wait_for "$patience" crash_resource; done
    wait_for "$patience" runs "$subject" n1
}
episode_crash_loop() { fault guest-failure crash_repeatedly clean_up; }

episode_failed_stop()
{
    fault node-failure "crash_and_fail stop" "bring_back n1"
    alerts_match "$subject.* stop|$subject failed there"
}

start_reference_cluster
add_bmcs_to_profile
is_healthy
touch "$world/alerts"
install -m 755 /dev/stdin "$world/note-alert" <<END
#!/usr/bin/env python3
import json, sys
with open("$world/alerts", "a", encoding="utf-8") as alerts:
    print("{event} {type} {title} {message!r} {incident}".format(**json.load(sys.stdin)), file=alerts)
END
say "{\"language\": \"en\", \"clusters\": [{\"profile\": \"$world/profile.json\", \"bmcPasswordFile\": \"$world/bmc-password\"}],
    \"targets\": [{\"type\": \"command\", \"command\": [\"$world/note-alert\"]}]}" >"$world/watch.json"
start_watcher
wait_for "$patience" like 'n1: connected.*n2: connected|n2: connected.*n1: connected' cat "$world/watcher.log"
if [ -n "${BINOME_LIVES:-}" ]; then
    BINOME_DATA=$world/screen "$binomectl" status "$world/profile.json" --watch --lang en >"$world/screens" 2>"$world/screens.log" &
    screen=$!
fi

for seed in ${BINOME_LIVES:-1}; do
    # Each episode has at least two events. One fault in three happens during planned work.
    read -r -a episodes < <(python3 -c 'import random, sys
random.seed(int(sys.argv[1]))
kinds = (random.sample(["resource", "link", "quorum", "power", "lan", "crash_loop", "failed_stop", "both_in_standby"], 2)
         + random.sample(["failure_in_standby", "death_in_standby", "fault_during_reboot", "failed_drill", "failed_update"], 1)
         + random.sample(["standby", "cluster_stop", "leave", "reboot", "shutdown", "fence", "drill", "modes", "move"], 2))
random.shuffle(kinds)
print(*(kind + ":" + random.choice(["n1", "n2"]) for kind in kinds))' "$seed")
    [ -n "${BINOME_LIVES:-}" ] || read -r -a episodes <<<"${BINOME_EPISODES:-resource:n1 death_in_standby:n2 failed_drill:n1}"
    for episode in "${episodes[@]}"; do
        behaviour "life $seed: $episode"
        node=${episode#*:} announced=$(wc -l <"$world/alerts")
        "episode_${episode%:*}"
        is_healthy
    done
done
cat "$world/alerts"
behaviour "the nodes' own awk reads the logs of these faults to their end"
"$binomectl" incidents "$world/profile.json" --lang en >"$world/last-output" 2>&1
fails output_matches 'Cannot read the logs'
# These checks depend on polls that are on time, which they are not beside other tests.
if [ -n "${BINOME_LIVES:-}" ]; then
    behaviour "every status was true when it was shown"
    kill "$screen"
    wait "$screen" || true
    python3 -B "$here/screens.py" "$truth/events" "$world/screens"
    behaviour "no incident sends more than three messages"
    awk '++sent[$NF] > 3 { print "too many: " $0; failed = 1 } END { exit failed }' "$world/alerts"
    behaviour "each outage is as long as reported, or is marked as an estimate"
    BINOME_DATA=$world/watcher "$binomectl" incidents "$world/profile.json" --json --lang en >"$world/incidents.json"
    python3 -B "$here/outages.py" "$truth/events" "$world/incidents.json"
fi
kill "$watcher"
behaviour "finished"
