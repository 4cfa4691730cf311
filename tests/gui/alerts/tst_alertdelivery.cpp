// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/alerts/alertspage.h"
#include "gui/alerts/targetdialog.h"
#include "gui/base/actionnotice.h"
#include "gui/base/theme.h"
#include "tests/gui/watchersample.h"
#include "tests/testmain.h"

#include <QJsonDocument>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>

using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
struct DeliveryDesk {
    Core::WatcherState read()
    {
        page.setChecks(&checks);
        QSignalSpy done(&checks, &Core::SetupChecks::watcherRead);
        checks.checkWatcher();
        done.wait();
        return checks.watcher().value().value_or(Core::WatcherState());
    }

    void click(const QString &name) { page.findChild<QPushButton *>(name)->click(); }
    QLineEdit &field(const QString &name) { return *page.findChild<QLineEdit *>(name); }

    void enterMailTarget()
    {
        click(u"addTarget"_s);
        field(u"server"_s).setText(u"smtp.example.org"_s);
        field(u"from"_s).setText(u"b@example.org"_s);
        field(u"to"_s).setText(u"night@example.org"_s);
    }

    Core::Expected<Core::WatcherFiles> filesWithTheNewTarget()
    {
        const Core::AlertTarget entered = page.findChild<TargetDialog *>()->target();
        return Core::filesAfterTargetChange({.after = entered}, read());
    }

    Theme theme;
    SetupSample::WatchedMachines machines;
    Core::SetupChecks checks{SetupSample::WatchedMachines::watchedProfile(), machines};
    AlertsPage page{theme};
};
} // namespace

class TstAlertDelivery : public QObject
{
    Q_OBJECT
private slots:
    void aFailingTargetIsNeverGreen()
    {
        DeliveryDesk desk;
        const ActionNotice &state = *desk.page.findChild<ActionNotice *>();
        desk.read();
        QCOMPARE(state.tone(), Tone::Warning);
        QCOMPARE(state.sentence(), u"Delivery to teams fails."_s);
        desk.machines.status.replace("\"deliveredAt\"", "\"error\"");
        desk.read();
        QCOMPARE(state.tone(), Tone::Bad);
        desk.machines.status.replace("\"error\"", "\"deliveredAt\"");
        desk.read();
        QCOMPARE(state.tone(), Tone::Ok);
    }

    void aSecondMailTargetGetsAnUnusedName()
    {
        DeliveryDesk desk;
        desk.read();
        desk.enterMailTarget();
        QCOMPARE(desk.field(u"name"_s).placeholderText(), u"mail2"_s);
        QVERIFY(desk.filesWithTheNewTarget());
        desk.field(u"name"_s).setText(u"teams"_s);
        QVERIFY(!desk.page.findChild<QPushButton *>(u"saveTarget"_s)->isEnabled());
    }

    void theFormKeepsItsInputUntilTheTargetIsSaved()
    {
        DeliveryDesk desk;
        desk.read();
        desk.enterMailTarget();
        desk.click(u"saveTarget"_s);
        desk.read(); // unchanged, as after a refusal
        desk.click(u"addTarget"_s);
        QCOMPARE(desk.field(u"server"_s).text(), u"smtp.example.org"_s);

        desk.click(u"saveTarget"_s);
        desk.machines.configuration
            = QJsonDocument(desk.filesWithTheNewTarget().value().configuration).toJson();
        desk.read();
        desk.click(u"addTarget"_s);
        QCOMPARE(desk.field(u"server"_s).text(), QString());
    }
};

BINOME_TEST(TstAlertDelivery)
#include "tst_alertdelivery.moc"
