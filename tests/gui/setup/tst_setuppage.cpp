// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/verbs/expectedeffects.h"
#include "core/setup/setuphistory.h"
#include "core/stack/stacks.h"
#include "gui/actions/actionsheet.h"
#include "gui/actions/actionsteps.h"
#include "gui/base/actionnotice.h"
#include "gui/setup/candidatebox.h"
#include "gui/setup/setupform.h"
#include "gui/setup/setuppage.h"
#include "gui/setup/setupstatus.h"
#include "gui/window/bannerjob.h"
#include "gui/window/healthbanner.h"
#include "gui/window/mainwindow.h"
#include "tests/gui/fakeaction.h"
#include "tests/gui/samplecluster.h"
#include "tests/setupsample.h"
#include "tests/testmain.h"

#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QMenuBar>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>

using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
struct SetupDesk {
    explicit SetupDesk(const char *moment) : machines(moment)
    {
        QFile::remove(Core::setupHistoryPath(u"bare"_s));
        window.addCluster(u"bare"_s, source, &machines);
        window.setSetupChecks(u"bare"_s, checks);
        window.resize(1280, 800);
        window.show();
        window.showPanel(u"setup"_s);
        check();
    }
    void check()
    {
        checks.check();
        QSignalSpy(&checks, &Core::SetupChecks::finished).wait();
    }
    template <typename Widget> Widget &part(const char *name)
    {
        return *window.findChild<Widget *>(QLatin1StringView(name));
    }
    bool listsSetup()
    {
        return !part<QListWidget>("panelList").findItems(u"Setup"_s, {}).isEmpty();
    }

    Theme theme;
    SampleCluster::Source source{SetupSample::snapshot()};
    SetupSample::Machines machines;
    Core::SetupChecks checks{SetupSample::profile(), machines};
    MainWindow window{theme};
    SetupPage &page = window.page().setup();
};
} // namespace

class TstSetupPage : public QObject
{
    Q_OBJECT
private slots:
    void opensOnTheFirstPendingStage()
    {
        SetupDesk desk("installed");
        QVERIFY(desk.listsSetup());
        QCOMPARE(desk.part<QListWidget>("stages").currentItem()->text(),
                 u"Network\nReplication link missing"_s);
        QCOMPARE(Core::rendered(desk.checks.progress()), u"Setup: 1 of 5 stages done"_s);
        desk.machines.moment = "cluster";
        desk.check();
        QVERIFY(desk.part<QListWidget>("stages").currentItem()->text().startsWith(u"Fencing"));
    }

    void aFinishedSetupLeavesTheSidebar()
    {
        SetupDesk desk("installed");
        desk.window.showPanel(u"guests"_s);
        QVERIFY(desk.listsSetup());
        desk.machines.moment = "complete";
        desk.check();
        QVERIFY(!desk.listsSetup());
        QAction *open = desk.window.actions().action(actionOfPanel(u"setup"_s));
        QVERIFY(desk.window.menuBar()->actions().first()->menu()->actions().contains(open));
        open->trigger();
        QVERIFY(desk.listsSetup());
    }

    void aChoiceShowsItsDefaultAndSavesItsValue()
    {
        SetupForm form;
        Core::ClusterProfile profile = SetupSample::profile();
        form.load(*Core::stageNamed(u"storage"_s, *Core::platformNamed(u"pve3"_s)), profile);
        auto *box = form.findChild<QComboBox *>(u"drbdFencing"_s);
        QCOMPARE(box->currentText(), u"Fence one node (recommended)"_s);
        box->setCurrentIndex(1);
        form.applyTo(profile);
        QCOMPARE(Core::setupValue(profile.unknown, u"drbdFencing"_s), u"none"_s);
    }

    void isHiddenUntilANodeHasConnected()
    {
        SetupDesk desk("bare");
        Core::ClusterSnapshot silent = SetupSample::snapshot();
        for (Core::Machine &machine : silent.machines)
            machine.providers.clear();
        desk.source.publish(silent);
        QTRY_VERIFY(!desk.listsSetup());
        QVERIFY(!desk.part<QPushButton>("applyStage").isVisible());
    }

