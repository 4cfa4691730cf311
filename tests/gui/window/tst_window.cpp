// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/svgdrawing.h"
#include "gui/help/manual.h"
#include "gui/inspector/inspector.h"
#include "gui/topology/exportpicture.h"
#include "gui/topology/topologypanel.h"
#include "gui/window/mainwindow.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"

#include <QApplication>
#include <QListWidget>
#include <QRegularExpression>
#include <QSignalSpy>
#include <QTableWidget>
#include <QTemporaryDir>
#include <QTest>
#include <QTranslator>

using namespace Gui;

namespace
{
const QString cluster = QStringLiteral("pve-ha");

struct Desk {
    explicit Desk(const Core::ClusterSnapshot &snapshot) : source(snapshot), window(theme)
    {
        theme.setReduceMotion(true);
        window.addCluster(cluster, source);
        window.resize(1280, 800);
        window.show();
    }
    NodeItem *node(int id) { return window.topology().scene().nodeItem(SampleCluster::node(id)); }
    Theme theme;
    SampleCluster::Source source;
    MainWindow window;
};
} // namespace

class TstWindow : public QObject
{
    Q_OBJECT
private slots:
    void theTopologyHasAnItemForEachMachineAndLink()
    {
        Desk desk(SampleCluster::healthy());
        const TopologyScene &scene = desk.window.topology().scene();
        QCOMPARE(scene.cards().size(), 3);
        QCOMPARE(scene.links().size(), 7);
        QCOMPARE(scene.linkItems().size(), 6); // the two paths to the BMCs are one link
    }

    void anUnreachableNodeShowsItsLastContactAndState()
    {
        Desk desk(SampleCluster::healthy());
        desk.source.publish(SampleCluster::silentNode2());
        const CardFacts &facts = desk.node(2)->facts();
        QCOMPARE(facts.tone, Tone::Unknown);
        QVERIFY(facts.stale);
        QVERIFY2(facts.lines.first().startsWith(QStringLiteral("Last seen")),
                 qPrintable(facts.lines.first()));
        QCOMPARE(facts.chips.size(), 1);
        QCOMPARE(facts.chips.first().tone, Tone::Unknown);
    }

    void twoObserversThatDisagreeAreBothShown()
    {
        Desk desk(SampleCluster::disagreeing());
        const CardFacts &facts = desk.node(2)->facts();
        QCOMPARE(facts.views.size(), 2);
        QVERIFY(facts.views.first().startsWith(QStringLiteral("node2 ")));
        QVERIFY(facts.views.last().startsWith(QStringLiteral("node1 ")));
    }

    void linkEndsThatDisagreeKeepTheirOwnLabels()
    {
        Desk desk(SampleCluster::splitBrain());
        for (const LinkFacts &link : desk.window.topology().scene().links()) {
            if (link.subject != resourceSubject(Core::ResourceName(QStringLiteral("r1"))))
                continue;
            QCOMPARE(link.wordA, QStringLiteral("StandAlone"));
            QCOMPARE(link.wordB, QStringLiteral("WFConnection"));
            QCOMPARE(link.tone, Tone::Bad);
        }
    }

    void aResyncShowsItsDirectionAndPercentage()
    {
        Desk desk(SampleCluster::resyncing());
        for (const LinkFacts &link : desk.window.topology().scene().links()) {
            if (link.subject != resourceSubject(Core::ResourceName(QStringLiteral("r1"))))
                continue;
            QCOMPARE(link.percent, 85.2);
            QCOMPARE(link.flow, Flow::FromA);
            QVERIFY(link.label.contains(QStringLiteral("85")));
        }
    }

    void anItemIsChangedInPlace()
    {
        Desk desk(SampleCluster::healthy());
        const NodeItem *before = desk.node(2);
        desk.source.publish(SampleCluster::fencedNode2());
        QCOMPARE(desk.node(2), before);
        QCOMPARE(before->facts().tone, Tone::Bad);
    }

