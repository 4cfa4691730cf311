#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Sets up the watcher on qs, under the real systemd unit. Source it after setupdesk.sh.
# shellcheck disable=SC2154

# The package has the unit and a launcher. The program and this computer's libraries are copied beside it, because
# the machine may run another release of Debian.
build_watcher_package()
{
    local tree=$world/package opt=$world/qs/root/opt/binome driver loader
    driver=$(ls /usr/lib/*/qt6/plugins/sqldrivers/libqsqlite.so)
    install -D "$driver" "$opt/sqldrivers/libqsqlite.so"
    ldd "$binomectl" "$driver" | grep -oP '\s\K/\S+' | sort -u | xargs cp -t "$opt" "$binomectl"
    loader=$(cd "$opt" && ls ld-*)
    install -D /dev/stdin "$tree/usr/bin/binomectl" <<END
#!/bin/sh
ASAN_OPTIONS=detect_leaks=0 QT_PLUGIN_PATH=/opt/binome exec /opt/binome/$loader --library-path /opt/binome /opt/binome/binomectl "\$@"
END
    install -D -m 644 -t "$tree/usr/lib/systemd/system" "${BASH_SOURCE[0]%/*}/../../installer/linux/binome-watch.service"
    install -D -m 644 /dev/stdin "$tree/DEBIAN/control" <<<$'Package: binome-cli\nVersion: 1\nArchitecture: all\nMaintainer: none\nDescription: test'
    dpkg-deb --build "$tree" "$world/binome-cli.deb" >/dev/null
}

# name_watcher MACHINE PACKAGE
name_watcher()
{
    python3 - "$world/profile.json" "$@" <<'END'
import json, sys
profile = json.load(open(sys.argv[1]))
profile["watcher"], profile["setup"]["watcherPackage"] = sys.argv[2:]
json.dump(profile, open(sys.argv[1], "w"))
END
}

test_alerts()
{
    local mail started installed plans
    behaviour "the watcher is installed, and reaches the nodes without a root key"
    build_watcher_package
    name_watcher "root@${address[qs]}" ''
    exits_with 1 'Choose its package' setup check alerts
    name_watcher "root@${address[qs]}" "$world/binome-cli.deb"
    started=$EPOCHSECONDS
    exits_with 0 'alerts +done' setup apply alerts --yes
    installed=$EPOCHSECONDS
    plans=$(grep -c 'Done and verified' "$world/last-output" || true)
    on n1 pgrep -u binome-monitor >/dev/null
    cmp "$world/key.pub" "$world/n1/root/root/.ssh/authorized_keys"

    if [ -e "${binomectl%/*}/alerts_driver" ]; then # not with BUILD_GUI=OFF
        behaviour "a target that is added in the window receives its test, and an invalid one is not installed"
        nsenter --target "$(process_of qs)" --net /usr/bin/python3 -u -m aiosmtpd -n -l 127.0.0.1:2525 >"$world/mail" &
        mail=$!
        PROFILE=$world/profile.json MAIL_PORT=2525 QT_QPA_PLATFORM=offscreen "${binomectl%/*}/alerts_driver" | tee "$world/driver"
        kill "$mail"
        grep -q '^To: .*ops@example.org' "$world/mail"
        say "    From a connected cluster to the test mail: $(($(stat -c %Y "$world/mail") - started)) s," \
            "of which $((installed - started)) s for the Alerts stage in binomectl"
        say "    Confirmations: $plans for the stage, $(sed -n 's/.*confirmations in the window: //p' "$world/driver") in the window"
        appears_nowhere -lF throw-away "$BINOME_DATA" "$world/qs/root/etc/binome"
        on qs systemctl is-active --quiet binome-watch
    fi

    behaviour "the watcher and the read-only login are removed"
    exits_with 0 'Done and verified' setup undo alerts --yes
    like '^inactive' on qs systemctl show --property ActiveState --value binome-watch
    appears_nowhere -l 'PRIVATE KEY' "$world/qs/root/etc/binome"
    exits_with 0 'Done and verified' setup undo monitor-login --yes
    appears_nowhere binome-monitor "$world"/{n1,n2,qs}/root/etc/{passwd,sudoers.d,ssh}
    name_watcher '' ''
}
