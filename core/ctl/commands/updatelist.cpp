// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/updatelist.h"

#include "core/base/terminal.h"
#include "core/base/whendone.h"
#include "core/ctl/console.h"
#include "core/ctl/output/jsonwriter.h"
#include "core/ctl/output/texttable.h"
#include "core/ctl/pollonce.h"
#include "core/stack/corosync/packagechecks.h"
#include "core/stack/corosync/updatescripts.h"
#include "core/stack/stacks.h"

#include <QEventLoop>

namespace Ctl
{
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
struct PendingPackages {
    NodeName node;
    std::optional<QList<PackageChange>> changes = {};
    std::optional<bool> needsReboot = {};
    MessageList notes = {}; // why the list is missing, or may be incomplete
};

Expected<PackageSurvey> readPackageSurvey(Session &session, const NodeName &node)
{
    Expected<CommandOutput> output;
    QEventLoop loop;
    whenDone(session.actions().answer({node, packageSurveyCommand(), {}}), &loop,
             [&](const Expected<CommandOutput> &result) {
                 output = result;
                 loop.quit();
             });
    if (loop.exec() != 0)
        return failure(ErrorKind::Cancelled, Message::tr("Cancelled"));
    return packageSurveyIn(node, output);
}

PendingPackages pendingPackagesOf(const NodeName &node, const Expected<PackageSurvey> &survey)
{
    PendingPackages pending{.node = node};
    if (!survey) {
        pending.notes << Message::tr("The packages of %1 could not be read: %2",
                                     {node.text(), MessageList{survey.error().what}});
        return pending;
    }
    ActionPlan checks; // the update's own checks explain a doubtful list
    checkPackageManager(checks, node, *survey);
    checkPackageChanges(checks, node, *survey);
    for (const Finding &finding : std::as_const(checks.findings))
        pending.notes << finding.text;
    if (survey->upgrading)
        pending.notes << Message::tr("An upgrade is still running on %1", {node.text()});
    if (!survey->unconfigured.isEmpty())
        pending.notes << Message::tr("%1 has partly installed packages: %2",
                                     {node.text(), survey->unconfigured.join(u", "_s)});
    if (survey->manager == u"apt-get" && survey->aptError.isEmpty() && !survey->upgrading) {
        pending.changes = survey->changes;
        pending.needsReboot = survey->needsReboot();
    }
    return pending;
}

QString pendingPackagesText(const PendingPackages &pending)
{
    QString text;
    if (pending.changes) {
        QList<QStringList> rows;
        for (const PackageChange &change : *pending.changes)
            rows << QStringList{change.name, change.from.isEmpty() ? u"-"_s : change.from, u"→"_s,
                                change.to.isEmpty() ? u"-"_s : change.to};
        text = rendered(Message::tr("Pending packages on %1: %2",
                                    {pending.node.text(), qint64(rows.size())}))
            + u'\n' + textTable(rows, u"  "_s);
        if (rows.isEmpty() && pending.needsReboot == true)
            text += rendered(Message::tr("%1 has no pending packages, but needs a reboot",
                                         {pending.node.text()}))
                + u'\n';
    }
    for (const Message &note : pending.notes)
        text += rendered(note) + u'\n';
    return text;
}

void writePendingPackages(JsonWriter &json, const PendingPackages &pending)
{
    const auto writeChange = [](JsonWriter &to, const PackageChange &change) {
        to.object(
            {{"name", change.name}, {"from", orNull(change.from)}, {"to", orNull(change.to)}});
    };
    json.object({{"name", pending.node},
                 {"packages", optionalListOf(pending.changes, writeChange)},
                 {"needsReboot", pending.needsReboot},
                 {"notes", renderedRow(pending.notes)}});
}
} // namespace

int listUpdates(const CommandLine &line)
{
    return pollOnce(line.argument("CLUSTER"), "update", [&line](Session &session) -> int {
        const SnapshotPtr snapshot = session.store().current();
        if (!hasVerb(VerbKind::UpdateNodes, *snapshot))
            return ended(WrongUsage,
                         Message::tr("this command requires Proxmox VE 4 to 9 or Pacemaker"));
        QList<PendingPackages> nodes;
        QStringList paragraphs;
        bool isComplete = true;
        for (const NodeName &node : nodesOf(*snapshot)) {
            nodes << pendingPackagesOf(node, readPackageSurvey(session, node));
            paragraphs << pendingPackagesText(nodes.constLast());
            isComplete = isComplete && nodes.constLast().changes;
        }
        JsonWriter json;
        json.object({{"format", "updates"}, {"nodes", listOf(nodes, writePendingPackages)}});
        writeToTerminal(stdout,
                        line.has(jsonOption) ? json.document() : printable(paragraphs.join(u'\n')));
        return isComplete ? Done : NotWell;
    });
}
} // namespace Ctl
