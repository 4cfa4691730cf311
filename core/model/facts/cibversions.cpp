// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/cibversions.h"

namespace Core
{
CibVersions mergedCibVersions(CibVersions merged, const CibVersions &other)
{
    for (auto version = other.set.cbegin(); version != other.set.cend(); ++version)
        merged.set[version.key()] << *version;
    return merged;
}

std::optional<Since> findSettingStart(const QString &id, const CibVersions &versions)
{
    std::optional<Since> since;
    for (auto version = versions.set.cend(); version != versions.set.cbegin();) {
        --version;
        if (!version->contains(id))
            return since;
        since = Since{QDateTime::fromSecsSinceEpoch(version.key(), Qt::UTC), false};
    }
    if (since)
        since->orEarlier = true;
    return since;
}
} // namespace Core
