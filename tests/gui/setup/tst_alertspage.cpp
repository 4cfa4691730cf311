// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/alerts/alertmodels.h"
#include "gui/alerts/alertspage.h"
#include "gui/alerts/targetdialog.h"
#include "gui/base/actionnotice.h"
#include "gui/base/tablepanel.h"
#include "gui/base/theme.h"
#include "tests/gui/watchersample.h"
#include "tests/testmain.h"

#include <QApplication>
#include <QComboBox>
#include <QJsonDocument>
#include <QLineEdit>
#include <QSignalSpy>
#include <QTest>

using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
struct AlertsDesk {
    Core::WatcherState read()
    {
        page.setChecks(&checks);
        QSignalSpy done(&checks, &Core::SetupChecks::watcherRead);
        checks.checkWatcher();
        done.wait();
        return checks.watcher().value().value_or(Core::WatcherState());
    }

    Tone tone()
    {
        read();
        return page.findChild<ActionNotice *>()->tone();
    }

    Theme theme;
    SetupSample::WatchedMachines machines;
    Core::SetupChecks checks{SetupSample::WatchedMachines::watchedProfile(), machines};
    AlertsPage page{theme};
};
} // namespace

class TstAlertsPage : public QObject
{
    Q_OBJECT
private slots:
    void showsDeliveriesButNoSecrets()
    {
        AlertsDesk desk;
        desk.read();
        QString text;
        for (const TablePanel *table : desk.page.findChildren<TablePanel *>())
            text += table->asText();
        QVERIFY(text.contains(u"HTTP 404") && text.contains(u"Waiting for teams"));
        QVERIFY(!text.contains(u"hunter2"));
    }

    void isGreenOnlyIfTheRunningWatcherReportsSuccess()
    {
        AlertsDesk desk;
        desk.machines.status.replace("HTTP 404", "");
        QCOMPARE(desk.tone(), Tone::Ok);
        desk.machines.pid = "8";
        QCOMPARE(desk.tone(), Tone::Unknown);
        desk.machines.pid = "0";
        QCOMPARE(desk.tone(), Tone::Bad);
        desk.machines.configuration = "{,";
        QCOMPARE(desk.tone(), Tone::Unknown);
    }

    void theBadgeCountsFailingTargetsAndAStoppedWatcher()
    {
        AlertsDesk desk;
        QCOMPARE(deliveryFaultCount(desk.read(), u"bare"_s), 1);
        desk.machines.status.replace("HTTP 404", "");
        QCOMPARE(deliveryFaultCount(desk.read(), u"bare"_s), 0);
        desk.machines.pid = "0";
        QCOMPARE(deliveryFaultCount(desk.read(), u"bare"_s), 1);
        QCOMPARE(deliveryFaultCount(desk.read(), u"other"_s), 0);
    }

    void anEditPreservesManuallyAddedKeys()
    {
        AlertsDesk desk;
        const Core::WatcherState watcher = desk.read();
        QCOMPARE(Core::alertTargetsOf(watcher).size(), 2);
        for (const Core::AlertTarget &target : Core::alertTargetsOf(watcher))
            QCOMPARE(Core::filesAfterTargetChange({target, TargetDialog(target, nullptr).target()},
                                                  watcher)
                         .value()
                         .configuration,
                     watcher.configuration);
    }

    void theOauthFieldsFitALaptopScreen()
    {
        Gui::Theme theme;
        theme.applyTo(*qApp);
        TargetDialog dialog(std::nullopt, nullptr);
        dialog.show();
        dialog.findChild<QComboBox *>(u"login"_s)->setCurrentIndex(1);
        const auto *field = dialog.findChild<QLineEdit *>(u"oauthScope"_s);
        QTRY_VERIFY(field->isVisible() && dialog.height() >= dialog.minimumSizeHint().height());
        QTRY_VERIFY(field->height() >= field->sizeHint().height());
        QVERIFY(dialog.height() <= 740);
    }

    void oauthAndAPasswordReplaceEachOther()
    {
        Core::AlertTarget mail{
            .settings
            = {{u"type"_s, u"mail"_s}, {u"user"_s, u"ops"_s}, {u"passwordFile"_s, u"old"_s}}};
        const TargetDialog first(mail, nullptr);
        first.findChild<QComboBox *>(u"login"_s)->setCurrentIndex(1);
        for (const QString &key :
             {u"oauthTokenUrl"_s, u"oauthClientId"_s, u"oauthClientSecretFile"_s})
            first.findChild<QLineEdit *>(key)->setText(u"value"_s);
        const Core::WatcherFiles files
            = Core::filesAfterTargetChange({.after = first.target()}, {}).value();
        QCOMPARE(files.others.values(), QByteArrayList{"value\n"});
        mail = Core::alertTargetsOf({.configuration = files.configuration}).first();
        QCOMPARE(mail.settings.keys().join(u' '),
                 u"oauthClientId oauthClientSecretFile oauthTokenUrl type user"_s);

        const TargetDialog second(mail, nullptr);
        QCOMPARE(second.target().settings, mail.settings);
        second.findChild<QComboBox *>(u"login"_s)->setCurrentIndex(0);
        QCOMPARE(second.target().settings.keys().join(u' '), u"type user"_s);
    }

    void aSecretGoesToAFileThatIsDeletedWithItsTarget()
    {
        AlertsDesk desk;
        const Core::WatcherState watcher = desk.read();
        const Core::AlertTarget teams = Core::alertTargetsOf(watcher).first();
        const TargetDialog dialog(teams, nullptr);
        dialog.findChild<QLineEdit *>(u"urlFile"_s)->setText(u"https://example.org/hunter3"_s);
        const Core::WatcherFiles files
            = Core::filesAfterTargetChange({teams, dialog.target()}, watcher).value();
        QCOMPARE(files.others.values(), QByteArrayList{"https://example.org/hunter3\n"});
        desk.machines.configuration = QJsonDocument(files.configuration).toJson();
        QVERIFY(!desk.machines.configuration.contains("hunter"));

        const Core::WatcherState changed = desk.read();
        QVERIFY(!Core::filesAfterTargetChange({.before = teams}, changed));
        QCOMPARE(
            Core::filesAfterTargetChange({.before = Core::alertTargetsOf(changed).first()}, changed)
                .value()
                .others,
            (QMap<QString, QByteArray>{{files.others.firstKey(), {}}}));
    }
};

BINOME_TEST(TstAlertsPage)
#include "tst_alertspage.moc"