    void aPlanRunsOnlyAfterItsConfirmation()
    {
        SetupDesk desk("bare");
        desk.part<QPushButton>("applyStage").click();
        const ActionSheet *sheet = desk.window.actionCenter().sheet();
        QVERIFY(!desk.part<QPushButton>("confirm").isEnabled());
        QTRY_COMPARE(Core::rendered(sheet->plan().title), u"Install the cluster packages"_s);
        QVERIFY(desk.machines.confirmed.isEmpty());
        desk.part<QPushButton>("confirm").click();
        QCOMPARE(desk.machines.confirmed.size(), 1);
    }

    void aWrongSettingCannotBeSaved()
    {
        SetupDesk desk("installed");
        auto &apply = desk.part<QPushButton>("applyStage");
        const QSignalSpy saves(&desk.page, &SetupPage::saveRequested);
        desk.part<QLineEdit>("replicationAddress-n2").setText(u"10.0.0"_s);
        QVERIFY(!apply.isEnabled());
        QVERIFY(desk.page.findChild<QLabel *>(u"errorText"_s)
                    ->text()
                    .contains(u"Replication address of n2"));
        desk.part<QLineEdit>("replicationAddress-n2").setText(u"198.51.100.9"_s);
        desk.check(); // a new result keeps what was typed
        apply.click();
        QCOMPARE(saves.size(), 1);
        QVERIFY(!desk.window.actionCenter().sheet());
        Core::ClusterProfile profile = SetupSample::profile();
        desk.page.applySettingsTo(profile);
        QCOMPARE(Core::setupSpecOf(profile)->nodes[1].replicationAddress, u"198.51.100.9"_s);
    }

    void thePasswordGoesToThePlanAndNotToTheProfile()
    {
        SetupDesk desk("cluster");
        desk.part<QLineEdit>("password-n1").setText(u"hunter2"_s);
        desk.part<QLineEdit>("password-n2").setText(u"hunter2"_s);
        Core::ClusterProfile profile = SetupSample::profile();
        desk.page.applySettingsTo(profile);
        QCOMPARE(profile, SetupSample::profile());
        desk.part<QPushButton>("applyStage").click();
        QTRY_VERIFY(desk.part<QPushButton>("confirm").isEnabled());
    }

    void theStorageStageListsTheDisksAndOffersItsChoices()
    {
        SetupDesk desk("complete");
        desk.part<QListWidget>("stages").setCurrentRow(6);
        QVERIFY(desk.part<QWidget>("stageNotes").findChild<QLabel *>());
        QVERIFY(desk.part<QWidget>("stageNotes").isVisible());
        auto &mode = desk.part<QComboBox>("drbdPrimaries");
        QCOMPARE(mode.currentText(), u"Dual-primary (live migration)"_s);
        mode.setCurrentIndex(1);
        Core::ClusterProfile profile = SetupSample::profile();
        desk.page.applySettingsTo(profile);
        QCOMPARE(Core::setupValue(profile.unknown, u"drbdPrimaries"_s), u"one"_s);
    }

    void aDiskIsOfferedButNeverPreselected()
    {
        SetupDesk desk("complete");
        desk.part<QListWidget>("stages").setCurrentRow(6);
        auto &field = desk.part<QLineEdit>("disk-n1");
        auto *box = qobject_cast<CandidateBox *>(field.parentWidget());
        QCOMPARE(box->itemText(0), u"/dev/sda"_s);
        QCOMPARE(field.text(), QString());
        box->setCandidates(
            {{u"/dev/sda"_s, Core::message("in use"), false}, {u"/dev/sdb"_s, {}, true}});
        QCOMPARE(field.text(), QString());
        QCOMPARE(box->itemData(0, Qt::AccessibleTextRole).toString(), u"/dev/sda – in use"_s);
        QTest::keyClick(box, Qt::Key_Down);
        QCOMPARE(field.text(), u"/dev/sdb"_s);
        field.setText(u"/dev/sdz"_s);
        desk.check();
        Core::ClusterProfile profile = SetupSample::profile();
        desk.page.applySettingsTo(profile);
        QCOMPARE(Core::setupValue(profile.machines[0].unknown, u"disk"_s), u"/dev/sdz"_s);
    }

