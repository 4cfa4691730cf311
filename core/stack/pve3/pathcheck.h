// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

#include <QHash>

namespace Core
{
// Adds a step that checks the key and log files of a cluster.conf on every reachable node. Adds
// nothing if the text names no such file.
void addPathCheck(ActionPlan &plan, const QByteArray &text,
                  const QHash<NodeName, QString> &rootPrefixes, const ClusterSnapshot &snapshot);
} // namespace Core
