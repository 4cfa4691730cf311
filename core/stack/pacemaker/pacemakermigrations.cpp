// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/pacemakermigrations.h"

#include "core/base/nodescript.h"
#include "core/model/facts/firstof.h"
#include "core/stack/pacemaker/pacemakerscripts.h"
#include "core/stack/pacemaker/pacemakersteps.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
// The id that crm_resource uses, so that the usual tools can remove a ban that a crash has left.
QString drainBanId(const QString &resource, const NodeName &node)
{
    return u"cli-ban-%1-on-%2"_s.arg(resource, node.text());
}

// All bans are created at once, so that Pacemaker runs the transition that was simulated.
QString drainBansXml(const DrainMigrations &migrations)
{
    QString xml;
    for (const QString &resource : migrations.guests + migrations.bystanders)
        xml += uR"(<rsc_location id="%1" rsc="%2" node="%3" score="-INFINITY"/>)"_s.arg(
            drainBanId(resource, migrations.node).toHtmlEscaped(), resource.toHtmlEscaped(),
            migrations.node.text().toHtmlEscaped());
    return u"<constraints>%1</constraints>"_s.arg(xml);
}

QString drainBansXpath(const DrainMigrations &migrations)
{
    QStringList tests;
    for (const QString &id : drainBanIds(migrations))
        tests << uR"(@id="%1")"_s.arg(id.toHtmlEscaped());
    return u"//rsc_location[%1]"_s.arg(tests.join(u" or "_s));
}
} // namespace

DrainMigrations possibleMigrations(const NodeName &node, const PacemakerStatus &status,
                                   const PacemakerConfig &config)
{
    DrainMigrations migrations{node};
    for (const PacemakerResource &resource : status.resources) {
        const QString unit = resource.top.isEmpty() ? resource.id : resource.top;
        // An administrator's own ban must outlast the drain.
        if (!isGuest(resource) || !resource.managed || resource.nodes.isEmpty()
            || firstWith(status.bans, &PacemakerBan::id, drainBanId(unit, node)))
            continue;
        if (!resource.nodes.contains(node))
            migrations.bystanders << unit;
        else if (config.resources.value(resource.id).allowsMigration)
            migrations.guests << unit;
    }
    migrations.guests.removeDuplicates();
    migrations.bystanders.removeDuplicates();
    return migrations;
}

DrainMigrations onlyLiveMigrations(DrainMigrations migrations, const PacemakerTrial &trial)
{
    const auto migrates = [&trial](const PacemakerResource &resource) {
        return trial.change.migrated.contains(resource.id);
    };
    migrations.guests.removeIf([&](const QString &unit) {
        return std::ranges::none_of(resourcesNamed(unit, trial.basis), migrates);
    });
    return migrations;
}

Command drainSimulationCommand(const DrainMigrations &migrations)
{
    const Command standby = standbyCommand(migrations.node);
    if (migrations.guests.isEmpty())
        return cibSimulationCommand({standby}, {});
    const Command ban{u"cibadmin"_s,
                      {u"--modify"_s, u"--allow-create"_s, u"--scope"_s, u"constraints"_s,
                       u"--xml-text"_s, drainBansXml(migrations)}};
    const Command clear = removeDrainBansCommand(migrations);
    return cibSimulationCommand({clear, ban}, {standby, clear});
}

Command drainCommand(const DrainMigrations &migrations, StandbyLifetime lifetime)
{
    const bool isTransient = lifetime == StandbyLifetime::UntilNodeLeaves;
    Command standby = standbyCommand(migrations.node);
    if (isTransient)
        standby.arguments << u"--lifetime"_s << u"reboot"_s;
    if (migrations.guests.isEmpty())
        return standby;
    // One more period than guests, for the restart that follows a migration that has timed out.
    const std::chrono::seconds limit = pacemakerTimeout * (migrations.guests.size() + 1);
    const QStringList arguments{migrations.node.text(), isTransient ? u"reboot"_s : u"forever"_s,
                                QString::number(limit.count()), drainBansXml(migrations),
                                drainBansXpath(migrations)};
    Command command
        = scriptCommand(nodeScript(u"pacemaker-drain.sh"_s), arguments + migrations.guests);
    command.timeout = limit + std::chrono::minutes(2);
    command.shownAs
        = u"cibadmin --modify --allow-create --scope constraints --xml-text %1; %2; %3"_s.arg(
            QString::fromUtf8(quoted(drainBansXml(migrations))), previewOf(standby),
            previewOf(removeDrainBansCommand(migrations)));
    return detachedCommand(command);
}

Command removeDrainBansCommand(const DrainMigrations &migrations)
{
    return {u"cibadmin"_s,
            {u"--delete-all"_s, u"--force"_s, u"--xpath"_s, drainBansXpath(migrations)}};
}

QStringList drainBanIds(const DrainMigrations &migrations)
{
    QStringList ids;
    if (migrations.guests.isEmpty())
        return ids;
    for (const QString &resource : migrations.guests + migrations.bystanders)
        ids << drainBanId(resource, migrations.node);
    return ids;
}
} // namespace Core
