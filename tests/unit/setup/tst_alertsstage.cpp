// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/setupchecks.h"
#include "tests/gui/watchersample.h"
#include "tests/stageplans.h"
#include "tests/testmain.h"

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
        if (problem.specificCode == u"alerts.noWatcher")
            return logText(problem.title);
    }
    return {};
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

    void anOldWatcherThatWatchesIsNoFailure()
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
