#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# setup-check.sh SETUP.exe PAYLOAD PORTABLE: tests the installer under Wine. Installs for all users and for one user,
# over an older version built from PAYLOAD, starts the programs, and uninstalls, once including the user's data. Then
# tests the cases that must fail: a running program, a full disk and a read-only folder. Checks the files, the registry
# and the program's output, and exit code 2 for a refusal. The last cases need root, to mount small disks.
set -Eeuo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
setup=$(realpath "$1") payload=$(realpath "$2") portable=$(realpath "$3")
work=$(mktemp -d)
disk=$work/disk
export BINOME_WINEPREFIX=$work/wine
trap 'WINEPREFIX=$BINOME_WINEPREFIX wineserver -k >/dev/null 2>&1 || true
    ! mountpoint -q "$disk" || umount "$disk"; rm -rf "$work"' EXIT
wanted="binome.exe binomectl.exe LICENSE.txt uninstall.exe"

fail()
{
    printf 'setup-check.sh: %s\n' "$*" >&2
    exit 1
}
run() { "$here/wine.sh" "$@"; }
run_and_wait() { run "$@" && WINEPREFIX=$BINOME_WINEPREFIX wineserver -w; }
windows_path() { WINEPREFIX=$BINOME_WINEPREFIX winepath -w "$1" 2>/dev/null; }
registered() { run reg query "$1\\Software\\Microsoft\\Windows\\CurrentVersion\\Uninstall\\Binome" /v DisplayVersion; }
environment_key()
{
    if [ "$1" = HKCU ]; then echo 'HKCU\Environment'; else echo 'HKLM\System\CurrentControlSet\Control\Session Manager\Environment'; fi
}
search_path() { run reg query "$(environment_key "$1")" /v Path 2>/dev/null | tr -d '\r' | sed -n 's/^ *Path  *//ip' || true; }
contents() { (cd "$1" && find . -type f -exec cksum {} + | sort -k 3); }
# Expects exit code 2. 0 would mean success, and any other code that the installer crashed.
refused()
{
    local code=0
    run "$@" || code=$?
    [ "$code" = 2 ] || fail "expected exit code 2, got $code: $*"
}

check_installed()
{
    local folder=$1 hive=$2 file
    for file in $wanted; do
        [ -s "$folder/$file" ] || fail "$file is not in $folder"
    done
    registered "$hive" >"$work/registry" || fail "not in the list of programs of $hive"
    run "$folder/binomectl.exe" --version | grep -q '^binomectl [0-9]' || fail "the installed program does not start"
    find "$BINOME_WINEPREFIX/drive_c" -name '*.lnk' | grep -q Bin || fail "nothing in the Start menu"
}

check_removed()
{
    local folder=$1 hive=$2
    [ ! -e "$folder" ] || fail "left behind: $(ls "$folder")"
    ! registered "$hive" >/dev/null 2>&1 || fail "still in the list of programs of $hive"
    ! find "$BINOME_WINEPREFIX/drive_c" -name '*.lnk' | grep -q Bin || fail "still in the Start menu"
}

# Checks that the window opens and exits cleanly when closed. A close message is lost until the window exists.
opens_and_ends()
{
    local process code=0
    "$here/wine.sh" "$1/binome.exe" --lang en &
    process=$!
    # shellcheck disable=SC2016 # the inner shell expands these
    timeout 120 bash -c 'while kill -0 "$1" 2>/dev/null; do "$2" taskkill /im binome.exe; sleep 0.5; done' \
        close "$process" "$here/wine.sh" >"$work/closing" 2>&1 || fail "the window does not close: $(tail -n 3 "$work/closing")"
    wait "$process" || code=$?
    [ "$code" = 0 ] || fail "the window exited with code $code"
    [ -d "$data/state" ] || fail "the window saved no state in $data"
}

