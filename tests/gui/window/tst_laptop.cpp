// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/incidentstore.h"
#include "core/setup/setupchecks.h"
#include "core/stack/stacks.h"
#include "gui/actions/actionsheet.h"
#include "gui/actions/sheethost.h"
#include "gui/base/actionnotice.h"
#include "gui/base/languages.h"
#include "gui/base/switcher.h"
#include "gui/base/tablepanel.h"
#include "gui/configuration/confform.h"
#include "gui/configuration/confpanel.h"
#include "gui/inspector/inspector.h"
#include "gui/tables/guestmodel.h"
#include "gui/topology/topologypanel.h"
#include "gui/topology/topologyview.h"
#include "gui/training/exercisepanel.h"
#include "gui/window/healthbanner.h"
#include "gui/window/mainwindow.h"
#include "gui/window/panel.h"
#include "tests/gui/clippedcolumns.h"
#include "tests/gui/confsource.h"
#include "tests/gui/fakeaction.h"
#include "tests/gui/pveworkdaysource.h"
#include "tests/gui/resyncsource.h"
#include "tests/gui/watchersample.h"
#include "tests/incidentsample.h"
#include "tests/testmain.h"
#include "tests/unit/pacemakerpair.h"
#include "tests/unit/zfspair.h"

#include <QAbstractSpinBox>
#include <QApplication>
#include <QComboBox>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QTableView>
#include <QTest>
#include <QToolButton>

using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
constexpr QSize laptop(1280, 800);
constexpr qsizetype longestWholeCell = 28; // characters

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
    if (const auto *area = qobject_cast<const QScrollArea *>(&widget); area && area->widget())
        return area->horizontalScrollBarPolicy() == Qt::ScrollBarAlwaysOff
            && area->widget()->width() > area->viewport()->width();
    if (const auto *label = qobject_cast<const QLabel *>(&widget); label && label->wordWrap())
        return label->height() < label->heightForWidth(label->width());
    const bool oneLine = qobject_cast<const QLabel *>(&widget)
        || qobject_cast<const QPushButton *>(&widget) || qobject_cast<const QToolButton *>(&widget);
    if (oneLine)
        return widget.width() < widget.minimumSizeHint().width()
            || widget.height() < widget.fontMetrics().height();
    return qobject_cast<const QAbstractButton *>(&widget) && widget.hasHeightForWidth()
        && widget.height() < widget.heightForWidth(widget.width());
}

bool canCollide(const QWidget *widget)
{
    if (qobject_cast<const TopologyView *>(widget)) // its corners hold buttons
        return false;
    return qobject_cast<const QAbstractButton *>(widget) || qobject_cast<const QLabel *>(widget)
        || qobject_cast<const QLineEdit *>(widget) || qobject_cast<const QComboBox *>(widget)
        || qobject_cast<const QAbstractSpinBox *>(widget)
        || qobject_cast<const QAbstractScrollArea *>(widget);
}

// Returns the widget's visible rectangle in window coordinates, without the part that is scrolled
// out of view.
QRect visibleRectOf(const QWidget &widget)
{
    QRect rect = widget.rect();
    for (const QWidget *part = &widget; !part->isWindow(); part = part->parentWidget())
        rect = rect.translated(part->pos()) & part->parentWidget()->rect();
    return rect;
}

QStringList layoutFaultsOf(const MainWindow &window)
{
    QStringList faults;
    QList<std::pair<const QWidget *, QRect>> controls;
    for (const QWidget *widget : window.findChildren<QWidget *>()) {
        if (!widget->isVisible() || widget->isWindow() || widget->size().isEmpty())
            continue;
        if (QFontInfo(widget->font()).pixelSize() < 11)
            faults << u"small text in "_s + nameOf(*widget);
        if (isClipped(*widget))
            faults << u"clipped: "_s + nameOf(*widget);
        if (const auto *table = qobject_cast<const TablePanel *>(widget)) {
            for (const QString &text : clippedColumns(*table, longestWholeCell))
                faults << u"clipped in a table: "_s + text;
        }
        if (!canCollide(widget))
            continue;
        const QRect rect = visibleRectOf(*widget);
        for (const auto &[other, otherRect] : std::as_const(controls)) { // parents come first
            if (rect.intersects(otherRect) && !other->isAncestorOf(widget))
                faults << nameOf(*widget) + u" overlaps "_s + nameOf(*other);
        }
        controls.emplaceBack(widget, rect);
    }
    if (window.size() != laptop)
        faults << u"the window has grown"_s;
    return faults;
}

