// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/setupchecks.h"
#include "gui/topology/topologypanel.h"
#include "gui/training/exercisepanel.h"
#include "gui/training/training.h"
#include "gui/training/trainingfaults.h"
#include "gui/window/mainwindow.h"
#include "gui/window/welcomepage.h"
#include "tests/gui/fakeaction.h"
#include "tests/gui/samplecluster.h"
#include "tests/setupsample.h"
#include "tests/testmain.h"
#include "tests/unit/pvepair.h"

#include <QAction>
#include <QFile>
#include <QListWidget>
#include <QPushButton>
#include <QRadioButton>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
const QByteArray officeStatus = R"({"formatVersion": 1, "cluster": "office",
 "machines": [{"name": "node1", "stage": "up", "members": [1, 2], "maintenance": false},
              {"name": "node2", "stage": "up", "members": [1, 2], "upToDate": true}],
 "guests": [{"vmid": 100, "state": "running", "node": "node1", "replicated": true},
            {"vmid": 104, "state": "running", "node": "node1", "replicated": false},
            {"vmid": 106, "state": "stopped", "node": "node1", "replicated": false}],
 "services": [{"name": "vm:100", "state": "started", "owner": "node1"}]})";

enum OfficeExercise : quint8 { ProtectExercise, UpdateExercise, FailureExercise };

struct OfficeDesk {
    explicit OfficeDesk(OfficeExercise exercise)
    {
        panel.setLabStatus(lab);
        display(SampleCluster::healthy());
        panel.choose(exercise);
        startButton().click();
    }
    void display(const Core::ClusterSnapshot &snapshot)
    {
        view = viewOf(SampleCluster::Source(snapshot).snapshot());
    }
    QPushButton &startButton() const { return *panel.findChild<QPushButton *>(); }
    bool isSolved()
    {
        panel.setLabStatus(lab);
        panel.show(view);
        return panel.goals().title.endsWith(u"solved");
    }

    LabTruth lab = *parseLabStatus(officeStatus);
    ClusterView view;
    Theme theme;
    ExercisePanel panel{theme};
};

// Stands in for binome-lab. The file "running" holds the option of the cluster that is up.
const QByteArray labScript = "#!/bin/sh\n"
                             "cd \"${0%/*}\" || exit\n"
                             "case $1 in\n"
                             "up) [ ! -e running ] && echo \"${2#--}\" >running &&\n"
                             "    echo profile /lab/profile.json ;;\n"
                             "down) rm running ;;\n"
                             "status) printf '{\"formatVersion\": 1, \"dir\": \"/lab\",\n"
                             "    \"machines\": [], \"cluster\": \"%s\"}' $(cat running) ;;\n"
                             "esac\n";

// Returns the profile, or the error.
QString resultOfStart(Training &training, Training::Start start)
{
    const QSignalSpy ready(&training, &Training::ready);
    const QSignalSpy failed(&training, &Training::failed);
    training.start(start);
    if (!QTest::qWaitFor([&] { return ready.size() + failed.size() > 0; }, 30000))
        return {};
    return (ready.isEmpty() ? failed : ready).first().first().toString();
}
} // namespace

class TstOfficeTraining : public QObject
{
    Q_OBJECT
private slots:
    void eachDemoArgumentHasItsClusterAndFallback()
    {
        using enum Training::Start;
        QCOMPARE(Training::startForDemo({}), Built);
        QCOMPARE(Training::startForDemo(u"setup"_s), Bare);
        QCOMPARE(Training::startForDemo(u"office"_s), Office);
        QCOMPARE(Training::fallbackRecordingPath(Built), u":/training/failover.binrec"_s);
        QCOMPARE(Training::fallbackRecordingPath(Office), u":/training/proxmox.binrec"_s);
    }

    void theWelcomePageOpensIt()
    {
        Theme theme;
        MainWindow window(theme);
        const QSignalSpy opened(window.actions().action(ActionId::OpenOfficeTraining),
                                &QAction::triggered);
        for (QPushButton *button : window.welcome().findChildren<QPushButton *>()) {
            if (button->accessibleName() == u"Proxmox VE 9 with ZFS")
                button->click();
        }
        QCOMPARE(opened.size(), 1);
    }

    void onlyItsOwnerReplacesARunningCluster()
    {
#ifdef Q_OS_WIN
        QSKIP("The training cluster requires Linux");
#endif
        using enum Training::Start;
        const QTemporaryDir folder;
        QFile program(folder.filePath(u"lab"_s));
        QVERIFY(program.open(QIODevice::WriteOnly, QFile::ReadOwner | QFile::ExeOwner));
        program.write(labScript);
        program.close();
        const QString profile = u"/lab/profile.json"_s;
        Training owner(program.fileName());
        Training visitor(program.fileName());
        QCOMPARE(resultOfStart(owner, Built), profile);
        QVERIFY(resultOfStart(visitor, Office).startsWith(u"Another training cluster"));
        QCOMPARE(resultOfStart(owner, Office), profile);
        QCOMPARE(resultOfStart(visitor, Office), profile);
        QVERIFY(resultOfStart(visitor, Built).startsWith(u"Another training cluster"));
    }

