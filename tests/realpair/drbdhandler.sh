#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Debian's DRBD handlers on the real Pacemaker of bare machines. Source it after setupdesk.sh.
# There is no DRBD module, so the handlers read a file in place of /proc/drbd.
# shellcheck disable=SC2154

install_packages() { on "$1" env DEBIAN_FRONTEND=noninteractive sh -c "apt-get -qq update
    apt-get -qq --no-install-recommends install ${*:2}" >"$world/last-output" 2>&1; }

# add_drbd_resource NODE [WRAPPER]
add_drbd_resource()
{
    install_packages "$1" drbd-utils
    on "$1" sed -i 's|/proc/drbd|/run/drbd-state|' /usr/lib/drbd/crm-fence-peer.sh
    on "$1" sed -i 's/usage-count yes/usage-count no/' /etc/drbd.d/global_common.conf
    install -m 600 /dev/stdin "$world/$1/root/etc/drbd.d/vm.res" <<END
resource vm {
    device /dev/drbd0 minor 0;
    disk /dev/binome/vm;
    meta-disk internal;
    disk { fencing resource-and-stonith; }
    handlers {
        fence-peer "${2:+$2 }/usr/lib/drbd/crm-fence-peer.sh";
        after-resync-target "${2:+$2 }/usr/lib/drbd/crm-unfence-peer.sh";
    }
    on n1 { address ${crossed[n1]}:7788; }
    on n2 { address ${crossed[n2]}:7788; }
}
END
}

add_promoted_clone()
{
    on n1 cibadmin --create --scope resources --xml-text '<clone id="vm-clone"><meta_attributes id="vm-meta">
        <nvpair id="vm-promotable" name="promotable" value="true"/><nvpair id="vm-max" name="promoted-max" value="2"/>
        </meta_attributes><primitive id="vm" class="ocf" provider="pacemaker" type="Stateful">
        <instance_attributes id="vm-settings"><nvpair id="vm-name" name="drbd_resource" value="vm"/></instance_attributes>
        </primitive></clone>'
    wait_for_crm_mon 'Promoted: \[ n1 n2 \]'
}

# handler_ends_with STATUS HANDLER PEER_DISK: on n1, called as the kernel calls it. 5 is its status after a timeout.
handler_ends_with()
{
    local status=0 began=$SECONDS
    on n1 sh -c "echo ' 0: cs:WFConnection ro:Primary/Unknown ds:UpToDate/$3 C r-----' >/run/drbd-state"
    on n1 env -i HOME=/ PATH=/sbin:/usr/sbin:/bin:/usr/bin /lib/drbd/drbdadm-84 "$2" minor-0 >"$world/last-output" 2>&1 || status=$?
    say "    $2: status $status after $((SECONDS - began)) s"
    [ "$status" = "$1" ]
}

handler_demotes_online_peer()
{
    handler_ends_with 4 fence-peer DUnknown
    wait_for_crm_mon 'Promoted: \[ n1 \].*Unpromoted: \[ n2 \]'
    handler_ends_with 0 after-resync-target UpToDate
    wait_for_crm_mon 'Promoted: \[ n1 n2 \]'
}
