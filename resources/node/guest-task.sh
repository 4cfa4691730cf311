#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Usage: guest-task.sh KEY GUEST LOG_TYPE LINES_READ [COMMAND...]
#
# Runs COMMAND detached and prints its task log. Without COMMAND, follows the task started with KEY.
#
# The task's folder is private to root and, like the task, does not survive a reboot. The guest's next
# task removes the folders of finished tasks. Logs that existed before belong to other tasks, and an
# empty LOG_TYPE matches no log. The last line of the log can follow the end of the command, so the
# script waits two seconds for it. It checks for that line before counting the lines; otherwise lines
# written in between would not be printed.
# shellcheck disable=SC2015 # the last part runs if either test fails
# shellcheck disable=SC2016 # the detached shell expands its own script
key=$1 guest=$2 type=$3 n=$4
shift 4
umask 077
run=$BINOME_ROOT/var/run/binome logs=$BINOME_ROOT/var/log/pve/tasks
d=$run/guest-$guest-$key
if [ $# -gt 0 ]; then
 for old in "$run/guest-$guest"-*/end; do rm -rf "${old%/end}"; done
 mkdir -p "$d" || exit
 ls -d "$logs"/*/*:"$type":"$guest":* >"$d/before" 2>/dev/null
 setsid sh -c 'd=$1; shift
"$@" >"$d/out" 2>"$d/err"
echo $? >"$d/code"; mv "$d/code" "$d/end"' sh "$d" "$@" </dev/null >/dev/null 2>&1 &
 echo $! >"$d/pid"
fi
[ -e "$d/pid" ] || exit 75
f='' ended=''
while :; do
 over=
 IFS=. read -r now _ </proc/uptime
 [ ! -e "$d/end" ] && kill -0 "$(cat "$d/pid")" 2>/dev/null || ended=${ended:-$now}
 for t in "$logs"/*/*:"$type":"$guest":*; do
  [ -f "$t" ] && ! grep -qxF "$t" "$d/before" && f=$t
 done
 if [ -n "$f" ]; then
  [ -z "$ended" ] || case $(tail -n 1 "$f") in *"TASK "* | *" finished "* | *" aborted "*) over=1;; esac
  c=$(wc -l <"$f")
  if [ "$c" -gt "$n" ]; then sed -n "$((n + 1)),${c}p" "$f" || exit; n=$c; fi
 fi
 if [ -n "$ended" ]; then
  [ -n "$f" ] && [ -z "$over" ] && [ $((now - ended)) -le 2 ] || break
  sleep 0.1
 else sleep 0.3; fi
done
[ -n "$f" ] || cat "$d/out"
cat "$d/err" >&2
read -r r <"$d/end" || r=75
exit "$r"
