// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clusterconfig.h"

#include <QMap>

namespace Core
{
// The PDUs that supply each node, judging by the outlets that its fence methods switch. A node that
// is fenced only through its BMC is not listed.
QMap<NodeName, QStringList> powerStripsOf(const ClusterConfig &config);
} // namespace Core
