// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/actionnotice.h"
#include "gui/base/languages.h"
#include "gui/timeline/timeline.h"
#include "gui/topology/topologypanel.h"
#include "gui/window/healthbanner.h"
#include "gui/window/mainwindow.h"
#include "tests/gui/fakeaction.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"
#include "tests/unit/zfspair.h"

#include <QApplication>
#include <QScopeGuard>
#include <QScrollBar>
#include <QTest>

#include <algorithm>

using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
// pve2 is lost, and pve1 runs that many guests.
Core::ClusterSnapshot survivorWithGuests(int count)
{
    Testing::ZfsPair pair;
    pair.pve.dead = Testing::pve2;
    pair.pve.services = Testing::PvePair::service("vm:100", "pve1", "started");
    pair.pve.running[0].clear();
    QByteArrayList placements;
    for (int id = 100; id < 100 + count; ++id) {
        pair.pve.running[0] += QByteArray::number(id) + '\n';
        placements << QByteArray(R"("ID":{"node":"pve1","type":"qemu"})")
                          .replace("ID", QByteArray::number(id));
    }
    return Testing::ZfsPair::withOutput(
        pair.snapshot(), Testing::pve1, "vmlist",
        QByteArray(R"({"version":4,"ids":{ALL}})").replace("ALL", placements.join(',')));
}

struct Survivor {
    explicit Survivor(int guests, qreal textScale = 1)
        : theme(
            nullptr, [] { return false; }, textScale),
          source(survivorWithGuests(guests)), window(theme)
    {
        window.addCluster(u"office"_s, source, &actions);
        window.resize(QSize(1280, 800) * textScale);
        window.show();
    }
    const CardLayout &card() { return window.topology().scene().nodeItem(Testing::pve1)->layout(); }
    qsizetype namedGuests()
    {
        return std::ranges::count_if(card().rows,
                                     [](const CardRow &row) { return row.chip.id != 0; });
    }
    bool hasTimeline() const { return window.findChild<Timeline *>()->isVisible(); }

    Theme theme;
    SampleCluster::Source source;
    FakeAction::Source actions;
    MainWindow window;
};
} // namespace

class TstOverviewPage : public QObject
{
    Q_OBJECT
private slots:
    void initTestCase() { Theme().applyTo(*qApp); } // sizes depend on the style sheet

    void theSurvivorShowsTwelveGuestsBelowABanner()
    {
        const auto restore = qScopeGuard([locale = QLocale()] { QLocale::setDefault(locale); });
        Languages languages;
        for (const Core::Language language : {Core::Language::English, Core::Language::French}) {
            languages.choose(language);
            Survivor survivor(12);
            QVERIFY(survivor.window.page().banner().incident().isVisible());
            QTRY_COMPARE(survivor.namedGuests(), 12);
            QCOMPARE(survivor.window.size(), QSize(1280, 800));
        }
    }

    void theTimelineAndTheLoadGiveWayBeforeAnyGuest()
    {
        Survivor survivor(2);
        QTRY_VERIFY(survivor.hasTimeline() && !survivor.card().gauges.isEmpty());
        for (int guests = 8; guests <= 26; guests += 2) {
            survivor.source.publish(survivorWithGuests(guests));
            QTRY_VERIFY2(survivor.namedGuests() == guests
                             || (!survivor.hasTimeline() && survivor.card().gauges.isEmpty()),
                         qPrintable(QString::number(guests)));
        }
        QVERIFY(survivor.namedGuests() < 26);
        survivor.source.publish(survivorWithGuests(2));
        QTRY_VERIFY(survivor.hasTimeline());
    }

    void aLargerSystemFontEnlargesTheWholeDrawing()
    {
        Survivor survivor(12, 1.5);
        const TopologyView &view = survivor.window.topology().view();
        QCOMPARE(view.transform().m11(), 1.5);
        QCOMPARE(view.zoom(), 1.0);
        QTRY_COMPARE(survivor.namedGuests(), 12);
        QTRY_COMPARE(view.horizontalScrollBar()->maximum(), 0);
    }
};

BINOME_TEST(TstOverviewPage)
#include "tst_overviewpage.moc"
