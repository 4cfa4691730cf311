#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The probe reader for machines on which reader.pl does not start. It starts nine processes
# per probe. core/collect/probescript.cpp sets the variables and arguments.
#
# stdout, the last 4 KiB of stderr and the exit status share one pipe in front of the size limit, so
# that `head` cannot change them. `case` first checks that the status is present: on truncated output,
# "##" would try every suffix, which takes a minute for 256 KiB.
#
# Durations come from /proc/uptime, because `date` would be another process and busybox's has no
# fractions. The 1 in "1${b#*.}" prevents 08 from being read as octal.
#
# `read -t` gives the loop the same console timeout as reader.pl. dash lacks it, and ends only
# when its channel closes.
#
# shellcheck disable=SC2086,SC2229 # $T, $w and $q are lists of words; the others are numbers
# shellcheck disable=SC3045 # read -t is used only where it works
# Inputs: m n N T
run() {
 { e=$( { BINOME=$m$p $T $t sh -c "$c" "$m$p" </dev/null 2>&1 >&5 5>&-; printf '\n%s' $?; } | tail -c 4096)
  s=${e##*"$n"}; e=${e%"$n"*}; [ "$s" = 0 ] && e=
  printf '%s\n%s %s %s.' "$e" $N ${#e} $s; } 5>&1 | head -c $k
}
ask() {
 shift $((i*10)); t=$1 k=$(($2+4160)) p=$3 c=$5
 l=
 eval "l=\$l$i"
 a=0.00; b=0.00; read -r a _ </proc/uptime
 o=$(run)
 read -r b _ </proc/uptime
 d=$(( (${b%.*}-${a%.*})*100+1${b#*.}-1${a#*.} ))
 case $o in *"$n$N "*) z=${o##*"$n$N "};; *) z=;; esac
 [ ${#o} -le $k ] || z=
 s=0
 case $z in ?*' '?*.) ;; *) eval "l$i="; echo "$i 0 $d !"; return;; esac
 s=${z#* }; s=${s%.}; e=${z%% *}
 if [ "$o" = "$l" ]; then echo "$i $s $d ="; return; fi
 eval "l$i=\$o"
 o=${o%"$n$N "*}
 printf '%s\n%s\n' "$i $s $d $((${#o}-e)) $e" "$o"
}
h=none; [ -n "$T" ] && h=shell; printf '%s 1 %s\n' $N $h
w=; echo | read -t 9 -r q && w='-t 45'
while read $w -r q; do
 case $q in !*) echo !; q=${q#!};; esac
 q=${q# }; q=${q#+}
 for i in $q; do ask "$@"; case $s in 124|137|143) break;; esac; done
done
