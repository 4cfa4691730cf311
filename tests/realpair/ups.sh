#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The distribution's NUT with a simulated UPS, on the quorum server of machines.sh. Its settings come from the manual.
# To be sourced after clusters.sh.
# shellcheck disable=SC2154

package_sets+=(nut)
fetch_nut() { apt_install nut-server; }

from_manual() { grep -E "^ *($1)" "${self%/*}/../../docs/manual/en/power-failure.md"; }

# Call this before the quorum server's first boot.
install_nut()
{
    local root=$world/qs/root
    install_shutdown qs
    ln -sf /usr/local/bin/shutdown "$root/usr/sbin/shutdown"
    touch "$root/usr/local/bin/binomectl"
    mount --bind "$binomectl" "$root/usr/local/bin/binomectl"
    chroot "$root" sh -c 'id -u nut >/dev/null 2>&1 || useradd --system nut'
    say MODE=standalone >"$root/etc/nut/nut.conf"
    say 'LISTEN 127.0.0.1' >"$root/etc/nut/upsd.conf"
    printf '%s\n' '[monitor]' 'password = throw-away' 'upsmon primary' >"$root/etc/nut/upsd.users"
    printf '%s\n' '[ups]' 'driver = dummy-ups' 'port = ups.seq' "$(from_manual 'ignorelb|override\.')" >"$root/etc/nut/ups.conf"
    printf '%s\n' 'MONITOR ups@127.0.0.1 1 monitor throw-away primary' 'POLLFREQ 1' 'POLLFREQALERT 1' 'FINALDELAY 0' \
        "$(from_manual SHUTDOWNCMD)" >"$root/etc/nut/upsmon.conf"
    chmod 644 "$root"/etc/nut/*
}

# ups_reports STATUS SECONDS_LEFT
ups_reports() { printf '%s\n' "ups.status: $1" "battery.runtime: $2" 'TIMER 1' >"$world/qs/root/etc/nut/ups.seq"; }

# Runs a command in the environment that systemd gives to a service without User=.
as_service() { on qs env -i PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin "$@"; }

# Returns once upsmon has run its command, which ends with the shutdown of its own machine.
drain_battery()
{
    on qs install -D -m 600 /etc/ssh/key /root/.ssh/id_ed25519
    sed -z -E 's/,\s*"(identityFile|knownHostsFile)": "[^"]*"//g' "$world/profile.json" \
        | install -D -m 600 /dev/stdin "$world/qs/root/etc/binome/pair.json"
    as_service HOME=/root binomectl trust /etc/binome/pair.json "$(ssh-keygen -l -f "$world/key.pub" | cut -d ' ' -f 2)"
    as_service HOME=/root binomectl power-failure /etc/binome/pair.json --deadline 300 --plan >/dev/null
    on qs install -d -o nut /run/nut
    ups_reports OL 1800
    as_service /sbin/upsdrvctl start
    as_service /sbin/upsd
    wait_for "$patience" like OL on qs upsc ups@127.0.0.1 ups.status
    as_service /sbin/upsmon -F &
    ups_reports OB 400
    wait_for 400 rm "$world/qs/root/shutdown-h"
}
