// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/firstof.h"
#include "core/model/health/jobs.h"
#include "core/plan/jobstages.h"
#include "core/stack/stacks.h"
#include "gui/actions/actioncenter.h"
#include "gui/problems/problemspage.h"
#include "tests/corelab/midway.h"
#include "tests/testmain.h"
#include "tests/windowlab/actingwindow.h"

#include <QDirIterator>
#include <QRegularExpression>

using namespace Gui;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
const Core::Verb restoreNode2{
    .kind = Core::VerbKind::RestoreNode, .node = Core::NodeName(u"node2"_s), .moreGuests = {103}};

// Office has lost node2, and HA has restarted 103 on node1.
struct OfficeWithoutNode2 : ActingWindow {
    bool start()
    {
        return lab().lab({u"up"_s, u"--office"_s, u"--speed"_s, u"10"_s}) && open()
            && lab().lab({u"power-off"_s, u"node2"_s}) && runs(u"node1"_s)
            && OpenLab::within([this] {
                   const Core::ActionPlan plan = Core::planVerb(restoreNode2, *lab().snapshot());
                   return plan.changes.guests.contains(103)
                       && firstStepOf(u"Hold node2"_s, plan) == 0;
               });
    }

    bool hasRecord()
    {
        return QFile::exists(lab().folder() + u"/nodes/node1/var/lib/binome/jobs/restore.json"_s);
    }

    bool resume()
    {
        Core::Problem unfinished;
        const bool isListed = OpenLab::within([&] {
            const Core::Problems &problems = lab().session().monitor().view().health.problems;
            const Core::Problem *found
                = firstWith(problems, &Core::Problem::id, u"job.unfinished:restore"_s);
            unfinished = found ? *found : Core::Problem();
            return found != nullptr;
        });
        emit window().page().problems().remedyRequested(unfinished);
        return isListed && sheet();
    }

    bool runs(const QString &node)
    {
        const QRegularExpression line(u"\n103 +running "_s + node);
        return OpenLab::waitForLabState([&] {
            return lab().lab({u"status"_s}) && QString::fromUtf8(lab().lastOutput()).contains(line);
        });
    }

    // Saves the minute for which the lease of a killed console lasts.
    void expireLease()
    {
        QDirIterator files(lab().folder() + u"/nodes"_s, {u"action"_s}, QDir::Files,
                           QDirIterator::Subdirectories);
        while (files.hasNext())
            QFile::remove(files.next());
    }

    QPushButton *button(const QString &text)
    {
        for (QPushButton *candidate : window().findChildren<QPushButton *>()) {
            if (candidate->isVisible() && candidate->text().startsWith(text))
                return candidate;
        }
        return nullptr;
    }

    // Reaches the button with the Tab key.
    bool press(const QString &text)
    {
        if (!OpenLab::within([&] { return button(text) && button(text)->isEnabled(); }))
            return false;
        for (int stop = 0; stop < 100 && window().focusWidget() != button(text); ++stop)
            QTest::keyClick(window().focusWidget() ? window().focusWidget() : &window(),
                            Qt::Key_Tab);
        if (window().focusWidget() != button(text))
            return false;
        QTest::keyClick(button(text), Qt::Key_Space);
        return true;
    }

    // Confirms the open plan with the keyboard, again if it has changed, and waits for `step`.
    bool confirmAndAwait(int step)
    {
        return OpenLab::within([&] {
            if (button(u"Show the new plan"_s))
                press(u"Show the new plan"_s);
            else if (sheet()->isAwaitingConfirmation() && sheet()->disabledReason().isEmpty())
                press(sheet()->findChild<QPushButton *>(u"confirm"_s)->text());
            const ActionRecord *record = sheet()->record();
            return record && !record->changedPlan()
                && (record->outcome() || record->step() >= step);
        });
    }

    // The number of the first step of the stage, from 0.
    static int firstStepOf(const QString &title, const Core::ActionPlan &plan)
    {
        for (const Core::JobStage &stage : Core::stagesOf(plan)) {
            if (logText(stage.title) == title)
                return stage.firstStep;
        }
        return -1;
    }
};

void addRowForEachStage()
{
    QTest::addColumn<QString>("stage");
    for (const char *stage : {"Hold node2", "Power on", "Rejoin", "Keep unreplicated writes",
                              "Copy the data to node2", "Move the guests back"})
        QTest::newRow(stage) << QString::fromUtf8(stage);
}

void verifyRestored(OfficeWithoutNode2 &office)
{
    QVERIFY(office.runs(u"node2"_s));
    const QString profile = office.lab().folder() + u"/profile.json"_s;
    ENDED(ctl({u"jobs"_s, profile}), 0);
    const CtlRun copies = ctl({u"split-brain"_s, profile});
    QVERIFY2(copies.out.contains("vm-103-disk-0"), copies.outputTail().constData());
    QVERIFY(office.lab().lab({u"do"_s, u"on"_s, u"node2"_s, u"pvesr"_s, u"status"_s}));
    QVERIFY2(!office.lab().lastOutput().contains(" No "), office.lab().lastOutput().constData());
}
} // namespace

// One front end is killed at each stage of a restoration, and the other resumes it.
class TstJobsOnLab : public QObject
{
    Q_OBJECT
private slots:
    void theWindowResumesAKilledCommand_data() { addRowForEachStage(); }

    void theWindowResumesAKilledCommand()
    {
        QFETCH(const QString, stage);
        OfficeWithoutNode2 office;
        QVERIFY2(office.start(), office.lab().lastOutput().constData());
        const Core::ActionPlan plan = Core::planVerb(restoreNode2, *office.lab().snapshot());
        const int step = OfficeWithoutNode2::firstStepOf(stage, plan);
        QVERIFY2(step >= 0, describePlanFindings(plan).constData());
        MidwayConsole console(office.lab(),
                              {u"node"_s, u"restore"_s, u"node2"_s, u"--move-back"_s, u"103"_s});
        QVERIFY2(OpenLab::within([&] {
                     const std::optional<Core::Job> job = runningAction(*office.lab().snapshot());
                     return job && job->step >= step && office.hasRecord();
                 }),
                 console.lastOutput().constData());
        QVERIFY(console.killProcess());
        office.expireLease();
        QVERIFY(office.resume());
        QVERIFY(office.confirmAndAwait(std::numeric_limits<int>::max()));
        QVERIFY2(ActingWindow::done(*office.sheet()),
                 qPrintable(ActingWindow::outcomeWithOutput(*office.sheet())));
        verifyRestored(office);
    }

    void theCommandResumesAClosedWindow_data() { addRowForEachStage(); }

    void theCommandResumesAClosedWindow()
    {
        QFETCH(const QString, stage);
        OfficeWithoutNode2 office;
        QVERIFY2(office.start(), office.lab().lastOutput().constData());
        office.window().actionCenter().presentPlan(u"lab"_s,
                                                   std::bind_front(Core::planVerb, restoreNode2));
        QVERIFY(office.confirmAndAwait(0));
        const int step = OfficeWithoutNode2::firstStepOf(stage, office.sheet()->plan());
        QVERIFY(step >= 0 && office.confirmAndAwait(step));
        QVERIFY(OpenLab::within([&] { return office.hasRecord(); }));
        QVERIFY(office.sheet()->record()->running());
        office.close();
        office.expireLease();
        ENDED(act(office.lab(), {u"jobs"_s, u"resume"_s, u"restore"_s}), 0);
        verifyRestored(office);
    }
};

BINOME_TEST(TstJobsOnLab)
#include "tst_jobsonlab.moc"
