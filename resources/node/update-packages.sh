#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Prints the free space, the state of the package manager, and the changes that an upgrade would make.
#
# Inputs: state R
never=999999999

# apt keeps the list of a source that stopped working, so that list proves nothing.
hasProxmoxSource() {
  apt-cache madison pve-manager 2>/dev/null | grep ' Packages$' | while read -r _ _ _ _ address suite _; do
    if grep -qsF "Failed to fetch $address/" "$state/refresh-errors"; then
      find "$R/var/lib/apt/lists" -maxdepth 1 -name '*_pve*_binary-*Packages*' -cnewer "$state/refresh-errors" |
        grep -q . || continue
    fi
    case $suite in */pve-enterprise)
      ! pvesubscription get 2>/dev/null | grep '^status: ' | grep -qiv '^status: active' || continue ;;
    esac
    echo "$address"
  done | grep -q .
}

[ ! -e "$state/record" ] || echo "record $(head -c 100000 "$state/record" | tr -d '\n')"
for path in /usr /var /boot; do
  df -Pk "$R$path" 2>/dev/null | awk -v path="$path" 'NR == 2 { print "free", path, $4 }'
done
for manager in apt-get dnf zypper ''; do command -v "$manager" >/dev/null && break; done
echo "manager $manager"
if upgrading; then
  echo upgrading
elif [ "$manager" = apt-get ]; then
  # A failed refresh changes the folders too, so only a downloaded list or a stamp counts.
  refreshed=$(find "$R/var/lib/apt/lists" "$R/var/lib/apt/periodic/update-success-stamp" "$state/refreshed" \
    -maxdepth 1 ! -type d ! -name lock -printf '%Cs\n' 2>/dev/null | sort -n | tail -n 1)
  if [ -n "$refreshed" ]; then echo "lists-age $(($(date +%s) - refreshed))"; else echo "lists-age $never"; fi
  if [ -d "$R/etc/pve" ]; then
    # A list has the date of its publication.
    lists=$(find "$R/var/lib/apt/lists" -maxdepth 1 -name '*_pve*_binary-*Packages*' -printf '%Ts\n' | sort -n | tail -n 1)
    [ -z "$lists" ] || echo "proxmox-age $(($(date +%s) - lists))"
    hasProxmoxSource || echo no-proxmox-source
  fi
  dpkg-query -W -f '${db:Status-Abbrev}${binary:Package}\n' | sed -nE 's/^.([HUFWt].|.R)/unconfigured /p'
  if changes=$(apt-get --simulate --fix-broken dist-upgrade 2>&1); then
    printf '%s\n' "$changes" | grep -E '^(Inst|Remv) '
  else
    echo "apt-error $(printf '%s\n' "$changes" | tail -n 1)"
  fi
fi
echo end
