#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# wine.sh PROGRAM.exe ARGUMENT...: runs it under Wine in a prefix of this user's cache, made at the first call.
# What a QtTest program prints is lost under Wine, so that it goes through a file.
set -uo pipefail

export WINEPREFIX=${BINOME_WINEPREFIX:-${XDG_CACHE_HOME:-$HOME/.cache}/binome-windows/wine}
unset BINOME_DATA # Wine passes it on, and it would lead out of the prefix
export WINEDEBUG=${WINEDEBUG:--all} WINEDLLOVERRIDES="mscoree,mshtml="
(
    flock 9
    if [ ! -e "$WINEPREFIX/.ready" ]; then
        wine wineboot --init
        # Otherwise a crash waits for somebody to close its box.
        wine reg add 'HKCU\Software\Wine\WineDbg' /v ShowCrashDialog /t REG_DWORD /d 0 /f
        wine reg add 'HKLM\Software\Microsoft\Windows NT\CurrentVersion\AeDebug' /v Debugger /d false /f
        # No window manager runs here, and Wine would wait two seconds for it at each window.
        wine reg add 'HKCU\Software\Wine\X11 Driver' /v Managed /t REG_SZ /d N /f
        touch "$WINEPREFIX/.ready"
    fi
) 9>"$(mkdir -p "$WINEPREFIX" && echo "$WINEPREFIX.lock")" >/dev/null 2>&1

# --settle: until nothing of it runs, so that the next one does not meet the display of the last.
[ "$1" != --settle ] || exec timeout 60 wineserver --wait

program=$1
shift
case $program in
*_tests.exe)
    report=$(mktemp)
    said=$(mktemp)
    trap 'rm -f "$report" "$said"' EXIT
    # Not by winepath: it may fail while Wine starts. What Wine leaves in the background keeps the streams
    # of the first program, and whoever reads them would wait for it.
    wine "$program" "$@" -o "Z:${report//\//\\},txt" >"$said" 2>&1
    code=$?
    cat "$said" "$report"
    exit "$code"
    ;;
*) exec wine "$program" "$@" ;;
esac
