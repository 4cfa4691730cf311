// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/output/incidenttext.h"
#include "core/incidents/incidentexchange.h"
#include "tests/testmain.h"
#include "tests/unit/incidents/incidentsample.h"

#include <QRandomGenerator>
#include <QTest>

using namespace Core;

namespace
{
QByteArray sampleExchangeReply()
{
    IncidentRecord record = IncidentSample::nodeFailure("a", 0, 90);
    record.notes = {{IncidentSample::at(100), QStringLiteral("root"), QStringLiteral("text")}};
    return toJson(ExchangeReply{.records = {record, IncidentSample::nodeFailure("b", 60, -1)},
                                .cursor = {QStringLiteral("file"), 2}});
}

QByteArray withDamagedValues(QByteArray text, QRandomGenerator &random)
{
    static const QByteArrayList values{"null",
                                       "-1",
                                       "1e308",
                                       "[]",
                                       "{}",
                                       "\"\"",
                                       "\"%1%9%n\"",
                                       "true",
                                       "[[{}]]",
                                       "\"\\ud800\"",
                                       "\"9999-12-31T00:00:00Z\""};
    for (int i = random.bounded(1, 5); i > 0; --i) {
        const qsizetype colon = text.indexOf("\":", random.bounded(text.size()));
        if (colon >= 0) // the old value moves to an unknown key
            text.insert(colon + 2, values.at(random.bounded(values.size())) + ",\"old\":");
    }
    return text;
}
} // namespace

// A watcher and its consoles read each other's JSON.
class TstIncidentMutations : public QObject
{
    Q_OBJECT
private slots:
    void aTruncatedMessageIsRejected()
    {
        const QByteArray sample = sampleExchangeReply().trimmed();
        QVERIFY(parseExchangeReply(sample));
        for (qsizetype size = 0; size < sample.size(); ++size)
            QVERIFY(!parseExchangeReply(sample.first(size)));
    }

    void oversizedAndNewerMessagesAreRejected()
    {
        QByteArray sample = sampleExchangeReply();
        QVERIFY(!parseExchangeRequest(sample + QByteArray(largestExchangeMessage, ' ')));
        sample.replace("\"formatVersion\":1", "\"formatVersion\":2");
        QVERIFY(logText(parseExchangeRequest(sample).error().what).contains(u"newer version"));
    }

    void acceptedMessagesCanBeStoredAndShown()
    {
        const QByteArray sample = sampleExchangeReply();
        QRandomGenerator random(20261227);
        int accepted = 0;
        for (int round = 0; round < 2000; ++round) {
            const QByteArray text = withDamagedValues(sample, random);
            const Expected<ExchangeReply> reply = parseExchangeReply(text);
            if (!reply) {
                QCOMPARE(reply.error().kind, ErrorKind::ParseFailed);
                continue;
            }
            ++accepted;
            QList<IncidentRecord> records;
            for (const IncidentRecord &record : reply->records)
                applyChange(records, {IncidentChange::Kind::Merge, record});
            for (const IncidentRecord &record : std::as_const(records))
                QVERIFY2(Ctl::incidentText(record).contains(record.id), text.constData());
            QVERIFY2(parseExchangeReply(toJson(ExchangeReply{records, {}})), text.constData());
        }
        QVERIFY(accepted > 500);
    }
};

BINOME_TEST(TstIncidentMutations)
#include "tst_incidentmutations.moc"
