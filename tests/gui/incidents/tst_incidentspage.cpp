// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/recorder.h"
#include "core/config/settings.h"
#include "core/incidents/incidentmerge.h"
#include "core/incidents/incidentstore.h"
#include "core/report/reportexport.h"
#include "gui/app/incidentalerts.h"
#include "gui/app/openrecording.h"
#include "gui/base/actionnotice.h"
#include "gui/base/tablepanel.h"
#include "gui/incidents/incidentlanes.h"
#include "gui/incidents/incidentreminder.h"
#include "gui/incidents/incidentspage.h"
#include "gui/incidents/reportfile.h"
#include "gui/settings/settingsdialog.h"
#include "gui/timeline/replaybar.h"
#include "gui/window/healthbanner.h"
#include "gui/window/mainwindow.h"
#include "tests/fakecluster/fakeclock.h"
#include "tests/gui/samplecluster.h"
#include "tests/incidentsample.h"
#include "tests/testmain.h"

#include <QCheckBox>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QTextDocument>

using namespace Gui;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using Core::IncidentType;

namespace
{
struct Desk {
    explicit Desk(const QString &cluster = u"pve-ha"_s)
    {
        window.addCluster(cluster, source);
        window.resize(1280, 800);
        window.show();
        window.showPanel(u"incidents"_s);
    }
    void addMonth() { store.merge(IncidentSample::month(source.now())); }
    template <typename Widget> Widget &part(const QString &name = {}) const
    {
        return *page.findChild<Widget *>(name);
    }
    QString title() const { return part<QLabel>(u"incidentTitle"_s).text(); }
    QString shownText() const
    {
        QStringList texts;
        for (const QLabel *label : page.findChildren<QLabel *>()) {
            if (label->isVisible())
                texts << label->text();
        }
        return texts.join(u'\n');
    }
    void clickInBanner(const QString &text) const
    {
        for (QPushButton *button : banner.findChildren<QPushButton *>()) {
            if (button->isVisible() && button->text() == text)
                return button->click();
        }
        QFAIL(qPrintable(text));
    }
    void exportTo(const QString &path)
    {
        window.actions().action(ActionId::ExportReport)->trigger();
        QFileDialog *dialog = page.findChildren<QFileDialog *>().last();
        emit dialog->fileSelected(path);
        dialog->close();
    }

    Theme theme;
    SampleCluster::Source source{SampleCluster::healthy()};
    Core::IncidentStore &store = source.monitor().incidents();
    MainWindow window{theme};
    IncidentsPage &page = window.page().incidents();
    const ActionNotice &banner = window.page().banner().incident();
};

struct Alerts : Desk {
    Alerts()
    {
        QObject::connect(&alerts, &IncidentAlerts::raised, &alerts,
                         [this](const DesktopNotification &one) { raised << one; });
    }
    void openWorsenAndEnd(Core::IncidentRecord incident)
    {
        const QDateTime end = std::exchange(incident.until, {});
        store.update({incident});
        incident.severity = Core::VerdictState::Bad;
        incident.outages = {{u"102 files"_s, incident.from}};
        store.update({incident});
        incident.until = incident.outages[0].until = end;
        store.update({incident});
    }

    QTemporaryDir folder;
    Core::Settings settings{folder.filePath(u"settings.json"_s)};
    IncidentAlerts alerts{window.clusters(), settings};
    QList<DesktopNotification> raised;
};

Core::IncidentRecord briefOf(IncidentType type, const QString &id = u"b-1"_s)
{
    return IncidentSample::brief(id, type, u"node2"_s, SampleCluster::now().addSecs(-240));
}
} // namespace

class TstIncidentsPage : public QObject
{
    Q_OBJECT
private slots:
    void guestsHaveTheirNames()
    {
        Desk desk;
        Core::IncidentRecord incident = briefOf(IncidentType::NodeFailure);
        incident.outages = {{u"100"_s, incident.from, incident.from.addSecs(74)}};
        incident.guestNames = {{u"100"_s, u"web"_s}};
        incident.timeline = {{.at = incident.from,
                              .text = Core::message("%1 started on %2", {u"100"_s, u"node2"_s})}};
        desk.store.merge({incident});
        QVERIFY(desk.shownText().contains(u"100 web: 74 s"));
        QVERIFY(desk.part<TablePanel>().asText().contains(u"100 web started on node2"));
        QCOMPARE(desk.part<IncidentLanes>().bars().constLast().title, u"100 web"_s);
    }