    void theManualOpensAtThePanelThatIsShown()
    {
        Desk desk(SampleCluster::healthy());
        desk.window.actions().action(actionOfPanel(QStringLiteral("replication")))->trigger();
        desk.window.actions().action(ActionId::Manual)->trigger();
        auto *manual = desk.window.findChild<Manual *>();
        QVERIFY(manual && manual->isVisible());
        QCOMPARE(manual->chapter(), QStringLiteral("replication"));
    }

    void aCardShowsThatBmcReadingsDiffer()
    {
        Core::ClusterSnapshot snapshot = SampleCluster::healthy();
        const Core::NodeName one = SampleCluster::node(1);
        const Core::NodeName two = SampleCluster::node(2);
        snapshot.machines[two].bmc[one] = snapshot.machines[two].bmc.value(Core::Workstation());
        Desk desk(snapshot);
        QCOMPARE(desk.node(2)->facts().bmc, QStringLiteral("Powered on"));
        snapshot.machines[two].bmc[one].value->power = Core::PowerState::Off;
        desk.source.publish(snapshot);
        QCOMPARE(desk.node(2)->facts().bmc, QStringLiteral("Conflicting BMC readings"));
        QCOMPARE(desk.node(2)->facts().bmcTone, Tone::Warning);
        const QStringList readings = powerReadings(snapshot.machines[two], desk.source);
        QCOMPARE(readings.size(), 2);
        QCOMPARE(readings.filter(one.text()).size(), 1);
    }

    void aReadingFromBeforeAPowerOnIsNoConflict()
    {
        Core::ClusterSnapshot snapshot = SampleCluster::silentNode2();
        const Core::NodeName one = SampleCluster::node(1);
        Core::Machine &two = snapshot.machines[SampleCluster::node(2)];
        two.order = Core::PowerRequest{false, SampleCluster::now().addSecs(-10), true};
        // The source dates the evidence of node2 from its last contact, before the request.
        two.bmc[Core::Workstation()] = SampleCluster::observedValue(
            two.name, "bmc.power", Core::BmcState{Core::PowerState::Off});
        two.bmc[one]
            = SampleCluster::observedValue(one, "bmc.power", Core::BmcState{Core::PowerState::On});
        Desk desk(snapshot);
        QCOMPARE(desk.node(2)->facts().bmc, QStringLiteral("Powered on"));
    }

    void theInspectorQuotesTheLinesOfTheSelectedResource()
    {
        Desk desk(SampleCluster::resyncing());
        desk.window.selection().select(resourceSubject(Core::ResourceName(QStringLiteral("r1"))));
        const InspectorFacts &facts = desk.window.inspector().facts();
        QCOMPARE(facts.badge, QStringLiteral("SyncTarget"));
        QVERIFY(facts.quoted.startsWith(QStringLiteral(" 1: cs:SyncTarget")));
        QVERIFY(!facts.quoted.contains(QStringLiteral(" 2: cs:")));
        QVERIFY2(facts.source.startsWith(QStringLiteral("/proc/drbd on node2")),
                 qPrintable(facts.source));
    }

    void aLongValueWrapsOntoTwoLines()
    {
        Desk desk(SampleCluster::resyncing());
        desk.window.selection().select(resourceSubject(Core::ResourceName(QStringLiteral("r1"))));
        const auto *table = desk.window.inspector().findChild<QTableWidget *>();
        const QFontMetrics metrics(desk.theme.font(TextSize::Body));
        const auto lines = [&](int row) { return table->rowHeight(row) >= 36 ? 2 : 1; };
        for (int row = 0; row < table->rowCount(); ++row) {
            const int wanted = metrics.horizontalAdvance(table->item(row, 1)->text());
            QVERIFY2(wanted <= lines(row) * (table->columnWidth(1) - 16),
                     qPrintable(table->item(row, 1)->text()));
        }
        InspectorFacts facts = desk.window.inspector().facts();
        facts.facts.first().value = QStringLiteral("StandAlone / WFConnection, for a long time");
        desk.window.inspector().show(facts);
        QCOMPARE(lines(0), 2);
        QCOMPARE(lines(1), 1); // "Primary / Primary"
    }

