// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/app/application.h"
#include "gui/base/actionnotice.h"
#include "gui/settings/updatedialog.h"
#include "tests/gui/noticeserver.h"
#include "tests/testmain.h"

#include <QAction>
#include <QApplication>
#include <QDesktopServices>
#include <QLabel>
#include <QPushButton>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace Gui;
using namespace Qt::StringLiterals;
using Core::SettingKey;

namespace
{
QByteArray noticeOf(const char *version)
{
    return QByteArray("{\"version\":\"") + version + "\",\"page\":\"https://example.org/new\"}";
}

// The window with its own settings and an update server.
struct Desk {
    explicit Desk(bool wanted = true, const QByteArray &answer = noticeOf("1.3.0"))
    {
        server.answerWith(answer);
        settings.set<SettingKey::UpdateAddress>(server.address());
        settings.set<SettingKey::LookForUpdates>(wanted);
    }
    UpdateDialog *dialog() const { return window.findChild<UpdateDialog *>(); }
    QAction *action() { return window.actions().action(ActionId::NewerVersion); }
    bool isAnswered() const { return answers.size() == 1; }

    QTemporaryDir folder;
    NoticeServer server;
    Core::Settings settings{folder.filePath(u"settings.json"_s)};
    Theme theme;
    MainWindow window{theme};
    UpdateWatch watch{settings, window};
    QSignalSpy answers{&watch.check(), &UpdateCheck::answered};
};

class Browser : public QObject
{
    Q_OBJECT
public:
    Browser() { QDesktopServices::setUrlHandler(u"https"_s, this, "open"); }
    ~Browser() override { QDesktopServices::unsetUrlHandler(u"https"_s); }
    QList<QUrl> opened;
public slots:
    void open(const QUrl &url) { opened << url; }
};
} // namespace

// Tests when the program checks for updates, and how it reports the result.
class TstUpdates : public QObject
{
    Q_OBJECT
private slots:
    void initTestCase()
    {
        m_version = QCoreApplication::applicationVersion();
        QCoreApplication::setApplicationVersion(u"1.2.0"_s);
    }
    void cleanupTestCase() { QCoreApplication::setApplicationVersion(m_version); }

    void theCheckIsOffByDefault()
    {
        const QTemporaryDir folder;
        const Core::Settings settings(folder.filePath(u"none.json"_s));
        QVERIFY(!settings.value<SettingKey::LookForUpdates>());
    }

    // Runs the whole application. Setting an address does not enable the check.
    void theProgramSendsNoRequestByDefault()
    {
        NoticeServer server;
        server.answerWith(noticeOf("9.0"));
        {
            Core::Settings settings(Core::settingsPath());
            settings.set<SettingKey::UpdateAddress>(server.address());
        }
        {
            Application application{Options()};
            application.start();
            QCoreApplication::processEvents();
        }
        QVERIFY(!server.waitForRequest());
        Core::Settings settings(Core::settingsPath());
        QCOMPARE(settings.value<SettingKey::UpdateAsked>(), QString());
        settings.set<SettingKey::LookForUpdates>(true);
        QVERIFY(settings.save());
        Application application{Options()};
        application.start(); // now enabled, so starting sends a request
        QTRY_COMPARE(server.requests.size(), 1);
    }

    void aDisabledCheckSendsNoRequest()
    {
        Desk desk(false);
        desk.watch.checkAtStartup();
        QVERIFY(!desk.watch.check().isRequestPending());
        QCOMPARE(desk.settings.value<SettingKey::UpdateAsked>(), QString());
    }

    void anUnsafeAddressIsNotContacted()
    {
        Desk desk;
        desk.settings.set<SettingKey::UpdateAddress>(u"http://example.org/"_s);
        desk.watch.checkAtStartup();
        QVERIFY(!desk.watch.check().isRequestPending());
    }

    void theUpdateCheckRunsAtMostOnceADay()
    {
        Desk desk;
        desk.watch.checkAtStartup();
        QTRY_VERIFY(desk.isAnswered());
        desk.watch.checkAtStartup();
        QVERIFY(!desk.watch.check().isRequestPending());
        const auto yesterday = QDateTime::currentDateTimeUtc().addDays(-1);
        desk.settings.set<SettingKey::UpdateAsked>(yesterday.toString(Qt::ISODate));
        desk.watch.checkAtStartup();
        QVERIFY(desk.watch.check().isRequestPending());
    }

    // Without a saved date, the program would send a request at every start.
    void noCheckRunsIfItsDateCannotBeSaved()
    {
        Desk desk;
        QVERIFY(QDir().mkdir(desk.folder.filePath(u"settings.json"_s)));
        desk.watch.checkAtStartup();
        QVERIFY(!desk.watch.check().isRequestPending());
    }

