// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/nodeconfiguration.h"

#include "core/ctl/actioncall.h"
#include "core/ctl/console.h"
#include "core/ctl/onecluster.h"
#include "core/ctl/pollonce.h"
#include "core/model/health/nodedifferences.h"
#include "core/parse/nodeconfiguration.h"
#include "core/setup/replace/noderecordfiles.h"

namespace Ctl
{
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
int printNodeDifferences(Session &session)
{
    const std::optional<QList<NodeDifference>> differences
        = nodeDifferencesOf(*session.store().current());
    if (!differences)
        return ended(CannotReach, Message::tr("Both nodes must report their configuration"));
    QString text;
    for (const NodeDifference &difference : *differences) {
        text += word(difference.kind) + u' ' + difference.name + u'\n';
        for (const QString &line : difference.diff())
            text += u"  "_s + line + u'\n';
    }
    if (text.isEmpty())
        text = rendered(Message::tr("The guest definitions, bridges and cluster packages match."))
            + u'\n';
    printToStdout(text);
    return differences->isEmpty() ? Done : NotWell;
}
} // namespace

int compareNodes(const CommandLine &line)
{
    return pollOnce(line.argument("CLUSTER"), "node", printNodeDifferences);
}

int printRecordedConfiguration(const CommandLine &line)
{
    const QString typedDay = line.argument("DATE");
    const QDate day = QDate::fromString(typedDay, Qt::ISODate);
    if (!typedDay.isEmpty() && !day.isValid())
        return wrongUsage(Message::tr("“%1” is not a date of the form YYYY-MM-DD", {typedDay}),
                          "node");
    const std::variant<ClusterProfile, int> profile
        = loadProfileOrExitCode(line.argument("CLUSTER"), "node");
    if (const int *wrong = std::get_if<int>(&profile))
        return *wrong;
    const NodeName node(line.argument("NODE"));
    QList<NodeRecord> records
        = nodeRecordsIn(nodeRecordsPath(std::get<ClusterProfile>(profile).name), node);
    records.removeIf([day](const NodeRecord &record) { return day.isValid() && record.day > day; });
    if (records.isEmpty())
        return ended(NotWell, Message::tr("This computer has no such record of %1", {node.text()}));
    const Expected<NodeConfiguration> recorded = readNodeRecord(records.last());
    if (!recorded)
        return ended(NotWell, recorded.error().what);
    printToStdout(u"# "_s + records.last().path + u'\n'
                  + QString::fromUtf8(nodeConfigurationText(*recorded)));
    return Done;
}

void mentionRecordedConfiguration(const QString &cluster, const QString &profileName,
                                  const NodeName &node)
{
    const QList<NodeRecord> records = nodeRecordsIn(nodeRecordsPath(profileName), node);
    if (records.isEmpty())
        return;
    const QString day = records.last().day.toString(Qt::ISODate);
    const Command show{u"binomectl"_s, {u"node"_s, cluster, u"configuration"_s, node.text(), day}};
    printToStdout(rendered(Message::tr("The packages, bridges, disks and files of %1 were recorded "
                                       "on %2. To see them, run: %3",
                                       {node.text(), day, QString::fromUtf8(shellLine(show))}))
                  + u'\n');
}
} // namespace Ctl
