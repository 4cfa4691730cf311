// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/topology/topologypanel.h"
#include "gui/window/mainwindow.h"
#include "gui/window/verdictcell.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"

#include <QApplication>
#include <QPaintEvent>
#include <QTest>
#include <QTimer>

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

// Counts paint events until painting has settled. Periodic timers are suspended, because the clocks
// and ages that they advance are not the result of a change.
class PaintRecorder : public QObject
{
public:
    PaintRecorder() { qApp->installEventFilter(this); }
    bool eventFilter(QObject *watched, QEvent *event) override
    {
        if (const auto *timer = qobject_cast<QTimer *>(watched); timer && !timer->isSingleShot())
            return event->type() == QEvent::Timer;
        if (event->type() == QEvent::LayoutRequest) // may trigger a later paint
            ++layouts;
        if (event->type() != QEvent::Paint)
            return false;
        widgets << watched->objectName() + u'/'
                + QString::fromLatin1(watched->metaObject()->className());
        heights << static_cast<QPaintEvent *>(event)->rect().height();
        return false;
    }
    int maxPaintedHeight() const { return *std::max_element(heights.cbegin(), heights.cend()); }
    QStringList widgetsPaintedBy(const std::function<void()> &change)
    {
        settle();
        widgets.clear();
        heights.clear();
        change();
        settle();
        return widgets;
    }

private:
    void settle()
    {
        for (int quiet = 0; quiet < 3; ++quiet) {
            const auto before = widgets.size() + layouts;
            QCoreApplication::processEvents();
            quiet = widgets.size() + layouts == before ? quiet : 0;
        }
    }
    QStringList widgets;
    int layouts = 0;
    QList<int> heights; // of the parts that were painted
};
} // namespace

// Tests that a window left open repaints only the parts that changed.
class TstRepaint : public QObject
{
    Q_OBJECT
private slots:
    void initTestCase() { QApplication::setCursorFlashTime(0); } // the editor's caret would blink

    void counterChangesCauseNoRepaint_data()
    {
        QTest::addColumn<QString>("panel");
        for (const QString &id : MainWindow::panelIds())
            QTest::newRow(qPrintable(id)) << id;
    }

    void counterChangesCauseNoRepaint()
    {
        QFETCH(QString, panel);
        Desk desk(SampleCluster::healthy());
        desk.window.showPanel(panel);
        PaintRecorder paints;
        const QStringList painted = paints.widgetsPaintedBy(
            [&] { desk.source.publish(SampleCluster::counted(SampleCluster::healthy())); });
        QVERIFY2(painted.isEmpty(), qPrintable(painted.join(u' ')));
    }

    void verdictAgeChangesCauseNoRepaint()
    {
        Desk desk(SampleCluster::healthy());
        auto *cell = desk.window.findChild<VerdictCell *>();
        const auto showAge = [cell](qint64 seconds) {
            cell->show({.headline = Core::message("Ready"),
                        .reason = Core::message("checked %1 ago", {seconds})});
        };
        showAge(1);
        PaintRecorder paints;
        const QStringList painted = paints.widgetsPaintedBy([&] { showAge(2); });
        QVERIFY2(painted.isEmpty(), qPrintable(painted.join(u' ')));
        QVERIFY(cell->toolTip().contains(u'2'));
    }

    void aStateChangeRepaintsTheTopology()
    {
        Desk desk(SampleCluster::healthy());
        PaintRecorder paints;
        QVERIFY(!paints.widgetsPaintedBy([&] { desk.source.publish(SampleCluster::fencedNode2()); })
                     .isEmpty());
    }

    void aGaugePaintsItsPartOfTheCardOnly()
    {
        Desk desk(SampleCluster::healthy());
        PaintRecorder paints;
        paints.widgetsPaintedBy([&] { desk.node(2)->update(); }); // one full repaint first
        CardFacts busier = desk.node(2)->facts();
        busier.gauges.first().fraction = 0.5;
        QVERIFY(!paints.widgetsPaintedBy([&] { desk.node(2)->setFacts(busier); }).isEmpty());
        const QRectF card = desk.node(2)->boundingRect();
        QVERIFY2(paints.maxPaintedHeight() < card.height() / 2,
                 qPrintable(QString::number(paints.maxPaintedHeight())));
    }
};

BINOME_TEST(TstRepaint)
#include "tst_repaint.moc"
