// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/bmc/redfishrig.h"
#include "tests/testmain.h"

#include <QTimer>

using namespace Core;
using namespace Testing;
using namespace std::chrono_literals;

namespace
{
constexpr auto getSystem = "GET /redfish/v1/Systems/1";
constexpr auto postReset = "POST /redfish/v1/Systems/1/Reset";
constexpr auto postLogin = "POST /redfish/v1/Sessions";

void addRedfishRoutes()
{
    QTest::addColumn<RedfishRoute>("route");
    QTest::newRow("direct") << RedfishRoute::Direct;
    QTest::newRow("through a node") << RedfishRoute::ThroughNode;
}

QByteArray redfishErrorBody(const QByteArray &id)
{
    return "{\"error\":{\"@Message.ExtendedInfo\":[{\"MessageId\":\"" + id + "\"}]}}";
}
} // namespace

class TstRedfishClient : public QObject
{
    Q_OBJECT
private slots:
    void readsAndSwitchesThePower_data() { addRedfishRoutes(); }
    void readsAndSwitchesThePower()
    {
        QFETCH(RedfishRoute, route);
        RedfishRig rig(route);
        QVERIFY(awaitRedfishResult(rig.client->power()) == PowerState::On);
        QVERIFY(awaitRedfishResult(rig.client->setPower(PowerState::Off)).has_value());
        QVERIFY(rig.bmc.received().endsWith("{\"ResetType\":\"ForceOff\"}"));
        QVERIFY(awaitRedfishResult(rig.client->order(BmcOperation::Identify)).has_value());
        QVERIFY(rig.bmc.received().endsWith("{\"IndicatorLED\":\"Blinking\"}"));
        QCOMPARE(rig.bmc.resets(), 1);
    }

    void keepsCredentialsOutOfTheNodesArguments()
    {
        RedfishRig rig(RedfishRoute::ThroughNode);
        QVERIFY(awaitRedfishResult(rig.client->power()).has_value());
        QVERIFY(rig.scripts.takeFirst().contains("s_client"));
        QCOMPARE(rig.scripts, QByteArrayList(3, "curl -q --config -"));
    }

    void usesOneSessionAndEndsIt()
    {
        RedfishRig rig;
        for (int i = 0; i < 3; ++i)
            QVERIFY(awaitRedfishResult(rig.client->power()).has_value());
        QCOMPARE(rig.bmc.logins(), 1);
        rig.client.reset();
        QTRY_COMPARE(rig.bmc.count("DELETE /redfish/v1/Sessions/7"), 1);
    }

    void sendsNothingToAnotherCertificate_data() { addRedfishRoutes(); }
    void sendsNothingToAnotherCertificate()
    {
        QFETCH(RedfishRoute, route);
        RedfishRig rig(route);
        QVERIFY(awaitRedfishResult(rig.client->power()).has_value());
        const QByteArray before = rig.bmc.received();
        rig.bmc.replaceCertificate();
        QVERIFY(failsWith(awaitRedfishResult(rig.client->power()), ErrorKind::HostKeyChanged,
                          "has changed"));
        QVERIFY(failsWith(awaitRedfishResult(rig.client->setPower(PowerState::Off)),
                          ErrorKind::HostKeyChanged, "has changed"));
        QCOMPARE(rig.bmc.received(), before);
    }

    void triesAWrongPasswordOnce_data() { addRedfishRoutes(); }
    void triesAWrongPasswordOnce()
    {
        QFETCH(RedfishRoute, route);
        RedfishRig rig(route, "wrong");
        const auto simultaneous = rig.client->power();
        for (int i = 0; i < 3; ++i)
            QVERIFY(failsWith(awaitRedfishResult(rig.client->power()), ErrorKind::AuthRefused,
                              "password"));
        QVERIFY(!awaitRedfishResult(simultaneous));
        QCOMPARE(rig.bmc.logins() + rig.bmc.received().count("Authorization"), 1);
    }

    void triesABasicLoginOnceWhateverTheStatus()
    {
        for (const int status : {400, 403}) {
            RedfishRig rig(RedfishRoute::ThroughNode);
            rig.bmc.script("GET /redfish/v1/Systems", ScriptedRedfish::response(status, "{}"), 3);
            for (int i = 0; i < 3; ++i)
                QVERIFY(failsWith(awaitRedfishResult(rig.client->power()), ErrorKind::AuthRefused,
                                  "password"));
            QCOMPARE(rig.bmc.count("GET /redfish/v1/Systems"), 1);
        }
    }

