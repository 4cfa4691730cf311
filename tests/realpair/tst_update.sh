#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# tst_update.sh BIN_FOLDER: a rolling update of a real Pacemaker pair, while its service address is pinged. The update
# is interrupted in several ways, and resumed each time.
# shellcheck source-path=SCRIPTDIR source=machines.sh
source "$(dirname "${BASH_SOURCE[0]}")/machines.sh"

if [ "${2:-}" != inside ]; then
    for program in cc dpkg-scanpackages python3; do
        command -v "$program" >/dev/null || skip "$program is not installed"
    done
    run_in_world "$(readlink -f "$0")" "$(readlink -f "$1")" inside
    exit
fi
# shellcheck source=desk.sh
source "${0%/*}/desk.sh"
# shellcheck source=shutdown.sh
source "${0%/*}/shutdown.sh"
# shellcheck source=packages.sh
source "${0%/*}/packages.sh"
service_address=192.0.2.50

eval "plain_$(declare -f build_machine)"
build_machine()
{
    plain_build_machine "$1"
    [ "$1" != qs ] || return 0
    prepare_for_updates "$1"
    # On Debian 13, IPaddr2 needs GNU awk. The package's maintainer script would make it the default.
    [ ! -x "$world/$1/root/usr/bin/gawk" ] || ln -sf gawk "$world/$1/root/usr/bin/awk"
    # Uses a sticky address in place of the dummy that prefers n1, so that the update has to move it back.
    sed -i -e 's/provider="pacemaker" type="Dummy"/provider="heartbeat" type="IPaddr2"/' \
        -e "s|name=\"state\" value=\"/run/web\"|name=\"ip\" value=\"$service_address\"|" \
        -e 's|^ *</resources>|&<rsc_defaults><meta_attributes id="d"><nvpair id="s" name="resource-stickiness" value="200"/></meta_attributes></rsc_defaults>|' \
        "$world/$1/root/var/lib/pacemaker/cib/cib.xml"
}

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
output_matches() { like "$1" cat "$world/last-output"; }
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
    wait_for_crm_mon 'Online: \[ n2 \].*web[^*]*Started n2'
}

behaviour "the cluster starts, with old packages"
start_cluster unpack_packages
write_profile
: >"$world/reboots"
serve_shutdowns &
new_application 1
new_kernel 1.0 9.2.0
publish_packages
for name in n1 n2; do
    on "$name" sh -c 'apt-get update && apt-get install --yes application linux-image-generic && /etc/before-services' \
        >"$world/last-output" 2>&1
done
wait_for_crm_mon 'Online: \[ n1 n2 \].*web[^*]*Started'
like 'web[^*]*Started n1' on n2 crm_mon -1r \
    || on n2 sh -c 'crm_resource -r web --move --node n1 --wait; crm_resource -r web --clear' >/dev/null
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
"$world/image/usr/bin/ping" -D -i 0.1 "$service_address" >"$world/pings" 2>&1 &
pinger=$!

behaviour "a configuration file prompt stops the update"
on n1 sh -c 'echo local >>/etc/application.conf'
update_stops 'question about /etc/application.conf.*n1 is in standby.*n2 is in service and runs web'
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
update_stops 'upgrade of n2 failed at package application.*n1 is in service and runs web; n2 is in standby'
[ "$(cat "$world/reboots")" = n1 ]

behaviour "the update is completed"
on n2 rm /fail
act node update-both n1
wait_for_crm_mon 'Online: \[ n1 n2 \].*web[^*]*Started n1'
for name in n1 n2; do
    [ "$(version_on "$name") $(on "$name" /usr/local/bin/uname -r)" = "2 installed 2.0" ]
done
[ "$(xargs <"$world/reboots")" = "n1 n2" ]
[ ! -s "$world/fenced" ]
like 'Both nodes are up to date' plan
if like cli-prefer on n1 cibadmin --query; then false; fi

kill "$pinger"
# Every pause between two replies counts, and so does the time since the last one.
measured=$(awk -F '[][]' -v now="$(date +%s.%N)" '/bytes from/ { if (last && $2 - last > 0.25) sum += $2 - last; last = $2 }
    END { printf "%.1f", sum + now - last }' "$world/pings")
behaviour "the address was down for $measured s; the plan predicted at most $predicted s"
awk -v measured="$measured" -v predicted="$predicted" 'BEGIN { exit !(measured <= predicted) }'
