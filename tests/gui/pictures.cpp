// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/theme.h"
#include "gui/help/aboutdialog.h"
#include "gui/help/manual.h"
#include "gui/help/programlogview.h"
#include "gui/inspector/inspector.h"
#include "gui/machines/consoleview.h"
#include "gui/replication/splitbraindialog.h"
#include "gui/settings/clusterdialog.h"
#include "gui/settings/updatedialog.h"
#include "gui/topology/topologyview.h"
#include "gui/window/mainwindow.h"
#include "tests/gui/actionpictures.h"
#include "tests/gui/confpictures.h"
#include "tests/gui/faketools.h"
#include "tests/gui/manualpictures.h"
#include "tests/gui/samplecluster.h"

#include <QApplication>
#include <QDir>
#include <QTcpSocket>
#include <QTest>
#include <QTranslator>

namespace
{
using Situation = std::pair<const char *, Core::ClusterSnapshot (*)()>;
constexpr Situation situations[]
    = {{"healthy", SampleCluster::healthy},       {"resync", SampleCluster::resyncing},
       {"silent", SampleCluster::silentNode2},    {"fenced", SampleCluster::fencedNode2},
       {"splitbrain", SampleCluster::splitBrain}, {"disagree", SampleCluster::disagreeing},
       {"untold", SampleCluster::unpolled},       {"unreachable", SampleCluster::unreachable}};

void paint(const Gui::Theme &theme, const Situation &situation, const QString &file,
           const QSize &size)
{
    SampleCluster::Source source(situation.second());
    Gui::TopologyScene scene(theme);
    scene.show(Gui::viewOf(source.snapshot()), source);
    Gui::TopologyView view(scene);
    view.resize(size);
    view.show();
    view.fit();
    view.grab().save(file);
}
// Renders the window with an hour of history.
void paintWindow(Gui::Theme &theme, const Situation &situation, const QString &file,
                 const QSize &size, const QString &panel)
{
    SampleCluster::Source source(SampleCluster::healthy());
    SampleCluster::Source other(
        SampleCluster::named(SampleCluster::healthy(), QStringLiteral("pve-labege")));
    Gui::MainWindow window(theme);
    window.addCluster(QStringLiteral("pve-labege"), other);
    window.addCluster(QStringLiteral("pve-ha"), source);
    for (const auto make : {SampleCluster::silentNode2, SampleCluster::fencedNode2,
                            SampleCluster::disagreeing, SampleCluster::resyncing}) {
        source.pass(std::chrono::minutes(9));
        source.publish(make());
    }
    source.pass(std::chrono::minutes(14));
    source.publish(situation.second());
    source.pass(std::chrono::minutes(3));
    window.resize(size);
    window.show();
    window.showPanel(panel);
    window.selection().select(Gui::resourceSubject(Core::ResourceName(QStringLiteral("r1"))));
    QTest::qWait(50);
    window.grab().save(file);
}

void paintAssistant(const Gui::Theme &theme, const QDir &folder, const QString &ending)
{
    SampleCluster::Source source(SampleCluster::provenSplit());
    using Page = Gui::SplitBrainDialog::Page;
    const std::pair<const char *, Page> pages[]
        = {{"evidence", Page::Evidence}, {"choice", Page::Choice}};
    for (const auto &[name, page] : pages) {
        Gui::SplitBrainDialog dialog(theme, source);
        dialog.showPage(page);
        dialog.show();
        QTest::qWait(50);
        dialog.grab().save(
            folder.filePath(QStringLiteral("assistant-%1-").arg(QLatin1StringView(name)) + ending));
    }
}

// Renders the dialog that edits a saved cluster: unchanged, and with invalid input.
void paintClusterDialog(const QDir &folder, const QString &ending)
{
    Core::ClusterProfile known;
    known.name = QStringLiteral("pve-ha");
    for (const auto &[name, address] :
         {std::pair("node1", "10.10.4.1"), {"node2", "10.10.4.2"}, {"quorum", "10.10.4.9"}}) {
        Core::ProfileMachine machine;
        machine.name = Core::NodeName(QString::fromLatin1(name));
        machine.address = QString::fromLatin1(address);
        machine.jumpHost = QStringLiteral("admin@gate.example.org:2022");
        machine.legacyAlgorithms = true;
        known.machines << machine;
    }
    known.machines.last().kind = Core::ProfileMachineKind::QuorumServer;
    known.machines.last().elevation = Core::Elevation::Sudo;
    for (const QString &name : {QStringLiteral("cluster-"), QStringLiteral("cluster-wrong-")}) {
        Gui::ClusterDialog dialog;
        dialog.change(known);
        dialog.show();
        QTest::qWait(50);
        dialog.grab().save(folder.filePath(name + ending));
        known.machines[1].address = QStringLiteral("10.10.4.2 ou 3");
    }
}

// Renders the windows of the Help menu.
void paintHelp(const Gui::Theme &theme, const QDir &folder, const QString &ending)
{
    const QByteArrayList log{"2013-10-22T02:58:00.000Z info binome.ssh connected to node1",
                             "2013-10-22T02:58:01.000Z warning binome.ssh node2 does not answer"};
    Gui::Manual manual;
    manual.openAt(QStringLiteral("replication"));
    Gui::AboutDialog about;
    Gui::UpdateDialog newer(theme);
    newer.showOutcome(Core::ReleaseNotice{QVersionNumber(9, 1),
                                          QUrl(QStringLiteral("https://example.org/binome"))});
    Gui::ProgramLogView view(theme, [&log] { return log; });
    for (const auto &[name, widget] : {std::pair<const char *, QWidget *>{"manual-", &manual},
                                       {"about-", &about},
                                       {"newer-", &newer},
                                       {"log-", &view}}) {
        widget->show();
        QTest::qWait(50);
        widget->grab().save(folder.filePath(QLatin1StringView(name) + ending));
    }
}

// The console of a guest: without a viewer, waiting for one, open, and ended.
void paintConsoles(const QDir &folder, const QString &ending)
{
    FakeTools::FakeMachineTools hand;
    const auto made
        = [&hand] { return hand.guestConsole(100, Core::NodeName(QStringLiteral("node1"))); };
    for (const QString &name :
         {QStringLiteral("console-none-"), QStringLiteral("console-waits-"),
          QStringLiteral("console-open-"), QStringLiteral("console-ended-")}) {
        auto console = made();
        const quint16 port = console->port();
        Gui::ConsoleView view(std::move(console));
        view.show();
        QTcpSocket viewer;
        if (name.contains(QStringLiteral("waits")))
            view.start(Gui::ViewerProgram{QStringLiteral("/bin/true"), Gui::ViewerKind::Asking});
        else
            view.start(std::nullopt);
        if (name.contains(QStringLiteral("open")) || name.contains(QStringLiteral("ended")))
            viewer.connectToHost(QStringLiteral("127.0.0.1"), port);
        QTest::qWait(200);
        if (name.contains(QStringLiteral("ended"))) {
            emit hand.streams.last()->errorData("VM 100 not running\n");
            emit hand.streams.last()->closed(255);
        }
        QTest::qWait(50);
        view.grab().save(folder.filePath(name + ending));
    }
}

void paintWindows(Gui::Theme &theme, const QDir &folder, const QString &ending)
{
    for (const QString &panel :
         {QStringLiteral("topology"), QStringLiteral("replication"), QStringLiteral("guests"),
          QStringLiteral("nodes"), QStringLiteral("events")}) {
        paintWindow(theme, situations[1],
                    folder.filePath(QStringLiteral("window-%1-1280-").arg(panel) + ending),
                    {1280, 800}, panel);
    }
    paintWindow(theme, situations[4],
                folder.filePath(QStringLiteral("window-apart-1280-") + ending), {1280, 800},
                QStringLiteral("replication"));
    paintWindow(theme, situations[1],
                folder.filePath(QStringLiteral("window-topology-1440-") + ending), {1440, 900},
                QStringLiteral("topology"));
    paintWindow(theme, situations[4],
                folder.filePath(QStringLiteral("window-topology-1920-") + ending), {1920, 1080},
                QStringLiteral("topology"));
    for (const Situation &situation : situations) {
        const QString name
            = QStringLiteral("scene-%1-").arg(QString::fromLatin1(situation.first)) + ending;
        paint(theme, situation, folder.filePath(name), {752, 420});
    }
}

// Renders in the current language and theme. An empty `part` means everything.
void paintPart(Gui::Theme &theme, const QDir &folder, const QString &ending, const QString &part)
{
    const auto wanted
        = [&part](const char *name) { return part.isEmpty() || part == QLatin1StringView(name); };
    if (wanted("actions"))
        paintActions(theme, folder, ending);
    if (wanted("conf"))
        paintConfiguration(theme, folder, ending);
    if (wanted("console"))
        paintConsoles(folder, ending);
    if (wanted("cluster"))
        paintClusterDialog(folder, ending);
    if (wanted("help"))
        paintHelp(theme, folder, ending);
    if (!part.isEmpty())
        return;
    paintAssistant(theme, folder, ending);
    paintWindows(theme, folder, ending);
}
} // namespace

