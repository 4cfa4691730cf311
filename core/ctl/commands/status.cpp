// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/status.h"

#include "core/action/safety/verbcommand.h"
#include "core/base/terminal.h"
#include "core/ctl/commandline.h"
#include "core/ctl/commands/problems.h"
#include "core/ctl/commands/validateprofile.h"
#include "core/ctl/console.h"
#include "core/ctl/onecluster.h"
#include "core/ctl/output/statusjson.h"
#include "core/ctl/output/statustext.h"
#include "core/model/health/readerproblems.h"

#include <QCoreApplication>

#include <cstdio>

namespace Ctl
{
namespace
{
using namespace Core;

constexpr Option watchOption{
    "--watch", "", QT_TRANSLATE_NOOP("Core", "Keep running, and print one JSON line per change.")};
constexpr Option verboseStatusOption{
    "--verbose", "",
    QT_TRANSLATE_NOOP("Core", "Also print all guests, the failure scenarios and the advice.")};

bool isRefused(const Machine &machine)
{
    return machine.contact.state == ContactState::Refused
        || machine.contact.state == ContactState::NeedsAnswer;
}

bool isConnected(const Machine &machine)
{
    return machine.contact.state == ContactState::Connected;
}

// A known problem takes precedence over an unreachable machine. A cluster with an unreachable
// machine is not healthy either.
ExitCode exitCodeOf(const ClusterView &view)
{
    const Health &health = view.health;
    const auto wrong = [](const Verdict &verdict) {
        return verdict.state == VerdictState::Bad || verdict.state == VerdictState::Warning;
    };
    const auto &machines = view.snapshot->machines;
    const bool anyConnected = std::any_of(machines.cbegin(), machines.cend(), isConnected);
    if (anyConnected && (wrong(health.service) || wrong(health.data)))
        return NotWell;
    if (std::any_of(machines.cbegin(), machines.cend(), isRefused))
        return NotAllowed;
    if (!std::all_of(machines.cbegin(), machines.cend(), canBeQueried))
        return CannotReach;
    const bool good = health.service.state == VerdictState::Ok
        && health.data.state == VerdictState::Ok && !wrong(health.nextFailure);
    return good ? Done : NotWell;
}

// Monitors the cluster for one invocation. Main thread.
class StatusObserver : public QObject
{
public:
    StatusObserver(const ClusterProfile &profile, const CommandLine &line)
        : m_name(line.operands().first()),
          m_verbosity(line.has(verboseStatusOption) ? Verbosity::Verbose : Verbosity::Normal),
          m_json(line.has(jsonOption)), m_watch(line.has(watchOption)),
          m_cluster(profile, readOnlyWaitLimit, !m_watch)
    {
        m_cluster.omitConnectionErrors();
        connect(&m_cluster, &OneCluster::ready, this, &StatusObserver::begin);
        if (!m_watch)
            return;
        m_cluster.session().startHistoryStorage(HistoryPriority::Background);
        m_cluster.session().testFencePathsWhenSettled();
        const ClusterMonitor &monitor = m_cluster.session().monitor();
        connect(&monitor, &ClusterMonitor::changed, this,
                [this, &monitor](const QList<Event> &events) {
                    if (m_complete)
                        printChange(monitor.view().health, events);
                });
    }

private:
    void begin()
    {
        m_complete = true;
        printCurrentStatus();
        if (!m_watch)
            QCoreApplication::exit(exitCodeOf(m_cluster.session().monitor().view()));
    }

    void printChange(const Health &health, const QList<Event> &events)
    {
        if (!events.isEmpty() || !(health == m_lastPrinted))
            printCurrentStatus();
    }

    void printCurrentStatus()
    {
        SnapshotStore &store = m_cluster.session().store();
        const Problems problems = loadClusterProblems(m_cluster.session());
        m_lastPrinted = m_cluster.session().monitor().view().health;
        const QDateTime now = QDateTime::currentDateTimeUtc();
        if (!m_json && !m_watch) {
            printToStdout(
                withClusterName(statusText(*store.current(), m_lastPrinted, m_verbosity), m_name));
            return;
        }
        const auto layout = m_watch ? JsonWriter::Layout::OneLine : JsonWriter::Layout::Indented;
        const QByteArray text = statusDocument(store, m_lastPrinted, problems, now, layout);
        Core::writeToTerminal(stdout, text);
        std::fflush(stdout); // show each line immediately
    }

    const QString m_name; // as typed
    const Verbosity m_verbosity;
    const bool m_json;
    const bool m_watch;
    OneCluster m_cluster;
    Health m_lastPrinted;
    bool m_complete = false;
};

int runStatus(const CommandLine &line)
{
    const QStringList &names = line.operands();
    if (names.size() > 1)
        return wrongUsage(Message::tr("expected one CLUSTER, got %1", {names[1]}), "status");
    if (names.value(0).isEmpty())
        return wrongUsage(Message::tr("missing CLUSTER"), "status");
    if (line.has(validateOption))
        return validateProfile(names[0], "status");
    const std::variant<ClusterProfile, int> profile = loadProfileOrExitCode(names[0], "status");
    if (const int *wrong = std::get_if<int>(&profile))
        return *wrong;
    StatusObserver observation(std::get<ClusterProfile>(profile), line);
    return QCoreApplication::exec();
}
} // namespace

Subcommand statusSubcommand()
{
    return {.name = "status",
            .run = runStatus,
            .summary = QT_TRANSLATE_NOOP("Core", "poll a cluster once and show its status"),
            .manual = "binomectl-status",
            .forms
            = {{.usage = "CLUSTER",
                .help = QT_TRANSLATE_NOOP("Core",
                                          "Show the verdicts, machines and guests. Exit status: 0 "
                                          "if healthy, 1 otherwise."),
                .aliases = {"cluster CLUSTER status"}}},
            .options = {verboseStatusOption, jsonOption, watchOption, validateOption},
            .example = "status production --json"};
}
} // namespace Ctl
