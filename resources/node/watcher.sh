#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Manages the service binome-watch on the watcher's machine.
#   watcher.sh survey|status   status omits the configuration, which may hold secrets. Its output is shown to the
#                              user, so it is not encoded
#   watcher.sh install         installs the Debian package on standard input
#   watcher.sh key FILE        creates an SSH key unless it exists, and prints its public half
#   watcher.sh apply SUM       validates changed files, installs them and restarts the service
#   watcher.sh stop SUM        installs changed files and disables the service
#   watcher.sh test SUM        sends a test message with changed files, which are not installed
# Changed files are lines of "NAME BASE64" on standard input; a name alone deletes the file. SUM is the SHA-256
# of the watch.json that they are based on.
set -eu
umask 077
folder=/etc/binome/watch work=/run/binome-watch-check unit=/run/systemd/system/binome-watch-check.service

fail() { echo "$*" >&2 && exit 1; }
encoded() { echo "$1 $(head -c 1000000 2>/dev/null | base64 -w0)"; }
plain() { printf '%s-text %s\n' "$1" "$(head -c 1000000 2>/dev/null | sed 's/^ *//' | tr -d '\n')"; }
configuration() { [ ! -e $folder/watch.json ] || cat $folder/watch.json; }
reports_status() { systemctl cat binome-watch 2>/dev/null | grep -qx X-Binome-ReportsStatus=yes; }

# binome-cli breaks an older binome, which contains the same files. This script never removes a package.
check_full_package()
{
    # shellcheck disable=SC2016 # dpkg's own variables
    old=$(dpkg-query --show --showformat '${db:Status-Status} ${Version}' binome 2>/dev/null) || return 0
    new=$(dpkg-deb --field $work/binome-cli.deb Version)
    [ "${old%% *}" != installed ] || dpkg --compare-versions "${old#* }" ge "$new" ||
        fail "binome ${old#* } is installed, and is older than binome-cli $new. Upgrade both on this machine" \
            "(apt install ./binome_*.deb ./binome-cli_*.deb), or run 'apt remove binome' and apply this stage again"
}

survey()
{
    echo "systemd $(systemctl --version | sed -n '1s/^systemd \([0-9]*\).*/\1/p')"
    if command -v binomectl >/dev/null && systemctl cat binome-watch >/dev/null 2>&1; then echo "installed 1"; fi
    reports_status || echo "outdated 1"
    command -v apt-get >/dev/null || echo "no-apt 1"
    if systemctl is-enabled --quiet binome-watch 2>/dev/null; then echo "enabled 1"; fi
    configuration | encoded configuration
    for file in "$folder"/*; do
        if grep -qs '"machines"' "$file"; then echo "$(encoded profile <"$file") ${file##*/}"; fi
    done
    status 100 encoded
}

# status LOG_LINES encoded|plain
status()
{
    echo "pid $(systemctl show --property MainPID --value binome-watch)"
    timeout 5 cat /var/lib/binome-watch/state/watch-status.json 2>/dev/null | "$2" status
    journalctl --quiet --no-pager --unit binome-watch --lines "$1" --output short-iso | "$2" log
    echo "end 1"
}

write_changes()
{
    while read -r name content; do
        case $name in '' | .* | */*) fail "invalid file name" ;; esac
        if [ -z "$content" ]; then rm -f "$1/$name" && continue; fi
        printf %s "$content" | base64 -d >"$1/.new"
        sync "$1/.new"
        mv -f "$1/.new" "$1/$name"
    done <$work/changes
}

# The unit is that of the service, with its drop-ins, so the check has the same rights and limits.
check_in_sandbox()
{
    # Without the Debian package, binomectl may be in another folder.
    program=$(systemctl cat binome-watch | sed -n 's|^ExecStart=\(/[^ ]*\) watch .*|\1|p' | tail -n 1)
    cp -a $folder/. $work/files
    write_changes $work/files
    systemctl cat binome-watch | sed -E '/^(AssertPathExists|ExecStart|Restart|(State|Runtime)Directory|Type)=/d' \
        | sed "s|^LoadCredential=binome:$folder\$|LoadCredential=binome:$work/files|" >$unit
    cat >>$unit <<END
[Service]
Type=oneshot
TimeoutStartSec=330
Environment=BINOME_DATA=/tmp HOME=/tmp
ExecStart=${program:-/usr/bin/binomectl} watch %d/binome_watch.json $1
StandardOutput=truncate:$work/output
END
    systemctl daemon-reload
    if ! systemctl start binome-watch-check 2>/dev/null; then
        [ -s $work/output ] || journalctl --quiet --unit binome-watch-check --lines 5 --output cat >$work/output
        fail "$(sed 's|^binomectl: /run/credentials/[^:]*: ||' $work/output)"
    fi
    cat $work/output
}

[ "$(id -u)" = 0 ] || fail "root or passwordless sudo is required"
if [ "$1" = survey ]; then survey && exit; fi
if [ "$1" = status ]; then status 1 plain && exit; fi

exec 9>$work.lock
flock --wait 20 9 || fail "another console is changing the watcher"
trap 'rm -rf $work $unit; systemctl reset-failed binome-watch-check 2>/dev/null || true' EXIT
rm -rf $work
install -d -m 700 $work $folder
case $1 in
install)
    cat >$work/binome-cli.deb
    [ "$(dpkg-deb --field $work/binome-cli.deb Package)" = binome-cli ] || fail "this is not the package binome-cli"
    check_full_package
    umask 022
    apt-get update -qq || true
    DEBIAN_FRONTEND=noninteractive apt-get install -qq --no-remove $work/binome-cli.deb 9>&-
    systemctl daemon-reload
    reports_status || fail "an older binome-watch.service is still in use. Remove the copy that 'systemctl cat binome-watch' shows"
    ;;
key)
    # OpenSSH 6.0, on Proxmox VE 3, has no Ed25519.
    [ -s "$folder/$2" ] || ssh-keygen -q -t ecdsa -N '' -C binome-watch -f "$folder/$2"
    ssh-keygen -y -f "$folder/$2"
    ;;
*)
    cat >$work/changes
    [ "$(tail -n 1 $work/changes)" = end ] || fail "the changes are incomplete"
    sed -i '$d' $work/changes
    [ "$(configuration | sha256sum)" = "$2  -" ] || fail "watch.json has been changed in the meantime"
    case $1 in
    test)
        check_in_sandbox --test
        exit
        ;;
    apply) check_in_sandbox --validate ;;
    esac
    [ ! -e $folder/watch.json ] || cp -p $folder/watch.json $folder.json.before
    write_changes $folder
    if [ "$1" = stop ]; then
        systemctl disable --quiet --now binome-watch
    else
        systemctl enable --quiet binome-watch
        systemctl restart binome-watch
    fi
    ;;
esac
