#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# upgrade.sh OLD_PACKAGES NEW_PACKAGES: upgrades the console and its running watcher from one folder of Debian 12
# packages to the other. The old release builds the cluster, accepts a risk and leaves an update unfinished.
# The packages are installed on qs. These machines have no ZFS, so the unpacked programs first hand over a saved ZFS
# copy on the Office training cluster. CI does not run this, because it has no packages of the previous release.
# shellcheck source-path=SCRIPTDIR source=baremachines.sh
source "$(dirname "${BASH_SOURCE[0]}")/baremachines.sh"

# debs_in FOLDER PACKAGE...: deb.sh writes a tilde before the distribution, and installer/release a hyphen.
debs_in()
{
    local package
    for package in "${@:2}"; do ls "$1/$package"_*[~-]debian12_amd64.deb; done
}

hand_over_saved_copy()
(
    unpacked=$(mktemp -d) tests=$(dirname "$(readlink -f "$0")")/..
    trap 'rm -rf "$unpacked"' EXIT
    dpkg-deb -x "$(debs_in "$1" binome-cli)" "$unpacked/old"
    for package in binome-cli binome-lab; do dpkg-deb -x "$(debs_in "$2" "$package")" "$unpacked/new"; done
    BINOME_OLD_PROGRAMS=$unpacked/old/usr/bin bash "$tests/smoke/tst_office.sh" "$tests/.." "$unpacked/new/usr/bin" upgrade
)