    void aPasswordIsKeptUntilItsStageIsDone()
    {
        SetupDesk desk("cluster");
        const SetupForm &form = *desk.page.findChild<SetupForm *>();
        auto &list = desk.part<QListWidget>("stages");
        const int fencing = list.currentRow();
        desk.part<QLineEdit>("password-n1").setText(u"hunter2"_s);
        list.setCurrentRow(0);
        QVERIFY(form.passwords().isEmpty());
        list.setCurrentRow(fencing);
        QCOMPARE(form.passwords()[SetupSample::n1].view().toByteArray(), "hunter2");
        QCOMPARE(form.passwords()[SetupSample::n2].view().toByteArray(), "hunter2");
        desk.machines.moment = "fenced";
        desk.check();
        list.setCurrentRow(fencing);
        QCOMPARE(desk.part<QLineEdit>("password-n1").text(), QString());
    }

    void theStagesAndTheProgressStayBesideTheSheet()
    {
        SetupDesk desk("fenced");
        desk.part<QPushButton>("applyStage").click();
        QTRY_VERIFY(!desk.part<QPushButton>("applyStage").isVisible());
        QVERIFY(desk.part<QListWidget>("stages").isVisible());
        QVERIFY(desk.part<QLabel>("setupProgress").isVisible());
        QCOMPARE(desk.part<QLabel>("setupProgress").text(), u"Setup: 4 of 5 stages done"_s);
        desk.window.actionCenter().sheet()->close();
        QTRY_VERIFY(desk.part<QPushButton>("applyStage").isVisible());
    }

    void closingTheSheetChecksTheStagesAgain()
    {
        SetupDesk desk("bare");
        desk.part<QPushButton>("applyStage").click();
        QTRY_VERIFY(desk.window.actionCenter().sheet()->disabledReason().isEmpty());
        QVERIFY(desk.checks.stages().first().report.state == Core::StageState::Ready);
        desk.machines.moment = "installed";
        desk.window.actionCenter().sheet()->close();
        QTRY_VERIFY(desk.checks.stages().first().report.state == Core::StageState::Done);
    }

    void tabReachesTheFieldsAndEnterSavesThem()
    {
        SetupDesk desk("installed");
        QTRY_VERIFY(desk.part<QLineEdit>("replicationAddress-n1").isVisible());
        desk.window.showPanel(u"setup"_s);
        QCOMPARE(desk.window.focusWidget(), &desk.part<QListWidget>("stages"));
        for (int stop = 0; stop < 3; ++stop)
            QTest::keyClick(desk.window.focusWidget(), Qt::Key_Tab);
        QCOMPARE(desk.window.focusWidget()->objectName(), u"replicationAddress-n1"_s);
        const QSignalSpy saves(&desk.page, &SetupPage::saveRequested);
        desk.part<QLineEdit>("replicationAddress-n1").setText(u"198.51.100.9"_s);
        QTest::keyClick(desk.window.focusWidget(), Qt::Key_Return);
        QCOMPARE(saves.size(), 1);
    }

    void aBmcPasswordFromAPromptIsNotAskedForAgain()
    {
        SetupDesk desk("cluster");
        desk.page.rememberBmcPassword(u"other"_s, SetupSample::n2, u"hunter3"_s);
        desk.page.rememberBmcPassword(u"bare"_s, SetupSample::n1, u"hunter2"_s);
        const SetupForm &form = *desk.page.findChild<SetupForm *>();
        QCOMPARE(form.passwords()[SetupSample::n2].view().toByteArray(), "hunter2");
    }

