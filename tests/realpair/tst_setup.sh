#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# tst_setup.sh BIN_FOLDER: binomectl builds a fenced Pacemaker pair with a QDevice from three bare machines.
# The machines' own tools confirm each result.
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
# shellcheck source=alerts.sh
source "${0%/*}/alerts.sh"

behaviour "three bare machines start"
start_bare_machines

behaviour "an unknown host key is accepted only by its fingerprint"
write_setup
exits_with 69 'unknown host key' setup check
exits_with 77 'n1: connected' trust "$(fingerprint n1)"
exits_with 0 'n2: connected' trust "$(fingerprint n2)"
exits_with 1 'servers +ready.*network +ready.*cluster +waiting.*quorum-server +waiting' setup check

behaviour "a failed installation is finished by the next run"
mv "$world"/n2/root/srv/repository/pacemaker_*.deb "$world"
exits_with 1 'failed on n2' setup apply servers --yes
mv "$world"/pacemaker_*.deb "$world/n2/root/srv/repository"
exits_with 0 'servers +done' setup apply servers --yes

behaviour "an interface that is in use or has no cable is refused"
interface=lan write_setup
exits_with 77 'lan on n1 or its address is already in use' setup apply network --yes
write_setup
unplug n2-cross
exits_with 1 'addresses were removed' setup apply network --yes
like '^$' on n1 sh -c 'ip -o -4 address show dev cross; ls -A /etc/network/interfaces.d'
plug n2-cross between

behaviour "the cluster replaces Debian's default one, and fencing waits for the password"
exits_with 77 'fencing +--confirm n1.*Configure the replication link.*BMC password of n1 is required' \
    setup apply --yes --confirm n2
like 'Online: \[ n1 n2 \]' on n1 crm_mon -1
like 'LINK: 0[^L]*connected.*LINK: 1[^L]*connected' on n2 corosync-cfgtool -n

behaviour "a wrong password and swapped BMC addresses create no device"
exits_with 1 'cannot log in to the BMC' setup apply --yes --bmc-password-file <(say wrong)
bmcs="bmc-n2 bmc-n1" write_setup
exits_with 1 'belongs to n2, not to n1' setup apply --yes --bmc-password-file <(say throw-away)
like 'No resources' on n1 crm_mon -1r
[ ! -s "$world/fenced" ]

behaviour "each node is fenced exactly once"
write_setup
exits_with 0 'fencing +done.*quorum-server +skipped' setup apply --yes --confirm n1 --confirm n2 \
    --bmc-password-file <(say throw-away)
appears_nowhere -E 'binome\.ssh|lacks its confirmation' "$world/last-output"
on n2 journalctl --quiet >"$world/journal"
grep -qE 'Delaying .* targeting n1 .*for 5s' "$world/journal"
appears_nowhere 'empty value in mapping' "$world/journal"
[ "$(xargs <"$world/fenced")" = "n2 n1" ]
like 'fence-n1[^*]*Started n2' on n1 crm_mon -1r

behaviour "a PDU becomes a fencing level only after its outlet has rebooted the node"
install_pdu_agent
outlets="1 9" write_setup
exits_with 1 'n2 kept running' setup apply second-fencing --yes --pdu-password-file <(say throw-away)
like '^$' on n1 sh -c 'cibadmin --query | grep pdu- || true'
wait_for_crm_mon 'Online: \[ n1 n2 \]'
outlets="1 2" write_setup
exits_with 0 'second-fencing +done' setup apply second-fencing --yes
[ "$(xargs <"$world/fenced")" = "n2 n1 n2 n1" ] # the cluster did not fence them as well
like 'target="n1" index="2" devices="pdu-n1"' on n1 cibadmin --query --scope fencing-topology
exits_with 77 'Remove the fencing levels first' setup undo fencing --yes
exits_with 0 'Done and verified' setup undo second-fencing --yes
write_setup
cp "$world/fenced" "$world/fenced-by-setup"

behaviour "a quorum server that does not vote is removed again"
on n1 cibadmin --create --scope resources --xml-text '<primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>'
wait_for_crm_mon 'web[^*]*Started'
since=$(date +%s)
install -D /dev/stdin "$world/n2/root/etc/systemd/system/corosync-qdevice.service.d/broken.conf" \
    <<<$'[Service]\nExecStartPre=/bin/false'
exits_with 1 'previous configuration was restored' setup apply quorum-server --yes \
    --quorum-server "${address[qs]}" --host-key "$(fingerprint qs)"
like 'Flags: *2Node Quorate' on n1 corosync-quorumtool -s

behaviour "the quorum server is added"
rm "$world/n2/root/etc/systemd/system/corosync-qdevice.service.d/broken.conf"
on n2 systemctl daemon-reload
exits_with 0 'quorum-server +done' setup apply --yes
for node in n1 n2; do like 'Total votes: *3' on $node corosync-quorumtool -s; done

behaviour "the resource kept running, and quorum was never lost"
for node in n1 n2; do
    on $node journalctl --quiet --since "@$since" >"$world/journal"
    grep -q corosync "$world/journal"
    appears_nowhere -E 'non-primary|Quorum lost|stop operation for web' "$world/journal"
done

behaviour "another workstation finds everything done, and changes nothing"
cp -r "$BINOME_DATA" "$world/first-desk"
export BINOME_DATA=$world/other-desk
exits_with 0 'quorum: connected' trust "$(fingerprint n1)" "$(fingerprint n2)" "$(fingerprint qs)"
exits_with 0 $'^( +Still working[^\n]*\n)*servers +done.*network +done.*cluster +done.*fencing +done.*quorum-server +done' setup apply --yes
cmp "$world/fenced" "$world/fenced-by-setup"

