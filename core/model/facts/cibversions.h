// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/finding.h"

#include <QMap>
#include <QStringList>

// Determines the age of Pacemaker settings that may have been left enabled by mistake. The CIB does
// not record when a setting was made, but each node keeps its last 100 versions.
namespace Core
{
struct CibVersions {
    QMap<qint64, QStringList> set; // setting ids by write time (seconds since the epoch)
    friend bool operator==(const CibVersions &, const CibVersions &) = default;
};

// Merges two histories, since a node lacks the versions written while it was offline.
CibVersions mergedCibVersions(CibVersions merged, const CibVersions &other);

// Returns nullopt if the newest version lacks the setting.
std::optional<Since> findSettingStart(const QString &id, const CibVersions &versions);
} // namespace Core
