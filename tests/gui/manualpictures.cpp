// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/gui/manualpictures.h"

#include "core/action/drbd/drbdsteps.h"
#include "core/action/node/restoreplan.h"
#include "core/incidents/incidentstore.h"
#include "core/model/facts/firstof.h"
#include "core/plan/jobstages.h"
#include "core/setup/setupchecks.h"
#include "core/stack/stacks.h"
#include "core/store/journal.h"
#include "gui/actions/actioncenter.h"
#include "gui/actions/journalpanel.h"
#include "gui/configuration/confpanel.h"
#include "gui/help/manual.h"
#include "gui/inspector/inspector.h"
#include "gui/replication/curvepanel.h"
#include "gui/replication/replicationpanel.h"
#include "gui/replication/splitbraindialog.h"
#include "gui/topology/topologypanel.h"
#include "gui/training/exercisepanel.h"
#include "gui/window/mainwindow.h"
#include "tests/gui/confsource.h"
#include "tests/gui/emergencysample.h"
#include "tests/gui/fakeaction.h"
#include "tests/gui/manualsample.h"
#include "tests/gui/pveworkdaysource.h"
#include "tests/gui/resyncsource.h"
#include "tests/gui/watchersample.h"
#include "tests/incidentsample.h"
#include "tests/setupsample.h"

#include <QPushButton>
#include <QTemporaryDir>
#include <QTest>

#include <functional>

