// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/bmc/redfishjson.h"
#include "core/diagnostics/redfishrecords.h"
#include "tests/testmain.h"

#include <QRandomGenerator>
#include <QTest>

using namespace Core;

namespace
{
QByteArray chunkedSystemResponse()
{
    const QByteArray json
        = "{\"PowerState\":\"On\",\"Model\":\"R1\",\"Fans\":[{\"Reading\":1}],\"Created\":\"2026-"
          "01-"
          "01T10:00:00Z\",\"Actions\":{\"#ComputerSystem.Reset\":{\"target\":\"/redfish/v1/r\"}}}";
    return "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK\r\nTransfer-Encoding: "
           "chunked\r\n\r\n1;x\r\n"
        + json.first(1) + "\r\n" + QByteArray::number(json.size() - 1, 16) + "\r\n" + json.sliced(1)
        + "\r\n0\r\n\r\n";
}
} // namespace

class TstRedfishMutations : public QObject
{
    Q_OBJECT
private slots:
    void aResponseIsCompleteOnlyAtItsEnd()
    {
        const QByteArray whole = chunkedSystemResponse();
        for (qsizetype size = 0; size < whole.size(); ++size) {
            const auto partial = parseHttpResponse(whole.first(size), HttpInput::MoreMayFollow);
            QVERIFY(partial && !*partial);
            QVERIFY(!parseHttpResponse(whole.first(size), HttpInput::Ended));
        }
        const auto response = parseHttpResponse(whole, HttpInput::MoreMayFollow);
        QVERIFY(response && redfishResourceIn(response->value_or(HttpResponse()), {}));
    }

    void anOversizedResponseIsRefusedAtOnce()
    {
        QVERIFY(!parseHttpResponse("HTTP/1.1 200 OK\r\nContent-Length: 99999999\r\n\r\n",
                                   HttpInput::MoreMayFollow));
        QVERIFY(!parseHttpResponse("HTTP/1.1 200 OK\r\n" + QByteArray(100'000, 'x'),
                                   HttpInput::MoreMayFollow));
    }

    void aDamagedResponseNeverYieldsAnUnsafeRequest()
    {
        const QByteArrayList pieces{"\r\n", "\\n", "\\r", " ", "-1",   "7fffffffffffffff",
                                    "\"",   "[",   "/",   "@", "\xFF", ""};
        QRandomGenerator random(20'261'227);
        int requests = 0;
        for (int round = 0; round < 20'000; ++round) {
            QByteArray text = chunkedSystemResponse();
            const QByteArray &piece = pieces.at(random.bounded(int(pieces.size())));
            text.replace(random.bounded(int(text.size())),
                         round % 2 == 0 ? piece.size() : random.bounded(4), piece);
            const auto response = parseHttpResponse(text, HttpInput::Ended);
            if (!response) {
                QCOMPARE(response.error().kind, ErrorKind::ParseFailed);
                continue;
            }
            const QJsonObject resource
                = redfishResourceIn(response->value_or(HttpResponse()), {}).value_or(QJsonObject());
            QVERIFY(!identityOf(resource).contains(u'\n'));
            QVERIFY(!logEntryRecord(resource).text.isEmpty());
            QVERIFY(thermalLines(resource).size() <= 2);
            if (const Expected<HttpRequest> request = requestFor(PowerState::Off, resource, {})) {
                QVERIFY(request->path.startsWith("/redfish/") && isHttpWord(request->path));
                ++requests;
            }
        }
        QVERIFY(requests > 0);
    }
};

BINOME_TEST(TstRedfishMutations)
#include "tst_redfishmutations.moc"
