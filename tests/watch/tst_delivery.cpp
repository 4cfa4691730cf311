// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/watch/courier.h"
#include "core/watch/mailtarget.h"
#include "core/watch/serverreply.h"
#include "core/watch/webhooktarget.h"
#include "tests/testmain.h"
#include "tests/watch/watchsample.h"

#include <QElapsedTimer>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Watch;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr int deliveryTimeoutMs = 60'000; // ms

// Passes each received line to `respond`, and sends the result unless it is empty.
class LineServer : public QTcpServer
{
public:
    LineServer(const QByteArray &greeting,
               const std::function<QByteArray(const QByteArray &)> &respond)
    {
        listen(QHostAddress::LocalHost);
        connect(this, &QTcpServer::newConnection, this, [this, greeting, respond] {
            QTcpSocket *socket = nextPendingConnection();
            socket->write(greeting);
            connect(socket, &QTcpSocket::readyRead, socket, [socket, respond] {
                while (socket->canReadLine())
                    socket->write(respond(socket->readLine().trimmed()));
            });
        });
    }
    QString url(const QString &scheme) const
    {
        return u"%1://127.0.0.1:%2"_s.arg(scheme).arg(serverPort());
    }
};

class MailServer
{
public:
    QMap<QByteArray, QByteArray> refusals; // by the start of the command
    QMap<QByteArray, int> mailboxes; // the number of mails per recipient
    QByteArray helo;

    NamedTarget target(const QStringList &to, const QString &heloName = {}) const
    {
        return {u"mail"_s,
                std::make_shared<MailTarget>(Server{m_server.url(u"smtp"_s)}, MailSecurity::None,
                                             Envelope{u"binome@example.org"_s, to, heloName})};
    }

private:
    QByteArray respond(const QByteArray &line)
    {
        if (m_readsMail && line != ".")
            return {};
        for (auto refusal = refusals.cbegin(); refusal != refusals.cend(); ++refusal) {
            if (line.startsWith(refusal.key())) {
                m_readsMail = false;
                return refusal.value() + "\r\n";
            }
        }
        if (line.startsWith("EHLO")) {
            helo = line.mid(5);
            m_recipients.clear();
        }
        if (line.startsWith("RCPT"))
            m_recipients << line.mid(9, line.indexOf('@') - 9);
        for (const QByteArray &recipient : m_readsMail ? m_recipients : QByteArrayList())
            ++mailboxes[recipient];
        m_readsMail = line == "DATA";
        return m_readsMail ? "354 go on\r\n" : "250 ok\r\n";
    }

    bool m_readsMail = false;
    QByteArrayList m_recipients;
    LineServer m_server{"220 ready\r\n", [this](const QByteArray &line) { return respond(line); }};
};

LineServer httpServerReplying(const QByteArray &status, const QByteArray &body)
{
    const QByteArray reply = "HTTP/1.1 " + status
        + " X\r\nContent-Length: " + QByteArray::number(body.size()) + "\r\n\r\n" + body;
    return {{}, [reply](const QByteArray &line) { return line.isEmpty() ? reply : QByteArray(); }};
}

struct Delivery {
    Delivery(const NamedTarget &target, const QTemporaryDir &folder)
        : outbox(folder.filePath(u"alerts.db"_s), {target.name}), opened(outbox.open().has_value()),
          courier(target, outbox)
    {
        QObject::connect(&courier, &Courier::notice,
                         [this](const Message &text) { log += logText(text); });
    }
    void queue(AlertEvent event)
    {
        Alert alert = alertAbout(nodeFailure(), event);
        alert.at = QDateTime::currentDateTimeUtc();
        outbox.enqueue(alert);
    }
    qsizetype queuedAlertCount() const { return outbox.queue(courier.name()).size(); }

    QString log;
    Outbox outbox;
    bool opened;
    Courier courier;
};
} // namespace

// Delivery to servers that defer or refuse messages.
class TstDelivery : public QObject
{
    Q_OBJECT
private slots:
    void initTestCase() { qputenv("no_proxy", "*"); }