    void reportsWhyALoginIsRefused_data()
    {
        QTest::addColumn<int>("status");
        QTest::addColumn<QByteArray>("id");
        QTest::addColumn<QByteArray>("words");
        QTest::newRow("locked") << 401 << QByteArray("Oem.AccountLocked") << QByteArray("Unlock");
        QTest::newRow("delayed") << 400 << QByteArray("iLO.2.8.LoginAttemptDelayed")
                                 << QByteArray("Unlock");
        QTest::newRow("expired password")
            << 403 << QByteArray("Base.1.8.PasswordChangeRequired") << QByteArray("change");
    }
    void reportsWhyALoginIsRefused()
    {
        QFETCH(int, status);
        QFETCH(QByteArray, id);
        QFETCH(QByteArray, words);
        RedfishRig rig;
        rig.bmc.script(postLogin, ScriptedRedfish::response(status, redfishErrorBody(id)));
        for (int i = 0; i < 2; ++i)
            QVERIFY(failsWith(awaitRedfishResult(rig.client->power()), ErrorKind::Refused,
                              words.constData()));
        QCOMPARE(rig.bmc.logins(), 1);
    }

    void worksWithoutAFreeSession()
    {
        RedfishRig rig;
        rig.bmc.script(postLogin,
                       ScriptedRedfish::response(503, redfishErrorBody("SessionLimitExceeded")));
        QVERIFY(awaitRedfishResult(rig.client->power()) == PowerState::On);
    }

    void renewsAnExpiredSessionBeforeACommand()
    {
        RedfishRig rig;
        QVERIFY(awaitRedfishResult(rig.client->power()).has_value());
        rig.bmc.expireSessions();
        QVERIFY(awaitRedfishResult(rig.client->setPower(PowerState::Off)).has_value());
        QCOMPARE(rig.bmc.logins(), 2);
        QCOMPARE(rig.bmc.resets(), 1);
    }

