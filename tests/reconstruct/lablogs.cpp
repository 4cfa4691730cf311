// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/reconstruct/lablogs.h"

#include "core/incidents/logs/logcommand.h"
#include "core/incidents/logs/logincidents.h"
#include "core/parse/clusterlog.h"
#include "scenario/virtualstage.h"
#include "tests/faults/articleprobes.h"

#include <QDir>
#include <QProcess>
#include <QTemporaryDir>

using namespace Qt::StringLiterals;

namespace Testing
{
using namespace Core;

namespace
{
// Runs the product's command on a copy of the node's files, with the simulated time.
QByteArray outputOfLogCommand(const Lab::Node &node, qint64 nodeTime)
{
    const QTemporaryDir root;
    for (const auto &[path, text] : node.logs) {
        QFile file(root.filePath(QString::fromStdString(path)));
        if (QDir().mkpath(QFileInfo(file).path()) && file.open(QIODevice::WriteOnly))
            file.write(QByteArray::fromStdString(text));
    }
    const Command command = clusterLogCommand(std::chrono::hours(24), root.path());
    QProcess shell;
    shell.start(command.program, command.arguments);
    shell.waitForFinished();
    shell.readLine();
    const int minutesEast = QDateTime::fromSecsSinceEpoch(nodeTime).offsetFromUtc() / 60;
    const QString offset = QString::asprintf("%+05d", minutesEast / 60 * 100 + minutesEast % 60);
    return "now " + QByteArray::number(nodeTime) + ' ' + offset.toLatin1() + '\n' + shell.readAll();
}
} // namespace

QList<IncidentRecord> incidentsInLogsOf(Lab::VirtualStage &stage)
{
    const Lab::World &world = stage.world();
    const QDateTime start = QDateTime::fromSecsSinceEpoch(world.wallStart, Qt::UTC);
    const ClusterSnapshot snapshot = *Faults::articleProbes(stage.simulation()).poll();
    const QDateTime now = start.addMSecs(stage.now().count());
    LogContext context = logContextOf(snapshot, now);
    // The snapshot does not include the results of the slow probes.
    for (const Lab::Resource &resource : world.resources)
        context.drbdResources.insert(u"drbd%1"_s.arg(resource.minor),
                                     QString::fromStdString(resource.name));
    for (const Lab::Guest &guest : world.guests)
        context.guests[QString::number(guest.vmid)].shouldRun |= guest.onboot;
    LogEvents events;
    for (const Lab::Node &node : world.nodes) {
        if (!node.running())
            continue;
        const NodeName name(QString::fromStdString(node.name));
        const QByteArray output = outputOfLogCommand(node, world.wallOn(node.id, stage.now()));
        const ClusterLog log = parseClusterLog(output, name, {now, now}).value();
        context.clocksAhead.insert(name, log.clockAhead);
        events += log.events;
    }
    return incidentsFromLogs(events, context);
}
} // namespace Testing