    void aClickOnAVerdictShowsItsEvidence()
    {
        Desk desk(SampleCluster::splitBrain());
        desk.window.selection().select({SubjectKind::Verdict, QStringLiteral("data")});
        const InspectorFacts &facts = desk.window.inspector().facts();
        QCOMPARE(facts.tone, Tone::Bad);
        QVERIFY(facts.quoted.contains(QStringLiteral("cs:")));
    }

    void anUnknownFailoverVerdictIsShown()
    {
        Desk desk(SampleCluster::healthy());
        desk.window.selection().select({SubjectKind::Verdict, QStringLiteral("nextFailure")});
        const InspectorFacts &facts = desk.window.inspector().facts();
        QCOMPARE(facts.tone, Tone::Unknown);
        QVERIFY(facts.note.startsWith(QStringLiteral("Unknown")));
        QVERIFY(facts.facts.first().value.startsWith(QStringLiteral("node1 hangs")));
        QCOMPARE(facts.facts.first().tone, Tone::Unknown);
    }

    void aDisabledActionShowsWhy()
    {
        Desk desk(SampleCluster::healthy());
        const QAction *reconnect = desk.window.actions().action(ActionId::Reconnect);
        desk.window.selection().select(machineSubject(SampleCluster::node(1)));
        QVERIFY(!reconnect->isEnabled());
        QCOMPARE(reconnect->toolTip(), QStringLiteral("node1 is already connected."));
        desk.source.publish(SampleCluster::fencedNode2());
        desk.window.selection().select(machineSubject(SampleCluster::node(2)));
        QVERIFY(reconnect->isEnabled());
        QSignalSpy asked(&desk.window, &MainWindow::reconnectRequested);
        desk.window.actions().action(ActionId::Reconnect)->trigger();
        QCOMPARE(asked.size(), 1);
    }

    void withoutAClusterTheWelcomePageIsShown()
    {
        Desk desk(SampleCluster::healthy());
        desk.window.removeCluster(cluster);
        QCOMPARE(desk.window.currentCluster(), QString());
        QVERIFY(!desk.window.actions().action(ActionId::Refresh)->isEnabled());
        QVERIFY(!desk.window.topology().isVisible());
        QVERIFY(!desk.window.findChild<QWidget *>(QStringLiteral("sidebar"))->isVisible());
    }