    void aDeferredRecipientGetsEachMailOnceEvenAfterARestart()
    {
        const QTemporaryDir folder;
        MailServer server;
        server.refusals
            = {{"RCPT TO:<grey", "451 greylisted"}, {"RCPT TO:<gone", "550 no such user"}};
        const NamedTarget target
            = server.target({u"ops@example.org"_s, u"grey@example.org"_s, u"gone@example.org"_s});
        {
            Delivery first(target, folder);
            QVERIFY(first.opened);
            first.queue(AlertEvent::Opened);
            first.queue(AlertEvent::Ended);
            QTRY_VERIFY_WITH_TIMEOUT(!first.outbox.queue(target.name).last().recipients.isEmpty(),
                                     deliveryTimeoutMs);
            QCOMPARE(server.mailboxes, (QMap<QByteArray, int>{{"ops", 2}}));
            QVERIFY2(first.log.contains(u"gone@example.org (550 no such user)"),
                     qPrintable(first.log));
        }
        server.refusals.remove("RCPT TO:<grey");
        const Delivery second(target, folder);
        QTRY_COMPARE_WITH_TIMEOUT(second.queuedAlertCount(), 0, deliveryTimeoutMs);
        QCOMPARE(server.mailboxes, (QMap<QByteArray, int>{{"ops", 2}, {"grey", 2}}));
    }

    void aRefusedRecipientIsNamedAndNotRetried()
    {
        const QTemporaryDir folder;
        MailServer server;
        server.refusals = {{"RCPT TO:<gone", "550 no such user"}};
        Delivery delivery(
            server.target({u"gone@example.org"_s, u"ops@example.org"_s}, u"monitor.example.org"_s),
            folder);
        delivery.queue(AlertEvent::Opened);
        QTRY_COMPARE_WITH_TIMEOUT(delivery.queuedAlertCount(), 0, deliveryTimeoutMs);
        QCOMPARE(server.mailboxes, (QMap<QByteArray, int>{{"ops", 1}}));
        QCOMPARE(server.helo, "monitor.example.org");
        QVERIFY2(delivery.log.contains(u"gone@example.org (550"), qPrintable(delivery.log));
    }

    void aRefusedMailStaysQueuedWithTheServersReply_data()
    {
        QTest::addColumn<QByteArray>("command");
        for (const char *command : {"MAIL", "RCPT", "DATA", "."})
            QTest::newRow(command) << QByteArray(command);
    }
    void aRefusedMailStaysQueuedWithTheServersReply()
    {
        QFETCH(QByteArray, command);
        const QTemporaryDir folder;
        MailServer server;
        server.refusals = {{command, "504 need fully-qualified hostname"}};
        Delivery delivery(server.target({u"ops@example.org"_s}), folder);
        delivery.queue(AlertEvent::Opened);
        QTRY_VERIFY_WITH_TIMEOUT(!delivery.log.isEmpty(), deliveryTimeoutMs);
        QVERIFY2(delivery.log.contains(u"504 need fully-qualified"), qPrintable(delivery.log));
        QCOMPARE(delivery.queuedAlertCount(), 1);
    }

    void aRefusedMailLoginPausesTheTarget()
    {
        const QTemporaryDir folder;
        const LineServer server("220 ready\r\n", [](const QByteArray &line) -> QByteArray {
            if (line.startsWith("EHLO"))
                return "250-mail\r\n250 AUTH PLAIN\r\n";
            if (line.startsWith("AUTH"))
                return "334 \r\n";
            return "535 disabled: " + line + "\r\n";
        });
        const auto mail = std::make_shared<MailTarget>(
            Server{server.url(u"smtp"_s), u"ops"_s, u"hunter2"_s}, MailSecurity::None,
            Envelope{u"a@example.org"_s, {u"b@example.org"_s}, u"monitor"_s});
        Delivery delivery({u"mail"_s, mail}, folder);
        delivery.queue(AlertEvent::Opened);
        QTRY_VERIFY_WITH_TIMEOUT(!delivery.log.isEmpty(), deliveryTimeoutMs);
        QVERIFY2(delivery.log.contains(u"535 disabled: ***."), qPrintable(delivery.log));
        QVERIFY(delivery.courier.remainingPause() > 10min);
    }

