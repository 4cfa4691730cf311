// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve3/pve3platform.h"

#include "core/base/nodescript.h"
#include "core/setup/alertsstage.h"
#include "core/setup/pve3/cmanstage.h"
#include "core/setup/pve3/drbdstage.h"
#include "core/setup/pve3/drbdsurvey.h"
#include "core/setup/pve3/ipmistage.h"
#include "core/setup/pve3/linkstage.h"
#include "core/setup/pve3/nodesstage.h"
#include "core/setup/pve3/outletstage.h"
#include "core/setup/pve3/outletsteps.h"
#include "core/setup/pve3/pve3survey.h"
#include "core/setup/pve3/quorumdiskstage.h"
#include "core/setup/pve3/teststages.h"
#include "core/setup/pve3/vmstage.h"
#include "core/setup/repair/hoststage.h"
#include "core/setup/repair/replacediskstage.h"

namespace Core
{
namespace
{
QByteArray surveyOfPve3(const SetupSpec &spec, const NodeName &machine)
{
    if (machine == spec.quorumServer)
        return Pve3::targetSurvey;
    return nodeScript(QStringLiteral("survey-pve3-node.sh")).toUtf8()
        + "if ! grep -q '<fencedevice ' /etc/pve/cluster.conf; then\n"
        + nodeScript(QStringLiteral("survey-bmc.sh")).toUtf8() + "fi\n"
        + Pve3::drbdSurvey(spec.node(machine)) + Pve3::vmSurvey(spec) + Pve3::outletSurvey(spec);
}
} // namespace

Platform pve3Platform()
{
    return {.id = "pve3",
            .test = "[ -d /etc/pve ] && command -v cman_tool >/dev/null",
            .survey = surveyOfPve3,
            .stages = {Pve3::nodesStage(), Pve3::linkStage(), Pve3::cmanStage(), Pve3::ipmiStage(),
                       Pve3::outletStage(), Pve3::quorumDiskStage(), Pve3::drbdStage(),
                       Pve3::vmStage(), Pve3::migrationTestStage(), Pve3::failoverTestStage(),
                       alertsStage(), replaceDiskStage(), hostSettingsStage()},
            .extendJob = Pve3::extendMigrationJob};
}
} // namespace Core
