// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/platform.h"

#include "core/setup/debian/debianplatform.h"
#include "core/setup/pve/pveplatform.h"
#include "core/setup/pve3/pve3platform.h"

#include <algorithm>

namespace Core
{
const QList<Platform> &allPlatforms()
{
    static const QList<Platform> platforms{
        debianPlatform(),
        pvePlatform(),
        pve3Platform(),
    };
    return platforms;
}

const Platform *platformNamed(const QString &id)
{
    const auto found = std::ranges::find_if(allPlatforms(), [&id](const Platform &platform) {
        return id == QLatin1StringView(platform.id);
    });
    return found == allPlatforms().end() ? nullptr : &*found;
}

const Platform &platformOf(const SetupState &state)
{
    for (const NodeName &node : state.spec.nodeNames()) {
        if (const Platform *reported = platformNamed(state.of(node).value("platform")))
            return *reported;
    }
    const Platform *written = platformNamed(state.spec.platform);
    return written ? *written : allPlatforms().first();
}

const Stage *stageNamed(const QString &id, const Platform &platform)
{
    const auto found = std::ranges::find_if(
        platform.stages, [&id](const Stage &stage) { return id == QLatin1StringView(stage.id); });
    return found == platform.stages.end() ? nullptr : &*found;
}
} // namespace Core
