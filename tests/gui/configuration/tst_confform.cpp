// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/configuration/confeditor.h"
#include "gui/configuration/confform.h"
#include "gui/configuration/confpanel.h"
#include "gui/configuration/confsummary.h"
#include "gui/window/mainwindow.h"
#include "tests/bench/conftexts.h"
#include "tests/gui/confsource.h"
#include "tests/gui/formkeys.h"
#include "tests/testmain.h"

#include <QAccessible>
#include <QLabel>
#include <QLineEdit>
#include <QPointer>
#include <QTest>
#include <QToolButton>

using namespace Core;
using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
const QString address = u"node/1/method/0/0/ipaddr"_s;
const QString password = u"node/1/method/0/0/passwd"_s;

struct Desk {
    explicit Desk(const QByteArray &file = ConfSample::fenced(12)) : source(file), window(theme)
    {
        window.addCluster(u"pve-ha"_s, source);
        window.resize(1280, 800);
        window.show();
        window.showPanel(u"configuration"_s);
        QVERIFY(waitForValidation());
    }
    ConfPanel &panel() { return *window.configuration(); }
    bool waitForValidation()
    {
        const bool done
            = QTest::qWaitFor([this] { return panel().isOpen() && panel().isValidated(); }, 10'000);
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        return done;
    }
    QLineEdit *field(const QString &id) { return panel().form().findChild<QLineEdit *>(id); }
    template <typename Part> QString textOf()
    {
        QStringList texts;
        if (waitForValidation()) {
            for (const QLabel *label :
                 panel().findChild<Part *>()->template findChildren<QLabel *>())
                texts << label->text();
        }
        return texts.join(u'\n');
    }

    Gui::Theme theme;
    ConfSample::Source source;
    MainWindow window;
};
} // namespace

class TstConfForm : public QObject
{
    Q_OBJECT
private slots:
    void aRetypedValueKeepsItsPlaceAndRaisesTheVersion()
    {
        Desk desk;
        FormKeys keys(desk.window);
        QVERIFY(keys.type(address, u"10.9.0.9"_s));
        QCOMPARE(desk.panel().text(), ConfSample::fenced(13).replace("10.9.0.2", "10.9.0.9"));
        const QString summary = desk.textOf<ConfSummary>();
        for (const QString &part : {u"Version 12 → 13"_s, u"Address (ipmi2)"_s,
                                    u"10.9.0.2 → 10.9.0.9"_s, u"Takes effect immediately"_s})
            QVERIFY2(summary.contains(part), qPrintable(summary));
        QVERIFY(keys.type(address, u"10.9.0.2"_s));
        QVERIFY(!desk.panel().isChanged());
    }

    void aWrongInputStaysOutOfTheDraftUntilItIsFixed()
    {
        Desk desk;
        FormKeys keys(desk.window);
        QVERIFY(keys.type(u"token"_s, u"54 s"_s));
        QVERIFY(desk.textOf<ConfForm>().contains(u"without a unit"_s));
        QVERIFY(desk.field(u"token"_s)->accessibleDescription().contains(u"without a unit"_s));
        QVERIFY(!desk.panel().isChanged());
        QVERIFY(keys.type(address, u"bmc2"_s) && desk.waitForValidation());
        QCOMPARE(desk.field(u"token"_s)->text(), u"54 s"_s);
        QCOMPARE(desk.panel().activationDisabledReason(), u"Correct the marked field first."_s);
        QVERIFY(keys.press(u"fix/token"_s) && desk.waitForValidation());
        QCOMPARE(keys.focus(), desk.field(u"token"_s));
        QCOMPARE(desk.field(u"token"_s)->text(), u"54"_s);
        QVERIFY(desk.panel().text().contains("<totem token=\"54000\"/>"));
        QCOMPARE(desk.panel().activationDisabledReason(), QString());
    }

    void theFixOfARuleIsBesideItsField()
    {
        Desk desk;
        FormKeys keys(desk.window);
        QVERIFY(keys.press(u"fix/node/0/method/0/0/delay"_s) && desk.waitForValidation());
        QCOMPARE(desk.field(u"node/0/method/0/0/delay"_s)->text(), u"15"_s);
        QVERIFY(desk.textOf<ConfSummary>().contains(u"node1 is fenced later"_s));
    }

    void discardingRestoresTheFileAndTheFields()
    {
        Desk desk;
        FormKeys keys(desk.window);
        QVERIFY(keys.type(u"token"_s, u"x"_s) && keys.type(address, u"bmc2"_s));
        QVERIFY(keys.press(u"discard"_s) && desk.waitForValidation());
        QCOMPARE(desk.panel().text(), ConfSample::fenced(12));
        QCOMPARE(desk.field(u"token"_s)->text() + desk.field(address)->text(), u"10.9.0.2"_s);
    }

