// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/setupchecks.h"

namespace Ctl
{
// Lists, by stage, the --confirm options that "setup apply --yes" needs besides `given`. Empty if
// it lacks none.
QString missingConfirmationsText(const QList<Core::StageStatus> &stages,
                                 const Core::SetupState &state, const QStringList &given);
} // namespace Ctl