// Returns a sample cluster of the given platform that has lost its second node.
std::unique_ptr<SampleCluster::Source> degradedSource(const QString &platform)
{
    if (platform == u"pve9") {
        Testing::PveWorkday day;
        day.pair.dead = Testing::pve2;
        return std::make_unique<PveWorkdaySource>(day);
    }
    if (platform == u"pacemaker") {
        Core::ClusterSnapshot snapshot = PacemakerPair::Outputs().snapshot();
        snapshot.machines[PacemakerPair::n2].contact = {Core::ContactState::Silent};
        snapshot.machines[PacemakerPair::n2].contact.since = SampleCluster::now().addSecs(-90);
        return std::make_unique<SampleCluster::Source>(snapshot);
    }
    auto source = std::make_unique<ConfSample::Source>();
    Core::ClusterSnapshot snapshot = SampleCluster::fencedNode2();
    for (Core::Machine &machine : snapshot.machines) // the Setup page requires a provider
        machine.providers << u"cman"_s;
    source->publish(snapshot);
    return source;
}

// A laptop's window with an incident banner and long verdicts.
struct CrowdedWindow {
    CrowdedWindow(std::unique_ptr<SampleCluster::Source> from, bool french)
        : source(std::move(from))
    {
        languages.choose(french ? Core::Language::French : Core::Language::English);
        window = std::make_unique<MainWindow>(theme);
        window->addCluster(name, *source, &actions);
        window->setTrainingCluster(name);
        window->resize(laptop);
        window->show();
        source->monitor().incidents().merge(
            {IncidentSample::nodeFailure(source->now().addSecs(3600))});
        QObject::connect(&window->page(), &ClusterPage::agesRefreshed, window.get(),
                         [this] { showLongVerdicts(); });
    }
    ~CrowdedWindow() { QLocale::setDefault(locale); }

    void showLongVerdicts() const
    {
        Core::ClusterSummary summary = window->clusters().current()->summary();
        for (Core::Verdict *verdict : {&summary.service, &summary.data, &summary.nextFailure})
            verdict->headline = Core::message(
                "No failover if hypervisor-lyon-02 fails: 100 intranet and 101 mail stay down");
        window->page().banner().show(summary);
    }

    ActionSheet *openSheet() const
    {
        const Core::Verb fence{.kind = Core::VerbKind::Fence, .node = nodes().last()};
        return window->actionCenter().presentPlan(
            name, [fence](const Core::ClusterSnapshot &now) { return Core::planVerb(fence, now); });
    }

    QList<Core::NodeName> nodes() const { return source->snapshot()->machines.keys().mid(0, 2); }

    QStringList pages() const
    {
        QStringList ids;
        for (const Panel &panel : Panel::all()) {
            if (panel.appliesTo(window->clusters().current()->view))
                ids << panel.id;
        }
        return ids;
    }

    // Nested layouts and columns each settle in a pass of the event loop.
    QStringList faultsOn(const QString &page, const QString &state) const
    {
        window->showPanel(page);
        showLongVerdicts();
        QStringList faults;
        for (int pass = 0; pass < 3 || (!faults.isEmpty() && pass < 20); ++pass) {
            QCoreApplication::processEvents();
            QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
            if (pass >= 2)
                faults = layoutFaultsOf(*window);
        }
        for (QString &fault : faults)
            fault = page + u' ' + state + u": "_s + fault;
        return faults;
    }

    const QString name = u"pve-ha"_s;
    const QLocale locale;
    Languages languages;
    Theme theme;
    std::unique_ptr<SampleCluster::Source> source;
    FakeAction::Source actions;
    SetupSample::WatchedMachines machines;
    Core::SetupChecks checks{SetupSample::WatchedMachines::watchedProfile(), machines};
    std::unique_ptr<MainWindow> window;
};
} // namespace

class TstLaptop : public QObject
{
    Q_OBJECT
private slots:
    void initTestCase() { Theme().applyTo(*qApp); } // sizes depend on the style sheet

