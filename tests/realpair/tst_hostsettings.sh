#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# tst_hostsettings.sh BIN_FOLDER: on Debian 13, what setup writes survives a reboot and the loss of the peer, and
# unsafe host settings are reported and fixed. The machines' own tools confirm each result.
export BINOME_BARE_SUITE=trixie
# shellcheck source-path=SCRIPTDIR source=baremachines.sh
source "$(dirname "${BASH_SOURCE[0]}")/baremachines.sh"

if [ "${2:-}" != inside ]; then
    with_bare_machines "$(readlink -f "$0")" "$(readlink -f "$1")" inside
    exit
fi
# shellcheck source=desk.sh
source "${0%/*}/desk.sh"
# shellcheck source=setupdesk.sh
source "${0%/*}/setupdesk.sh"
# shellcheck source=drbdhandler.sh
source "${0%/*}/drbdhandler.sh"

define_bridge()
{
    printf '%s\n' 'source /etc/network/interfaces.d/*' 'auto br1' 'iface br1 inet manual' '    bridge_ports cross' \
        '    bridge_fd 0' >"$world/$1/root/etc/network/interfaces"
}
host_warnings() { { ctl status --json || true; } | sed -n 's/.*"health\.host\.\([A-Za-z]*\)".*/\1/p' | sort -u | xargs; }
spares_corosync() { like 'Initial blacklist: corosync' on n1 sh -c 'unattended-upgrade --dry-run --verbose 2>&1'; }

behaviour "a bridge keeps its replication address through the fence tests"
start_bare_machines
power_off qs
install_packages n1 bridge-utils unattended-upgrades
install_packages n2 bridge-utils
for node in n1 n2; do define_bridge $node && on $node ifup br1 >"$world/last-output" 2>&1; done
# Until their fence tests, the nodes drop ping, as Proxmox VE's firewall does.
for node in n1 n2; do nsenter --target "$(process_of $node)" --net sysctl -q net.ipv4.icmp_echo_ignore_all=1; done
interface=br1 write_setup
exits_with 0 'n2: connected' trust "$(fingerprint n1)" "$(fingerprint n2)"
exits_with 0 'network +done.*fencing +done' setup apply --yes --bmc-password-file <(say throw-away)
for node in n1 n2; do like "${crossed[$node]}" on $node ip address show br1; done
spares_corosync
like '^$' host_warnings

behaviour "each unsafe setting is reported"
add_promoted_clone
for node in n1 n2; do add_drbd_resource $node; done
on n1 rm /etc/apt/apt.conf.d/99binome-cluster
on n1 ip address change "${address[n1]}/24" dev lan valid_lft 86400 preferred_lft 86400
on n2 ifdown br1
define_bridge n2
printf 'auto br1\niface br1 inet static\n    address %s/24\n' "${crossed[n2]}" \
    >"$world/n2/root/etc/network/interfaces.d/binome-replication"
like 'Cannot find device' on n2 sh -c '! ifup br1 2>&1'
# libvirt's unit, with a stop command that leaves a trace.
install -D /dev/null "$world/n1/root/usr/lib/libvirt/libvirt-guests.sh"
printf '%s\n' '[Service]' Type=oneshot RemainAfterExit=yes ExecStart=true 'ExecStop=touch /run/guests-stopped' \
    '[Install]' WantedBy=multi-user.target >"$world/n1/root/usr/lib/systemd/system/libvirt-guests.service"
on n1 systemctl start libvirt-guests
on n1 cibadmin --create --scope resources --xml-text '<template id="domain" class="ocf" provider="heartbeat" type="VirtualDomain"/>'
wait_for "$patience" like '^dhcp fenceHandler interface libvirtGuests unattendedUpgrades$' host_warnings

behaviour "one stage fixes them without stopping a guest"
on n1 ip address change "${address[n1]}/24" dev lan valid_lft forever preferred_lft forever
exits_with 0 'host-settings +done' setup apply host-settings --yes
like '^$' host_warnings
spares_corosync
like '^inactive$' on n1 systemctl show --property ActiveState --value libvirt-guests
on n1 test ! -e /run/guests-stopped
on n2 sh -c 'ifdown br1 && ifup br1' >"$world/last-output" 2>&1
like "${crossed[n2]}" on n2 ip address show br1
cmp <(on n1 cat /etc/drbd.d/vm.res) <(on n2 cat /etc/drbd.d/vm.res)
like '^600$' on n1 stat -c %a /etc/drbd.d/vm.res

behaviour "the DRBD handler recognizes a peer that is online, and one that was fenced"
handler_demotes_online_peer
on n1 stonith_admin --fence n2
handler_ends_with 7 fence-peer DUnknown
behaviour "passed"
