// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/config/profilefile.h"
#include "core/session/session.h"
#include "core/setup/setupchecks.h"
#include "gui/actions/actioncenter.h"
#include "gui/actions/actionrecord.h"
#include "gui/actions/actionsheet.h"
#include "gui/base/storesource.h"
#include "gui/base/theme.h"
#include "gui/window/mainwindow.h"

#include <QApplication>
#include <QComboBox>
#include <QLineEdit>
#include <QPushButton>
#include <QTest>

using namespace Qt::StringLiterals;

// Operates the Alerts page for tests/realpair/alerts.sh, which provides the machines in $PROFILE
// and a mail server on $MAIL_PORT, and checks what arrives.
class AlertsDriver : public QObject
{
    Q_OBJECT
private slots:
    void initTestCase()
    {
        m_window.addCluster(m_session.profile().name, m_source, &m_session.actions());
        m_window.setSetupChecks(m_session.profile().name, m_checks);
        m_window.show();
        m_session.open();
        m_session.connectWatcher();
        QTRY_VERIFY_WITH_TIMEOUT(m_session.settled() && !m_session.isConnectingWatcher(), patience);
        m_window.showPanel(u"alerts"_s);
    }

    void aMailTargetIsAddedAndTested()
    {
        click("addTarget");
        type("server", u"127.0.0.1"_s);
        type("port", qEnvironmentVariable("MAIL_PORT"));
        type("from", u"binome@example.org"_s);
        type("to", u"ops@example.org"_s);
        part<QComboBox>("security")->setCurrentText(u"None"_s);
        click("saveTarget");
        QCOMPARE(errorAfterConfirmation(), QString());
        click("testTarget");
        QCOMPARE(errorAfterConfirmation(), QString());
        qInfo("confirmations in the window: %d", m_confirmations);
    }

    void anInvalidTargetIsRefused()
    {
        click("addTarget");
        part<QComboBox>("type")->setCurrentText(u"Slack"_s);
        type("urlFile", u"throw-away is no URL"_s);
        click("saveTarget");
        const QString error = errorAfterConfirmation();
        QVERIFY2(error.contains(u"URL is required"), qPrintable(error));
    }

private:
    static constexpr int patience = 180'000;

    template <typename Widget> Widget *part(const char *name) const
    {
        const auto all = m_window.findChildren<Widget *>(QLatin1StringView(name));
        const auto shown = std::ranges::find_if(all, &QWidget::isVisible);
        return shown == all.end() ? nullptr : *shown;
    }

    void type(const char *name, const QString &text) const { part<QLineEdit>(name)->setText(text); }

    void click(const char *name) const
    {
        if (!QTest::qWaitFor(
                [&] { return part<QPushButton>(name) && part<QPushButton>(name)->isEnabled(); },
                patience))
            qFatal("The button %s is not available", name);
        part<QPushButton>(name)->click();
    }

    QString errorAfterConfirmation()
    {
        click("confirm");
        ++m_confirmations;
        Gui::ActionSheet *sheet = m_window.actionCenter().sheet();
        if (!QTest::qWaitFor([sheet] { return sheet->record() && sheet->record()->outcome(); },
                             patience))
            return u"no outcome"_s;
        const std::optional<Core::Error> error = sheet->record()->outcome()->error;
        sheet->close();
        return error ? logText(error->what) + error->detail : QString();
    }

    int m_confirmations = 0;
    Core::SystemClock m_clock;
    Core::Session m_session{Core::loadProfile(qEnvironmentVariable("PROFILE")).value().profile};
    Core::SetupChecks m_checks{m_session.profile(), m_session.actions()};
    Gui::StoreSource m_source{m_session.store(), m_session.monitor(), m_clock};
    Gui::Theme m_theme;
    Gui::MainWindow m_window{m_theme};
};

int main(int argc, char **argv)
{
    const QApplication application(argc, argv);
    AlertsDriver driver;
    return QTest::qExec(&driver, argc, argv);
}

#include "alertsdriver.moc"