# Stores a password as Wine's Credential Manager does, in the registry.
put_password()
{
    local key="HKCU\\Software\\Wine\\Credential Manager\\Generic: $1"
    run reg add "$key" /ve /d "$1" /f
    run reg add "$key" /v Flags /t REG_DWORD /d 0 /f
    run reg add "$key" /v Type /t REG_DWORD /d 1 /f
    run reg add "$key" /v Persist /t REG_DWORD /d 2 /f
    run reg add "$key" /v LastWritten /t REG_BINARY /d 0000000000000001 /f
}
has_password() { run reg query "HKCU\\Software\\Wine\\Credential Manager\\Generic: $1" /ve >/dev/null 2>&1; }

# remove FOLDER SCOPE [OPTION]: runs the uninstaller.
remove()
{
    run_and_wait "$1/uninstall.exe" /S "/$2" ${3:+"$3"} "_?=$(windows_path "$1")" || echo "    the uninstaller exited with $?"
    rm -f "$1/uninstall.exe" # it cannot delete itself when run in place with _?=
    rmdir "$1" 2>/dev/null || true
}

install_and_remove()
{
    local scope=$1 folder hive paths
    paths=$(search_path HKLM && search_path HKCU)
    run_and_wait "$work/older.exe" /S "/$scope"
    case $scope in
    AllUsers) folder=$BINOME_WINEPREFIX/drive_c/'Program Files'/Binome hive=HKLM ;;
    CurrentUser)
        folder=$(dirname "$(find "$BINOME_WINEPREFIX/drive_c/users" -name binome.exe | head -n 1)")
        hive=HKCU
        ;;
    esac
    check_installed "$folder" "$hive"
    grep -qF 0.0.1 "$work/registry" || fail "the older version's number is not in the registry"
    mkdir -p "$data" && echo '{}' >"$data/settings.json"
    run_and_wait "$setup" /S "/$scope"
    check_installed "$folder" "$hive"
    ! grep -qF 0.0.1 "$work/registry" || fail "the upgrade left the older version's number"
    [ ! -e "$folder/new" ] || fail "the upgrade left its working folder"
    run cmd /c binomectl --version | grep -q '^binomectl [0-9]' || fail "binomectl is not on the PATH"
    [ "$(search_path "$hive" | grep -o Binome | wc -l)" = 1 ] || fail "the PATH does not contain the folder exactly once"
    remove "$folder" "$scope"
    check_removed "$folder" "$hive"
    [ "$(search_path HKLM && search_path HKCU)" = "$paths" ] || fail "the PATH was not restored"
    [ -e "$data/settings.json" ] || fail "uninstalling removed the user's files"
}

# The PATH is longer than an NSIS string, and another program has added its folder after ours.
keeps_a_long_path()
{
    local folder=$work/long before after
    before="%USERPROFILE%\\bin$(printf ';C:\\tools\\%s' {1..200})"
    run reg add 'HKCU\Environment' /v Path /t REG_EXPAND_SZ /d "$before" /f >/dev/null
    run_and_wait "$setup" /S /CurrentUser "/D=$(windows_path "$folder")"
    [[ $(search_path HKCU) == REG_EXPAND_SZ*" $before;$(windows_path "$folder")" ]] || fail "a long PATH was damaged"
    run reg add 'HKCU\Environment' /v Path /t REG_EXPAND_SZ /d "$before;$(windows_path "$folder");C:\\later" /f >/dev/null
    remove "$folder" CurrentUser
    after=$(search_path HKCU)
    [[ $after == REG_EXPAND_SZ*" $before;C:\\later" ]] || fail "after uninstalling, the long PATH reads '$after'"
}

# On request, the user's files and passwords are removed too. Those of other programs stay.
remove_all()
{
    local folder=$work/everything
    run_and_wait "$setup" /S /CurrentUser "/D=$(windows_path "$folder")"
    opens_and_ends "$folder"
    put_password binome/lab/node1/root >/dev/null
    put_password other/thing >/dev/null
    has_password binome/lab/node1/root || fail "the test password was not stored"
    remove "$folder" CurrentUser /REMOVEDATA
    check_removed "$folder" HKCU
    [ ! -e "$data" ] || fail "the user's files were not removed: $(ls "$data")"
    ! has_password binome/lab/node1/root || fail "a password was not removed"
    has_password other/thing || fail "another program's password was removed"
}

