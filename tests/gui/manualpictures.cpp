// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/gui/manualpictures.h"

#include "core/incidents/incidentstore.h"
#include "core/setup/setupchecks.h"
#include "core/store/journal.h"
#include "gui/actions/journalpanel.h"
#include "gui/configuration/confpanel.h"
#include "gui/help/manual.h"
#include "gui/replication/splitbraindialog.h"
#include "gui/topology/topologypanel.h"
#include "gui/window/mainwindow.h"
#include "tests/gui/confsource.h"
#include "tests/gui/pveworkdaysource.h"
#include "tests/gui/resyncsource.h"
#include "tests/gui/watchersample.h"
#include "tests/incidentsample.h"
#include "tests/setupsample.h"
#include "tests/unit/provensample.h"

#include <QTemporaryDir>
#include <QTest>

namespace
{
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

void save(QWidget &widget, const QDir &folder, const QString &name)
{
    QTest::qWait(300);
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
        const qint64 id = journal.intend(entry).result().value_or(0);
        for (const Core::JournalEvent event :
             {Core::JournalEvent::StepBegan, Core::JournalEvent::StepEnded}) {
            Core::JournalLine line;
            line.event = event;
            line.at = at(second + 2);
            journal.add(id, line);
        }
        journal.conclude(id, {kind, 0, {}}, at(second + 20)).waitForFinished();
    };
    const QString node2 = QStringLiteral("node2");
    add(Core::message("Fence %1", {node2}), QStringLiteral("node1# fence_node node2"), 0,
        Core::OutcomeKind::Done);
    add(Core::message("Connect %1 on %2", {QStringLiteral("r1"), node2}),
        QStringLiteral("node2# drbdadm connect r1"), 900, Core::OutcomeKind::Done);
}

void paintPanels(Gui::Theme &theme, const QDir &folder)
{
    const QTemporaryDir place;
    Core::Journal journal(place.filePath(QStringLiteral("journal.db")));
    write(journal);
    ConfSample::Source source;
    Gui::MainWindow window(theme);
    window.addCluster(QStringLiteral("pve-ha"), source);
    window.setTrainingCluster(QStringLiteral("pve-ha"));
    for (const auto make :
         {SampleCluster::silentNode2, SampleCluster::fencedNode2, SampleCluster::resyncing}) {
        source.pass(std::chrono::minutes(9));
        source.publish(make());
    }
    window.journal().setJournal(&journal);
    window.resize(1280, 800);
    window.show();
    save(window.topology(), folder, QStringLiteral("topology"));
    window.resize(narrow);
    for (const QString &panel : Gui::MainWindow::panelIds().mid(1)) {
        if (panel == u"replication" || panel == u"setup" || panel == u"incidents" || panel == u"ha"
            || panel == u"tasks" || panel == u"alerts")
            continue; // see the functions below
        if (panel == u"failover"
            || panel == u"guests") // the other samples leave requirements unchecked
            source.publish(Sample::proven());
        else
            source.publish(SampleCluster::resyncing());
        window.showPanel(panel);
        if (panel == QStringLiteral("configuration"))
            static_cast<void>(
                QTest::qWaitFor([&] { return window.configuration()->isValidated(); }));
        save(*window.page().pages().page(panel), folder, Gui::Manual::chapterOf(panel));
    }
}

void paintResync(Gui::Theme &theme, const QDir &folder)
{
    ResyncSource source(SampleCluster::resyncing());
    Gui::MainWindow window(theme);
    window.addCluster(QStringLiteral("pve-ha"), source);
    window.resize(narrow);
    window.show();
    const QString panel = QStringLiteral("replication");
    window.showPanel(panel);
    save(*window.page().pages().page(panel), folder, Gui::Manual::chapterOf(panel));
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
    static_cast<void>(QTest::qWaitFor([&] { return !checks.isChecking(); }));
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

// The sample cluster, with the probe output from which the CPU and RAM gauges are computed.
class LoadedSource : public SampleCluster::Source
{
public:
    using Source::Source;

    Core::ProbeResult evidence(const Core::EvidenceRef &ref) const override
    {
        Core::ProbeResult result = Source::evidence(ref);
        const int idleCpus = ref.machine == SampleCluster::node(1) ? 5 : 7;
        if (ref.probe.text() == u"uptime")
            result.output
                = QByteArray::number(m_uptime) + ' ' + QByteArray::number(m_uptime * idleCpus);
        else if (ref.probe.text() == u"capacity")
            result.output = "0-7\n";
        return result;
    }

    // The CPU gauge is the difference between two readings.
    void publishTwice(Core::ClusterSnapshot snapshot)
    {
        constexpr quint64 gibibyte = 1 << 20; // in KiB
        for (int reading = 0; reading < 2; ++reading) {
            m_uptime += 10;
            for (const int id : {1, 2}) {
                Core::Machine &node = snapshot.machines[SampleCluster::node(id)];
                const quint64 used = id == 1 ? 13 : 5;
                node.uptime = SampleCluster::readout(node.name, "uptime",
                                                     Core::Uptime{std::chrono::seconds(m_uptime)});
                node.capacity = SampleCluster::readout(
                    node.name, "capacity",
                    Core::Capacity{.freeMemory = Core::fromKiB((32 - used) * gibibyte),
                                   .usedMemory = Core::fromKiB(used * gibibyte)});
            }
            publish(snapshot);
            QTest::qWait(300);
        }
    }

private:
    int m_uptime = 41 * 86400;
};

// The README's screenshot, at full size and twice the resolution. It is not part of the program.
void paintFrontPage(Gui::Theme &theme, const QDir &folder)
{
    LoadedSource source(SampleCluster::resyncing());
    Gui::MainWindow window(theme);
    window.addCluster(QStringLiteral("pve-ha"), source);
    window.topology().scene().setCaching(false); // a cache is valid for one scale only
    window.resize(1280, 800);
    window.show();
    source.publishTwice(SampleCluster::resyncing());
    QPixmap picture(window.size() * 2);
    picture.setDevicePixelRatio(2);
    window.render(&picture);
    picture.save(folder.filePath(QStringLiteral("../overview.png")), "PNG", 0);
}

// node2 was fenced, and its guest without HA is down.
void paintIncident(Gui::Theme &theme, const QDir &folder)
{
    LoadedSource source(SampleCluster::healthy());
    source.pass(-std::chrono::minutes(40));
    Gui::MainWindow window(theme);
    window.addCluster(QStringLiteral("pve-ha"), source);
    source.pass(std::chrono::minutes(40));
    window.resize(1280, 800);
    window.show();
    source.publishTwice(SampleCluster::fencedNode2());
    source.pass(std::chrono::minutes(3));
    save(window, folder, QStringLiteral("start"));
}
} // namespace

void paintManual(Gui::Theme &theme, const QDir &folder)
{
    folder.mkpath(QStringLiteral("."));
    paintFrontPage(theme, folder);
    paintIncident(theme, folder);
    paintIncidentsPage(theme, folder);
    paintResync(theme, folder);
    paintSetup(theme, folder);
    paintPanels(theme, folder);
    paintProxmoxPages(theme, folder);
    SampleCluster::Source split(SampleCluster::provenSplit());
    Gui::SplitBrainDialog dialog(theme, split);
    dialog.show();
    save(dialog, folder, QStringLiteral("split-brain"));
}