if [ "${3:-}" != inside ]; then
    [ $# = 2 ] || { say "usage: upgrade.sh OLD_PACKAGES NEW_PACKAGES" >&2 && exit 64; }
    hand_over_saved_copy "$1" "$2"
    with_bare_machines "$(readlink -f "$0")" "$(readlink -f "$1")" "$(readlink -f "$2")" inside
    exit
fi
# shellcheck source=desk.sh
source "${0%/*}/desk.sh"
# shellcheck source=setupdesk.sh
source "${0%/*}/setupdesk.sh"
# shellcheck source=packages.sh
source "${0%/*}/packages.sh"

old=$1 new=$2

on_console() { on qs env -i PATH=/usr/sbin:/usr/bin HOME=/root LC_ALL=C.UTF-8 "$@"; }
ctl() { on_console binomectl "$1" bare "${@:2}" --lang en 2>&1; }

# install_release FOLDER: with the command of the manual. The dependencies come from this computer's mirror.
install_release()
{
    local debs downloads=$world/downloads
    mapfile -t debs < <(debs_in "$1" binome binome-cli)
    mkdir -p "$downloads/partial"
    apt -o Dir::State::status="$world/qs/root/var/lib/dpkg/status" -o Dir::Cache::archives="$downloads" \
        -o Dir::Cache::pkgcache= -o APT::Sandbox::User=root \
        install --yes --download-only --no-install-recommends "${debs[@]}"
    (cd "$downloads" && dpkg-scanpackages . >Packages 2>/dev/null)
    on qs sh -c 'rm -rf /srv/release && mkdir -p /srv/release /srv/downloads'
    tar -c -C "$downloads" . | on qs tar -x -C /srv/downloads
    cp "${debs[@]}" "$world/qs/root/srv/release"
    say 'deb [trusted=yes] file:/srv/downloads ./' >"$world/qs/root/etc/apt/sources.list.d/downloads.list"
    on_console DEBIAN_FRONTEND=noninteractive sh -ec 'cd /srv/release && apt-get update
        apt-get install --yes --no-install-recommends ./binome-cli_*.deb ./binome_*.deb' >"$world/last-output" 2>&1
    like "$(dpkg-deb -f "${debs[0]}" Version | cut -d '~' -f 1)" on_console binome --version
}

save_cluster()
{
    write_setup
    install -D -m 600 "$world/key" "$world/qs/root$world/key"
    python3 -c 'import json, sys
json.dump(json.load(sys.stdin) | {"watcher": sys.argv[1]}, sys.stdout)' "root@${address[qs]}" <"$world/profile.json" \
        | on_console sh -c 'install -D -m 600 /dev/stdin ~/.config/binome/clusters/bare.json'
    on qs install -m 600 /dev/stdin /srv/bmc-password <<<throw-away
}

# Writes one line per alert to $world/alerts.
receive_alerts()
{
    : >"$world/alerts"
    python3 -u - "${address[desk]}" >>"$world/alerts" <<'END' &
import http.server, json, sys
class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        alert = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        print(alert["event"], alert["severity"], alert["type"], alert["title"])
        self.send_response(200)
        self.end_headers()
    def log_message(self, *_):
        pass
http.server.HTTPServer((sys.argv[1], 8080), Handler).serve_forever()
END
    python3 - "$world/qs/root/etc/binome/watch/watch.json" "http://${address[desk]}:8080" <<'END'
import json, sys
config = json.load(open(sys.argv[1]))
config["targets"] = [{"type": "webhook", "url": sys.argv[2]}]
json.dump(config, open(sys.argv[1], "w"))
END
    on qs systemctl restart binome-watch
}
incident_ids() { ctl incidents | grep -oE '^[0-9]{8}-[0-9a-f-]+'; }
watcher_process() { on qs systemctl show --property MainPID --value binome-watch; }

new_application() { add_script "$(new_package application "$1")" postinst <<<'[ ! -e /fail ]'; }
# shellcheck disable=SC2016 # dpkg-query expands these
version_on() { on "$1" dpkg-query -W -f '${Version} ${db:Status-Status}' application; }

behaviour "the old release builds a cluster, and starts its watcher"
start_bare_machines
install_release "$old"
save_cluster
exits_with 0 'n2: connected' trust "$(fingerprint n1)" "$(fingerprint n2)"
# Release 1.0 takes one confirmation per command.
setup=(setup apply --yes --bmc-password-file /srv/bmc-password
    --quorum-server "${address[qs]}" --host-key "$(fingerprint qs)")
ctl "${setup[@]}" --confirm n2 >"$world/last-output" || [ $? = 77 ]
exits_with 0 'fencing +done.*quorum-server +done.*alerts +done' "${setup[@]}" --confirm n1
receive_alerts
on n1 cibadmin --create --scope resources --xml-text '<primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>'
wait_for_crm_mon 'web[^*]*Started n1'

behaviour "it accepts two risks, and its update stops halfway"
exits_with 0 accepted risk accept node-power+bmc:n1
exits_with 0 accepted problems accept failover.designRisk:node-network:n1 --reason "one switch"
new_application 1
publish_packages
for name in n1 n2; do on "$name" sh -c 'apt-get update && apt-get install --yes application' >"$world/last-output" 2>&1; done
new_application 2
publish_packages
on n1 touch /fail
exits_with 0 'Done and verified' node refresh-packages n1 --yes
exits_with 1 'upgrade of n1 failed' node update-both n1 --yes
journal=$(ctl journal) incidents=$(incident_ids) old_process=$(watcher_process)
[ -n "$incidents" ]

behaviour "the upgrade restarts the watcher, and keeps the records"
install_release "$new"
[ "$(watcher_process)" != "$old_process" ]
[ "$(on qs readlink "/proc/$(watcher_process)/exe")" = /usr/bin/binomectl ]
on qs systemctl is-enabled --quiet binome-watch
[ "$(ctl journal)" = "$journal" ]
[ "$(incident_ids)" = "$incidents" ]

behaviour "the new release finishes the update"
exits_with 1 'Update not finished' jobs
on n1 sh -c 'rm /fail && dpkg --configure -a' >"$world/last-output"
exits_with 0 'Done and verified' jobs resume update --yes
[ "$(version_on n1), $(version_on n2)" = "2 installed, 2 installed" ]
wait_for_crm_mon 'Online: \[ n1 n2 \].*web[^*]*Started n1'

behaviour "the risks are still accepted"
like 'node-power\+bmc:n1 is accepted.*node-network:n1 is accepted.*node-power\+bmc:n2 is open' ctl risk

behaviour "the watcher announces a lost node, and has announced nothing else"
power_off n1
wait_for "$patience" grep -q 'Node n1 lost' "$world/alerts"
like '^opened critical node-failure' head -n 1 "$world/alerts"

behaviour "removing the packages stops the watcher"
on_console apt-get remove --yes binome binome-cli >"$world/last-output" 2>&1
[ "$(watcher_process)" = 0 ]
behaviour "passed"