    void aLanguageChangeTranslatesEveryText()
    {
        Desk desk(SampleCluster::silentNode2());
        QTranslator french;
        QVERIFY(french.load(QStringLiteral(":/i18n/fr.qm")));
        QApplication::installTranslator(&french);
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LanguageChange);
        QEvent change(QEvent::LanguageChange);
        QApplication::sendEvent(&desk.window, &change);
        QCOMPARE(desk.window.page().pages().page(QStringLiteral("events"))->windowTitle(),
                 QStringLiteral("pve-ha — Événements"));
        QVERIFY(desk.node(2)->facts().lines.first().startsWith(QStringLiteral("Dernier contact")));
        QApplication::removeTranslator(&french);
    }

    void theTopologyIsExported_data()
    {
        QTest::addColumn<QString>("ending");
        QTest::addColumn<QByteArray>("magic");
        QTest::newRow("png") << QStringLiteral("png") << QByteArray("\x89PNG");
        if (svgUnavailableReason().isEmpty())
            QTest::newRow("svg") << QStringLiteral("svg") << QByteArray("<?xml");
        QTest::newRow("pdf") << QStringLiteral("pdf") << QByteArray("%PDF");
    }

    void theTopologyIsExported()
    {
        QFETCH(QString, ending);
        QFETCH(QByteArray, magic);
        Desk desk(SampleCluster::healthy());
        const QTemporaryDir folder;
        const QString path = folder.filePath(QStringLiteral("picture.") + ending);
        const auto written
            = exportTopologyImage(desk.window.topology().scene(), desk.theme.colors(), path);
        QVERIFY(written.has_value());
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        QVERIFY(file.readAll().startsWith(magic));
    }

    void svgExportKeepsLabelsAsText()
    {
        if (!svgUnavailableReason().isEmpty())
            QSKIP(qPrintable(svgUnavailableReason()));
        Desk desk(SampleCluster::healthy());
        TopologyScene &scene = desk.window.topology().scene();
        const QTemporaryDir folder;
        QFile file(folder.filePath(QStringLiteral("picture.svg")));
        QVERIFY(exportTopologyImage(scene, desk.theme.colors(), file.fileName()));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QByteArray drawing = file.readAll();
        // Digits may be drawn separately.
        static const QRegularExpression digits(QStringLiteral("\\d.*"));
        for (const CardFacts &card : scene.cards())
            QVERIFY2(drawing.contains('>' + QString(card.title).remove(digits).toUtf8()),
                     qPrintable(card.title));
        QVERIFY(!drawing.contains("<image"));
        QVERIFY(scene.isCaching()); // caching is restored after the export
    }

    void aFailedTopologyExportIsReported()
    {
        Desk desk(SampleCluster::healthy());
        const QTemporaryDir folder;
        const auto written
            = exportTopologyImage(desk.window.topology().scene(), desk.theme.colors(),
                                  folder.filePath(QStringLiteral("missing/picture.png")));
        QVERIFY(!written.has_value());
        QCOMPARE(written.error().kind, Core::ErrorKind::Storage);
    }

    void aLinkShowsTheAddressesOfBothEnds()
    {
        Desk desk(SampleCluster::healthy());
        QMap<Core::LinkKind, QString> addressesByKind;
        for (const LinkFacts &link : desk.window.topology().scene().links())
            addressesByKind[link.kind] = link.addresses;
        QCOMPARE(addressesByKind[Core::LinkKind::ClusterNetwork],
                 QStringLiteral("192.168.1.11 – 192.168.1.12"));
        QCOMPARE(addressesByKind[Core::LinkKind::Replication],
                 QStringLiteral("10.0.0.1 – 10.0.0.2"));
    }

    void exercisesBelongToTheTrainingCluster()
    {
        Desk desk(SampleCluster::healthy());
        const auto *panels = desk.window.findChild<QListWidget *>(QStringLiteral("panelList"));
        const QAction *action
            = desk.window.actions().action(actionOfPanel(QStringLiteral("training")));
        const int without = panels->count();
        QVERIFY(!action->isEnabled());
        desk.window.setTrainingCluster(cluster);
        QCOMPARE(panels->count(), without + 1);
        QVERIFY(action->isEnabled());
        desk.window.showPanel(QStringLiteral("training"));
        desk.window.setCurrentCluster({});
        QCOMPARE(desk.window.currentPanel(), MainWindow::panelIds().first());
    }

    void aReasonIsShownInFullOnTheCard()
    {
        Desk desk(SampleCluster::unreachable());
        const CardFacts &facts = desk.node(2)->facts();
        QCOMPARE(facts.reason, QStringLiteral("No response from 192.168.100.112, port 22"));
        const QRectF room = desk.node(2)->layout().notes.last().rect;
        const QFontMetricsF metrics(desk.theme.font(TextSize::Small));
        const QRectF wanted = metrics.boundingRect(room, Qt::TextWordWrap, facts.reason);
        QVERIFY(wanted.height() <= room.height());
    }

    void aThemeChangeRepaintsAtOnce()
    {
        Desk desk(SampleCluster::healthy());
        desk.theme.choose(ThemeChoice::Light);
        const QImage light = desk.window.topology().grab().toImage();
        desk.theme.choose(ThemeChoice::Dark);
        desk.theme.applyTo(*qApp);
        const QImage dark = desk.window.topology().grab().toImage();
        desk.theme.choose(ThemeChoice::Light);
        desk.theme.applyTo(*qApp);
        QVERIFY(light != dark);
    }
};

BINOME_TEST(TstWindow)
#include "tst_window.moc"
