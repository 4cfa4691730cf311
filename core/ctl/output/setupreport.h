// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/setupchecks.h"

namespace Ctl
{
QString setupText(const QList<Core::StageStatus> &stages);
QByteArray setupDocument(const QString &cluster, const QList<Core::StageStatus> &stages);
} // namespace Ctl