    void aMethodIsAddedAndRemoved()
    {
        Desk desk;
        FormKeys keys(desk.window);
        QVERIFY(keys.press(u"node/0/add/1"_s));
        QVERIFY(desk.textOf<ConfForm>().contains(u"has no address"_s));
        QVERIFY(desk.panel().form().isAncestorOf(keys.focus()));
        QVERIFY(keys.type(u"node/0/method/1/0/ipaddr"_s, u"10.9.0.8"_s));
        QVERIFY(keys.type(u"node/0/method/1/0/port"_s, u"4"_s));
        QVERIFY(desk.panel().text().contains("<device name=\"pdu1\" port=\"4\"/>"));
        QVERIFY(keys.press(u"node/0/method/1/remove/2"_s));
        QCOMPARE(desk.panel().text(), ConfSample::fenced(12));
    }

    void aRepeatedClickRemovesOneGuest()
    {
        Desk desk(ConfSample::fenced(12).replace("</rm>", "<pvevm vmid='101'/></rm>"));
        QVERIFY(FormKeys(desk.window).press(u"fold/guests"_s));
        auto *remove = desk.panel().findChild<QToolButton *>(u"guest/0/remove/100"_s);
        remove->click();
        remove->click();
        QVERIFY(!desk.panel().text().contains("\"100\"") && desk.panel().text().contains("'101'"));
    }

    void anErrorInTheTextOpensItsFold()
    {
        Desk desk;
        QVERIFY(!desk.field(u"node/1/nodeid"_s));
        desk.window.showPanel(u"guests"_s);
        desk.panel().setText(ConfSample::fenced(30).replace("nodeid=\"2\"", "nodeid=\"1\""));
        QVERIFY(desk.waitForValidation());
        desk.window.showPanel(u"configuration"_s);
        QVERIFY(desk.field(u"node/1/nodeid"_s)->accessibleDescription().contains(u"both have"_s));
    }

    void aPasswordIsReplacedButNeverShown()
    {
        Desk desk;
        FormKeys keys(desk.window);
        QCOMPARE(desk.field(password)->text(), QString());
        QVERIFY(keys.type(password, u"n3w<"_s));
        QCOMPARE(desk.field(password)->echoMode(), QLineEdit::Password);
        QVERIFY(desk.panel().text().contains("passwd=\"n3w&lt;\""));
        QVERIFY(!(desk.textOf<ConfForm>() + desk.textOf<ConfSummary>()).contains(u"n3w"_s));
        QVERIFY(keys.type(password, {}));
        QVERIFY(!desk.panel().isChanged());
    }

    void everyControlHasItsOwnAccessibleName()
    {
        Desk desk;
        FormKeys keys(desk.window);
        for (const QString &fold : {u"node/0/identity"_s, u"guests"_s, u"advanced"_s})
            QVERIFY(keys.press(u"fold/"_s + fold));
        QVERIFY(desk.waitForValidation());
        QStringList names;
        for (QWidget *control : desk.panel().form().findChildren<QWidget *>()) {
            if (control->focusPolicy() == Qt::NoFocus || !control->isVisible())
                continue;
            const QString name = control->accessibleName();
            QVERIFY(
                !QAccessible::queryAccessibleInterface(control)->text(QAccessible::Name).isEmpty());
            QVERIFY2(qobject_cast<QToolButton *>(control)
                         || !(name.isEmpty() || names.contains(name)),
                     qPrintable(control->objectName()));
            names << name;
        }
        QVERIFY(names.contains(u"Token timeout, in seconds"_s));
    }

    void aThemeChangeKeepsTheFields()
    {
        Desk desk;
        const QPointer<QLineEdit> field = desk.field(address);
        desk.theme.choose(desk.theme.dark() ? ThemeChoice::Light : ThemeChoice::Dark);
        QVERIFY(field && field == desk.field(address));
    }

    void aMalformedTextLeadsToTheEditor()
    {
        Desk desk("<cluster name=\"x\"><cman></cluster>");
        QVERIFY(desk.textOf<ConfForm>().contains(u"not well-formed"_s));
        QVERIFY(!desk.panel().openRecipe(ConfRecipeId::GuestUnderHa));
        desk.panel().form().findChild<QToolButton *>()->click();
        QVERIFY(desk.panel().editor().isVisible());
    }

    void manyGuestsDoNotAddWidgets()
    {
        Desk desk(BenchText::conf(2, 1000));
        QVERIFY(desk.field(u"token"_s));
        QVERIFY(desk.panel().form().findChildren<QWidget *>().size() < 400);
    }
};

BINOME_TEST(TstConfForm)
#include "tst_confform.moc"
