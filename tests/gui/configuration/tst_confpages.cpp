// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/redactedconf.h"
#include "core/store/confhistory.h"
#include "gui/configuration/confcomparepage.h"
#include "gui/configuration/confdiffview.h"
#include "gui/configuration/confhistorypage.h"
#include "gui/configuration/confmeaning.h"
#include "gui/configuration/confpages.h"
#include "gui/configuration/confpanel.h"
#include "gui/configuration/confpasswords.h"
#include "gui/window/mainwindow.h"
#include "tests/gui/confsource.h"
#include "tests/gui/fakeaction.h"
#include "tests/testmain.h"

#include <QLineEdit>
#include <QPushButton>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
const QDateTime day(QDate(2014, 3, 1), QTime(2, 14, 5), Qt::UTC);

// A window whose cluster has versions 10 and 11 in its history, and version 12 active.
struct Desk {
    explicit Desk(const QByteArray &file = ConfSample::fenced(12))
        : source(file), history(folder.filePath(u"conf.db"_s)), window(theme)
    {
        for (const int version : {10, 11, 12}) {
            QByteArray text = ConfSample::fenced(version);
            if (version == 10)
                text.replace("10.9.0.2", "10.9.0.9");
            history.recordObservation({SampleCluster::node(1), ConfPlace::Committed,
                                       day.addSecs(version), redactedConf(text)});
        }
        history.recordAuthor(redactedConf(ConfSample::fenced(11)),
                             {u"ann"_s, u"desk"_s, u"the address was wrong"_s, day});
        source.reader().history = &history;
        source.reader().current = [this] { return QByteArrayList{source.committed}; };
        window.addCluster(u"pve-ha"_s, source, &actions);
        window.resize(1280, 800);
        window.show();
        window.showPanel(u"configuration"_s);
        pages = window.configuration()->findChild<ConfPages *>();
    }
    bool waitUntilLoaded()
    {
        return QTest::qWaitFor(
            [this] {
                return panel().isOpen() && panel().isValidated()
                    && pages->history().versions().size() == 3;
            },
            20'000);
    }
    ConfPanel &panel() { return *window.configuration(); }
    bool waitUntilCompared()
    {
        return QTest::qWaitFor([this] { return !pages->compare().isBusy(); }, 20'000);
    }
    void select(const QList<int> &rows)
    {
        pages->history().list().clearSelection();
        for (const int row : rows)
            pages->history().list().topLevelItem(row)->setSelected(true);
    }

    QTemporaryDir folder;
    Gui::Theme theme;
    ConfSample::Source source;
    FakeAction::Source actions;
    ConfHistory history;
    MainWindow window;
    ConfPages *pages = nullptr;
};
} // namespace

// Tests comparing two files and rolling back to an earlier version.
class TstConfpages : public QObject
{
    Q_OBJECT
private slots:
    void aPanelIsBuiltWhenItsPageIsFirstShown();
    void showsSemanticChangeWithItsEffect();
    void brokenTextIsComparedByLine();
    void storedVersionIsComparedWithoutPasswords();
    void concurrentEditShowsThreeWayDiff();
    void historyShowsAuthorAndReason();
    void twoVersionsAreCompared();
    void rollBackUsesTheNextVersionNumber();
    void missingPasswordIsAskedFor();
    void brokenVersionCannotBeRestored();
};

void TstConfpages::showsSemanticChangeWithItsEffect()
{
    Desk desk;
    QVERIFY(desk.waitUntilLoaded());
    desk.panel().setText(QByteArray(ConfSample::fenced(13)).replace("10.9.0.2", "10.9.0.7"));
    desk.pages->showCompare();
    desk.pages->compare().setMode(ConfComparePage::Mode::Meaning);
    QVERIFY(desk.waitUntilCompared());
    ConfMeaning &rows = desk.pages->compare().meaning();
    bool found = false;
    for (int i = 0; i < rows.topLevelItemCount(); ++i) {
        const QTreeWidgetItem *row = rows.topLevelItem(i);
        if (!row->text(0).contains(u"10.9.0.7"_s))
            continue;
        found = true;
        QCOMPARE(row->text(1), rendered(effectText(Effect::Live)));
        QVERIFY(!row->icon(1).isNull());
    }
    QVERIFY(found);
    QVERIFY(rows.isVisible());
}

void TstConfpages::brokenTextIsComparedByLine()
{
    Desk desk;
    QVERIFY(desk.waitUntilLoaded());
    desk.panel().setText(QByteArray(ConfSample::fenced(13)).replace("</cluster>", "</clus"));
    desk.pages->showCompare();
    desk.pages->compare().setMode(ConfComparePage::Mode::SideBySide);
    QVERIFY(desk.waitUntilCompared());
    QVERIFY(desk.pages->compare().summary().contains(u"not well-formed"_s));
    QVERIFY(desk.pages->compare().lines().rows().rowCount() > 2);
}

void TstConfpages::storedVersionIsComparedWithoutPasswords()
{
    Desk desk;
    QVERIFY(desk.waitUntilLoaded());
    desk.pages->showCompare();
    desk.pages->compare().compare(u"@2"_s, u"edited"_s);
    QVERIFY(desk.waitUntilCompared());
    QString all;
    for (const DiffRow &row : desk.pages->compare().lines().rows().rows()) {
        if (row.cells[0].kind != DiffKind::Same && row.cells[0].kind != DiffKind::Gap)
            all += row.cells[0].text;
    }
    QVERIFY2(all.contains(u"config_version=\"11\""_s) && !all.contains(u"passwd"_s),
             qPrintable(all));
}

void TstConfpages::concurrentEditShowsThreeWayDiff()
{
    Desk desk;
    QVERIFY(desk.waitUntilLoaded());
    desk.panel().setText(QByteArray(ConfSample::fenced(13)).replace("10.9.0.2", "10.9.0.7"));
    desk.pages->showCompare();
    desk.source.hold(QByteArray(ConfSample::fenced(13)).replace("10.9.0.2", "10.9.0.8"), 13);
    QVERIFY(QTest::qWaitFor(
        [&] { return desk.pages->compare().mode() == ConfComparePage::Mode::ThreeWays; }, 20'000));
    QVERIFY(desk.waitUntilCompared());
    const DiffRows &rows = desk.pages->compare().lines().rows().rows();
    QVERIFY(std::any_of(rows.begin(), rows.end(), [](const DiffRow &row) {
        return row.conflict && row.cells.size() == 3 && row.cells[0].text.contains(u"10.9.0.7"_s)
            && row.cells[2].text.contains(u"10.9.0.8"_s);
    }));
}

void TstConfpages::historyShowsAuthorAndReason()
{
    Desk desk;
    QVERIFY(desk.waitUntilLoaded());
    const QTreeWidget &list = desk.pages->history().list();
    QCOMPARE(list.topLevelItemCount(), 3);
    QCOMPARE(list.topLevelItem(0)->text(0), u"12"_s); // the newest first
    QVERIFY(list.topLevelItem(0)->text(2).contains(u"node1"_s));
    QVERIFY(list.topLevelItem(1)->text(3).contains(u"the address was wrong"_s));
    QVERIFY(list.topLevelItem(1)->text(3).contains(u"ann"_s));
}

void TstConfpages::twoVersionsAreCompared()
{
    Desk desk;
    QVERIFY(desk.waitUntilLoaded());
    desk.pages->showHistory();
    desk.select({0, 2});
    desk.pages->history().compareButton().click();
    QVERIFY(desk.pages->compare().isVisible());
    QVERIFY(desk.waitUntilCompared());
    QVERIFY(desk.pages->compare().summary().contains(u"2 line(s) differ"_s));
}

void TstConfpages::rollBackUsesTheNextVersionNumber()
{
    Desk desk;
    QVERIFY(desk.waitUntilLoaded());
    desk.pages->showHistory();
    QVERIFY(!desk.pages->history().rollBackButton().isEnabled());
    desk.select({2});
    QVERIFY(desk.pages->history().rollBackButton().isEnabled());
    desk.pages->history().rollBackButton().click();
    const QByteArray wanted = QByteArray(ConfSample::fenced(13)).replace("10.9.0.2", "10.9.0.9");
    QTRY_COMPARE_WITH_TIMEOUT(desk.panel().text(), wanted, 20'000); // including the passwords
    QVERIFY(desk.panel().isVisible() && desk.panel().isChanged());
    QCOMPARE(desk.source.committed, ConfSample::fenced(12)); // nothing was sent
}

void TstConfpages::missingPasswordIsAskedFor()
{
    Desk desk(QByteArray(ConfSample::fenced(12))
                  .replace("name=\"ipmi2\"", "name=\"ipmi3\"")
                  .replace("s3cret", "n3w"));
    QVERIFY(desk.waitUntilLoaded());
    desk.pages->rollBack(1);
    QTRY_VERIFY_WITH_TIMEOUT(desk.window.findChild<ConfPasswords *>(), 20'000);
    auto *dialog = desk.window.findChild<ConfPasswords *>();
    dialog->field(0).setText(u"typed"_s);
    QCOMPARE(dialog->field(0).echoMode(), QLineEdit::Password);
    dialog->accept();
    QTRY_VERIFY_WITH_TIMEOUT(desk.panel().text().contains("passwd=\"typed\""), 20'000);
    QVERIFY(desk.panel().text().contains("passwd=\"n3w\""));
}

void TstConfpages::brokenVersionCannotBeRestored()
{
    Desk desk;
    desk.history.recordObservation({SampleCluster::node(1), ConfPlace::Committed, day.addSecs(99),
                                    redactedConf("<cluster config_version=\"12\"")});
    QVERIFY(QTest::qWaitFor([&] { return desk.pages->history().versions().size() == 4; }, 20'000));
    desk.select({0});
    QVERIFY(!desk.pages->history().rollBackButton().isEnabled());
    QVERIFY(desk.pages->history().rollBackButton().toolTip().contains(u"not well-formed"_s));
}

void TstConfpages::aPanelIsBuiltWhenItsPageIsFirstShown()
{
    Desk desk;
    desk.window.showPanel(u"guests"_s);
    desk.window.addCluster(u"other"_s, desk.source);
    QCOMPARE(desk.window.findChildren<ConfPanel *>().size(), 1);
    desk.window.showPanel(u"configuration"_s);
    QCOMPARE(desk.window.findChildren<ConfPanel *>().size(), 2);
    QVERIFY(desk.panel().isVisible());
    QTRY_VERIFY(desk.panel().isOpen());
}

BINOME_TEST(TstConfpages)
#include "tst_confpages.moc"
