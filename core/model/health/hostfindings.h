// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/model/health/finding.h"
#include "core/model/health/problem.h"

#include <QMap>

// Check results for the host settings of the nodes. Pure; any thread.
namespace Core
{
using HostsByNode = QMap<NodeName, HostSettings>;

// The faults that the setup stage "host-settings" fixes.
QList<Finding> fixableHostFaults(const HostsByNode &hosts);
// The faults that the user must fix. Their text says how.
QList<Finding> manualHostFaults(const HostsByNode &hosts);
// Both kinds of fault, each with its fix.
QList<Finding> hostFindings(const HostsByNode &hosts);
Problems hostProblems(const ClusterSnapshot &snapshot);

Finding leasedAddressFinding(const NodeName &node, const QString &address);

// Like freshFact(), but also returns the settings if the tool of one check has failed.
const HostSettings *hostSettingsOf(const Machine &node);
} // namespace Core
