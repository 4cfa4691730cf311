// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/incidentstore.h"
#include "gui/actions/sheethost.h"
#include "gui/base/actionnotice.h"
#include "gui/base/languages.h"
#include "gui/topology/topologypanel.h"
#include "gui/window/healthbanner.h"
#include "gui/window/mainwindow.h"
#include "tests/gui/confsource.h"
#include "tests/incidentsample.h"
#include "tests/testmain.h"

#include <QApplication>
#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QScopeGuard>
#include <QScrollArea>
#include <QTableView>
#include <QTest>
#include <QToolButton>

using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
constexpr QSize laptop(1280, 800);

QString nameOf(const QWidget &widget)
{
    return u"%1 “%2”"_s.arg(QLatin1StringView(widget.metaObject()->className()),
                            widget.property("text").toString());
}

bool isScrolled(const QWidget &widget)
{
    for (const QWidget *above = &widget; above; above = above->parentWidget()) {
        if (qobject_cast<const QAbstractScrollArea *>(above))
            return true;
    }
    return false;
}

bool isClipped(const QWidget &widget)
{
    if (!isScrolled(widget) && !widget.parentWidget()->rect().contains(widget.geometry()))
        return true;
    if (const auto *label = qobject_cast<const QLabel *>(&widget); label && label->wordWrap())
        return label->height() < label->heightForWidth(label->width());
    const bool oneLine = qobject_cast<const QLabel *>(&widget)
        || qobject_cast<const QPushButton *>(&widget) || qobject_cast<const QToolButton *>(&widget);
    if (oneLine)
        return widget.width() < widget.minimumSizeHint().width();
    return qobject_cast<const QAbstractButton *>(&widget) && widget.hasHeightForWidth()
        && widget.height() < widget.heightForWidth(widget.width());
}

QString problemsOf(const MainWindow &window)
{
    QStringList problems;
    for (const QWidget *widget : window.findChildren<QWidget *>()) {
        if (!widget->isVisible() || widget->isWindow() || widget->size().isEmpty())
            continue;
        if (QFontInfo(widget->font()).pixelSize() < 11)
            problems << u"small text in "_s + nameOf(*widget);
        if (isClipped(*widget))
            problems << u"clipped: "_s + nameOf(*widget);
    }
    return problems.join(u"; "_s);
}
} // namespace

class TstLaptop : public QObject
{
    Q_OBJECT
private slots:
    void initTestCase() { Theme().applyTo(*qApp); } // sizes depend on the style sheet

    void everyPageFitsBelowAnIncident_data()
    {
        QTest::addColumn<bool>("french");
        QTest::newRow("en") << false;
        QTest::newRow("fr") << true;
    }

    void everyPageFitsBelowAnIncident()
    {
        QFETCH(const bool, french);
        const auto restore = qScopeGuard([locale = QLocale()] { QLocale::setDefault(locale); });
        Languages languages;
        languages.choose(french ? Core::Language::French : Core::Language::English);
        Theme theme;
        ConfSample::Source source;
        MainWindow window(theme);
        window.addCluster(u"pve-ha"_s, source);
        window.setTrainingCluster(u"pve-ha"_s);
        window.resize(laptop);
        window.show();
        source.publish(SampleCluster::fencedNode2());
        source.monitor().incidents().merge(
            {IncidentSample::nodeFailure(source.now().addSecs(3600))});
        QVERIFY(window.page().banner().incident().isVisible());

        for (const QString &page : MainWindow::panelIds()) {
            window.showPanel(page);
            QCoreApplication::processEvents();
            QTRY_COMPARE(page + problemsOf(window), page);
            QCOMPARE(window.size(), laptop);
            QCOMPARE(window.topology().view().zoom(), 1.0);
            for (const QTableView *table : window.findChildren<QTableView *>()) {
                // The resource table is as high as its rows, and leaves the rest to the graphs.
                // The targets and the sent alerts share a page in the same way.
                if (!table->isVisible() || page == u"replication"_s || page == u"alerts"_s)
                    continue;
                const int rowHeight = table->verticalHeader()->defaultSectionSize();
                QTRY_VERIFY2(table->viewport()->height() >= 12 * rowHeight, qPrintable(page));
            }
        }

        window.findChild<SheetHost *>()->show();
        for (const QString &page : MainWindow::panelIds()) {
            window.showPanel(page);
            QCoreApplication::processEvents();
            QTRY_COMPARE(page + problemsOf(window), page);
        }
    }
};

BINOME_TEST(TstLaptop)
#include "tst_laptop.moc"
