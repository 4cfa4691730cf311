#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Prints the structure of Pacemaker's resources, their constraints, and the disks of its libvirt guests.
# Pacemaker writes one element per line. Only the named settings leave the node, never a password.
#
# Inputs: cib
elements='primitive|template|group|clone|master|bundle|rsc_(colocation|order|location|ticket)|resource_(set|ref)'
settings='(promoted|master)-max|allow-migrate|drbd_resource|portal|ip'
lines=$(printf '%s\n' "$cib" | sed -nE "s/^ *//; s/ description=\"[^\"]*\"//
  /^<\/?($elements)[ >]/p
  /^<nvpair/!d
  / name=\"($settings)\"/p
  / name=\"device\"/{ / value=\"(\/dev\/|\/\/[^\"@]*\"|[^\"@\/]+:\/)/p; }
  / name=\"config\"/{ / value=\"\/[^\"]*[.]xml\"/p; }")
printf '== configuration\n<configuration>\n%s\n</configuration>\n== domain-disks\n' "$lines"
printf '%s\n' "$lines" | sed -n '/ type="VirtualDomain"/,/^<\/primitive/{ / name="config"/s/.* value="\([^"]*\)".*/\1/p; }' |
  while read -r file; do
    if [ ! -f "$file" ] || [ ! -r "$file" ]; then continue; fi
    sed -n "s|.*<source [^>]*[\"']\(/dev/[^\"']*\).*|\1|p" "$file" |
      while read -r device; do printf '%s\t%s\n' "$file" "$device"; done
  done
