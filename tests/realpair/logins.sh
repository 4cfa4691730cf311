#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Tests non-root logins and the lifetime of the probe reader. To be sourced after desk.sh. Every account and sudoers
# file is created inside a machine of the test's world. $healthy_status matches the status of the healthy cluster.
# shellcheck disable=SC2154,SC2016
repository=$(readlink -f "${BASH_SOURCE[0]%/*}/../..")
login_port=2222 # of a second sshd, which reads /etc/ssh/sshd_config.d

# use_login NAME ELEVATION: the profile logs in to every machine as NAME
use_login()
{
    local name
    sed -E "s/\"identityFile\"/\"user\": \"$1\", \"port\": $login_port, \"elevation\": \"$2\", &/g" \
        "$world/root-profile.json" >"$world/profile.json"
    for name in n1 n2 qs; do
        say "[${address[$name]}]:$login_port $(cat "$world/key.pub")" >>"$world/known_hosts"
    done
}
use_root() { cp "$world/root-profile.json" "$world/profile.json"; }

# add_sudo_login MACHINE SHELL
add_sudo_login()
{
    on "$1" sh -ec 'useradd --create-home --password "*" --shell "$(command -v "$1")" binome
        echo "binome ALL=(root) NOPASSWD: /bin/sh, /usr/bin/sh" >/etc/sudoers.d/binome' sh "$2"
}

# Runs the commands of the manual as they are printed, except for the reload of sshd.
add_monitoring_login()
{
    cp "$repository/resources/node/binome-query" "$world/$1/root/tmp"
    cp "$world/key.pub" "$world/$1/root/tmp/monitor.pub"
    sed -n '/^### Read-only login/,/^## /p' "$repository/docs/security.md" | sed -n '/^```sh/,/^```$/p' \
        | grep -vE '^(```|systemctl )' | on "$1" sh -ec 'cd /tmp; exec sh -e'
}

prepare_logins()
{
    local name
    cp "$world/profile.json" "$world/root-profile.json"
    add_sudo_login n1 tcsh
    add_sudo_login n2 fish
    add_sudo_login qs zsh
    for name in n1 n2 qs; do
        say "127.0.1.1 $name" >>"$world/$name/root/etc/hosts"
        add_monitoring_login "$name"
        on "$name" sh -ec 'cp -r ~binome-monitor/.ssh ~binome/; chown -R binome ~binome/.ssh
            echo "Include /etc/ssh/sshd_config.d/binome-monitor.conf" >/etc/ssh/logins
            /usr/sbin/sshd -f /etc/ssh/logins -h /etc/ssh/key -p "$1"' sh "$login_port"
    done
}

as_monitor()
{
    ssh -F /dev/null -i "$world/key" -p "$login_port" -o "UserKnownHostsFile=$world/known_hosts" -o BatchMode=yes \
        "binome-monitor@${address[n1]}" "$@" 2>&1
}
# is_refused PATTERN COMMAND: the command fails on n1, for the expected reason
is_refused()
{
    local output
    if output=$(as_monitor "$2"); then return 1; fi
    [[ $output =~ $1 ]] || { say "$2: $output"; return 1; }
}
fails() { ! "$@"; }

check_monitoring_login()
{
    use_login binome-monitor none
    wait_for_status "$healthy_status"
    fails act node maintenance n1
    wait_for_crm_mon 'Online: \[ n1 n2 \]'
    is_refused 'password is required' 'sudo -n sh -c id'
    is_refused 'read-only' 'cibadmin --erase --force'
    is_refused 'read-only' 'stonith_admin --list n2 --reboot n2'
    is_refused 'read-only' 'corosync-quorumtool -e 1'
    is_refused 'read-only' 'sudo -n /usr/local/lib/binome/binome-query sh -c id'
    is_refused 'onnect|ermission' '/usr/sbin/cibadmin --query'
    is_refused 'nitialize|ermission' '/usr/sbin/corosync-cfgtool -R'
    is_refused 'ermission denied' 'cat /var/lib/pacemaker/cib/cib.xml'
    is_refused 'ermission denied' 'touch ~/file'
    is_refused 'ermission denied' 'echo >>~/.ssh/authorized_keys'
    # Folders with the sticky bit are world-writable.
    like '^$' as_monitor 'find /etc /run /usr/local /var/lib /var/log -type d -perm -1002 -prune \
        -o \( -type f -o -type d \) -writable -print 2>/dev/null; true'
    like 'throw-away' on n1 cibadmin --query
    like 'fence_ipmilan' as_monitor 'cibadmin --query'
    fails like 'throw-away' as_monitor 'cibadmin --query'
    like 'op-digest="\*\*\*"' as_monitor 'cibadmin --query'
    use_root
}

readers_on() { on "$1" pgrep --exact perl | sort | xargs; }
has_readers() { [ "$(readers_on "$1" | wc -w)" = "$2" ]; }

# A stopped console keeps its connections open and sends nothing, like one behind a broken network.
check_lost_console()
{
    local console readers
    "$binomectl" status "$world/profile.json" --watch >/dev/null 2>&1 &
    console=$!
    wait_for "$patience" has_readers n1 3
    sleep 15 # the extra channels of the first poll have ended by then
    readers=$(readers_on n1)
    sleep 50 # longer than the reader's timeout
    [ "$(readers_on n1)" = "$readers" ]
    kill -STOP "$console"
    wait_for 60 has_readers n1 0
    kill -KILL "$console"
}