# The ZIP version stores its data in its own folder.
carried_along()
{
    cp -r "$portable" "$work/stick"
    run "$work/stick/binomectl.exe" status nobody >/dev/null 2>&1 || true
    [ -d "$work/stick/binome-data/clusters" ] || fail "the portable program does not use its folder"
    [ ! -e "$data" ] || fail "the portable program left files in $data"
}

# The program keeps running because it waits at a terminal prompt.
over_a_running_program()
{
    local folder=$work/place process # no spaces: Wine would quote _?=, and NSIS would ignore it
    run_and_wait "$setup" /S /AllUsers "/D=$(windows_path "$folder")"
    contents "$folder" >"$work/before"
    mkfifo "$work/silence"
    exec 8<>"$work/silence"
    "$here/wine.sh" "$folder/binomectl.exe" parse proc-drbd - <&8 >/dev/null 2>&1 &
    process=$!
    # shellcheck disable=SC2016 # the inner shell expands $1
    timeout 60 bash -c 'until grep -q "binomectl[.]exe" "/proc/$1/maps"; do sleep 0.2; done' wait "$process" \
        || fail "binomectl did not keep running for the overwrite test"
    refused "$setup" /S /AllUsers "/D=$(windows_path "$folder")"
    refused "$folder/uninstall.exe" /S /AllUsers "_?=$(windows_path "$folder")"
    contents "$folder" | diff "$work/before" - || fail "files of a running program changed"
    kill "$process"
    wait "$process" 2>/dev/null || true
    remove "$folder" AllUsers
    check_removed "$folder" HKLM
}

# Tests a disk with space for only one copy, then a full disk, then a read-only one.
small_disks()
{
    local size
    size=$(du -sk "$payload" | cut -f 1)
    mkdir -p "$disk"
    mount -t tmpfs -o "size=$((size * 3 / 2))k" binome-check "$disk"
    run_and_wait "$setup" /S /CurrentUser "/D=$(windows_path "$disk")\\Binome"
    [ -s "$disk/Binome/binome.exe" ] || fail "not installed in the folder given with /D"
    contents "$disk/Binome" >"$work/before"
    refused "$setup" /S /CurrentUser "/D=$(windows_path "$disk")\\Binome"
    contents "$disk/Binome" | diff "$work/before" - || fail "a full disk damaged the existing installation"
    mount -o remount,ro "$disk"
    refused "$setup" /S /CurrentUser "/D=$(windows_path "$disk")\\Binome"
    mount -o remount,rw "$disk"
    remove "$disk/Binome" CurrentUser
    check_removed "$disk/Binome" HKCU
    mount -o remount,size=100k "$disk"
    refused "$setup" /S /CurrentUser "/D=$(windows_path "$disk")\\Binome"
    check_removed "$disk/Binome" HKCU
    mount -o remount,ro "$disk"
    refused "$setup" /S /CurrentUser "/D=$(windows_path "$disk")\\Binome"
    check_removed "$disk/Binome" HKCU
    umount "$disk"
}

"$here/nsis.sh" 0.0.1 "$payload" "$work/older.exe"
data=$(run cmd /c 'echo %LOCALAPPDATA%' | tr -d '\r')
data=$(WINEPREFIX=$BINOME_WINEPREFIX winepath -u "$data" 2>/dev/null)/binome # the user's data
for scope in AllUsers CurrentUser; do
    echo "    $scope: install, upgrade, start, remove"
    install_and_remove "$scope"
done
echo "    with a long PATH"
keeps_a_long_path
echo "    open and close the window, then uninstall with the user's data"
remove_all
echo "    portable version"
carried_along
echo "    over a running program"
over_a_running_program
if [ "$(id -u)" = 0 ] && unshare --mount true 2>/dev/null; then
    echo "    on a full disk, and in a folder that cannot be written to"
    small_disks
else
    echo "    not run: a full disk (mounting one requires root)"
fi