int main(int argc, char **argv)
{
    QApplication app(argc, argv);
    if (app.arguments().size() < 2)
        return 64;
    const QDir folder(app.arguments().at(1));
    const QString part = app.arguments().value(2);
    folder.mkpath(QStringLiteral("."));
    Gui::Theme theme;
    QTranslator english;
    QTranslator french;
    if (english.load(QStringLiteral(":/i18n/en.qm")))
        app.installTranslator(&english);
    for (const QString &language : {QStringLiteral("en"), QStringLiteral("fr")}) {
        if (language == QStringLiteral("fr") && french.load(QStringLiteral(":/i18n/fr.qm")))
            app.installTranslator(&french);
        QLocale::setDefault(QLocale(language));
        if (part == QStringLiteral("manual") || part == QStringLiteral("emergencies")) {
            theme.choose(Gui::ThemeChoice::Light);
            theme.setReduceMotion(true);
            theme.applyTo(app);
            const QDir pictures(folder.filePath(language + QStringLiteral("/pictures")));
            if (part == QStringLiteral("manual"))
                paintManual(theme, pictures);
            paintEmergencies(theme, pictures);
            continue;
        }
        for (const auto choice : {Gui::ThemeChoice::Light, Gui::ThemeChoice::Dark}) {
            theme.choose(choice);
            theme.applyTo(app);
            paintPart(
                theme, folder,
                language
                    + (theme.dark() ? QStringLiteral("-dark.png") : QStringLiteral("-light.png")),
                part);
        }
    }
    return 0;
}
