#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# tst_update.sh BIN_FOLDER: a rolling update of a reference cluster. It is interrupted in several ways, and resumed each
# time.
# shellcheck source-path=SCRIPTDIR source=machines.sh
source "$(dirname "${BASH_SOURCE[0]}")/machines.sh"

if [ "${2:-}" != inside ]; then
    for program in cc dpkg-scanpackages; do
        command -v "$program" >/dev/null || skip "$program is not installed"
    done
    run_on_clusters "$1" built
    exit
fi
# shellcheck source=desk.sh
source "${0%/*}/desk.sh"
# shellcheck source=clusters.sh
source "${0%/*}/clusters.sh"
# shellcheck source=packages.sh
source "${0%/*}/packages.sh"

customize_machine() { [ "$1" = qs ] || prepare_for_updates "$1"; }

# new_application VERSION: with a configuration file. Its installation waits for as long as /hold exists, and fails
# while /fail exists.
new_application()
{
    local folder
    folder=$(new_package application "$1")
    install -D -m 644 /dev/stdin "$folder/etc/application.conf" <<<"version $1"
    say /etc/application.conf >"$folder/DEBIAN/conffiles"
    add_script "$folder" postinst <<'END'
while [ -e /hold ]; do touch /holding; sleep 0.1; done
[ ! -e /fail ]
END
}

# shellcheck disable=SC2016 # dpkg-query expands these
version_on() { on "$1" dpkg-query -W -f '${Version} ${db:Status-Status}' application; }
plan() { ctl node update-both n1 --plan "$@"; }
update_stops()
{
    if act node update-both n1; then return 1; fi
    output_matches "$1"
}
start_update()
{
    "$binomectl" node "$world/profile.json" update-both n1 --yes --lang en >"$world/last-output" 2>&1 &
    console=$!
}
# A killed console leaves its lease for a minute. This releases it as the manual describes.
release_lease() { for name in n1 n2; do on "$name" rm -f /var/lock/binome/action; done; }
# A session of OpenSSH 10 has two processes, and one may exit before it is killed.
cut_ssh()
{
    # shellcheck disable=SC2016
    on "$1" sh -c 'killed=false
        for process in $(pidof sshd sshd-session); do
            if ! grep -qs listener /proc/$process/cmdline && kill $process 2>/dev/null; then killed=true; fi
        done
        $killed'
}
n2_is_untouched()
{
    [ "$(version_on n2)" = "1 installed" ]
    wait_for_crm_mon 'Online: \[ n2 \]'
    all_run n2
}

start_reference_cluster
new_application 1
new_kernel 1.0 9.2.0
install_packages application linux-image-generic
wait_for_status 'Failover +good +Ready'

behaviour "the plan lists the pending packages and predicts the outage"
new_application 2
new_kernel 2.0 8.4.11 # the kernel's own DRBD, as if the newer one had failed to build
publish_packages
act node refresh-packages n1
plan --json >"$world/last-output"
predicted=$(python3 -c 'import json, sys
plan = json.load(sys.stdin)
assert ["application", "1 → 2", "1 → 2"] in plan["tables"][0]["rows"]
print(plan["endState"]["outage"]["mostSeconds"])' <"$world/last-output")
boots=$(boots_of_live_guests) constraints_before=$(constraints)
[ "$cluster" != inherited ] || "$world/image/usr/bin/ping" -D -i 0.1 192.0.2.50 >"$world/pings" 2>&1 &

behaviour "a configuration file prompt stops the update"
on n1 sh -c 'echo local >>/etc/application.conf'
update_stops "question about /etc/application.conf.*n1 is in standby.*n2 is in service and runs [^;]*$subject"
n2_is_untouched

behaviour "the upgrade survives a killed console"
on n1 sh -c 'cp /etc/application.conf.dpkg-new /etc/application.conf; touch /hold'
start_update
wait_for "$patience" on n1 test -e /holding
kill -KILL "$console"
wait "$console" 2>/dev/null || true
release_lease

behaviour "another console follows it through a lost connection, and refuses a kernel without the DRBD module"
export BINOME_DATA=$world/another-desk
start_update
wait_for "$patience" output_matches 'upgrade is still running on n1.*Setting up'
cut_ssh n1
on n1 rm /hold
if wait "$console"; then false; fi
output_matches 'Kernel 2.0 on n1 has drbd 8.4.11 instead of 9.2.0'
[ "$(version_on n1)" = "2 installed" ]
[ ! -s "$world/reboots" ]
n2_is_untouched

behaviour "n1 reboots and returns, and then a package fails on n2"
folder=$(new_package drbd-module 1)
add_module "$folder" 2.0 9.2.1
mv "$folder"/usr/lib/modules/2.0/{extra,updates}
add_script "$folder" postinst <<<"depmod 2.0 2>/dev/null"
new_package linux-image-generic 2.0.1 "linux-image-2.0, drbd-module" >/dev/null
publish_packages
for name in n1 n2; do on "$name" apt-get update >/dev/null 2>&1; done
on n2 touch /fail
update_stops "upgrade of n2 failed at package application.*n1 is in service and runs [^;]*${subject}[^;]*; n2 is in standby"
all_run n1
[ "$(cat "$world/reboots")" = n1 ]

behaviour "the update is completed"
on n2 rm /fail
act node update-both n1
both_are_in_service
all_are_home
for name in n1 n2; do
    [ "$(version_on "$name") $(on "$name" /usr/local/bin/uname -r)" = "2 installed 2.0" ]
done
[ "$(xargs <"$world/reboots")" = "n1 n2" ]
[ ! -s "$world/fenced" ]
like 'Both nodes are up to date' plan
[ "$(constraints)" = "$constraints_before" ]
[ "$(boots_of_live_guests)" = "$boots" ]
data_is_intact

if [ "$cluster" = inherited ]; then
    # Every pause between two replies of the service address counts, and so does the time since the last one.
    measured=$(awk -F '[][]' -v now="$(date +%s.%N)" '/bytes from/ { if (last && $2 - last > 0.25) sum += $2 - last; last = $2 }
        END { printf "%.1f", sum + now - last }' "$world/pings")
else
    measured=$(awk '$4 == "vm2" && $3 == "stopped" { down = $1 } $4 == "vm2" && $3 == "started" && down { sum += $1 - down }
        END { printf "%.1f", sum }' "$truth/events")
fi
behaviour "the outage was $measured s; the plan predicted at most $predicted s"
awk -v measured="$measured" -v predicted="$predicted" 'BEGIN { exit !(measured <= predicted) }'