    void aQuotedLogLineIsListedByItsText()
    {
        Desk desk;
        Core::IncidentRecord incident = briefOf(IncidentType::NodeFailure);
        incident.timeline = {
            Core::logExcerpt(incident.from, SampleCluster::node(1), u"kernel"_s, u"I/O error"_s)};
        desk.store.merge({incident});
        QVERIFY(desk.part<TablePanel>().asText().contains(u"\tI/O error\tkernel, node1"));
    }

    void theLatestIncidentIsShownWithItsFigures()
    {
        Desk desk;
        QVERIFY(desk.shownText().startsWith(u"No incidents."));
        desk.addMonth();
        QCOMPARE(desk.part<QListWidget>().count(), 3);
        for (const QString &text : {u"Node node2 lost"_s, u"103 testing: about 8 min 10 s"_s,
                                    u"74 s (predicted: 50 s to 80 s)"_s, u"while you were away"_s})
            QVERIFY2(desk.shownText().contains(text), qPrintable(text));
        const QList<IncidentLanes::Bar> bars = desk.part<IncidentLanes>().bars();
        QCOMPARE(bars.size(), 3);
        QCOMPARE(bars[1].title, u"102 files"_s);
        QCOMPARE(bars[1].spans[1].tone, Tone::Bad);
        QCOMPARE(bars[1].spans[1].from.secsTo(bars[1].spans[2].from), 74);
    }

    void anEventShowsItsSourceAndEvidence()
    {
        Desk desk;
        desk.addMonth();
        auto &table = desk.part<TablePanel>();
        const QStringList rows = table.asText().split(u'\n');
        QVERIFY(rows.filter(u"BMC, node2"_s).value(0).startsWith(u"about "));
        QVERIFY(rows.filter(u"corosync, node1"_s).value(0).contains(QRegularExpression(u"^\\d"_s)));
        table.selectSourceRow(0);
        const auto &evidence = desk.part<QPlainTextEdit>();
        QVERIFY(evidence.isVisible());
        QVERIFY(evidence.toPlainText().contains(u"likely cause)\nPower Supply PS1"));
        desk.page.select(u"q-1"_s);
        QVERIFY(!evidence.isVisible());
    }

    void theSearchCoversEvidenceAndNotes()
    {
        Desk desk;
        desk.addMonth();
        QVERIFY(desk.store.addNote(u"q-1"_s, {desk.source.now(), u"operator"_s, u"Câble"_s}));
        auto &search = desk.part<QLineEdit>(u"incidentSearch"_s);
        search.setText(u"cable"_s);
        QCOMPARE(desk.title(), u"Quorum server lost"_s);
        search.setText(u"totem"_s);
        QCOMPARE(desk.part<QListWidget>().count(), 1);
        QCOMPARE(desk.title(), u"Node node2 lost"_s);
        search.setText(u"absent"_s);
        QVERIFY(desk.shownText().startsWith(u"No incident matches"));
    }

    void aDraftNoteStaysWithItsIncident()
    {
        Desk desk;
        desk.addMonth();
        auto &note = desk.part<QLineEdit>(u"incidentNote"_s);
        QTest::keyClicks(&note, u"Replaced the PSU"_s);
        desk.page.select(u"q-1"_s);
        QVERIFY(note.text().isEmpty());
        desk.page.select(u"n-1"_s);
        QTest::keyClick(&note, Qt::Key_Return);
        QCOMPARE(desk.store.records().first().notes.size(), 1);
        QVERIFY(desk.part<TablePanel>().asText().contains(u"Note: Replaced the PSU"));
        QVERIFY(note.text().isEmpty());
    }

    void aNoteThatIsTooLongIsRefusedAndKept()
    {
        Desk desk;
        desk.addMonth();
        auto &note = desk.part<QLineEdit>(u"incidentNote"_s);
        note.setText(QString(Core::IncidentStore::longestNote + 1, u'x'));
        QTest::keyClick(&note, Qt::Key_Return);
        QVERIFY(desk.page.findChild<QMessageBox *>());
        QVERIFY(desk.store.records().first().notes.isEmpty());
        QCOMPARE(note.text().size(), Core::IncidentStore::longestNote + 1);
    }

