// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/languages.h"
#include "gui/base/tablepage.h"
#include "gui/base/tablepanel.h"
#include "gui/window/mainwindow.h"
#include "tests/gui/clippedcolumns.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"

#include <QApplication>
#include <QClipboard>
#include <QLabel>
#include <QLayout>
#include <QLineEdit>
#include <QScopeGuard>
#include <QSignalSpy>
#include <QTest>
#include <QToolButton>

using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
class TextModel : public RowModel
{
public:
    enum Column { Name, Text };
    void show(const ClusterView &, const ClusterSource &) override { }
    void fill(const QList<std::pair<QString, QString>> &texts)
    {
        QList<Row> rows;
        for (const auto &[name, text] : texts)
            rows << Row{name, {SubjectKind::Resource, name}, {plainCell(name), plainCell(text)}};
        setRows(rows);
    }

protected:
    QStringList headings() const override { return {u"Name"_s, u"Text"_s}; }
};

struct Shown {
    Shown()
    {
        model.fill({{u"r10"_s, u"Nœud éteint"_s},
                    {u"r2"_s, u"running\nsince noon"_s},
                    {u"r1"_s, u"running"_s}});
        table.setEmptyText(u"Nothing here"_s);
        page.resize(1070, 520);
        page.show();
        page.activateWindow();
        active = QTest::qWaitForWindowActive(&page);
        table.setFocus();
    }
    QStringList names() const
    {
        QStringList shown;
        for (int row = 0; row < table.model()->rowCount(); ++row)
            shown << table.model()->index(row, TextModel::Name).data().toString();
        return shown;
    }
    QLabel &label(const QString &name) const { return *page.findChild<QLabel *>(name); }

    Theme theme;
    Selection selection;
    TextModel model;
    TablePage page{theme, model, selection};
    TablePanel &table = page.table();
    bool active = false;
};
} // namespace

class TstTablePage : public QObject
{
    Q_OBJECT
private slots:
    void initTestCase() { Theme().applyTo(*qApp); } // sizes depend on the style sheet

    void numbersInNamesSortByValue()
    {
        Shown shown;
        shown.table.sortByColumn(TextModel::Name, Qt::AscendingOrder);
        QCOMPARE(shown.names(), QStringList({u"r1"_s, u"r2"_s, u"r10"_s}));
    }

    void theFilterIgnoresCaseAndAccentsAndEscapeClearsIt()
    {
        Shown shown;
        QVERIFY(shown.active);
        QTest::keyClick(&shown.table, Qt::Key_F, Qt::ControlModifier);
        QVERIFY(shown.page.filter().hasFocus());
        QTest::keyClicks(&shown.page.filter(), u"eteint NOEUD"_s);
        QCOMPARE(shown.names(), QStringList{u"r10"_s});
        QVERIFY(shown.label(u"rowCount"_s).text().startsWith(u"1 of 3 row"_s));
        QTest::keyClick(&shown.page.filter(), Qt::Key_Escape);
        QCOMPARE(shown.names().size(), 3);
        QVERIFY(shown.table.hasFocus());
    }

    void enterSelectsTheFirstMatch()
    {
        Shown shown;
        QVERIFY(shown.active);
        shown.page.filter().setFocus();
        shown.page.filter().setText(u"noon"_s);
        QTest::keyClick(&shown.page.filter(), Qt::Key_Return);
        QCOMPARE(shown.selection.subject().id, u"r2"_s);
    }

    void aHiddenSelectionDoesNotMoveToAnotherRow()
    {
        Shown shown;
        shown.selection.select({SubjectKind::Resource, u"r10"_s});
        shown.page.filter().setFocus();
        shown.page.filter().setText(u"running"_s);
        QVERIFY(shown.table.selectionModel()->selectedRows().isEmpty());
        QCOMPARE(shown.selection.subject().id, u"r10"_s);
        shown.page.filter().clear();
        QCOMPARE(shown.table.selectionModel()->selectedRows().value(0).data().toString(), u"r10"_s);
    }

