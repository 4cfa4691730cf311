// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve/pveplatform.h"

#include "core/setup/alertsstage.h"
#include "core/setup/monitorstage.h"
#include "core/setup/networkstage.h"
#include "core/setup/pve/pveclusterstage.h"
#include "core/setup/pve/pvedrillstage.h"
#include "core/setup/pve/pvegueststage.h"
#include "core/setup/pve/pvemigrationstage.h"
#include "core/setup/pve/pvequorumstage.h"
#include "core/setup/pve/pveserversstage.h"
#include "core/setup/pve/pvesurvey.h"
#include "core/setup/pve/watchdogstage.h"
#include "core/setup/pve/zfsstoragestage.h"
#include "core/setup/repair/hoststage.h"
#include "core/setup/repair/replacediskstage.h"
#include "core/setup/replace/pvereplacestage.h"

namespace Core
{
Platform pvePlatform()
{
    // ha-manager was introduced in Proxmox VE 4.
    return {.id = "pve",
            .test = "[ -d /etc/pve ] && command -v ha-manager >/dev/null",
            .survey = pveSurvey,
            .stages = {pveServersStage(), networkStage(), pveClusterStage(), watchdogStage(),
                       pveQuorumStage(), zfsStorageStage(), pveGuestStage(), pveMigrationStage(),
                       pveDrillStage(), monitorLoginStage(), alertsStage(), replaceDiskStage(),
                       pveReplaceNodeStage(), hostSettingsStage()},
            .extendJob = extendPveJob};
}
} // namespace Core
