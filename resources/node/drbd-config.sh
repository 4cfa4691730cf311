#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Prints drbd.conf and the files that it includes, each after a line with its name. Other files in
# the same folders are not read: LINSTOR keeps its API token there. The mawk of Debian 7 lacks
# [[:space:]].
#
# Inputs: root
set -- "$root/etc/drbd.conf"
[ -r "$1" ] || { echo "cannot read $1" >&2; exit 1; }
export root
IFS='
'

includedPatterns() {
 awk '
 {
  sub(/#.*/, "")
  text = text " " $0
  while (match(text, /[ \t;{}]include[ \t]*("[^"]+"|[ \t][^ \t";]+)/)) {
   pattern = substr(text, RSTART + 8, RLENGTH - 8)
   text = substr(text, RSTART + RLENGTH)
   sub(/^[ \t]*"?/, "", pattern); sub(/"$/, "", pattern)
   folder = FILENAME; sub(/[^\/]*$/, "", folder)
   print (pattern ~ /^\// ? ENVIRON["root"] : folder) pattern
  }
  if (text !~ /include[ \t]*$/) text = ""
 }' "$@" 2>/dev/null
}

# Each round adds one level of includes. The limit ends a cycle.
for _ in 1 2 3 4 5 6 7 8; do
 known=$#
 for file in $(includedPatterns "$@"); do
  case "$IFS$*$IFS" in *"$IFS$file$IFS"*) continue ;; esac
  [ ! -f "$file" ] || set -- "$@" "$file"
 done
 [ $# -gt "$known" ] || break
done

# The text after "shared-secret" never leaves the machine: it is removed up to its semicolon, even
# across lines, or to the end of a comment.
exec awk '
FNR==1 { print "#binome-file " substr(FILENAME, length(ENVIRON["root"]) + 1); hide = 0 }
{
 s = $0; o = ""
 while (s != "") {
  if (hide) {
   if (match(s, /^([^";]|"[^"]*")*;/)) { s = substr(s, RLENGTH); hide = 0 } else s = ""
  } else if (match(s, /shared-secret/)) {
   o = o substr(s, 1, RSTART + RLENGTH - 1) " \"***\""
   hide = o !~ /^[ \t]*#/
   s = hide ? substr(s, RSTART + RLENGTH) : ""
  } else { o = o s; s = "" }
 }
 print o
}' "$@"
