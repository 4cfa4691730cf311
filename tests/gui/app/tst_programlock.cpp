// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/app/programlock.h"
#include "gui/settings/lockprompt.h"
#include "tests/testmain.h"

#include <QDialogButtonBox>
#include <QFile>
#include <QLineEdit>
#include <QMainWindow>
#include <QPushButton>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
constexpr int patience = 60'000; // ms; key derivation is slow

struct Desk {
    LockPrompt *prompt() { return window.findChild<LockPrompt *>(); }
    QPushButton *ok()
    {
        return prompt()->findChild<QDialogButtonBox *>()->button(QDialogButtonBox::Ok);
    }
    void type(const QString &passphrase)
    {
        for (QLineEdit *field : prompt()->findChildren<QLineEdit *>())
            field->setText(passphrase);
    }
    bool waitForLockState(bool locked)
    {
        return QTest::qWaitFor([&] { return lock.isLocked() == locked && !prompt(); }, patience);
    }

    QTemporaryDir home;
    Core::Settings settings{home.filePath(u"settings.json"_s)};
    QMainWindow window;
    ProgramLock lock{settings, window};
};
} // namespace

class TstProgramLock : public QObject
{
    Q_OBJECT
private slots:
    void aPassphraseIsChosenOnce();
    void onlyThePassphraseUnlocks();
    void aShortOrMistypedPassphraseIsRejected();
    void theLockSurvivesARestart();
};

void TstProgramLock::aPassphraseIsChosenOnce()
{
    Desk desk;
    QSignalSpy changed(&desk.lock, &ProgramLock::lockedChanged);
    desk.lock.toggle();
    QVERIFY(!desk.lock.isLocked());
    desk.type(u"eight oaks"_s);
    desk.ok()->click();
    QVERIFY(desk.waitForLockState(true));
    QCOMPARE(changed.size(), 1);
    desk.lock.toggle();
    desk.type(u"eight oaks"_s);
    desk.ok()->click();
    QVERIFY(desk.waitForLockState(false));
    desk.lock.toggle(); // locking no longer prompts
    QVERIFY(desk.lock.isLocked());
    QFile file(desk.home.filePath(u"settings.json"_s));
    QVERIFY(file.open(QIODevice::ReadOnly));
    const QByteArray kept = file.readAll();
    QVERIFY(kept.contains("pbkdf2-sha512"));
    QVERIFY(!kept.contains("eight oaks"));
}

void TstProgramLock::onlyThePassphraseUnlocks()
{
    Desk desk;
    desk.lock.toggle();
    desk.type(u"eight oaks"_s);
    desk.ok()->click();
    QVERIFY(desk.waitForLockState(true));
    desk.lock.toggle();
    desk.type(u"nine oaks"_s);
    desk.ok()->click();
    auto *field = desk.prompt()->findChild<QLineEdit *>();
    QVERIFY(QTest::qWaitFor([&] { return field->text().isEmpty(); }, patience));
    QVERIFY(desk.lock.isLocked());
    QVERIFY(!desk.ok()->isEnabled());
    desk.type(u"eight oaks"_s);
    QVERIFY(desk.ok()->isEnabled());
    desk.ok()->click();
    QVERIFY(desk.waitForLockState(false));
}

void TstProgramLock::aShortOrMistypedPassphraseIsRejected()
{
    Desk desk;
    desk.lock.toggle();
    desk.type(u"oak"_s);
    QVERIFY(!desk.ok()->isEnabled());
    desk.prompt()->findChild<QLineEdit *>(u"passphrase"_s)->setText(u"eight oaks"_s);
    QVERIFY(!desk.ok()->isEnabled());
    desk.type(u"eight oaks"_s);
    QVERIFY(desk.ok()->isEnabled());
}

void TstProgramLock::theLockSurvivesARestart()
{
    Desk desk;
    desk.lock.toggle();
    desk.type(u"eight oaks"_s);
    desk.ok()->click();
    QVERIFY(desk.waitForLockState(true));
    Core::Settings again(desk.home.filePath(u"settings.json"_s));
    QMainWindow window;
    QVERIFY(ProgramLock(again, window).isLocked());
}

BINOME_TEST(TstProgramLock)
#include "tst_programlock.moc"
