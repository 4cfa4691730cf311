// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/replication.h"

#include "core/base/terminal.h"
#include "core/ctl/commandline.h"
#include "core/ctl/commands/statelists.h"
#include "core/ctl/console.h"
#include "core/ctl/onecluster.h"
#include "core/ctl/output/replicationreport.h"
#include "core/ctl/storedincidents.h"
#include "core/incidents/incidentfile.h"
#include "core/incidents/incidentmerge.h"
#include "core/incidents/replicarestarts.h"

#include <QCoreApplication>

#include <algorithm>

namespace Ctl
{
namespace
{
using namespace Core;

constexpr const char *replicationCommand = "replication";

QList<IncidentRecord> recordedIncidentsOf(const QString &cluster)
{
    IncidentFile file(incidentsPath(cluster), historyPath(cluster));
    Expected<QList<IncidentRecord>> records = file.read().map(&IncidentBatch::records);
    if (!records) {
        printErrorLine(records.error().what);
        return {};
    }
    sortIncidents(*records);
    return *records;
}

int replicationExitCode(const ClusterSnapshot &snapshot, VerdictState data)
{
    if (data == VerdictState::Warning || data == VerdictState::Bad)
        return NotWell;
    const bool allReachable
        = std::ranges::all_of(nodesOf(snapshot), [&snapshot](const NodeName &node) {
              return isMachineReachable(machineOf(snapshot, node));
          });
    if (!allReachable)
        return CannotReach;
    return data == VerdictState::Ok ? Done : NotWell;
}

int printReplication(const ClusterProfile &profile, bool json)
{
    OneCluster cluster(withoutBmcs(profile));
    QObject::connect(&cluster, &OneCluster::ready, &cluster, [&] {
        loadStoredIncidents(cluster.session());
        const Verdict data = cluster.session().monitor().view().health.data;
        const SnapshotPtr snapshot = cluster.session().store().current();
        const QList<IncidentRecord> incidents = recordedIncidentsOf(profile.name);
        const IncidentRecord *failover = lastReplicaFailover(incidents);
        const QDateTime now = QDateTime::currentDateTimeUtc();
        if (json)
            writeToTerminal(stdout, replicationDocument(*snapshot, data, failover, now));
        else
            printToStdout(replicationText(*snapshot, data, failover, now)
                          + drbdResourcesText(*snapshot));
        QCoreApplication::exit(replicationExitCode(*snapshot, data.state));
    });
    return QCoreApplication::exec();
}

int runReplication(const CommandLine &line)
{
    const QStringList &names = line.operands();
    const bool json = line.has(jsonOption);
    if (names.size() > 1)
        return wrongUsage(Message::tr("expected one CLUSTER, got %1", {names[1]}),
                          replicationCommand);
    if (names.value(0).isEmpty())
        return wrongUsage(Message::tr("missing CLUSTER"), replicationCommand);
    const std::variant<ClusterProfile, int> profile
        = loadProfileOrExitCode(names[0], replicationCommand);
    if (const int *wrong = std::get_if<int>(&profile))
        return *wrong;
    return printReplication(std::get<ClusterProfile>(profile), json);
}
} // namespace

Subcommand replicationSubcommand()
{
    return {
        .name = "replication",
        .run = runReplication,
        .summary = QT_TRANSLATE_NOOP("Core", "list ZFS pools, replication jobs and DRBD resources"),
        .manual = "binomectl-replication",
        .forms
        = {{"CLUSTER",
            QT_TRANSLATE_NOOP("Core",
                              "List the pools, the jobs, the guests that are not replicated, "
                              "and the age of each guest's data after the last failover.")}},
        .options = {jsonOption},
        .notes = QT_TRANSLATE_NOOP("Core",
                                   "Exit status 1 means that replication needs attention. The JSON "
                                   "covers only ZFS; for DRBD, use binomectl drbd CLUSTER --json."),
        .example = "replication production"};
}
} // namespace Ctl
