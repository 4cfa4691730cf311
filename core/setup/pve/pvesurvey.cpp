// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve/pvesurvey.h"

#include "core/setup/commonsettings.h"
#include "core/setup/pve/pvesettings.h"
#include "core/setup/unuseddisk.h"

namespace Core
{
namespace
{
constexpr auto pveNodeSurvey = R"sh(fact pve-version "$(dpkg-query -W -f '${Version}' pve-manager)"
fact own-address "$(timeout 5 getent ahosts "$self" | sed -n '1s/ .*//p')"
holds pmxcfs test -e /etc/pve/.members
! grep -q '"quorate": 1' /etc/pve/.members ||
  fact pmxcfs-online "$(grep -c '"online": 1' /etc/pve/.members)"
for unit in watchdog-mux pve-ha-crm pve-ha-lrm pvescheduler binome-setup; do
  ! systemctl --quiet is-active $unit || fact active $unit
done
fact watchdog "$(cat /sys/class/watchdog/watchdog0/identity)"
holds watchdog-noboot grep -rE '^ *options +softdog .*soft_noboot=[^0]' /etc/modprobe.d
[ -z "$ownReplication" ] ||
  holds replication-saved grep -E "^\s*address\s+$ownReplication(/|\s|\$)" /etc/network/interfaces
fact free-memory "$(sed -n 's/^MemAvailable: *\([0-9]*\).*/\1/p' /proc/meminfo)"
)sh";

// Only the named keys leave the node: a guest's file can hold a password hash.
constexpr auto pveGuestSurvey = R"sh(if cd /etc/pve; then
  encoded storages grep -HE '^([a-z]+:|\s+(pool|nodes|content|shared|disable|target|schedule|comment|remove_job)\b)' \
    storage.cfg replication.cfg
  encoded guest-files grep -HE '^((ide|sata|scsi|virtio|efidisk|tpmstate|hostpci|usb|unused|net|mp)[0-9]+:|(rootfs|memory|vmstate):|\[)' \
    nodes/*/qemu-server/*.conf nodes/*/lxc/*.conf
  encoded ha-resources grep -E '^((vm|ct):|\s+state\b)' ha/resources.cfg
  for file in nodes/*/qemu-server/*.conf nodes/*/lxc/*.conf; do [ ! -e "$file" ] || fact guest "$file"; done
  grep -HE -m 1 '^(name|hostname):' nodes/*/qemu-server/*.conf nodes/*/lxc/*.conf | sed 's/^/guest-name /'
  grep -H '' binome/* | sed 's,^binome/,record ,'
  cd /
fi
for file in /var/run/qemu-server/*.pid; do
  if read -r process <"$file" && [ -d "/proc/$process" ]; then file=${file##*/}; fact running "${file%.pid}"; fi
done
for group in /sys/fs/cgroup/lxc/[0-9]*; do [ ! -d "$group" ] || fact running "${group##*/}"; done
encoded replicas sh -c 'cat /var/lib/pve-manager/pve-replication-state.json && date "+%nnow %s %z"'
)sh";

constexpr auto pvePoolSurvey = R"sh(if timeout 10 zpool list >/dev/null; then
  fact zfs yes
  timeout 10 zpool list -H -o name,health | tr '\t' ' ' | sed 's/^/zpool /'
  timeout 10 zfs list -H -t filesystem -o name | sed 's/^/dataset /'
  timeout 10 zfs list -H -t snapshot -o name | sed -n '/@__replicate_/s/^/replica /p'
fi
)sh";

constexpr auto pveImageSurvey
    = R"sh(if [ -n "$image" ] && ! ls /etc/pve/nodes/*/*/"$guest.conf" >/dev/null; then
  case $image in /*) ;; *) image=$(timeout 10 pvesm path "$image");; esac
  fact image-size "$(timeout 10 qemu-img info "$image" | sed -n 's/^virtual size: .*(\([0-9]*\) bytes)$/\1/p')"
fi
)sh";

// Compared with the network cards of the guests.
constexpr auto pveQuorumServerSurvey
    = R"sh(ip -o link | sed -n 's,.* link/ether \([^ ]*\).*,mac \1,p'
)sh";
} // namespace

QByteArray pveSurvey(const SetupSpec &spec, const NodeName &machine)
{
    if (machine == spec.quorumServer)
        return pveQuorumServerSurvey;
    QByteArray script = QByteArray(pveNodeSurvey) + pveGuestSurvey + pvePoolSurvey;
    script += "guest=" + quoted(spec.settings[guestIdSetting()])
        + "\nimage=" + quoted(spec.settings[guestImageSetting()]) + '\n' + pveImageSurvey;
    if (const QString pool = spec.settings[zfsPoolSetting()]; !pool.isEmpty())
        script += "if ! timeout 10 zpool list " + quoted(pool) + " >/dev/null; then\n"
            + unusedDiskSurvey(spec.node(machine).settings[diskSetting()]) + "fi\n";
    return script;
}
} // namespace Core
