// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/debian/debianplatform.h"

#include "core/base/nodescript.h"
#include "core/setup/alertsstage.h"
#include "core/setup/clusterstage.h"
#include "core/setup/debian/debianjobs.h"
#include "core/setup/debian/drillstage.h"
#include "core/setup/debian/growdiskstage.h"
#include "core/setup/debian/gueststage.h"
#include "core/setup/debian/guestsurvey.h"
#include "core/setup/debian/migrationstage.h"
#include "core/setup/debian/pdustage.h"
#include "core/setup/debian/pdusteps.h"
#include "core/setup/debian/storagestage.h"
#include "core/setup/fencingstage.h"
#include "core/setup/monitorstage.h"
#include "core/setup/networkstage.h"
#include "core/setup/quorumstage.h"
#include "core/setup/repair/hoststage.h"
#include "core/setup/repair/replacediskstage.h"
#include "core/setup/replace/replacenodestage.h"
#include "core/setup/serversstage.h"
#include "core/setup/surveyscript.h"

namespace Core
{
namespace
{
QByteArray debianSurvey(const SetupSpec &spec, const NodeName &machine)
{
    if (machine == spec.quorumServer)
        return {};
    QByteArray script = pacemakerSurvey(spec, machine) + pduSurvey(spec, machine)
        + firstGuestSurvey(spec, machine)
        + nodeScript(QStringLiteral("survey-replacement.sh")).toUtf8();
    if (spec.node(machine).bmcHost.isEmpty()) // a BMC takes seconds to reply
        script += nodeScript(QStringLiteral("survey-bmc.sh")).toUtf8();
    return script;
}
} // namespace

Platform debianPlatform()
{
    return {.id = "debian",
            .test = "[ ! -d /etc/pve ]",
            .survey = debianSurvey,
            .stages
            = {serversStage(), networkStage(), clusterStage(), fencingStage(), quorumStage(),
               pduStage(), debianStorageStage(), debianGuestStage(), debianMigrationStage(),
               debianDrillStage(), monitorLoginStage(), alertsStage(), replaceNodeStage(),
               replaceDiskStage(), growDiskStage(), hostSettingsStage()},
            .extendJob = extendDebianJob};
}
} // namespace Core
