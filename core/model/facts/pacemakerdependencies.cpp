// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/pacemakerdependencies.h"

#include "core/model/facts/freshfacts.h"

namespace Core
{
namespace
{
constexpr QLatin1StringView drbdLinkFolder("/dev/drbd/by-res/");

QStringList directDependenciesOf(const QString &id, const PacemakerConfig &config)
{
    const ConfiguredResource resource = config.resources.value(id);
    const ConfiguredResource parent = config.resources.value(resource.parent);
    // The deepest nesting is a primitive in a cloned group.
    QStringList ids = resource.needs + parent.needs + config.resources.value(parent.parent).needs;
    if (!resource.agent.isEmpty())
        return ids;
    for (auto member = config.resources.cbegin(); member != config.resources.cend(); ++member) {
        if (member->parent == id)
            ids << member.key();
    }
    return ids;
}
} // namespace

const PacemakerConfig *pacemakerConfigOf(const ClusterSnapshot &snapshot)
{
    for (const Machine &machine : snapshot.machines) {
        const PacemakerConfig *config = freshFact(machine, machine.pacemakerConfig);
        if (config && !config->resources.isEmpty())
            return config;
    }
    return nullptr;
}

QStringList dependenciesOf(const QString &id, const PacemakerConfig &config)
{
    QStringList found{id};
    for (qsizetype next = 0; next < found.size(); ++next) {
        found << directDependenciesOf(found.at(next), config);
        found.removeDuplicates();
    }
    return found.mid(1);
}

QStringList devicesUnder(const QString &id, const PacemakerConfig &config)
{
    QStringList devices;
    for (const QString &name : QStringList{id} + dependenciesOf(id, config)) {
        const ConfiguredResource resource = config.resources.value(name);
        devices << resource.devices;
        if (!resource.drbdResource.isEmpty())
            devices << drbdLinkFolder + resource.drbdResource;
    }
    return devices;
}

QList<ResourceName> drbdResourcesOf(const QString &id, const PacemakerConfig &config)
{
    QList<ResourceName> names;
    for (const QString &device : devicesUnder(id, config)) {
        const ResourceName name(device.mid(drbdLinkFolder.size()).section(u'/', 0, 0));
        if (device.startsWith(drbdLinkFolder) && !names.contains(name))
            names << name;
    }
    return names;
}

QMap<QString, int> promotionLimitsOf(const PacemakerConfig &config)
{
    QMap<QString, int> limits;
    for (auto clone = config.resources.cbegin(); clone != config.resources.cend(); ++clone) {
        if (clone->promotedMax > 1)
            limits.insert(clone.key(), clone->promotedMax);
    }
    return limits;
}
} // namespace Core
