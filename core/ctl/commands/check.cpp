// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/check.h"

#include "core/config/profilefile.h"
#include "core/ctl/commandline.h"
#include "core/ctl/console.h"
#include "core/ctl/onecluster.h"
#include "core/ctl/output/checkreport.h"
#include "core/ctl/storedincidents.h"

#include <QCoreApplication>

namespace Ctl
{
namespace
{
using namespace Core;
using namespace Qt::StringLiterals;

constexpr Option checkmkOption{
    "--checkmk", "", QT_TRANSLATE_NOOP("Core", "Print one local check per item, and exit with 0.")};
constexpr Option onlyOption{
    "--only", "ITEM",
    QT_TRANSLATE_NOOP("Core", "Check only service, data, failover, machines or other."),
    OptionKind::Repeatable, "service|data|failover|machines|other"};
constexpr Option timeoutOption{
    "--timeout", "SECONDS", QT_TRANSLATE_NOOP("Core", "Wait this long for the cluster (1 to 600)."),
    OptionKind::Repeatable};

constexpr std::chrono::seconds longestCheck{600};

struct CheckRequest {
    QString cluster;
    bool checkmk = false;
    QString only; // empty for all items
    std::chrono::seconds timeout = readOnlyWaitLimit;
};

Expected<CheckRequest> checkRequestOf(const CommandLine &line)
{
    const auto wrong = [](const Message &why) { return failure(ErrorKind::ParseFailed, why); };
    const QStringList &names = line.operands();
    const QString timeout
        = line.value(timeoutOption).value_or(QString::number(readOnlyWaitLimit.count()));
    if (names.size() > 1)
        return wrong(Message::tr("expected one CLUSTER, got %1", {names[1]}));
    const CheckRequest request{.cluster = names.value(0),
                               .checkmk = line.has(checkmkOption),
                               .only = line.value(onlyOption).value_or(QString()),
                               .timeout = std::chrono::seconds(timeout.toInt())};
    if (request.cluster.isEmpty())
        return wrong(Message::tr("missing CLUSTER"));
    if (line.has(onlyOption) && !checkKeys().contains(request.only))
        return wrong(Message::tr("--only takes one of: %1", {checkKeys().join(u", "_s)}));
    if (request.timeout.count() < 1 || request.timeout > longestCheck)
        return wrong(
            Message::tr("--timeout takes 1 to %1 seconds", {qint64(longestCheck.count())}));
    return request;
}

// Monitoring systems read only standard output, so errors go there too.
int reportCheckUsage(const Message &error)
{
    printToStdout(nagiosUnknown(rendered(error)));
    return int(CheckState::Unknown);
}

QList<CheckItem> pollForCheck(const ClusterProfile &profile, const CheckRequest &request)
{
    const bool needsFencePaths
        = request.only.isEmpty() || request.only == u"failover" || request.only == u"other";
    OneCluster cluster(profile, request.timeout, needsFencePaths);
    cluster.omitConnectionErrors();
    QObject::connect(&cluster, &OneCluster::ready, &cluster, [] { QCoreApplication::exit(); });
    QCoreApplication::exec();
    loadStoredIncidents(cluster.session());
    const ClusterView &view = cluster.session().monitor().view();
    QList<CheckItem> items = checkItems(*view.snapshot, view.health);
    if (!request.only.isEmpty())
        items.removeIf([&request](const CheckItem &item) { return item.key != request.only; });
    return items;
}

int runCheck(const CommandLine &line)
{
    const Expected<CheckRequest> request = checkRequestOf(line);
    if (!request)
        return reportCheckUsage(request.error().what);
    const Expected<LoadedProfile> loaded = loadCluster(request->cluster);
    if (!loaded) {
        const QString reason = rendered(loaded.error().what);
        printToStdout(request->checkmk ? checkmkUnknown(request->cluster, reason)
                                       : nagiosUnknown(reason));
        return request->checkmk ? Done : int(CheckState::Unknown);
    }
    QList<CheckItem> items = pollForCheck(loaded->profile, *request);
    if (loaded->trouble)
        items << damagedProfileItem(loaded->trouble->what);
    if (request->checkmk) {
        printToStdout(checkmkText(loaded->profile.name, items));
        return Done; // Checkmk discards the output of a cached check that fails
    }
    printToStdout(nagiosText(items));
    return int(worstCheckState(items));
}
} // namespace

Subcommand checkSubcommand()
{
    return {
        .name = "check",
        .run = runCheck,
        .summary = QT_TRANSLATE_NOOP("Core", "check a cluster for Nagios, Icinga or Checkmk"),
        .manual = "binomectl-check",
        .forms
        = {{"CLUSTER",
            QT_TRANSLATE_NOOP(
                "Core",
                "Poll the cluster once. Exit status: 0 OK, 1 warning, 2 critical, 3 unknown.")}},
        .options = {checkmkOption, onlyOption, timeoutOption},
        .example = "check production --only data",
        .reportUsageError = reportCheckUsage};
}
} // namespace Ctl
