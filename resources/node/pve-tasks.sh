#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Prints the last 500 tasks in the folder $d, newest first, and the first error in the logs of the
# last 30 that failed. `active` repeats the end of the index and adds the running tasks.
#
# Inputs: d
[ -d "$d" ] || exit 0
cd "$d" || exit 1
set --
for f in index.1 index active; do [ -e $f ] && set -- "$@" $f; done
[ $# -gt 0 ] || exit 0
exec awk '
function printFirstError(upid,  field, file, count, before, line) {
 split(upid, field, ":")
 file = "./" substr(field[5], 8, 1) "/" upid
 while (count++ < 5000 && (getline line <file) > 0) {
  if (line ~ /ERROR: /) {
   print "before " substr(before, 1, 500)
   print "error " substr(line, 1, 500)
   break
  }
  before = line
 }
 close(file)
}
/^UPID:/ && !index($1, "/") && !seen[$1]++ { task[++n] = substr($0, 1, 1000) }
END {
 for (i = n; i > 0 && i > n - 500; i--) {
  print task[i]
  if (split(task[i], word, " ") > 2 && task[i] !~ / (OK|WARNINGS: [0-9]+)$/ && failed++ < 30)
   printFirstError(word[1])
 }
}' "$@"
