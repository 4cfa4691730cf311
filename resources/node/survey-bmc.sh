#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Part of the setup survey: the address and the users of the node's own BMC, read through the IPMI driver.
if timeout 10 ipmitool raw 6 1 >/dev/null; then
  for channel in 1 2 3 8; do
    lan=$(timeout 10 ipmitool lan print $channel)
    case $lan in *'IP Address'*) ;; *) continue;; esac
    fact bmc-channel $channel
    echo "$lan" | sed -n 's/^IP Address  *: /bmc-address /p'
    users=$(timeout 10 ipmitool user list $channel)
    echo "$users" | cut -c 1-21 | sed -n 's/^[0-9]/bmc-user &/p'
    echo "$users" | sed -n 's/^\([0-9][0-9]*\) .* \(NO ACCESS\|CALLBACK\|USER\) *$/bmc-unprivileged \1/p'
    break
  done
fi
