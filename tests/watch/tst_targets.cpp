// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/config/safefile.h"
#include "core/watch/alertmanagertarget.h"
#include "core/watch/backgroundsender.h"
#include "core/watch/commandtarget.h"
#include "core/watch/heartbeat.h"
#include "core/watch/mailtarget.h"
#include "core/watch/metricsserver.h"
#include "core/watch/webhooktarget.h"
#include "tests/testmain.h"
#include "tests/watch/watchsample.h"

#include <QJsonDocument>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Watch;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
Alert hostileAlert()
{
    return alertAbout(nodeFailure(u"first"_s, hostileText));
}

QJsonObject builtInBody(const QString &name, const Alert &alert)
{
    const auto body = readSmallFile(BodyTemplate::builtInPath(name)).and_then(BodyTemplate::parse);
    return body ? body->render(alert, u"secret-topic"_s) : QJsonObject();
}

// Returns an empty string if the alert was sent. The event loop keeps running for the server.
QString sendError(const Target &target, std::chrono::seconds timeout = 60s)
{
    BackgroundSender sender(timeout);
    const auto future = sender.start(
        [&target](const SendLimits &limits) { return target.send(hostileAlert(), limits); });
    if (!QTest::qWaitFor([&future] { return future.isFinished(); }, 90'000))
        return u"hangs"_s;
    return future.result() ? QString() : logText(future.result().error().what);
}

WebhookTarget webhookAt(quint16 port)
{
    return {{u"http://127.0.0.1:%1/secret"_s.arg(port)}, std::nullopt, {}};
}
} // namespace

// tst_monitoring.py sends to real servers; these tests cover hostile text and failures.
class TstTargets : public QObject
{
    Q_OBJECT
private slots:
    void initTestCase() { qputenv("no_proxy", "*"); }

    void aLongAlertFitsEveryTarget()
    {
        IncidentRecord record = nodeFailure(u"first"_s, QString(9000, u'é'));
        record.outages.fill({QString(9000, u'€'), nightAt(10)}, 100);
        const Alert alert = alertAbout(record);
        QVERIFY(alert.title.size() < 310);
        QVERIFY(alert.message.toUtf8().size() < 4096);
    }

    void nodeTextStaysTextInTemplates()
    {
        const Alert alert = hostileAlert();
        QCOMPARE(BodyTemplate::builtInNames(),
                 QStringList({u"gotify"_s, u"ntfy"_s, u"slack"_s, u"teams"_s}));
        const QJsonObject ntfy = builtInBody(u"ntfy"_s, alert);
        QCOMPARE(ntfy[u"title"].toString(), alert.title);
        QCOMPARE(ntfy[u"topic"].toString(), u"secret-topic"_s);
        QCOMPARE(ntfy[u"priority"].toInt(), 4);
        QCOMPARE(builtInBody(u"gotify"_s, alert)[u"message"].toString(), alert.message);
        const QString slack = builtInBody(u"slack"_s, alert)[u"text"].toString();
        QVERIFY2(slack.contains(u"&lt;!channel&gt; &amp; {{topic}}"), qPrintable(slack));
        const QJsonValue teams = builtInBody(u"teams"_s, alert);
        const QJsonValue run = teams[u"attachments"][0][u"content"][u"body"][0][u"inlines"][0];
        QCOMPARE(run[u"text"].toString(), alert.title);
        QCOMPARE(run[u"color"].toString(), u"warning"_s);
    }

    void anInvalidTemplateIsRefused()
    {
        for (const char *json : {"[]", "{", "{\"a\": [\"{{titel}}\"]}", "{\"a\": \"{{title|sh}}\"}",
                                 "{\"a\": {\"$choose\": {\"critical\": 1}}}"})
            QVERIFY2(!BodyTemplate::parse(json), json);
    }

    void nodeTextAddsNoMailHeader()
    {
        const QByteArray mail
            = composeAlertMail(hostileAlert(), {u"a@example.org"_s, {u"b@example.org"_s}});
        QVERIFY(!mail.contains("Bcc"));
        QCOMPARE(mail.count("\r\n\r\n"), 1);
        for (const QByteArray &line : mail.split('\n'))
            QVERIFY2(line.size() <= 79, line.constData());
        QVERIFY(!isMailAddress(u"b@example.org\nBcc: c@example.org"_s));
        QVERIFY(!isMailAddress(u"b@example.org\n"_s));
    }

    void aHigherSeverityResolvesTheFormerAlertmanagerAlert()
    {
        IncidentRecord record = nodeFailure();
        record.severity = VerdictState::Bad;
        Alert alert = alertAbout(record, AlertEvent::Worsened);
        alert.previousSeverity = u"warning"_s;
        QStringList states;
        for (const QJsonValue one : alertmanagerAlerts(alert, nightAt(30))) {
            const QDateTime end = QDateTime::fromString(one[u"endsAt"].toString(), Qt::ISODate);
            states << one[u"labels"][u"severity"].toString()
                    + (end > nightAt(30) ? u" firing"_s : u" resolved"_s);
        }
        QCOMPARE(states, QStringList({u"critical firing"_s, u"warning resolved"_s}));
    }

    void anUnannouncedIncidentFiresBeforeItResolves()
    {
        Alert alert = alertAbout(nodeFailure(), AlertEvent::Ended);
        const auto end = [&alert] {
            return QDateTime::fromString(
                alertmanagerAlerts(alert, nightAt(30)).at(0)[u"endsAt"].toString(), Qt::ISODate);
        };
        QVERIFY(end() > nightAt(30 + 5 * 60));
        alert.previousSeverity = alert.severity;
        QCOMPARE(end(), nightAt(30));
    }

    void aCommandReceivesTheAlertAsData()
    {
        const QTemporaryDir folder;
        const QString script
            = u"cd \"$0\" && cat >input && printf %s \"$BINOME_ALERT_TITLE\" >title"_s;
        QCOMPARE(sendError(CommandTarget({u"/bin/sh"_s, u"-c"_s, script, folder.path()})),
                 QString());
        const auto content = [&folder](const QString &name) {
            return readSmallFile(folder.filePath(name)).value_or(QByteArray());
        };
        QCOMPARE(QString::fromUtf8(content(u"title"_s)), hostileAlert().title);
        QCOMPARE(QJsonDocument::fromJson(content(u"input"_s))[u"title"].toString(),
                 hostileAlert().title);
        QVERIFY(!QFile::exists(folder.filePath(u"x"_s)));
    }

    void aCommandThatFailsOrHangsIsAnError()
    {
        QVERIFY(
            sendError(CommandTarget({u"/bin/sh"_s, u"-c"_s, u"exit 3"_s})).endsWith(u"status 3"));
        QVERIFY(sendError(CommandTarget({u"/bin/sh"_s, u"-c"_s, u"sleep 600"_s}), 1s)
                    .contains(u"did not finish"));
    }

    void aServerThatRejectsIsAnError()
    {
        MetricsServer rejectsPosts([] { return QByteArray(); });
        QVERIFY(rejectsPosts.listen(QHostAddress::LocalHost, 0));
        QCOMPARE(sendError(webhookAt(rejectsPosts.port())),
                 u"the server replied with status 501"_s);
    }

    void theHeartbeatPausesWhileAlertsAreStuck()
    {
        QTcpServer server;
        QVERIFY(server.listen(QHostAddress::LocalHost));
        bool healthy = false;
        const Server monitor{u"http://127.0.0.1:%1/"_s.arg(server.serverPort())};
        const Heartbeat heartbeat({monitor, 1s}, [&healthy] { return healthy; });
        QString notice;
        connect(&heartbeat, &Heartbeat::notice,
                [&notice](const Message &text) { notice = logText(text); });
        QTRY_VERIFY_WITH_TIMEOUT(notice.contains(u"suspended"), 60'000);
        QVERIFY(!server.hasPendingConnections());
        healthy = true;
        QTRY_VERIFY_WITH_TIMEOUT(server.hasPendingConnections(), 60'000);
    }

    void aServerThatHangsTimesOut()
    {
        QTcpServer silent;
        QVERIFY(silent.listen(QHostAddress::LocalHost));
        QVERIFY(sendError(webhookAt(silent.serverPort()), 1s).startsWith(u"no reply within"));
    }
};

BINOME_TEST(TstTargets)
#include "tst_targets.moc"
