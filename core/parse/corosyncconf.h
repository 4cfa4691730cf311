// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/model/facts/clusterconfig.h"

#include <QByteArrayView>

namespace Core
{
// Parses corosync.conf(5) of corosync 2 and 3. Fails with ParseFailed if corosync would reject the
// file, or if it has neither a totem section nor a node.
Expected<ClusterConfig> parseCorosyncConf(QByteArrayView text);
} // namespace Core