    void anHttpErrorIsExplained_data()
    {
        QTest::addColumn<bool>("pauses");
        QTest::newRow("401") << true;
        QTest::newRow("403") << true;
        QTest::newRow("404") << false;
    }
    void anHttpErrorIsExplained()
    {
        QFETCH(bool, pauses);
        const QTemporaryDir folder;
        const LineServer server = httpServerReplying(QTest::currentDataTag(), "no channel\nnight");
        const auto webhook = std::make_shared<WebhookTarget>(
            Server{.url = server.url(u"http"_s), .token = u"hunter2"_s}, std::nullopt, u"night"_s);
        Delivery delivery({u"hook"_s, webhook}, folder);
        delivery.queue(AlertEvent::Opened);
        QTRY_VERIFY_WITH_TIMEOUT(!delivery.log.isEmpty(), deliveryTimeoutMs);
        QVERIFY2(delivery.log.contains(u"(no channel ***)"), qPrintable(delivery.log));
        QCOMPARE(delivery.courier.remainingPause() > 10min, pauses);
    }

    void aRefusedClientSecretPausesTheTarget()
    {
        const QTemporaryDir folder;
        const LineServer server = httpServerReplying("400", "invalid_client hunter%262");
        const auto mail = std::make_shared<MailTarget>(
            Server(), MailSecurity::Tls, Envelope{u"a@example.org"_s, {u"b@example.org"_s}},
            OAuthConfig{server.url(u"http"_s), u"id"_s, u"hunter&2"_s, u"mail"_s});
        Delivery delivery({u"mail"_s, mail}, folder);
        delivery.queue(AlertEvent::Opened);
        QTRY_VERIFY_WITH_TIMEOUT(!delivery.log.isEmpty(), deliveryTimeoutMs);
        QVERIFY2(delivery.log.contains(u"(invalid_client ***)"), qPrintable(delivery.log));
        QVERIFY(delivery.courier.remainingPause() > 10min);
    }

    void thePauseGrowsUntilALoginSucceeds()
    {
        LoginBackoff backoff;
        const SendResult refused = failure(ErrorKind::AuthRefused, {});
        const SendResult timedOut = failure(ErrorKind::Timeout, {});
        QList<qint64> minutes;
        for (const SendResult &result :
             {refused, timedOut, refused, refused, refused, SendResult(), refused})
            minutes << backoff.pauseAfter(result).count();
        QCOMPARE(minutes, (QList<qint64>{15, 0, 30, 60, 60, 0, 15}));
    }

    void aQuotedReplyHasNoSecretOrMarkup()
    {
        const Server server{u"https://example.org/hooks/T0K3N?sig=a%2Bb99"_s, u"ops"_s,
                            u"hunter2"_s, u"0123456789abcdefghij"_s};
        QCOMPARE(replyExcerpt("<style>p{}</style><p>Cannot POST /hooks/T0K3N</p>", server),
                 u"Cannot POST ***"_s);
        QCOMPARE(replyExcerpt("hooks T0K3N a+b99 b3BzOmh1bnRlcjI= 0123456789abcd...\x1b", server),
                 u"hooks *** *** *** ***..."_s);
        QCOMPARE(replyExcerpt(QByteArray(100'000, 'x'), server).size(), 300);
    }

    void retryAfterPausesNewAlertsToo()
    {
        const QTemporaryDir folder;
        QElapsedTimer clock;
        QList<qint64> requests;
        const LineServer server({}, [&](const QByteArray &line) -> QByteArray {
            if (!line.isEmpty())
                return {};
            requests << clock.elapsed();
            return (requests.size() == 1 ? "HTTP/1.1 429 Slow\r\nRetry-After: 3\r\n"
                                         : "HTTP/1.1 200 OK\r\n")
                + QByteArray("Content-Length: 0\r\n\r\n");
        });
        clock.start();
        const auto webhook = std::make_shared<WebhookTarget>(Server{server.url(u"http"_s)},
                                                             std::nullopt, QString());
        Delivery delivery({u"hook"_s, webhook}, folder);
        delivery.queue(AlertEvent::Opened);
        QTRY_VERIFY_WITH_TIMEOUT(!delivery.log.isEmpty(), deliveryTimeoutMs);
        delivery.queue(AlertEvent::Ended);
        QTRY_COMPARE_WITH_TIMEOUT(delivery.queuedAlertCount(), 0, deliveryTimeoutMs);
        QCOMPARE(requests.size(), 3);
        QVERIFY(requests.at(1) - requests.at(0) >= 2'900);
    }
};

BINOME_TEST(TstDelivery)
#include "tst_delivery.moc"