    void everyPageFitsBelowAnIncident_data()
    {
        QTest::addColumn<QString>("platform");
        QTest::addColumn<bool>("french");
        for (const char *platform : {"pve3", "pve9", "pacemaker"}) {
            QTest::addRow("%s-en", platform) << QString::fromLatin1(platform) << false;
            QTest::addRow("%s-fr", platform) << QString::fromLatin1(platform) << true;
        }
    }

    void everyPageFitsBelowAnIncident()
    {
        QFETCH(const QString, platform);
        QFETCH(const bool, french);
        CrowdedWindow crowded(degradedSource(platform), french);
        MainWindow &window = *crowded.window;
        window.setSetupChecks(crowded.name, crowded.checks);
        QVERIFY(window.page().banner().incident().isVisible());

        QStringList faults;
        for (const QString &page : crowded.pages()) {
            // A verdict is the only subject that opens the inspector on every page.
            window.selection().select({SubjectKind::Verdict, u"nextFailure"_s});
            if (page == u"guests")
                window.selection().select(
                    guestSubject(window.clusters().current()->view.guests.first().id));
            else if (page == u"nodes")
                window.selection().select(machineSubject(crowded.nodes().last()));
            faults << crowded.faultsOn(page, u"inspector"_s);
            QVERIFY2(window.inspector().isVisible(), qPrintable(page));
        }
        const ActionSheet *sheet = crowded.openSheet();
        for (const QString &page : crowded.pages()) {
            faults << crowded.faultsOn(page, u"sheet"_s);
            QVERIFY(sheet->isVisible());
        }
        for (const QString &fault : std::as_const(faults))
            qInfo().noquote() << fault;
        QCOMPARE(faults.size(), 0);
        QCOMPARE(window.topology().view().zoom(), 1.0);
    }

    void theSheetFitsAFullHdScreenAtDoubleScale_data() { everyPageFitsBelowAnIncident_data(); }

    void theSheetFitsAFullHdScreenAtDoubleScale()
    {
        QFETCH(const QString, platform);
        QFETCH(const bool, french);
        constexpr QSize screenWithoutPanel(960, 480);
        const CrowdedWindow crowded(degradedSource(platform), french);
        MainWindow &window = *crowded.window;
        window.resize(screenWithoutPanel);
        ActionSheet *sheet = crowded.openSheet();
        const auto clippedInSheet = [sheet] {
            QStringList clipped;
            for (const QWidget *part : sheet->findChildren<QWidget *>()) {
                if (part->isVisible() && !isScrolled(*part)
                    && (isClipped(*part) || visibleRectOf(*part).size() != part->size()))
                    clipped << nameOf(*part);
            }
            return clipped.join(u'\n');
        };
        QTRY_COMPARE(window.size(), screenWithoutPanel);
        QTRY_COMPARE(clippedInSheet(), QString());
        QVERIFY(sheet->findChild<QPushButton *>(u"close"_s)->isVisible());
        QVERIFY(sheet->findChild<QScrollArea *>()->height() >= 3 * sheet->fontMetrics().height());

        sheet->close();
        QTRY_VERIFY(window.page().banner().incident().isVisible());
    }

    // Uses a healthy cluster, because only then do the cells contain the long text of a predicted
    // restart.
    void theProxmoxTablesFitBesideTheSheetInFrench()
    {
        const CrowdedWindow crowded(
            std::make_unique<SampleCluster::Source>(Testing::ZfsPair().snapshot()), true);
        const PageStack &pages = crowded.window->page().pages();
        crowded.window->showPanel(u"guests"_s);
        const RowModel &guests = pages.page(u"guests"_s)->findChild<TablePanel *>()->rows();
        QTRY_VERIFY(
            guests.rows().first().cells[GuestModel::Failover].text.startsWith(u"Redémarre"_s));
        crowded.openSheet();
        QStringList faults;
        for (const QString &page : {u"guests"_s, u"nodes"_s, u"ha"_s, u"replication"_s})
            faults << crowded.faultsOn(page, u"sheet"_s);
        const auto *tabs = pages.page(u"replication"_s)->findChild<Switcher *>();
        for (QToolButton *tab : tabs->findChildren<QToolButton *>()) {
            if (!tab->isVisible())
                continue;
            tab->click();
            faults << crowded.faultsOn(u"replication"_s, tab->text());
        }
        QVERIFY2(faults.isEmpty(), qPrintable(faults.join(u'\n')));
    }

