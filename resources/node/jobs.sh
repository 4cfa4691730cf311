#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Prints the action lease and the records of jobs, for core/parse/nodejobs.cpp. Needs no privileges,
# and starts no process unless there is a record. The caller sets $root.
# shellcheck disable=SC2154
lease=$root/var/run/binome-lease

# The lease is read first: a console writes its job before the lease, and removes its record before
# the lease. An end further away than any lease lasts dates from before a reboot.
if { read -r key && read -r end && read -r start && read -r owner; } 2>/dev/null <"$lease/action"; then
    case $end in '' | *[!0-9]*) end=0 ;; esac
    read -r now _ </proc/uptime
    now=${now%.*}
    if [ "$end" -gt "$now" ] && [ $((end - now)) -le 600 ]; then
        printf 'lease %s %s %s\n' "$key" "$start" "$owner"
    fi
fi
if read -r job 2>/dev/null <"$lease/job"; then printf 'action %s\n' "$job"; fi

for folder in "$lease" "$root/var/lib/binome" "$root/var/lib/binome/jobs" "$root/var/lib/binome/update"; do
  [ ! -d "$folder" ] || { [ -r "$folder" ] && [ -x "$folder" ]; } || printf 'denied %s\n' "${folder#"$root"}"
done
for file in "$lease"/*.json "$root"/var/lib/binome/jobs/*.json "$root/var/lib/binome/update/record"; do
    [ -f "$file" ] || continue
    text=$(head -c 262144 "$file" 2>/dev/null | tr '\n\0' ' ?')
    # A record that was just removed is not damaged.
    [ ! -f "$file" ] || printf 'record %s\t%s\n' "${file#"$root"}" "$text"
done

for file in "$root/var/run/binome-poweroff.pid" "$root/var/run/binome-poweroff/pid"; do
    if read -r pid 2>/dev/null <"$file" && grep -qs binome-poweroff "/proc/$pid/cmdline"; then
        echo power-failure
        exit
    fi
done
[ ! -e "$root/var/lib/binome/power-return" ] || echo power-return
