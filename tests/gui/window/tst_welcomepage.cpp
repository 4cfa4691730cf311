// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/theme.h"
#include "gui/window/welcomepage.h"
#include "tests/testmain.h"

#include <QAction>
#include <QListWidget>
#include <QSignalSpy>
#include <QTest>

using namespace Gui;

class TstWelcomePage : public QObject
{
    Q_OBJECT
private slots:
    void listsTheKnownClusters();
};

void TstWelcomePage::listsTheKnownClusters()
{
    const Theme theme;
    WelcomePage page(theme);
    page.setClusters({QStringLiteral("/somewhere/pve-ha.json")});
    QSignalSpy requested(&page, &WelcomePage::clusterRequested);
    auto *list = page.findChild<QListWidget *>();
    QCOMPARE(list->item(0)->text(), QStringLiteral("pve-ha"));
    list->setCurrentRow(0);
    QTest::keyClick(list, Qt::Key_Return);
    QCOMPARE(requested.size(), 1);
    QCOMPARE(requested.first().first().toString(), QStringLiteral("/somewhere/pve-ha.json"));
    QSignalSpy forgotten(&page, &WelcomePage::forgetRequested); // the last menu entry
    list->actions().last()->trigger();
    QCOMPARE(forgotten.size(), 1);
    QCOMPARE(forgotten.first().first().toString(), QStringLiteral("/somewhere/pve-ha.json"));
}

BINOME_TEST(TstWelcomePage)
#include "tst_welcomepage.moc"
