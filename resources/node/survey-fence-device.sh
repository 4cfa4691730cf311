#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Part of the setup survey: the Pacemaker device that fences the peer. "$@" reads the GUID of the
# peer's BMC. Only the named parameters leave the node, never a password.
#
# Inputs: device peer self passwordScript
if pidof pacemakerd >/dev/null; then
  encoded pacemaker required crm_mon --output-as=xml -1 --inactive
  queryCib cibadmin --query --xpath "//primitive[@id='$device']" | sed -En \
    's/.*name="(ip|ipport|username|cipher|password_script)" value="([^"]*)".*/device-\1 \2/p'
  # The fencer may wait for a device that is down, which must not stop the repair of a node.
  fenceDevices=$(timeout 45 stonith_admin --list "$peer") || fact fences-peer-unread yes
  echo "$fenceDevices" | grep -v ' found$' | sed 's/^ */fences-peer /'
  fact fence-test "$(queryCib crm_attribute --node "$self" --name binome-fence-test --query --quiet)"
  fact fence-test-machines "$(queryCib crm_attribute --node "$self" --name binome-fence-test-machines --query --quiet)"
fi
[ ! -x "$passwordScript" ] ||
  fact peer-bmc-guid "$(IPMI_PASSWORD=$("$passwordScript") timeout 10 "$@")"