    void anEmptyTableDistinguishesNoRowsFromNoMatches()
    {
        Shown shown;
        QCOMPARE(shown.table.emptyText(), QString());
        shown.page.filter().setText(u"absent"_s);
        QVERIFY(shown.table.emptyText().startsWith(u"No row matches “absent”"_s));
        shown.model.fill({});
        QCOMPARE(shown.table.emptyText(), u"Nothing here"_s);
    }

    void copyTakesTheSelectedRowOrAllListedRows()
    {
        Shown shown;
        shown.page.filter().setText(u"running"_s);
        const QString all = u"Name\tText\nr2\trunning · since noon\nr1\trunning"_s;
        QTest::keyClick(&shown.table, Qt::Key_C, Qt::ControlModifier);
        QCOMPARE(QGuiApplication::clipboard()->text(), all);
        shown.table.selectSourceRow(2);
        QTest::keyClick(&shown.table, Qt::Key_C, Qt::ControlModifier);
        QCOMPARE(QGuiApplication::clipboard()->text(), u"r1\trunning"_s);
        shown.page.findChild<QToolButton *>(u"copyRows"_s)->click();
        QCOMPARE(QGuiApplication::clipboard()->text(), all);
    }

    void twelveRowsRemainBesideTheFullTextOfALongRow()
    {
        Shown shown;
        const QString sentence = u"A long sentence. "_s.repeated(100);
        shown.model.fill({{u"long"_s, sentence}, {u"short"_s, u"fits"_s}});
        shown.table.selectSourceRow(0);
        QTRY_COMPARE(shown.label(u"rowDetails"_s).text(), sentence);
        shown.page.layout()->activate();
        QCOMPARE(shown.page.size(), QSize(1070, 520));
        QVERIFY(shown.table.viewport()->height() >= 12 * shown.table.rowHeight(0));
        shown.table.selectSourceRow(1);
        QVERIFY(shown.label(u"rowDetails"_s).isHidden());
    }

    void bulkInsertAndRemoveEmitOneSignalEach()
    {
        Shown shown;
        QList<std::pair<QString, QString>> many;
        for (int i = 0; i < 5000; ++i)
            many.append({u"event %1"_s.arg(i), u"text"_s});
        const QSignalSpy inserted(&shown.model, &QAbstractItemModel::rowsInserted);
        const QSignalSpy removed(&shown.model, &QAbstractItemModel::rowsRemoved);
        shown.model.fill(many);
        QCOMPARE(shown.model.rowCount(), 5000);
        QCOMPARE(inserted.size(), 1);
        QCOMPARE(removed.size(), 1);
    }

    void aCompactTableShowsItsFilterOnRequest()
    {
        Shown shown;
        QVERIFY(shown.active);
        shown.page.setCompact(4);
        QVERIFY(!shown.page.filter().isVisible());
        QTest::keyClick(&shown.table, Qt::Key_F, Qt::ControlModifier);
        QVERIFY(shown.page.filter().hasFocus());
    }

    void noTableIsClippedInFrenchOnALaptop_data()
    {
        QTest::addColumn<QString>("page");
        for (const char *page : {"guests", "replication", "events", "journal"})
            QTest::newRow(page) << QString::fromLatin1(page);
    }

    void noTableIsClippedInFrenchOnALaptop()
    {
        QFETCH(QString, page);
        const auto restore = qScopeGuard([locale = QLocale()] { QLocale::setDefault(locale); });
        Languages languages;
        languages.choose(Core::Language::French);
        Theme theme;
        SampleCluster::Source source(SampleCluster::healthy());
        MainWindow window(theme);
        window.addCluster(u"pve-ha"_s, source);
        window.resize(1280, 800);
        window.show();
        window.showPanel(page);
        for (const auto &snapshot : {SampleCluster::resyncing(), SampleCluster::fencedNode2()}) {
            source.publish(snapshot);
            int visible = 0;
            for (const TablePanel *table : window.findChildren<TablePanel *>()) {
                if (!table->isVisible())
                    continue;
                ++visible;
                QCoreApplication::processEvents();
                QTRY_COMPARE(clippedColumns(*table, 60), QStringList());
            }
            QCOMPARE(visible, 1);
            QCOMPARE(window.size(), QSize(1280, 800));
        }
    }
};

BINOME_TEST(TstTablePage)
#include "tst_tablepage.moc"