namespace
{
using ManualSample::completed;
using ManualSample::Measured;

constexpr int pageWidth = 736; // px available for an image in the manual
constexpr QSize narrow(1280, 720);

// The most frequent colours. A panel uses few; the others come from text antialiasing.
QList<QRgb> colours(const QImage &picture)
{
    QHash<QRgb, int> counts;
    for (int y = 0; y < picture.height(); ++y) {
        for (int x = 0; x < picture.width(); ++x)
            ++counts[picture.pixel(x, y)];
    }
    QList<QRgb> all = counts.keys();
    std::sort(all.begin(), all.end(), [&counts](QRgb a, QRgb b) {
        return std::pair(-counts[a], a) < std::pair(-counts[b], b);
    });
    return all.first(qMin(qsizetype(256), all.size()));
}

// A nested layout needs one pass of the event loop per level, however long each pass takes.
void settle()
{
    for (int pass = 0; pass < 10; ++pass)
        QTest::qWait(30);
}

// A picture of a page that is still loading must not reach the manual.
void require(const char *what, const std::function<bool()> &condition)
{
    if (!QTest::qWaitFor(condition, 60'000))
        qFatal("Timed out waiting for %s", what);
}

void save(QWidget &widget, const QDir &folder, const QString &name)
{
    settle();
    QImage picture = widget.grab().toImage();
    if (picture.width() > pageWidth)
        picture = picture.scaledToWidth(pageWidth, Qt::SmoothTransformation);
    picture = picture.convertToFormat(QImage::Format_RGB32);
    picture.convertToFormat(QImage::Format_Indexed8, colours(picture), Qt::ThresholdDither)
        .save(folder.filePath(name + QStringLiteral(".png")), "PNG", 0);
}

QDateTime at(int second)
{
    return SampleCluster::now().addSecs(second);
}

// Writes sample entries to the audit log.
void write(Core::Journal &journal)
{
    Core::JournalEntry entry;
    entry.user = QStringLiteral("alice");
    entry.host = QStringLiteral("desk");
    entry.cluster = QStringLiteral("pve-ha");
    const auto add = [&](const Core::Message &title, const QString &command, int second,
                         Core::OutcomeKind kind) {
        entry.title = title;
        entry.at = at(second);
        entry.steps = {{title, command, true}};
        const qint64 id = journal.recordIntent(entry).result().value_or(0);
        for (const Core::JournalEvent event :
             {Core::JournalEvent::StepBegan, Core::JournalEvent::StepEnded}) {
            Core::JournalLine line;
            line.event = event;
            line.at = at(second + 2);
            journal.add(id, line);
        }
        journal.recordFinalOutcome(id, {kind, 0, {}}, at(second + 20)).waitForFinished();
    };
    const QString node2 = QStringLiteral("node2");
    add(Core::message("Fence %1", {node2}), QStringLiteral("node1# fence_node node2"), 0,
        Core::OutcomeKind::Done);
    add(Core::message("Connect %1 on %2", {QStringLiteral("r1"), node2}),
        QStringLiteral("node2# drbdadm connect r1"), 900, Core::OutcomeKind::Done);
}

void savePage(Gui::MainWindow &window, const QDir &folder, const char *id,
              const Gui::Subject &selected = {})
{
    const QString panel = QString::fromLatin1(id);
    window.showPanel(panel);
    window.selection().select(selected);
    // The inspector would narrow the page, and is not part of the picture.
    QWidget &page = *window.page().pages().page(panel);
    settle();
    const int inspector
        = selected.kind == Gui::SubjectKind::Nothing ? 0 : window.inspector().width();
    window.resize(narrow + QSize(inspector, 0));
    save(page, folder, Gui::Manual::chapterOf(panel));
    window.selection().select({});
    window.resize(narrow);
}

// Shows the snapshot after two polls, so that the CPU gauges have a value.
template <typename Source>
void measure(Measured<Source> &source, const Core::ClusterSnapshot &snapshot)
{
    for (int reading = 0; reading < 2; ++reading) {
        source.poll();
        source.publish(completed(snapshot));
        emit source.monitor().changed({}); // do not wait for the window's refresh timer
        settle();
    }
}

// The first exercise, with two goals reached and three hints revealed.
void paintExercise(Gui::MainWindow &window, const QDir &folder)
{
    Gui::ExercisePanel &exercises = window.exercises();
    const QList<QPushButton *> buttons = exercises.findChildren<QPushButton *>(); // Start, Hint
    exercises.setLabStatus(ManualSample::labStatus(false));
    buttons.at(0)->click();
    exercises.show(
        Gui::viewOf(std::make_shared<const Core::ClusterSnapshot>(SampleCluster::splitBrain())));
    exercises.setLabStatus(ManualSample::labStatus(true));
    for (int hint = 0; hint < 3; ++hint)
        buttons.at(1)->click();
    savePage(window, folder, "training");
}

void paintPanels(Gui::Theme &theme, const QDir &folder)
{
    const QTemporaryDir place;
    Core::Journal journal(place.filePath(QStringLiteral("journal.db")));
    write(journal);
    const QByteArray running
        = ConfSample::fenced(12).replace(R"(lanplus="1")", R"(lanplus="1" cipher="3")");
    Measured<ConfSample::Source> source;
    source.committed = running;
    source.publish(completed(SampleCluster::healthy()));
    FakeAction::Source actions;
    Gui::MainWindow window(theme);
    window.addCluster(QStringLiteral("pve-ha"), source, &actions);
    window.setTrainingCluster(QStringLiteral("pve-ha"));
    for (const auto make :
         {SampleCluster::silentNode2, SampleCluster::fencedNode2, SampleCluster::resyncing}) {
        source.pass(std::chrono::minutes(9));
        source.publish(completed(make()));
    }
    window.journal().setJournal(&journal);
    window.resize(1280, 800);
    window.show();
    measure(source, SampleCluster::resyncing());
    save(window.topology(), folder, QStringLiteral("topology"));
    window.resize(narrow);
    savePage(window, folder, "diagnosis");
    source.pass(std::chrono::minutes(5));
    measure(source, SampleCluster::healthy());
    for (const char *page : {"events", "failover", "journal"})
        savePage(window, folder, page);
    savePage(window, folder, "guests", Gui::guestSubject(100));
    window.resize(narrow + QSize(0, 160)); // the BMCs are the last rows
    window.showPanel(QStringLiteral("nodes"));
    save(*window.page().pages().page(QStringLiteral("nodes")), folder, QStringLiteral("machines"));
    window.resize(narrow);
    paintExercise(window, folder);
}

// A fence delay is added to node1, and its activation awaits the confirmation.
void paintConfigurationChange(Gui::Theme &theme, const QDir &folder)
{
    const QByteArray running
        = ConfSample::fenced(12).replace(R"(lanplus="1")", R"(lanplus="1" cipher="3")");
    Measured<ConfSample::Source> source;
    source.committed = running;
    source.publish(completed(SampleCluster::healthy()));
    FakeAction::Source actions;
    Gui::MainWindow window(theme);
    window.addCluster(QStringLiteral("pve-ha"), source, &actions);
    window.resize(narrow);
    window.show();
    window.showPanel(QStringLiteral("configuration"));
    Gui::ConfPanel &panel = *window.configuration();
    require("the file", [&] { return panel.isOpen() && panel.isValidated(); });
    panel.setText(QByteArray(running)
                      .replace(R"(<device name="ipmi1"/>)", R"(<device name="ipmi1" delay="15"/>)")
                      .replace("<fencedevices>", R"(<totem token="20000"/><fencedevices>)"));
    settle();
    require("the validation", [&] { return panel.isValidated(); });
    save(panel, folder, QStringLiteral("configuration"));
}

void paintResync(Gui::Theme &theme, const QDir &folder)
{
    ResyncSource source(completed(SampleCluster::resyncing()));
    FakeAction::Source actions;
    Gui::MainWindow window(theme);
    window.addCluster(QStringLiteral("pve-ha"), source, &actions);
    window.resize(narrow);
    window.show();
    window.showPanel(QStringLiteral("replication"));
    require("the graphs", [&] { return !window.replication().curves().plot().curves().isEmpty(); });
    savePage(window, folder, "replication");
}

void paintSetup(Gui::Theme &theme, const QDir &folder)
{
    SampleCluster::Source source(SetupSample::snapshot());
    SetupSample::WatchedMachines machines;
    Core::SetupChecks checks(SetupSample::WatchedMachines::watchedProfile(), machines);
    Gui::MainWindow window(theme);
    window.addCluster(checks.profile().name, source);
    window.setSetupChecks(checks.profile().name, checks);
    window.resize(1120, 720);
    window.show();
    checks.check();
    require("the setup checks", [&] { return !checks.isChecking(); });
    for (const QString &panel : {QStringLiteral("setup"), QStringLiteral("alerts")}) {
        window.showPanel(panel);
        save(*window.page().pages().page(panel), folder, panel);
    }
}

void paintIncidentsPage(Gui::Theme &theme, const QDir &folder)
{
    SampleCluster::Source source(SampleCluster::healthy());
    source.monitor().incidents().merge(IncidentSample::month(source.now()));
    Gui::MainWindow window(theme);
    window.addCluster(QStringLiteral("pve-ha"), source);
    window.resize(1280, 800);
    window.show();
    const QString panel = QStringLiteral("incidents");
    window.showPanel(panel);
    save(*window.page().pages().page(panel), folder, panel);
}

void paintProxmoxPages(Gui::Theme &theme, const QDir &folder)
{
    PveWorkdaySource source;
    Gui::MainWindow window(theme);
    window.addCluster(QStringLiteral("duo"), source);
    window.resize(narrow);
    window.show();
    window.showPanel(QStringLiteral("ha"));
    save(*window.page().pages().page(QStringLiteral("ha")), folder, QStringLiteral("ha"));
    window.page().showTask(QString::fromUtf8(Testing::PveWorkday::failedMigration().upid()));
    save(*window.page().pages().page(QStringLiteral("tasks")), folder, QStringLiteral("tasks"));
}

// The README's screenshot, at full size and twice the resolution. It is not part of the program.
void paintFrontPage(Gui::Theme &theme, const QDir &folder)
{
    Measured<SampleCluster::Source> source(completed(SampleCluster::resyncing()));
    source.pass(-std::chrono::minutes(40));
    FakeAction::Source actions;
    Gui::MainWindow window(theme);
    window.addCluster(QStringLiteral("pve-ha"), source, &actions);
    source.pass(std::chrono::minutes(40));
    window.topology().scene().setCaching(false); // a cache is valid for one scale only
    window.resize(1280, 800);
    window.show();
    measure(source, SampleCluster::resyncing());
    QPixmap picture(window.size() * 2);
    picture.setDevicePixelRatio(2);
    window.render(&picture);
    picture.save(folder.filePath(QStringLiteral("../overview.png")), "PNG", 0);
}

// A restoration that has reached the resync.
void paintJob(Gui::Theme &theme, const QDir &folder)
{
    Measured<SampleCluster::Source> source(completed(SampleCluster::fencedNode2()));
    FakeAction::Source actions;
    Gui::MainWindow window(theme);
    window.addCluster(QStringLiteral("pve-ha"), source, &actions);
    window.resize(1280, 640);
    window.show();
    const Core::Verb restore{
        .kind = Core::VerbKind::RestoreNode, .node = SampleCluster::node(2), .moreGuests = {101}};
    Gui::ActionSheet &sheet = *window.actionCenter().presentPlan(
        QStringLiteral("pve-ha"), std::bind_front(Core::planVerb, restore));
    sheet.confirm();
    if (!actions.feed)
        qFatal("The job did not start: %s", qUtf8Printable(sheet.disabledReason()));
    const Core::ClusterSnapshot resyncing = SampleCluster::resyncing();
    measure(source, resyncing);
    const QList<Core::JobStage> stages = Core::stagesOf(sheet.plan());
    const int copy
        = firstWith(stages, &Core::JobStage::title, Core::dataCopyStage(restore.node))->lastStep;
    for (int step = 0; step <= copy; ++step) {
        emit actions.feed->stepBegan(step);
        if (step < copy)
            emit actions.feed->stepEnded(step);
    }
    const Core::ReplicationView copied = Core::replicationOf(resyncing).first();
    emit actions.feed->progressed(
        copy, Core::progressOf(copied.name, copied.sync.value_or(Core::SyncProgress())));
    save(window, folder, QStringLiteral("job"));
}

struct FailureScene {
    const char *chapter;
    Core::ClusterSnapshot before;
    Core::ClusterSnapshot after;
    const char *page = nullptr; // the overview
};

// The whole window, three minutes after the failure.
void paintFailure(Gui::Theme &theme, const QDir &folder, const FailureScene &scene)
{
    Measured<SampleCluster::Source> source(completed(scene.before));
    source.pass(-std::chrono::minutes(40));
    FakeAction::Source actions;
    Gui::MainWindow window(theme);
    window.addCluster(QStringLiteral("pve-ha"), source, &actions);
    source.pass(std::chrono::minutes(40));
    window.resize(1280, 800);
    window.show();
    if (scene.page)
        window.showPanel(QString::fromLatin1(scene.page));
    measure(source, scene.after);
    source.pass(std::chrono::minutes(3));
    measure(source, scene.after);
    save(window, folder, QString::fromLatin1(scene.chapter));
}
} // namespace

void paintManual(Gui::Theme &theme, const QDir &folder)
{
    folder.mkpath(QStringLiteral("."));
    paintFrontPage(theme, folder);
    paintFailure(theme, folder,
                 {.chapter = "start",
                  .before = SampleCluster::healthy(),
                  .after = SampleCluster::fencedNode2()});
    paintIncidentsPage(theme, folder);
    paintResync(theme, folder);
    paintJob(theme, folder);
    paintConfigurationChange(theme, folder);
    paintSetup(theme, folder);
    paintPanels(theme, folder);
    paintProxmoxPages(theme, folder);
    SampleCluster::Source split(SampleCluster::provenSplit());
    Gui::SplitBrainDialog dialog(theme, split);
    dialog.show();
    save(dialog, folder, QStringLiteral("split-brain"));
}

void paintEmergencies(Gui::Theme &theme, const QDir &folder)
{
    using namespace EmergencySample;
    folder.mkpath(QStringLiteral("."));
    const Core::ClusterSnapshot healthy = SampleCluster::healthy();
    const QList<FailureScene> scenes{
        {.chapter = "failed-node", .before = withGuestOnNode2(healthy), .after = unfencedNode2()},
        {.chapter = "replace-node", .before = healthy, .after = reinstalledNode2()},
        {.chapter = "replace-disk",
         .before = healthy,
         .after = disklessNode2(),
         .page = "replication"},
        {.chapter = "troubleshooting", .before = healthy, .after = unreachableMachines()}};
    for (const FailureScene &scene : scenes)
        paintFailure(theme, folder, scene);
}