    void atStartOnlyANewerVersionIsReported_data()
    {
        QTest::addColumn<QByteArray>("answer");
        QTest::addColumn<bool>("readout");
        QTest::newRow("newer") << noticeOf("1.2.1") << true;
        QTest::newRow("the same") << noticeOf("1.2.0") << false;
        QTest::newRow("older") << noticeOf("1.1") << false;
        QTest::newRow("failed") << QByteArray("<html>") << false;
    }

    void atStartOnlyANewerVersionIsReported()
    {
        QFETCH(QByteArray, answer);
        QFETCH(bool, readout);
        Desk desk(true, answer);
        if (answer.startsWith('<'))
            QTest::ignoreMessage(QtWarningMsg,
                                 QRegularExpression(u"newer version not looked up"_s));
        desk.watch.checkAtStartup();
        QTRY_VERIFY(desk.isAnswered());
        QCOMPARE(desk.dialog() != nullptr, readout);
        if (readout) {
            QVERIFY(!desk.dialog()->isModal());
            QCOMPARE(desk.dialog()->notice().headline(), u"Version 1.2.1 is available."_s);
        }
    }

    void theMenuReportsEveryOutcome_data()
    {
        QTest::addColumn<QByteArray>("answer");
        QTest::addColumn<QString>("headline");
        QTest::newRow("newer") << noticeOf("1.3.0") << u"Version 1.3.0 is available."_s;
        QTest::newRow("the same") << noticeOf("1.2.0") << u"There is no newer version."_s;
        QTest::newRow("older") << noticeOf("0.9") << u"There is no newer version."_s;
        QTest::newRow("failed") << QByteArray("<html>") << u"The update check failed."_s;
    }

    void theMenuReportsEveryOutcome()
    {
        QFETCH(QByteArray, answer);
        QFETCH(QString, headline);
        Desk desk(false, answer); // the menu ignores the check box
        if (answer.startsWith('<'))
            QTest::ignoreMessage(QtWarningMsg,
                                 QRegularExpression(u"newer version not looked up"_s));
        desk.action()->trigger();
        QVERIFY(desk.dialog());
        QCOMPARE(desk.dialog()->notice().headline(), u"Querying 127.0.0.1…"_s);
        QTRY_COMPARE(desk.dialog()->notice().headline(), headline);
        QCOMPARE(desk.dialog()->page().isEmpty(), !headline.startsWith(u"Version"_s));
        QCOMPARE(desk.server.requests.size(), 1);
    }

    void theUpdateActionExplainsThatNoAddressIsConfigured()
    {
        Desk desk;
        QVERIFY(desk.action()->isEnabled());
        desk.settings.set<SettingKey::UpdateAddress>(QString(u""_s));
        QVERIFY(!desk.action()->isEnabled());
        const QString why
            = u"No update address is configured. Check the address in the settings."_s;
        QCOMPARE(desk.action()->toolTip(), why);
        QEvent language(QEvent::LanguageChange); // retranslates every action
        QCoreApplication::sendEvent(&desk.window, &language);
        QTRY_COMPARE(desk.action()->toolTip(), why);
        QVERIFY(!desk.action()->isEnabled());
    }

    void thePageOpensOnlyOnAClick()
    {
        const Browser browser;
        const Theme theme;
        UpdateDialog dialog(theme);
        dialog.showOutcome(*Core::readReleaseNotice(noticeOf("1.3.0")));
        dialog.show();
        QCOMPARE(dialog.page(), QUrl(u"https://example.org/new"_s));
        QVERIFY(browser.opened.isEmpty());
        for (auto *button : dialog.findChildren<QPushButton *>()) {
            if (!button->isDefault())
                button->click();
        }
        QCOMPARE(browser.opened, QList<QUrl>{dialog.page()});
    }

    void noticeTextIsNeverMarkup()
    {
        const Theme theme;
        UpdateDialog dialog(theme);
        dialog.showOutcome(*Core::readReleaseNotice("{\"version\":\"1.3.0\",\"page\":\"https://"
                                                    "example.org/%3Cb%3Ebold%3C/b%3E?%3Ci%3E\"}"));
        for (const QLabel *label : dialog.findChildren<QLabel *>()) {
            QVERIFY(label->textFormat() == Qt::PlainText || label->text().isEmpty());
            QVERIFY(!label->openExternalLinks());
        }
    }

private:
    QString m_version;
};

BINOME_TEST(TstUpdates)
#include "tst_updates.moc"