    void aSingleLinkIsShownBeforeTheClusterIsCreated()
    {
        QList<Core::StageStatus> stages{{.report = {.state = Core::StageState::Done}},
                                        {.report = {.state = Core::StageState::Ready}}};
        QCOMPARE(firstOpenStage(stages) - stages.cbegin(), 1);
        stages[0].report.warn("setup.link.single", {});
        QCOMPARE(firstOpenStage(stages) - stages.cbegin(), 0);
    }

    void theSheetListsItsOwnStepsBeforeTheLaterPlans()
    {
        SetupDesk desk("bare");
        desk.part<QPushButton>("applyStage").click();
        const ActionSheet *sheet = desk.window.actionCenter().sheet();
        QTRY_VERIFY(sheet->disabledReason().isEmpty());
        const auto *steps = sheet->findChild<ActionSteps *>();
        QVERIFY(steps->isVisible());
        QTRY_VERIFY(steps->y() < desk.part<QLabel>("planTables").y());
    }

    void testingAFenceRaisesNoAlarm()
    {
        Core::ActionPlan test{.job = {Core::JobKind::Setup}};
        test.changes.nodes.insert(SetupSample::n2, Core::NodeChange::Joins);
        BannerJob running{{.intent = test.job, .step = 0}};
        running.job.intent.effects = Core::expectedEffects(test, Core::withDetectedStack({}));
        const auto takesBanner = [&running](Core::ProblemKind kind, const QString &subject) {
            const Core::Problem problem{
                .kind = kind, .subject = subject, .state = Core::VerdictState::Bad};
            return problemAboveJob(running, std::nullopt, {problem}).has_value();
        };
        QVERIFY(takesBanner(Core::ProblemKind::QuorumLost, {}));
        QVERIFY(!takesBanner(Core::ProblemKind::NodeLost, u"n2"_s));
        QVERIFY(takesBanner(Core::ProblemKind::NodeLost, u"n1"_s));
    }

    void creatingTheClusterOwnsTheBanner()
    {
        SetupDesk desk("installed");
        desk.window.actionCenter()
            .presentPlan(u"bare"_s,
                         [](const Core::ClusterSnapshot &) {
                             Core::ActionPlan plan = FakeAction::safe();
                             plan.job = {Core::JobKind::Setup};
                             return plan;
                         })
            ->confirm();
        desk.source.publish(SampleCluster::disagreeing());
        QTRY_COMPARE(desk.window.page().banner().incident().headline(),
                     u"In progress: Pause the resync of r1"_s);
    }

    void theQuorumServerIsOfferedForTheWatcher()
    {
        SetupForm form;
        Core::ClusterProfile profile = SetupSample::profile();
        form.load(*Core::stageNamed(u"alerts"_s), profile);
        QTest::keyClick(form.findChild<CandidateBox *>(), Qt::Key_Down);
        form.applyTo(profile);
        QCOMPARE(profile.watcher, Core::setupSpecOf(profile)->quorumServer.text());
        QVERIFY(!profile.watcher.isEmpty());
    }

    void aNoteLeavesAFinishedStageGreen()
    {
        Core::StageStatus status{.report = {.state = Core::StageState::Done}};
        status.report.note("setup.drill.time", {});
        QCOMPARE(stageTone(status), Tone::Ok);
        status.report.warn("setup.quorum.other", {});
        QCOMPARE(stageTone(status), Tone::Warning);
    }

    void onlyARegressedStageIsRed()
    {
        SetupDesk desk("fenced");
        QCOMPARE(failingStageCount(desk.checks), 0);
        desk.machines.moment = "cluster";
        desk.check();
        QCOMPARE(failingStageCount(desk.checks), 1);
    }

    void commandsAreFoldedUntilExpanded()
    {
        SetupDesk desk("bare");
        QVERIFY(!desk.part<QPlainTextEdit>("nextSteps").toPlainText().contains(u"apt-get"));
        desk.part<QAbstractButton>("showCommands").click();
        QVERIFY(desk.part<QPlainTextEdit>("nextSteps").toPlainText().contains(u"apt-get"));
    }
};

BINOME_TEST(TstSetupPage)
#include "tst_setuppage.moc"