    void tablesKeepTwelveRows_data()
    {
        QTest::addColumn<bool>("french");
        QTest::newRow("en") << false;
        QTest::newRow("fr") << true;
    }

    void tablesKeepTwelveRows()
    {
        QFETCH(const bool, french);
        const CrowdedWindow crowded(degradedSource(u"pve3"_s), french);
        for (const QString &page : MainWindow::panelIds()) {
            QCOMPARE(crowded.faultsOn(page, u"alone"_s), QStringList());
            for (const QTableView *table : crowded.window->findChildren<QTableView *>()) {
                // The resource table is as high as its rows, and leaves the rest to the graphs.
                // The targets and the sent alerts share a page in the same way.
                if (!table->isVisible() || page == u"replication"_s || page == u"alerts"_s)
                    continue;
                const int rowHeight = table->verticalHeader()->defaultSectionSize();
                QTRY_VERIFY2(table->viewport()->height() >= 12 * rowHeight, qPrintable(page));
            }
        }
    }

    void theSetupStagesStayVisibleWhenASheetOpensAndCloses()
    {
        CrowdedWindow crowded(degradedSource(u"pve3"_s), false);
        crowded.window->setSetupChecks(crowded.name, crowded.checks);
        QCOMPARE(crowded.faultsOn(u"setup"_s, u"alone"_s), QStringList());
        const auto *stages = crowded.window->findChild<QWidget *>(u"stages"_s);
        ActionSheet *sheet = crowded.openSheet();
        QCOMPARE(crowded.faultsOn(u"setup"_s, u"sheet"_s), QStringList());
        QVERIFY(stages->isVisible());
        QTest::keyClick(sheet, Qt::Key_Escape);
        QTRY_VERIFY(!crowded.window->actionCenter().host().isVisible());
        QTRY_VERIFY(stages->isVisible());
    }

    void everyExerciseFitsBesideTheSheet()
    {
        const CrowdedWindow crowded(degradedSource(u"pve3"_s), true);
        crowded.openSheet();
        for (const LabCluster cluster : {LabCluster::Article, LabCluster::Office}) {
            crowded.window->exercises().setCluster(cluster);
            for (int exercise = 0; exercise < exercises(cluster).size(); ++exercise) {
                crowded.window->exercises().choose(exercise);
                QCOMPARE(crowded.faultsOn(u"training"_s, QString::number(exercise + 1)),
                         QStringList());
            }
        }
    }

    void theButtonsOfAResyncFitBesideTheSheet()
    {
        const CrowdedWindow crowded(std::make_unique<ResyncSource>(SampleCluster::resyncing()),
                                    true);
        crowded.openSheet();
        QCOMPARE(crowded.faultsOn(u"replication"_s, u"resync"_s).join(u'\n'), QString());
        const auto *table
            = crowded.window->page().pages().page(u"replication"_s)->findChild<TablePanel *>();
        QTRY_VERIFY(table->findChildren<QPushButton *>().size() >= 2);
        for (const QPushButton *button : table->findChildren<QPushButton *>())
            QTRY_VERIFY(!button->isVisible()
                        || visibleRectOf(*button).width() >= button->sizeHint().width());
    }

    void theFormAndTheReviewShowAWholeAddress()
    {
        const QByteArray address = "bmc-node2.management.example.org";
        const CrowdedWindow crowded(std::make_unique<ConfSample::Source>(), true);
        crowded.window->showPanel(u"configuration"_s);
        ConfPanel &panel = *crowded.window->configuration();
        QTRY_VERIFY(panel.isOpen() && panel.isValidated());
        panel.setText(ConfSample::fenced(13).replace("10.9.0.2", address));
        QTRY_VERIFY(panel.isValidated());
        QCOMPARE(crowded.faultsOn(u"configuration"_s, u"form"_s), QStringList());
        const auto *field = panel.form().findChild<QLineEdit *>(u"node/1/method/0/0/ipaddr"_s);
        QTRY_VERIFY(field->width() > field->fontMetrics().horizontalAdvance(field->text()) + 16);
        QCOMPARE(panel.form().horizontalScrollBar()->maximum(), 0);
        panel.activate();
        QVERIFY(panel.review());
        QCOMPARE(crowded.faultsOn(u"configuration"_s, u"review"_s), QStringList());
    }
};

BINOME_TEST(TstLaptop)
#include "tst_laptop.moc"