    void logsOutAfterTheBmcHasClosedTheConnection()
    {
        RedfishRig rig;
        QVERIFY(awaitRedfishResult(rig.client->power()).has_value());
        rig.bmc.closeConnections();
        rig.client.reset();
        QTRY_COMPARE_WITH_TIMEOUT(rig.bmc.count("DELETE /redfish/v1/Sessions/7"), 1, 30'000);
    }

    // A session replaces its client as soon as cluster.conf names another login.
    void logsOutEvenIfItIsDeletedDuringTheLogin()
    {
        RedfishRig rig;
        const auto pending = rig.client->power();
        while (rig.bmc.logins() == 0)
            QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
        rig.client.reset();
        QTRY_COMPARE_WITH_TIMEOUT(rig.bmc.count("DELETE /redfish/v1/Sessions/7"), 1, 30'000);
        QVERIFY(pending.isFinished());
        QCOMPARE(rig.bmc.count("GET /redfish/v1/Systems"), 0);
    }

    void recoversFromOneStray401_data() { addRedfishRoutes(); }
    void recoversFromOneStray401()
    {
        QFETCH(RedfishRoute, route);
        RedfishRig rig(route);
        for (int round = 0; round < 6; ++round) {
            QVERIFY(awaitRedfishResult(rig.client->power()) == PowerState::On);
            rig.bmc.expireSessions();
            rig.bmc.script(route == RedfishRoute::Direct ? postLogin : getSystem,
                           ScriptedRedfish::response(401, "{}"));
        }
        QVERIFY(awaitRedfishResult(rig.client->power()) == PowerState::On);
        rig.bmc.script(postReset, ScriptedRedfish::response(401, "{}"));
        QVERIFY(awaitRedfishResult(rig.client->setPower(PowerState::Off)).has_value());
        QCOMPARE(rig.bmc.resets(), 2); // the first request was refused
    }

    void triesAChangedPasswordOnlyAFewTimes()
    {
        ScriptedRedfish bmc;
        const auto client = redfishClientOf(bmc, RedfishRoute::Direct, ScriptedRedfish::password,
                                            {.connect = 30s}, nullptr,
                                            {.pause = 0ms, .loginRetries = {0ms, 0ms, 0ms}});
        QVERIFY(awaitRedfishResult(client->power()).has_value());
        bmc.expireSessions();
        bmc.script(postLogin, ScriptedRedfish::response(401, "{}"), 100);
        for (int i = 0; i < 10; ++i)
            QVERIFY(
                failsWith(awaitRedfishResult(client->power()), ErrorKind::AuthRefused, "password"));
        QCOMPARE(bmc.logins(), 1 + 5);
    }

    void followsNoRedirectToAnotherHost()
    {
        RedfishRig rig;
        rig.bmc.script("GET /redfish/v1/Systems",
                       ScriptedRedfish::response(
                           308, {}, "Location: https://other.invalid/redfish/v1/Systems/1\r\n"));
        QVERIFY(failsWith(awaitRedfishResult(rig.client->power()), ErrorKind::ParseFailed,
                          "another host"));
        QCOMPARE(rig.bmc.count(getSystem), 0);
    }

    void reportsAPowerCycleThatStopsHalfway()
    {
        RedfishRig rig; // the server's power stays on
        QVERIFY(failsWith(awaitRedfishResult(rig.client->setPower(PowerState::Cycling)),
                          ErrorKind::Timeout, "the server may be off"));
        QCOMPARE(rig.bmc.resets(), 1);
    }

    void readsALongReplyInSmallChunks()
    {
        RedfishRig rig;
        const QByteArray body = "{\"PowerState\":\"On\"}" + QByteArray(1'500'000, ' ');
        QByteArray reply = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n";
        for (qsizetype at = 0; at < body.size(); at += 64) {
            const QByteArray chunk = body.mid(at, 64);
            reply += QByteArray::number(chunk.size(), 16) + "\r\n" + chunk + "\r\n";
        }
        rig.bmc.script(getSystem, reply + "0\r\n\r\n");
        QVERIFY(awaitRedfishResult(rig.client->power()) == PowerState::On);
    }

    void doesNotLogInForeverWhenTokensAreRejected()
    {
        RedfishRig rig;
        rig.bmc.script("GET /redfish/v1/Systems", ScriptedRedfish::response(401, "{}"), 10);
        QVERIFY(!awaitRedfishResult(rig.client->power()));
        QVERIFY(!awaitRedfishResult(rig.client->power()));
        QCOMPARE(rig.bmc.logins(), 1);
    }

    void repeatsAQueryWhenTheKeptConnectionCloses()
    {
        RedfishRig rig;
        QVERIFY(awaitRedfishResult(rig.client->power()).has_value());
        rig.bmc.script(getSystem, ScriptedRedfish::hangUp);
        QVERIFY(awaitRedfishResult(rig.client->power()) == PowerState::On);
    }

    void neverSendsACommandTwice_data()
    {
        QTest::addColumn<RedfishRoute>("route");
        QTest::addColumn<QByteArray>("response");
        QTest::addColumn<ErrorKind>("kind");
        QTest::addColumn<QByteArray>("words");
        const auto row = [](const char *name, const QByteArray &response, ErrorKind kind,
                            const QByteArray &words, RedfishRoute route = RedfishRoute::Direct) {
            QTest::newRow(name) << route << response << kind << words;
        };
        const auto status = [](int code, const QByteArray &body = "{}") {
            return ScriptedRedfish::response(code, body,
                                             "Location: /redfish/v1/Systems/1/Reset\r\n");
        };
        row("closed", ScriptedRedfish::hangUp, ErrorKind::Timeout, "may or may not");
        row("closed, through a node", ScriptedRedfish::hangUp, ErrorKind::Timeout, "may or may not",
            RedfishRoute::ThroughNode);
        row("server error", status(500), ErrorKind::Timeout, "may or may not");
        row("redirect", status(307), ErrorKind::Timeout, "may or may not");
        row("see other",
            ScriptedRedfish::response(303, "{}", "Location: /redfish/v1/Systems/1/Reset/\r\n"),
            ErrorKind::Timeout, "may or may not");
        row("web page", status(200, "<html>"), ErrorKind::Timeout, "may or may not");
        row("read-only user", status(403), ErrorKind::Refused, "Operator role");
        row("conflict", status(409), ErrorKind::CommandFailed, "HTTP 409");
    }
    void neverSendsACommandTwice()
    {
        QFETCH(RedfishRoute, route);
        QFETCH(QByteArray, response);
        QFETCH(ErrorKind, kind);
        QFETCH(QByteArray, words);
        RedfishRig rig(route);
        rig.bmc.script(postReset, response);
        QVERIFY(failsWith(awaitRedfishResult(rig.client->setPower(PowerState::Off)), kind,
                          words.constData()));
        QVERIFY(awaitRedfishResult(rig.client->power()).has_value());
        QCOMPARE(rig.bmc.resets(), 1);
    }

    void acceptsARefusalIfThePowerIsAlreadyAsRequested()
    {
        RedfishRig rig;
        rig.bmc.script(postReset, ScriptedRedfish::response(409, "{}"));
        QVERIFY(awaitRedfishResult(rig.client->setPower(PowerState::On)).has_value());
    }

    void reportsASlowBmc()
    {
        RedfishRig rig(RedfishRoute::Direct, ScriptedRedfish::password, {30s, 300ms});
        rig.bmc.script("GET /redfish/v1/", ScriptedRedfish::silence);
        QVERIFY(failsWith(awaitRedfishResult(rig.client->setPower(PowerState::Off)),
                          ErrorKind::Unreachable, "did not respond within"));
        QCOMPARE(rig.bmc.resets(), 0);
    }

    void aTricklingReplyDoesNotExtendTheTimeLimit()
    {
        constexpr auto getRoot = "GET /redfish/v1/";
        RedfishRig rig(RedfishRoute::Direct, ScriptedRedfish::password, {30s, 300ms});
        rig.bmc.script(getRoot, "HTTP/1.1 200 OK\r\nContent-Length: 100000\r\n\r\n");
        QTimer trickle;
        trickle.callOnTimeout(this, [&] {
            if (rig.bmc.count(getRoot) > 0)
                rig.bmc.sendOnAllConnections(" ");
        });
        trickle.start(20ms);
        QVERIFY(failsWith(awaitRedfishResult(rig.client->setPower(PowerState::Off)),
                          ErrorKind::Unreachable, "did not respond within"));
    }

    void cancellationReportsWhetherTheCommandWasSent()
    {
        RedfishRig rig;
        std::stop_source early;
        const auto unsent = rig.client->setPower(PowerState::Off, early.get_token());
        early.request_stop();
        QVERIFY(failsWith(awaitRedfishResult(unsent), ErrorKind::Cancelled,
                          "No power command was sent"));
        rig.bmc.script(postReset, ScriptedRedfish::silence);
        const auto sent = rig.client->setPower(PowerState::Off);
        QTRY_COMPARE_WITH_TIMEOUT(rig.bmc.resets(), 1, 30'000);
        rig.client.reset();
        QVERIFY(failsWith(awaitRedfishResult(sent), ErrorKind::Cancelled, "may or may not"));
    }

    void sendsNoPasswordToAWebPage()
    {
        RedfishRig rig;
        rig.bmc.put("/redfish/v1/", "\n<!DOCTYPE html><html>Log in</html>");
        QVERIFY(
            failsWith(awaitRedfishResult(rig.client->power()), ErrorKind::ParseFailed, "web page"));
        QCOMPARE(rig.bmc.logins(), 0);
    }

    void refusesToGuessAmongSystems()
    {
        RedfishRig rig;
        rig.bmc.put("/redfish/v1/Systems",
                    "{\"Members\":[{\"@odata.id\":\"/redfish/v1/Systems/1\"}],"
                    "\"Members@odata.nextLink\":\"/redfish/v1/Systems?$skip=1\"}");
        QVERIFY(failsWith(awaitRedfishResult(rig.client->setPower(PowerState::Off)),
                          ErrorKind::Refused, "several systems"));
        QCOMPARE(rig.bmc.resets(), 0);
    }

    void onlyTheOffStateCountsAsPoweredOff()
    {
        RedfishRig rig;
        rig.bmc.put(ScriptedRedfish::systemPath, "{\"PowerState\":\"PoweringOff\"}");
        QVERIFY(awaitRedfishResult(rig.client->power()) == PowerState::On);
        rig.bmc.put(ScriptedRedfish::systemPath, "{\"PowerState\":null}");
        QVERIFY(failsWith(awaitRedfishResult(rig.client->power()), ErrorKind::ParseFailed,
                          "power state"));
        rig.bmc.put(ScriptedRedfish::systemPath, "{\"PowerState\":\"Off\"}");
        QVERIFY(awaitRedfishResult(rig.client->power()) == PowerState::Off);
    }
};

BINOME_TEST(TstRedfishClient)
#include "tst_redfishclient.moc"
