// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve/pvesurvey.h"

#include "core/base/nodescript.h"
#include "core/model/facts/job.h"
#include "core/setup/commonsettings.h"
#include "core/setup/pve/pvesettings.h"
#include "core/setup/repair/volumesurvey.h"
#include "core/setup/unuseddisk.h"

namespace Core
{
namespace
{
constexpr auto pveImageSurvey
    = R"sh(if [ -n "$image" ] && ! ls /etc/pve/nodes/*/*/"$guest.conf" >/dev/null; then
  case $image in /*) ;; *) image=$(required pvesm path "$image");; esac
  fact image-size "$(required qemu-img info "$image" | sed -n 's/^virtual size: .*(\([0-9]*\) bytes)$/\1/p')"
fi
)sh";

// Runs the program of the probe "guest-needs", whose text is in $needs.
constexpr auto pveGuestNeedsSurvey = R"sh(if [ -n "$guest" ]; then
  needs=$(timeout 45 perl -e "$needs" -- "$BINOME_ROOT" "$self") || fact guest-needs-failed yes
  encoded guest-needs printf '%s\n' "$needs"
fi
)sh";

// The output is compared with the network cards of the guests.
constexpr auto pveQuorumServerSurvey
    = R"sh(ip -o link | sed -n 's,.* link/ether \([^ ]*\).*,mac \1,p'
)sh";
} // namespace

QByteArray pveSurvey(const SetupSpec &spec, const NodeName &machine)
{
    if (machine == spec.quorumServer)
        return pveQuorumServerSurvey;
    QByteArray script = nodeScript(QStringLiteral("survey-pve-node.sh")).toUtf8()
        + nodeScript(QStringLiteral("survey-pve-guests.sh")).toUtf8()
        + nodeScript(QStringLiteral("survey-pve-pools.sh")).toUtf8()
        + nodeScript(QStringLiteral("survey-pve-replacement.sh")).toUtf8();
    const JobIntent replacement{.kind = JobKind::Setup, .subject = QStringLiteral("replace-node")};
    script
        += "holds replacement-unfinished test -e " + quoted(sharedRecordFile(replacement)) + '\n';
    if (const QString disk = spec.node(machine).settings[newDiskSetting()]; !disk.isEmpty())
        script += unusedDiskFunction() + "encoded new-disk probeDisk " + quoted(disk) + '\n';
    script += "guest=" + quoted(spec.settings[guestIdSetting()])
        + "\nimage=" + quoted(spec.settings[guestImageSetting()]) + '\n' + pveImageSurvey;
    script += "needs=" + quoted(nodeScript(QStringLiteral("guest-needs.pl"))) + '\n'
        + pveGuestNeedsSurvey;
    if (const QString pool = spec.settings[zfsPoolSetting()]; !pool.isEmpty())
        script += R"(if [ -z "$suspended" ] && ! required zpool list )" + quoted(pool)
            + " >/dev/null; then\n" + unusedDiskSurvey(spec.node(machine).settings[diskSetting()])
            + "fi\n";
    return script;
}
} // namespace Core
