// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/session/profileparts.h"

namespace Core
{
namespace
{
QStringList namesIn(const QString &text)
{
    QStringList names;
    for (const QString &name : text.split(u',', Qt::SkipEmptyParts))
        names << name.simplified();
    names.removeAll(QString());
    names.removeDuplicates();
    return names;
}

QString textOf(const QStringList &names)
{
    return names.join(QStringLiteral(", "));
}
} // namespace

PartConnections partsOf(const ProfileMachine &machine)
{
    return {namesIn(machine.supply), namesIn(machine.networkSwitch), namesIn(machine.bmcSupply),
            namesIn(machine.bmcSwitch)};
}

void setParts(ClusterProfile &profile, const QMap<NodeName, PartConnections> &partsByMachine)
{
    for (ProfileMachine &machine : profile.machines) {
        const auto on = partsByMachine.constFind(machine.name);
        if (on == partsByMachine.cend())
            continue;
        machine.supply = textOf(on->supplies);
        machine.networkSwitch = textOf(on->switches);
        machine.bmcSupply = textOf(on->bmcSupplies);
        machine.bmcSwitch = textOf(on->bmcSwitches);
    }
}
} // namespace Core
