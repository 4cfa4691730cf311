// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/alerttargets.h"
#include "core/setup/setupchecks.h"
#include "tests/gui/watchersample.h"
#include "tests/stageplans.h"
#include "tests/testmain.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QSignalSpy>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
SetupState stateWithOldWatcher(const QString &package)
{
    SetupState state = SetupSample::state("complete");
    state.spec.profile.watcher = u"monitor.example.org"_s;
    state.spec.settings.given[u"watcherPackage"_s] = package;
    state.watcher
        = parseWatcherState({.out = "systemd 252\ninstalled 1\noutdated 1\npid 0\nend 1\n"});
    return state;
}

QString watcherAdviceOf(SetupSample::WatchedMachines &machines)
{
    SetupChecks checks(SetupSample::WatchedMachines::watchedProfile(), machines);
    checks.check();
    QSignalSpy(&checks, &SetupChecks::finished).wait();
    for (const Problem &problem : checks.problems()) {
        if (problem.kind == ProblemKind::NoWatcher)
            return logText(problem.title);
    }
    return {};
}

QString tableOfTargetChange(const TargetChange &change)
{
    SetupSample::WatchedMachines machines;
    const NodeName watcher(SetupSample::WatchedMachines::watchedProfile().watcher);
    const PlanQuery query = targetChangePlanner(watcher, change)({}).query.value();
    const ActionPlan plan = query.complete(machines.answer(query).result());
    QStringList lines;
    for (const PlanTable &table : plan.tables) {
        for (const QList<Message> &row : table.rows)
            lines << logText(row.value(0)) + u": "_s + logText(row.value(1));
    }
    return lines.join(u'\n');
}
} // namespace

class TstAlertsStage : public QObject
{
    Q_OBJECT
private slots:
    void anOldWatcherIsUpgradedFirst()
    {
        QCOMPARE(StagePlans::blockersOf(StagePlans::planOf(u"alerts"_s, stateWithOldWatcher({}))),
                 u"setup.alerts.upgrade"_s);
        const ActionPlan plan = StagePlans::planOf(u"alerts"_s, stateWithOldWatcher(u"new.deb"_s));
        QVERIFY(!plan.blocked());
        QCOMPARE(logText(plan.steps.front().info.title),
                 u"Install new.deb on monitor.example.org"_s);
    }

    void anOutdatedRunningWatcherDoesNotFailTheStage()
    {
        SetupState state = stateWithOldWatcher({});
        WatcherState &watcher = state.watcher->value();
        watcher.isEnabled = watcher.isRunning = true;
        watcher.configuration
            = QJsonDocument::fromJson(SetupSample::WatchedMachines().configuration).object();
        watcher.clusterOfProfile[u"a.json"_s] = state.spec.profile.name;
        const StageReport report = checkStage(*stageNamed(u"alerts"_s), state);
        QCOMPARE(report.state, StageState::Done);
        QCOMPARE(report.findings.value(0).id, u"setup.alerts.upgrade"_s);
        state.spec.settings.given[u"watcherPackage"_s] = u"new.deb"_s;
        QCOMPARE(checkStage(*stageNamed(u"alerts"_s), state).state, StageState::Ready);
    }

    void thePlanShowsATargetButNoSecret()
    {
        const AlertTarget mail{.settings
                               = {{u"type"_s, u"mail"_s},
                                  {u"name"_s, u"night"_s},
                                  {u"port"_s, 2525},
                                  {u"to"_s, QJsonArray{u"a@example.org"_s, u"b@example.org"_s}}},
                               .newSecrets = {{u"passwordFile"_s, u"hunter3"_s}}};
        QCOMPARE(tableOfTargetChange({.after = mail}),
                 u"name: night\npasswordFile: Stored in the file %1\nport: 2525\n"
                 "to: a@example.org, b@example.org\ntype: mail"_s.arg(
                     watcherFileName(u"night"_s, u"password1.secret"_s)));

        const AlertTarget teams{.settings = {{u"type"_s, u"teams"_s},
                                             {u"url"_s, u"https://example.org/hunter2"_s},
                                             {u"timeoutSeconds"_s, 9}}};
        QCOMPARE(tableOfTargetChange({.before = teams}),
                 u"timeoutSeconds: 9\ntype: teams\nurl: Not shown (may be secret)"_s);
    }

    // The output of this query appears in the sheet and in the audit log.
    void parsesPlainTextWatcherStatusAndLog()
    {
        const WatcherState state
            = parseWatcherState({.out
                                 = "pid 7\nstatus-text {\"pid\":7,\"unreachable\":{\"bare\":[]}}\n"
                                   "log-text Started binome-watch.\nend 1\n"})
                  .value();
        QVERIFY(state.watches(u"bare"_s));
        QCOMPARE(state.log, u"Started binome-watch."_s);
    }

    void theAdviceStaysUntilTheClusterIsWatched()
    {
        SetupSample::WatchedMachines machines;
        QCOMPARE(watcherAdviceOf(machines), QString());
        machines.pid = "0";
        QCOMPARE(watcherAdviceOf(machines), u"monitor.example.org does not watch this cluster"_s);
        machines.unreachable = NodeName(u"monitor.example.org"_s);
        QCOMPARE(watcherAdviceOf(machines), u"The watcher on monitor.example.org cannot be read"_s);
    }
};

BINOME_TEST(TstAlertsStage)
#include "tst_alertsstage.moc"
