// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/corelab/guestping.h"
#include "tests/testmain.h"
#include "tests/windowlab/actingwindow.h"

using namespace Gui;
using namespace Testing;
using namespace Qt::StringLiterals;

// Migrates a guest of a running lab from the window, as a user would.
class TstWindowMigrate : public QObject
{
    Q_OBJECT
private slots:
    void migratesGuestByDragAndBackByShortcut();
};

void TstWindowMigrate::migratesGuestByDragAndBackByShortcut()
{
    ActingWindow acting;
    QVERIFY2(acting.up(), acting.lab().lastOutput().constData());
    GuestPing ping(acting.lab(), 100);
    QVERIFY(ping.answers());
    acting.drag(100, u"node2"_s);
    ActionSheet *sheet = acting.sheet();
    QVERIFY(sheet);
    QVERIFY2(sheet->disabledReason().isEmpty(), qPrintable(sheet->disabledReason()));
    QCOMPARE(sheet->plan().confirmation.kind, Core::ConfirmationKind::OneClick);
    QVERIFY2(acting.confirm(*sheet, {}), qPrintable(acting.why()));
    QCOMPARE(acting.hostsOf(100), QStringList{u"node2"_s});
    QVERIFY(ActingWindow::closed(sheet));
    acting.window().selection().select(guestSubject(100));
    sheet = acting.choose(ActionId::Migrate);
    QVERIFY2(sheet, qPrintable(acting.why()));
    QVERIFY2(acting.confirm(*sheet, {}), qPrintable(acting.why()));
    QCOMPARE(acting.hostsOf(100), QStringList{u"node1"_s});
    QVERIFY(ping.answers());
    qInfo("longest ping outage of guest 100, both ways: %lld ms", ping.longestSilence());
    QVERIFY(ping.longestSilence() < 2000);
}

BINOME_TEST(TstWindowMigrate)
#include "tst_windowmigrate.moc"