    void theExercisesFollowTheCluster()
    {
        OfficeDesk desk(FailureExercise);
        QCOMPARE(desk.panel.findChild<QListWidget *>()->count(), 3);
        QVERIFY(desk.panel.isInProgress());
        desk.panel.setCluster(LabCluster::Article);
        QCOMPARE(desk.panel.findChild<QListWidget *>()->count(), 5);
        QVERIFY(!desk.panel.isInProgress());
    }

    void haWithoutAReplicaProtectsNothing()
    {
        OfficeDesk desk(ProtectExercise);
        QCOMPARE(desk.startButton().text(), u"Start the exercise"_s);
        desk.lab.haStates[104] = u"started"_s;
        desk.view.guests.last().id = 104;
        desk.view.guests.last().highlyAvailable = true;
        QVERIFY(!desk.isSolved());
        desk.lab.replicated << 104;
        QVERIFY(desk.isSolved());
        QVERIFY(!desk.startButton().isEnabled());
    }

    void anUpdateEndsWithItsMaintenanceAndItsJob()
    {
        OfficeDesk desk(UpdateExercise);
        QVERIFY(!desk.isSolved());
        desk.lab = *parseLabStatus(
            QByteArray(officeStatus).replace("maintenance\": false", "maintenance\": true"));
        desk.lab.machines[u"node1"_s].upToDate = true;
        QVERIFY(!desk.isSolved());
        Core::ClusterSnapshot unfinished = SampleCluster::healthy();
        unfinished.machines.first().jobs.value
            = Core::NodeJobs{.records = {{.intent = {Core::JobKind::Update}}}};
        desk.display(unfinished);
        QVERIFY(!desk.isSolved());
        desk.lab.machines[u"node1"_s].inMaintenance = false;
        QVERIFY(!desk.isSolved());
        desk.display(SampleCluster::healthy());
        QVERIFY(desk.isSolved());
        QVERIFY(!desk.startButton().isEnabled());
    }

    void aNodeFailureNeedsAFailoverAndNewReplicas()
    {
        OfficeDesk desk(FailureExercise);
        desk.panel.findChildren<QRadioButton *>().last(3)[1]->click();
        desk.lab.guests[100] = u"node2"_s; // a migration is not a failover
        QVERIFY(!desk.isSolved());
        desk.lab.machines[u"node1"_s].up = false;
        desk.lab.replicated.clear();
        QVERIFY(!desk.isSolved());
        desk.lab.machines[u"node1"_s].up = true;
        QVERIFY(!desk.isSolved());
        desk.lab.replicated << 100;
        QVERIFY(desk.isSolved());
        QVERIFY(!desk.startButton().isEnabled());
    }

    void onlyItsOwnCablesCanBeCut()
    {
        Core::ClusterSnapshot snapshot;
        snapshot.links
            = {{.kind = Core::LinkKind::ClusterNetwork}, {.kind = Core::LinkKind::ThirdVote}};
        TrainingFaults faults;
        faults.setStatus(*parseLabStatus(officeStatus));
        QStringList events;
        for (const FaultOffer &offer : faults.offers(snapshot)) {
            for (const LabStep &step : offer.steps)
                events << step.event.join(u' ');
        }
        QCOMPARE(events, (QStringList{u"cut lan"_s, u"cut sync"_s}));
    }

    void setupIsNotOffered()
    {
        Core::ClusterSnapshot snapshot = Testing::PvePair().snapshot();
        snapshot.machines.first().providers << SetupSample::snapshot().machines.first().providers;
        FakeAction::Source actions;
        Core::ClusterProfile profile = SetupSample::profile();
        QVERIFY(Core::SetupChecks(profile, actions).appliesTo(snapshot));
        for (Core::ProfileMachine &machine : profile.machines)
            machine.rootPrefix = u"/lab/nodes/"_s + machine.name.text();
        const Core::SetupChecks training(profile, actions);
        QVERIFY(!training.appliesTo(snapshot));
        QVERIFY(training.appliesTo(SetupSample::snapshot()));
    }

    void aDrillHasAPlanAsOnARealCluster()
    {
        Theme theme;
        SampleCluster::Source source(Testing::PvePair().snapshot());
        FakeAction::Source actions;
        MainWindow window(theme);
        window.addCluster(u"office"_s, source, &actions);
        window.setTrainingCluster(u"office"_s);
        window.show();
        emit window.topology().whatIf().drillRequested(
            {{Core::FailureKind::PowerLoss, Core::NodeName(u"pve1"_s)}});
        QVERIFY(window.actionCenter().sheet());
    }
};

BINOME_TEST(TstOfficeTraining)
#include "tst_officetraining.moc"
