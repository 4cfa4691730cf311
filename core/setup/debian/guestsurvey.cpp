// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/debian/guestsurvey.h"

#include "core/setup/commonsettings.h"
#include "core/setup/debian/firstguest.h"
#include "core/setup/unuseddisk.h"

namespace Core
{
namespace
{
// The output of "drbdadm dump" has the shared secrets, so only numbers are taken from it.
constexpr auto volumeSurvey
    = R"sh(for program in drbdadm lvcreate virsh libvirtd qemu-system-x86_64 qemu-img; do
  ! command -v $program >/dev/null || fact program $program
done
fact drbd-version "$(cat /sys/module/drbd/version || modinfo -F version drbd)"
holds drbd-service test -L /etc/systemd/system/multi-user.target.wants/drbd.service
if command -v lvcreate >/dev/null; then
  lvmconfig devices/global_filter | grep -qF 'r|^/dev/drbd|' || encoded lvm-conf cat /etc/lvm/lvm.conf
fi
report='--noheadings --units b --nosuffix'
groupRow=$(timeout 20 vgs $report -o vg_free,vg_tags "$group")
echo "$groupRow" | { read -r free tags; fact group-free "$free"; fact group-tags "$tags"; }
timeout 20 lvs $report -o lv_size,lv_tags "$group/$guest" |
  { read -r size tags; fact volume-size "$size"; fact volume-tags "$tags"; }
fact volume-type "$(blkid -p -o value -s TYPE "/dev/$group/$guest")"
# DRBD writes past the page cache of its backing device, so the read must bypass it too.
dd if="/dev/$group/$guest" bs=1M count=1 iflag=direct status=none | holds volume-blank cmp -n 1048576 - /dev/zero
if [ -e "$resourceFile" ]; then
  fact resource-file "$(checksum <"$resourceFile")"
  holds resource-ours grep -F "disk /dev/$group/$guest;" "$resourceFile"
  holds two-primaries grep allow-two-primaries "$resourceFile"
  fact drbd-device "$(drbdadm sh-dev "$guest")"
  fact drbd-connection "$(timeout 10 drbdadm cstate "$guest")"
  fact drbd-disks "$(timeout 10 drbdadm dstate "$guest")"
  fact drbd-role "$(timeout 10 drbdadm role "$guest")"
else
  drbdadm sh-resources | tr ' ' '\n' | sed 's/^/used-name /'
  drbdadm dump all | sed -n 's/.* minor \([0-9]*\);.*/used-minor \1/p; s/.*address .*:\([0-9]*\);.*/used-port \1/p'
  ls /sys/block | sed -n 's/^drbd/used-minor /p'
  ss -Hltn | awk '{ sub(/.*:/, "", $4); print "used-port", $4 }'
fi
)sh";

constexpr auto domainSurvey = R"sh(holds kvm test -c /dev/kvm
holds container systemd-detect-virt --container
fact cpu "$(sed -n '/^model name/{s/.*: //p;q}' /proc/cpuinfo)"
fact memory-kib "$(sed -n 's/^MemTotal: *\([0-9]*\).*/\1/p' /proc/meminfo)"
holds bridge test -d "/sys/class/net/$bridge/bridge"
[ ! -f "$image" ] || fact image-size "$(stat -L -c %s "$image")"
[ ! -s "$domainFile" ] || fact domain-file "$(checksum <"$domainFile")"
holds domain-defined test -e "/etc/libvirt/qemu/$guest.xml"
for file in /run/libvirt/qemu/*.pid; do
  file=${file##*/}; case $file in '*.pid'|driver.pid) ;; *) fact running-domain "${file%.pid}";; esac
done
if pidof pacemakerd >/dev/null; then
  timeout 10 cibadmin --query --xpath "//primitive[@id='$guest']" | sed -En \
    's/.*name="(config|allow-migrate)" value="([^"]*)".*/guest-\1 \2/p'
  timeout 10 cibadmin --query --node-path --xpath "//primitive[.//nvpair[contains(@value, 'binome-peer')]]
    [.//nvpair[@name='allow-migrate' and @value='true']]" | sed 's/^/migrating-guest /'
  timeout 10 cibadmin --query --xpath "//nodes/node[@uname='$self']" | sed -En \
    's/.*name="binome-(migration-test|drill)" value="([^"]*)".*/\1 \2/p'
fi
[ ! -e /etc/ssh/ssh_config.d/binome.conf ] || holds migration-login timeout 20 ssh -n binome-peer true
)sh";
} // namespace

QByteArray firstGuestSurvey(const SetupSpec &spec, const NodeName &node)
{
    const FirstGuest guest(spec);
    if (!guest.isRequested)
        return unusedDiskSurvey({});
    const QList<std::pair<QByteArray, QString>> variables{
        {"guest", guest.name},
        {"group", QString::fromLatin1(guestVolumeGroup)},
        {"resourceFile", guest.resourceFile()},
        {"domainFile", guest.domainFile()},
        {"bridge", guest.bridge},
        {"image", guest.image}};
    QByteArray script;
    for (const auto &[variable, value] : variables)
        script += variable + '=' + quoted(value) + '\n';
    return script + volumeSurvey + "if [ -z \"$groupRow\" ]; then\n"
        + unusedDiskSurvey(spec.node(node).settings[diskSetting()]) + "fi\n" + domainSurvey;
}
} // namespace Core
