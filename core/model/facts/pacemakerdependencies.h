// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"

// Follows Pacemaker's groups, colocations and orders.
namespace Core
{
// Null if no node currently reports its resource settings.
const PacemakerConfig *pacemakerConfigOf(const ClusterSnapshot &snapshot);
// The ids of everything that the resource needs, directly or not, and of its own members. A group
// or a clone is listed with its members.
QStringList dependenciesOf(const QString &id, const PacemakerConfig &config);
// The block devices of the resource and its dependencies. A DRBD resource that one of them manages
// is listed as /dev/drbd/by-res/NAME.
QStringList devicesUnder(const QString &id, const PacemakerConfig &config);
// The DRBD resources that devicesUnder() identifies by name.
QList<ResourceName> drbdResourcesOf(const QString &id, const PacemakerConfig &config);
// The value for PacemakerStatus::promotedMax.
QMap<QString, int> promotionLimitsOf(const PacemakerConfig &config);
} // namespace Core
