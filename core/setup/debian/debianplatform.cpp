// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/debian/debianplatform.h"

#include "core/setup/clusterstage.h"
#include "core/setup/fencingstage.h"
#include "core/setup/networkstage.h"
#include "core/setup/quorumstage.h"
#include "core/setup/serversstage.h"
#include "core/setup/surveyscript.h"

namespace Core
{
Platform debianPlatform()
{
    return {.id = "debian",
            .test = "[ ! -d /etc/pve ]",
            .survey = pacemakerSurvey,
            .stages
            = {serversStage(), networkStage(), clusterStage(), fencingStage(), quorumStage()}};
}
} // namespace Core
