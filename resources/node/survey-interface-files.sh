#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Part of the setup survey: /etc/network/interfaces and the files that it includes.
# shellcheck disable=SC2013 # ifupdown also splits these lines into words and expands patterns
interfaceFile() (
  file=$(readlink -f "$1") && [ -f "$file" ] && [ "$2" -lt 5 ] && cd "${1%/*}" || exit
  readableIfPresent "$file"
  encoded "interface-file $(stat -c %a "$file") $file" cat "$file"
  for sourced in $(sed -En 's/^\s*source\s+//p; s|^\s*source-directory\s+(\S+).*|\1/*|p' "$file"); do
    case $sourced in /*) ;; *) sourced=./$sourced;; esac
    interfaceFile "$sourced" $(($2 + 1))
  done
)
interfaceFile /etc/network/interfaces 0
holds interfaces-pending test -e /etc/network/interfaces.new
grep -lE '^DEVTYPE=(bridge|bond|vlan)' /sys/class/net/*/uevent | cut -d / -f 5 | sed 's/^/virtual-interface /'