    void aMissedIncidentStaysInTheBannerUntilItIsAcknowledged()
    {
        Desk desk;
        desk.addMonth();
        desk.page.select(u"m-1"_s);
        desk.window.showPanel(PageStack::overviewId);
        QVERIFY(desk.banner.headline().startsWith(u"While you were away: 1 incident"));
        QVERIFY(desk.banner.sentence().contains(u"8 min 10 s"));
        desk.clickInBanner(u"View incident"_s);
        QVERIFY(desk.page.isVisible());
        QCOMPARE(desk.title(), u"Node node2 lost"_s);
        desk.part<QPushButton>(u"acknowledgeIncident"_s).click();
        QVERIFY(desk.store.records().first().acknowledgement);
        QVERIFY(!desk.banner.isVisible());
    }

    void aResolvedIncidentIsAcknowledgedFromTheBanner()
    {
        Desk desk;
        Core::IncidentRecord incident = briefOf(IncidentType::NodeFailure);
        incident.severity = Core::VerdictState::Bad;
        desk.store.update({incident});
        QCOMPARE(desk.banner.headline(), u"Incident resolved"_s);
        QVERIFY(desk.banner.sentence().contains(u"No downtime"));
        desk.clickInBanner(u"Acknowledge"_s);
        QVERIFY(desk.store.records().first().acknowledgement);
        QVERIFY(!desk.banner.isVisible());
    }

    void noResolvedReminderIsShownDuringACriticalIncident()
    {
        Desk desk;
        Core::IncidentRecord incident = briefOf(IncidentType::NodeFailure);
        incident.severity = Core::VerdictState::Bad;
        desk.store.update({incident});
        incident.id = u"ongoing"_s;
        incident.type = IncidentType::SplitBrain;
        incident.from = std::exchange(incident.until, {}).addSecs(600);
        desk.store.update({incident});
        QVERIFY(makeIncidentReminder(desk.source.monitor()).ids.isEmpty());
    }

    void aCurrentProblemComesBeforeMissedIncidents()
    {
        Desk desk;
        desk.addMonth();
        desk.source.publish(SampleCluster::fencedNode2());
        QVERIFY(desk.banner.isVisible());
        QVERIFY(!desk.banner.headline().contains(u"away"));
    }

    void theFileNameChoosesTheFormatOfTheReport()
    {
        Desk desk;
        desk.addMonth();
        const QTemporaryDir folder;
        for (const auto &[name, start] :
             {std::pair(u"a.pdf"_s, "%PDF"), std::pair(u"a.html"_s, "<!DOCTYPE"),
              std::pair(u"a.md"_s, "# pve-ha: Node node2 lost")}) {
            desk.exportTo(folder.filePath(name));
            QFile file(folder.filePath(name));
            QVERIFY(file.open(QIODevice::ReadOnly));
            QVERIFY(file.readAll().startsWith(start));
        }
        QVERIFY(!desk.page.findChild<QMessageBox *>());
        desk.exportTo(folder.filePath(u"a.docx"_s));
        QVERIFY(desk.page.findChild<QMessageBox *>());
        QVERIFY(!QFile::exists(folder.filePath(u"a.docx"_s)));
    }

    void aPdfEmbedsFontsForOtherAlphabets()
    {
        const QTemporaryDir folder;
        const QDateTime now = SampleCluster::now();
        for (const QString &cluster : {u"Orléans"_s, u"Київ"_s, u"Łódź"_s}) {
            QFile file(folder.filePath(u"a.pdf"_s));
            QVERIFY(writeReport(file.fileName(), cluster, IncidentSample::nodeFailure(now), now));
            QVERIFY(file.open(QIODevice::ReadOnly));
            QCOMPARE(file.readAll().contains("/FontFile"), cluster != u"Orléans");
        }
    }

    // This test is in the GUI suite because Qt's Markdown reader requires QtGui.
    void markupStaysTextInAMarkdownReport()
    {
        const QDateTime now = SampleCluster::now();
        QTextDocument document;
        document.setMarkdown(QString::fromUtf8(Core::exportIncidentReport(
            u"pve-ha"_s, IncidentSample::withMarkup(now), now, Core::ReportFormat::Markdown)));
        const QString text = document.toPlainText();
        QVERIFY(text.count(IncidentSample::markup) > 10);
        QCOMPARE(text.count(IncidentSample::markup), text.count(u"Tj"_s));
        QVERIFY(text.contains(u"1. "_s + IncidentSample::markup));
        QVERIFY(!document.toHtml().contains(u"<a "));
    }

