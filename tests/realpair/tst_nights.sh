#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# tst_nights.sh BIN_FOLDER: generated nights on a real Pacemaker pair under `binomectl watch`. Each fault must raise one
# alert while it lasts and one when it is over, and a planned action none. BINOME_NIGHTS lists the seeds (default: 585).
# BINOME_EPISODES replaces the generated episodes, for example with "failed_stop:n1 lan:n2".
# shellcheck source-path=SCRIPTDIR source=machines.sh
source "$(dirname "${BASH_SOURCE[0]}")/machines.sh"
if [ "${2:-}" != inside ]; then
    command -v python3 >/dev/null || skip "python3 is not installed"
    run_in_world "$(readlink -f "$0")" "$(readlink -f "$1")" inside
    exit
fi
# shellcheck source=desk.sh
source "${0%/*}/desk.sh"
# shellcheck source=shutdown.sh
source "${0%/*}/shutdown.sh"
patience=200

start_watcher()
{
    "$binomectl" watch "$world/watch.json" >>"$world/watcher.log" 2>&1 &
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

is_whole()
{
    wait_for_crm_mon 'Online: \[ n1 n2 \].*web[^*]*Started n1'
    wait_for_status 'Service +good.*Failover +good'
}

# fault TYPE CAUSE REPAIR. In a night with an even seed, the watcher restarts in between.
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

crash_resource() { on n1 rm /run/web; }
clean_up() { on n2 crm_resource --wait && on n2 crm_resource --cleanup >/dev/null; }

episode_resource() { fault guest-failure crash_resource clean_up; }
episode_link() { fault problem "unplug $node-cross" "plug $node-cross between"; }
episode_quorum() { fault quorum-server-lost "power_off qs" "power_on qs"; }
episode_power() { fault node-failure "power_off $node" "finish_boot $node"; }
episode_standby()
{
    act node maintenance "$node"
    act node end-maintenance "$node"
    is_whole
    expect_alerts ''
}

# The BMCs are on this network, so a fence device really fails if its monitor runs meanwhile.
episode_lan()
{
    uncounted+='|(of|device|Resolved:) fence-n[12] '
    fault problem "unplug $node" "plug $node switch"
    clean_up
}

alerts_match() { like "$1" tail -n "+$((announced + 1))" "$world/alerts"; }
crash_and_fail() { on n1 touch "/run/fail-$1" && crash_resource; }
allow_start() { on n1 rm /run/fail-start && clean_up; }
episode_failure_in_standby()
{
    on n2 crm_standby -N n2 -v on
    fault guest-failure "crash_and_fail start" allow_start
    on n2 crm_standby -N n2 -D
}

crash_repeatedly()
{
    for _ in 1 2 3; do wait_for "$patience" crash_resource; done
    wait_for "$patience" on n1 test -e /run/web
}
episode_crash_loop() { fault guest-failure crash_repeatedly clean_up; }

episode_failed_stop()
{
    fault node-failure "crash_and_fail stop" "finish_boot n1"
    alerts_match 'web.* stop|web failed there'
}

episode_cluster_stop()
{
    act node stop-both "$node"
    wait_for "$patience" is_off n1
    wait_for "$patience" is_off n2
    power_on n1
    power_on n2
    is_whole
    expect_alerts ''
}

behaviour "the cluster starts"
start_cluster unpack_packages
for name in n1 n2; do install_shutdown "$name"; done
serve_shutdowns &
# shellcheck disable=SC2016 # the agent expands it
sed -i '1a [ ! -e "/run/fail-$1" ] || exit 1' "$world/n1/root/usr/lib/ocf/resource.d/pacemaker/Dummy"
write_profile
is_whole
touch "$world/alerts"
install -m 755 /dev/stdin "$world/note-alert" <<END
#!/usr/bin/env python3
import json, sys
with open("$world/alerts", "a", encoding="utf-8") as alerts:
    print("{event} {type} {title} {message!r}".format(**json.load(sys.stdin)), file=alerts)
END
say "{\"language\": \"en\", \"clusters\": [{\"profile\": \"$world/profile.json\"}],
    \"targets\": [{\"type\": \"command\", \"command\": [\"$world/note-alert\"]}]}" >"$world/watch.json"
start_watcher
wait_for "$patience" like 'n1: connected.*n2: connected|n2: connected.*n1: connected' cat "$world/watcher.log"

for seed in ${BINOME_NIGHTS:-585}; do
    read -r -a episodes < <(python3 -c 'import random, sys
random.seed(int(sys.argv[1]))
kinds = random.sample(["resource", "link", "quorum", "power", "standby",
                       "lan", "failure_in_standby", "crash_loop", "failed_stop", "cluster_stop"], 3)
print(*(kind + ":" + random.choice(["n1", "n2"]) for kind in kinds))' "$seed")
    [ -z "${BINOME_EPISODES:-}" ] || read -r -a episodes <<<"$BINOME_EPISODES"
    for episode in "${episodes[@]}"; do
        behaviour "night $seed: $episode"
        node=${episode#*:} announced=$(wc -l <"$world/alerts")
        "episode_${episode%:*}"
        is_whole
    done
done
cat "$world/alerts"
kill "$watcher"
behaviour "finished"
