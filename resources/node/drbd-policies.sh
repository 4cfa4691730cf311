#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Prints the after-sb options that the kernel has loaded. The rest of the output contains the shared
# secret, and stays on the node. DRBD 8.3 takes a device instead of a resource name.
set -f
n=$(drbdadm sh-resources) || exit
for r in $n; do
 { drbdsetup show "$r" || drbdsetup "$(drbdadm sh-dev "$r")" show; } 2>/dev/null | {
  linked='' options=''
  while read -r key value rest; do
   case $key in
   _remote_host|connection) linked=1;;
   after-sb-?pri) options="$options$key $value
";;
   esac
  done
  [ -z "$linked" ] || printf 'resource %s\n%s' "$r" "$options"
 }
done