    void aRecordedIncidentCanBeReplayed()
    {
        Testing::FakeClock clock;
        const QDateTime start = clock.now();
        Desk desk(u"replayed"_s);
        {
            const Core::NodeName node = SampleCluster::node(1);
            Core::Recorder recorder(Core::RecordingFolder::standardPath(),
                                    {u"replayed"_s, start, {{node, Core::MachineKind::Node, {}}}},
                                    clock);
            recorder.add(node, {Core::ContactState::Connected, start, {}});
            clock.advance(100s);
            recorder.add(node, {Core::ContactState::Lost, clock.now(), {}});
        }
        desk.store.merge({IncidentSample::nodeFailure(start.addSecs(60))});
        auto &replay = desk.part<QPushButton>(u"replayIncident"_s);
        desk.part<TablePanel>().selectSourceRow(2); // after the end of the recording
        QVERIFY(!replay.isEnabled());
        desk.part<TablePanel>().selectSourceRow(1);
        const QSignalSpy requested(&desk.page, &IncidentsPage::replayRequested);
        replay.click();
        QCOMPARE(requested.size(), 1);

        OpenRecording recording(requested[0][0].toStringList(), requested[0][1].toDateTime());
        QSignalSpy opened(&recording, &OpenRecording::opened);
        recording.open();
        QVERIFY(opened.wait(20'000));
        QCOMPARE(recording.source()->now(), start.addSecs(70));
        desk.window.addCluster(recording.name(), *recording.source());
        const auto *bar = desk.window.findChild<ReplayBar *>();
        QVERIFY(bar->isVisible());
        QVERIFY(bar->findChild<QLabel *>()->text().startsWith(u"Replay of "));
        const QSignalSpy closing(&desk.window, &MainWindow::closeClusterRequested);
        emit desk.window.findChild<ReplayBar *>()->closeRequested();
        QTRY_COMPARE(closing.size(), 1);
        desk.window.removeCluster(recording.name());
    }

    void eachClusterKeepsItsSelection()
    {
        SampleCluster::Source other(SampleCluster::healthy());
        Desk desk;
        desk.addMonth();
        desk.page.select(u"q-1"_s);
        desk.window.addCluster(u"other"_s, other);
        QVERIFY(desk.shownText().startsWith(u"No incidents."));
        desk.window.removeCluster(u"other"_s);
        QCOMPARE(desk.title(), u"Quorum server lost"_s);
    }

    void anIncidentIsAnnouncedWhenItOpensWorsensAndEnds()
    {
        Alerts desk;
        desk.openWorsenAndEnd(briefOf(IncidentType::NodeFailure));
        QCOMPARE(desk.raised.size(), 3);
        QCOMPARE(desk.raised[0].title, u"pve-ha: Node node2 lost"_s);
        QVERIFY(desk.raised[1].title.endsWith(u"(getting worse)") && desk.raised[1].urgent);
        QCOMPARE(desk.raised[1].body, u"Down: 102 files"_s);
        QVERIFY(desk.raised[2].title.endsWith(u"(resolved)") && !desk.raised[2].urgent);
        QCOMPARE(desk.raised[2].body, u"Longest outage: 102 files: 4 min"_s);
    }

    void plannedWorkAndMutedKindsAreNotAnnounced()
    {
        Alerts desk;
        const SettingsDialog dialog(desk.settings);
        dialog.findChild<QCheckBox *>(u"node-failure"_s)->click();
        desk.openWorsenAndEnd(briefOf(IncidentType::NodeFailure));
        desk.openWorsenAndEnd(briefOf(IncidentType::Maintenance, u"b-2"_s));
        QVERIFY(desk.raised.isEmpty());
        desk.openWorsenAndEnd(briefOf(IncidentType::SplitBrain, u"b-3"_s));
        QCOMPARE(desk.raised.size(), 3);
    }
};

BINOME_TEST(TstIncidentsPage)
#include "tst_incidentspage.moc"
