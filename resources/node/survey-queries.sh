#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The start of every script that surveys a machine. Defines how it prints facts, and how it gives up without an answer.
exec 2>/dev/null 9>&1
fact() { printf '%s %s\n' "$1" "$2"; }
encoded() { name=$1; shift; fact "$name" "$("$@" 2>/dev/null | base64 | tr -d '\n')"; }
holds() { name=$1; shift; if "$@" >/dev/null 2>&1; then fact "$name" yes; fi; }
# abandon REASON COMMAND: the survey ends without a result.
abandon() { fact "$1" "$2" >&9; kill $$; }
# Runs a query whose silence would read as "not set up". It may fail, but must not time out.
required() {
  timeout 60 "$@"
  set -- $? "$1"
  [ "$1" != 124 ] || abandon timed-out "$2"
  return "$1"
}
# The same, for a query that also succeeds when there is nothing to report.
succeeding() { required "$@" || abandon failed "$1 $2"; }
# The same, for a query of the CIB, which returns 105 for no match. It fails while Pacemaker starts, so core decides.
queryCib() {
  required "$@"
  case $? in 0 | 105) ;; *) fact cib-failed "$1" >&9;; esac
}
# Without a DRBD device, a failure only means that DRBD is not set up.
drbdResources() {
  required drbdadm sh-resources || ! ls /sys/block/drbd* >/dev/null || abandon failed 'drbdadm sh-resources'
}
readableIfPresent() { for path; do [ ! -e "$path" ] || cat "$path" >/dev/null || abandon failed "cat $path"; done; }
