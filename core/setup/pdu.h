// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/steps.h"
#include "core/setup/stage.h"

// Platform-independent code for the second fencing level, a switched PDU.
namespace Core
{
Setting pduSetting();
Setting pduOutletSetting();
Setting pduAgentSetting();
Setting pduOptionsSetting();
bool isPduRequested(const SetupSpec &spec);

// Ignores the PDU users, which may differ for one outlet. False if an outlet is not entered.
bool haveSameOutlet(const SetupSpec &spec);
QString pduDeviceOf(const NodeName &victim);
QString pduPasswordPath(const NodeName &victim);
// Returns all settings that select the outlet. They are stored as the record of the outlet's test.
QString pduTestRecord(const SetupSpec &spec, const NodeName &victim);

// `parameters` are NAME=VALUE pairs, whose names depend on the release of the fence agents.
Command pduAgentCommand(const SetupSpec &spec, const QStringList &parameters,
                        const QString &action);
// Returns true if the node's boot ID is still `bootId`, which means that the wrong outlet was
// switched.
bool isStillOnSameBoot(Shell &shell, const NodeName &victim, const QString &bootId);
} // namespace Core