behaviour "a failing check reports when it began to fail, and its plan fixes it"
on n2 systemctl stop corosync-qdevice
exits_with 1 'vote missing.*Failing since' setup check
exits_with 0 'quorum-server +done' setup apply --yes

behaviour "a reinstalled node is fenced again, and stays held although the resource prefers it"
forget_cluster n2
on n1 cibadmin --create --scope constraints --xml-text '<rsc_location id="home" rsc="web" node="n2" score="100"/>'
since=$(date +%s)
exits_with 1 'Prepare n2.*Test fencing of n2.*Copy the data to n2.*would interrupt web' \
    node restore n2 --yes --confirm n2 --bmc-password-file <(say throw-away)
[ "$(xargs <"$world/fenced")" = "$(xargs <"$world/fenced-by-setup") n2" ]
cp "$world/fenced" "$world/fenced-by-setup"
like 'Online: \[ n1 n2 \].*web[^*]*Started n1' on n1 crm_mon -1r
like 'n2 is held' ctl problems
like 'Total votes: *3' on n2 corosync-quorumtool -s
on n1 journalctl --quiet --since "@$since" >"$world/journal"
grep -q corosync "$world/journal"
appears_nowhere -E 'Quorum lost|stop operation for web' "$world/journal"
exits_with 0 'Done and verified' node restore n2 --yes --reason test
[[ $(ctl problems) != *'not finished'* ]]
wait_for_crm_mon 'web[^*]*Started n2'
on n1 cibadmin --delete --xpath "//rsc_location[@id='home']"

[ "$suite" != bookworm ] || test_alerts

behaviour "a setting that corosync reads at startup is pending until its node has restarted"
on n1 cat /etc/corosync/corosync.conf | sed 's/config_version: .*/config_version: 20\n    netmtu: 1400/' >"$world/new.conf"
"$binomectl" conf activate "$world/profile.json" "$world/new.conf" --yes --reason test >"$world/last-output"
like 'Restart pending on n1.*Restart pending on n2' ctl problems
exits_with 0 'Done and verified' node restart-services n1 --yes --confirm n1
like '= 1400' on n1 corosync-cmapctl -g totem.netmtu
exits_with 77 'No change is known to wait' node restart-services n1 --yes --confirm n1
cmp "$world/fenced" "$world/fenced-by-setup"

behaviour "a lost quorum server is replaced by one with another address and authority, and quorum is kept"
since=$(date +%s)
on qs sh -ec "systemctl stop corosync-qnetd; rm -r /etc/corosync/qnetd/nssdb
    ip address flush dev lan; ip address add 192.0.2.4/24 dev lan"
for node in n1 n2; do wait_for "$patience" like 'Total votes: *2' on $node corosync-quorumtool -s; done
exits_with 0 'Replace the quorum server.*quorum-server +done' setup apply quorum-server --yes \
    --quorum-server 192.0.2.4 --confirm 192.0.2.4 --reason lost --host-key "$(fingerprint qs)"
like 'Node ID 1.*Node ID 2|Node ID 2.*Node ID 1' on qs corosync-qnetd-tool -l
for node in n1 n2; do
    like 'Total votes: *3' on $node corosync-quorumtool -s
    on $node journalctl --quiet --since "@$since" >"$world/journal"
    grep -q corosync "$world/journal"
    appears_nowhere -E 'non-primary|Quorum lost|stop operation for web' "$world/journal"
done

behaviour "a file that was written but not loaded is reloaded"
for node in n1 n2; do on $node sed -i 's/config_version: .*/config_version: 50/' /etc/corosync/corosync.conf; done
exits_with 0 'Reload corosync.conf.*quorum-server +done' setup apply --yes

behaviour "fencing cannot be removed while there are resources, but the quorum server can"
exits_with 77 'Fencing is required' setup undo fencing --yes
exits_with 0 'Done and verified' setup undo quorum-server --yes
like 'Flags: *2Node Quorate' on n2 corosync-quorumtool -s

behaviour "the DRBD handler works with this release of Pacemaker"
install -m 755 "${0%/*}/../../resources/node/crm-handler.sh" "$world/n1/root/usr/local/sbin/binome-crm-handler"
add_drbd_resource n1 /usr/local/sbin/binome-crm-handler
add_promoted_clone
handler_demotes_online_peer
on n1 cibadmin --delete --xpath "//clone[@id='vm-clone']"

behaviour "no secret reached the audit log, the CIB or the output"
grep -rqF 'secret=***' "$world/first-desk"
for secret in throw-away "corosync-conf " "$(printf 'hostname n1\nboot-id' | base64 | cut -c 1-24)" "$(on n1 base64 -w0 /etc/corosync/authkey)" \
    "$(on n1 base64 -w0 /etc/corosync/qdevice/net/nssdb/qdevice-net-node.p12)"; do
    appears_nowhere -lF -- "${secret:0:40}" "$world/first-desk" "$world/transcript" "$world"/n?/disk/var/lib/pacemaker
done

behaviour "an empty cluster can be removed, and its servers added again"
on n1 cibadmin --delete --xpath "//primitive[@id='web']"
on n1 crm_resource --wait
for stage in fencing cluster network; do exits_with 0 'Done and verified' setup undo $stage --yes --confirm bare; done
exits_with 1 'servers +done.*network +ready.*cluster +waiting' setup check
"$binomectl" add again "${address[n1]}" "${address[n2]}" --identity "$world/key"
grep -q '"name": "n2"' "$BINOME_DATA/clusters/again.json"
behaviour "passed"
