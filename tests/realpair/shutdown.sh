#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# `shutdown` and `systemctl` for the nodes of machines.sh, which have no init system. To be sourced after it.
# shellcheck disable=SC2154

# install_shutdown NODE. Like systemd, it stops the cluster in order. serve_shutdowns does the rest.
install_shutdown()
{
    install "${self%/*}/standins/systemctl" "$world/$1/root/usr/local/bin"
    install -m 755 /dev/stdin "$world/$1/root/usr/local/bin/shutdown" <<'END'
#!/bin/sh
touch /run/stopping
setsid sh -c '/usr/local/bin/systemctl stop corosync
touch "/shutdown$1"' sh "$1" </dev/null >/dev/null 2>&1 &
END
    printf '%s\n' '#!/bin/sh' 'touch /shutdown-h' | install -m 755 /dev/stdin "$world/$1/root/usr/sbin/poweroff"
}

# Runs in the background. Records each node in $world/shutdowns or $world/reboots.
serve_shutdowns()
{
    local name
    while sleep 0.2; do
        for name in n1 n2; do
            if rm "$world/$name/root/shutdown-h" 2>/dev/null; then
                say "$name" >>"$world/shutdowns"
                power_off "$name"
            elif rm "$world/$name/root/shutdown-r" 2>/dev/null; then
                power_off "$name"
                say "$name" >>"$world/reboots"
                power_on "$name"
            fi
        done
    done
}
