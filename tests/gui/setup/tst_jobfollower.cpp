// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/actioncenter.h"
#include "gui/setup/jobfollower.h"
#include "gui/window/mainwindow.h"
#include "tests/failedvolumes.h"
#include "tests/gui/fakeaction.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"

#include <QLineEdit>
#include <QSignalSpy>
#include <QTest>

using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
const QByteArray volumeInSync = "disks UpToDate/UpToDate\n" + FailedVolumes::good;

class MachinesInRepair : public FakeAction::Source
{
public:
    QFuture<Core::Expected<Core::CommandOutput>> answer(const Core::PlanQuery &query) override
    {
        const QByteArray &volume = query.on == SetupSample::n1 ? survivor : repaired;
        const QByteArray survey = "drbd-volume " + volume.toBase64() + '\n'
            + SetupSample::captured("complete", query.on);
        return QtFuture::makeReadyFuture(
            Core::Expected<Core::CommandOutput>(Core::CommandOutput{.exitCode = 0, .out = survey}));
    }

    QByteArray survivor = FailedVolumes::good;
    QByteArray repaired = FailedVolumes::blankBacking;
};

// The replacement of n2's disk has lost its console.
Core::ClusterSnapshot withUnfinishedDiskReplacement()
{
    Core::ClusterSnapshot snapshot = SetupSample::snapshot();
    const Core::Job job{.intent = {Core::JobKind::DiskReplacement, u"replace-disk"_s},
                        .file = u"/var/lib/binome/jobs/disk-replacement.json"_s};
    Core::Machine &survivor = snapshot.machines[SetupSample::n1];
    survivor.contact.state = Core::ContactState::Connected;
    survivor.jobs.value = Core::NodeJobs{.records = {job}};
    return snapshot;
}

struct RepairDesk {
    RepairDesk()
    {
        window.addCluster(u"bare"_s, source, &machines);
        window.setSetupChecks(u"bare"_s, checks);
        window.show();
    }
    void resume() { window.page().jobs().resume(u"disk-replacement"_s); }
    QString offeredPlan()
    {
        const ActionSheet *sheet = window.actionCenter().sheet();
        return sheet && sheet->state() == ActionSheet::State::Planned ? logText(sheet->plan().title)
                                                                      : QString();
    }
    // Runs the offered plan, after which the machines report these volumes.
    bool run(const QByteArray &survivor, const QByteArray &repaired)
    {
        ActionSheet &sheet = *window.actionCenter().sheet();
        sheet.findChild<QLineEdit *>(u"typedName"_s)->setText(sheet.plan().confirmation.expected);
        sheet.findChild<QLineEdit *>(u"reason"_s)->setText(u"a test"_s);
        sheet.confirm();
        if (!sheet.record())
            return false;
        machines.survivor = survivor;
        machines.repaired = repaired;
        QSignalSpy surveyed(&checks, &Core::SetupChecks::finished);
        machines.feed->end(Core::OutcomeKind::Done);
        return surveyed.wait();
    }

    Theme theme;
    SampleCluster::Source source{withUnfinishedDiskReplacement()};
    MachinesInRepair machines;
    Core::SetupChecks checks{SetupSample::profile(), machines};
    MainWindow window{theme};
};
} // namespace

class TstJobFollower : public QObject
{
    Q_OBJECT
private slots:
    void eachPlanOfAResumedJobWaitsForItsConfirmation()
    {
        RepairDesk desk;
        desk.resume();
        QTRY_COMPARE(desk.offeredPlan(), u"Replace the failed disk of n2"_s);
        QVERIFY(desk.window.actionCenter().sheet()->showsJob());
        QVERIFY2(
            desk.run("connection SyncSource\ndisks UpToDate/Inconsistent\n" + FailedVolumes::good,
                     "connection SyncTarget\ndisks Inconsistent/UpToDate\n" + FailedVolumes::good),
            qPrintable(desk.window.actionCenter().sheet()->disabledReason()));
        QTRY_COMPARE(desk.offeredPlan(), u"Wait for the resync to finish"_s);
        QCOMPARE(desk.machines.plans.size(), 1);
        QVERIFY(desk.run(volumeInSync, volumeInSync));
        QCOMPARE(desk.window.actionCenter().sheet()->state(), ActionSheet::State::Ended);
    }

    void aPlanThatChangedNothingLeadsToItsStage()
    {
        RepairDesk desk;
        desk.resume();
        QTRY_VERIFY(!desk.offeredPlan().isEmpty());
        QVERIFY(desk.run(FailedVolumes::good, FailedVolumes::blankBacking));
        QVERIFY(!desk.window.actionCenter().sheet());
        QCOMPARE(desk.window.currentPanel(), u"setup"_s);
    }

    void aMissingDiskIsAskedForOnTheSetupPage()
    {
        RepairDesk desk;
        desk.machines.repaired = FailedVolumes::missing;
        desk.resume();
        QTRY_VERIFY(desk.window.findChild<QLineEdit *>(u"newDisk-n2"_s));
        QCOMPARE(desk.window.currentPanel(), u"setup"_s);
        QVERIFY(!desk.window.actionCenter().sheet());
    }

    void aJobWithoutWorkOnlyLosesItsRecord()
    {
        RepairDesk desk;
        desk.machines.survivor = desk.machines.repaired = volumeInSync;
        desk.resume();
        QTRY_COMPARE(desk.offeredPlan(), u"Finish the job “disk-replacement”"_s);
    }
};

BINOME_TEST(TstJobFollower)
#include "tst_jobfollower.moc"
