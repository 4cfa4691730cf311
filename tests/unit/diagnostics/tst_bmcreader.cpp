// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/diagnostics/ipmireader.h"
#include "tests/testmain.h"
#include "tests/unit/bmcrecords.h"

#include <QSignalSpy>
#include <QTest>

using namespace Core;
using namespace BmcRecords;
using namespace Qt::StringLiterals;

namespace
{
// A BMC that follows the standard exactly, with optional faults.
struct Bmc {
    QList<QByteArray> records{fullRecord(), supplyRecord()};
    QList<QByteArray> entries{entry(1, 0), entry(2, 3)};
    QHash<quint8, QByteArray> readings{{3, QByteArray("\0\xc8\xc0\0", 4)},
                                       {9, QByteArray("\0\0\xc0\x01\x80", 5)}};
    bool hasCircularList = false; // the last record links back to the first
    int reservationsToCancel = 0;
    int firstUnansweredQuery = -1; // -1 if every query is answered
    int asked = 0;
    int largestRequestedPart = 0;

    QByteArray record(const QByteArray &data)
    {
        if (reservationsToCancel > 0) {
            --reservationsToCancel;
            return "\xc5";
        }
        const int at = quint8(data[2]) | quint8(data[3]) << 8;
        if (at >= records.size())
            return "\xcb";
        const bool last = at + 1 == records.size();
        const int next = !last ? at + 1 : hasCircularList ? 0 : 0xffff;
        largestRequestedPart = std::max(largestRequestedPart, int(quint8(data[5])));
        QByteArray answer(1, '\0');
        answer += char(next & 0xff);
        answer += char(next >> 8);
        return answer + records[at].mid(quint8(data[4]), quint8(data[5]));
    }
    QByteArray logEntry(const QByteArray &data) const
    {
        const int id = quint8(data[2]) | quint8(data[3]) << 8;
        const int at = id == 0 ? 0 : id - 1;
        if (at >= entries.size())
            return "\xcb";
        const bool last = at + 1 == entries.size();
        const int next = !last ? at + 2 : hasCircularList ? 1 : 0xffff;
        QByteArray answer(1, '\0');
        answer += char(next & 0xff);
        answer += char(next >> 8);
        return answer + entries[at];
    }
    QByteArray answer(quint8 function, quint8 command, const QByteArray &data)
    {
        if (function == 0x04)
            return readings.value(quint8(data[0]), "\xcb");
        switch (command) {
        case 0x22:
            return QByteArray("\0\1\0", 3);
        case 0x23:
            return record(data);
        case 0x40: {
            QByteArray info(15, '\0');
            info[2] = char(entries.size() & 0xff);
            info[3] = char(entries.size() >> 8);
            return info;
        }
        case 0x43:
            return logEntry(data);
        default:
            return "\xc1";
        }
    }
    BmcQuery query()
    {
        return [this](quint8 function, quint8 command, const QByteArray &data) {
            if (++asked > 20'000)
                qFatal("it asks for ever");
            Expected<QByteArray> said = answer(function, command, data);
            if (firstUnansweredQuery >= 0 && asked >= firstUnansweredQuery)
                said = failure(ErrorKind::Unreachable, message("%1", {u"silent"_s}));
            return QtFuture::makeReadyFuture(said);
        };
    }
};

std::optional<Expected<BmcReport>> readFrom(Bmc &bmc)
{
    IpmiReader reader(bmc.query());
    QList<Expected<BmcReport>> done;
    QObject::connect(&reader, &BmcReader::done, &reader,
                     [&](const Expected<BmcReport> &report) { done << report; });
    QSignalSpy doneSignals(&reader, &BmcReader::done);
    reader.start();
    if ((done.isEmpty() && !doneSignals.wait(60'000)) || done.size() != 1)
        return std::nullopt;
    return done.first();
}
} // namespace

// Reading all records in sequence from a BMC that may be faulty.
class TstBmcReader : public QObject
{
    Q_OBJECT
private slots:
    void everythingIsReadInOrder();
    void recordsAreRequestedInSmallParts();
    void aLostReservationIsRenewed();
    void circularRecordListsTerminate();
    void endlessLogsAreBounded();
    void partialResultsSurviveABmcTimeout();
    void theEventLogIsReadEvenWithoutSensorRecords();
};

void TstBmcReader::everythingIsReadInOrder()
{
    Bmc bmc;
    const auto report = readFrom(bmc);
    QVERIFY(report && *report);
    const BmcReport &read = **report;
    QVERIFY(!read.trouble);
    QCOMPARE(read.sensors.size(), 2);
    QVERIFY(qAbs(read.sensors[0].reading.value.value_or(0) - 12) < 1e-9);
    QCOMPARE(read.sensors[1].reading.health, SensorHealth::Ok);
    QCOMPARE(read.events.size(), 2);
    QCOMPARE(read.events[0].id, quint16(2)); // the newest first
    QCOMPARE(read.names.value(9), u"PS1"_s);
    QCOMPARE(read.eventsStored, 2);
}

void TstBmcReader::recordsAreRequestedInSmallParts()
{
    Bmc bmc;
    bmc.records = {fullRecord(3, QByteArray(16, 'x'))};
    const auto report = readFrom(bmc);
    QVERIFY(report && *report);
    QCOMPARE((*report)->sensors.first().sensor.name, QString(16, u'x'));
    QVERIFY(bmc.largestRequestedPart <= 16);
}

void TstBmcReader::aLostReservationIsRenewed()
{
    Bmc bmc;
    bmc.reservationsToCancel = 3;
    auto report = readFrom(bmc);
    QCOMPARE((*report)->sensors.size(), 2);
    Bmc busy;
    busy.reservationsToCancel = 1'000'000; // constant writes must not prevent reading the log
    report = readFrom(busy);
    QCOMPARE((*report)->sensors.size(), 0);
    QCOMPARE((*report)->events.size(), 2);
}

void TstBmcReader::circularRecordListsTerminate()
{
    Bmc bmc;
    bmc.hasCircularList = true;
    const auto report = readFrom(bmc);
    QVERIFY(report && *report);
    QCOMPARE((*report)->sensors.size(), 2);
    QVERIFY((*report)->events.size() <= 3);
}

void TstBmcReader::endlessLogsAreBounded()
{
    Bmc bmc;
    for (int i = 3; i < 6000; ++i)
        bmc.entries << entry(quint16(i), 0);
    const auto report = readFrom(bmc);
    QVERIFY(report && *report);
    QCOMPARE((*report)->events.size(), 1000);
    QCOMPARE((*report)->events.first().id, quint16(4000));
    QCOMPARE((*report)->eventsStored, 5999);
    Bmc records;
    records.records = QList<QByteArray>(700, fullRecord());
    QCOMPARE((*readFrom(records))->sensors.size(), 512);
}

void TstBmcReader::partialResultsSurviveABmcTimeout()
{
    Bmc bmc;
    bmc.firstUnansweredQuery = 1;
    auto report = readFrom(bmc);
    QVERIFY(report);
    QVERIFY(!*report);
    QCOMPARE(report->error().kind, ErrorKind::Unreachable);
    Bmc later;
    later.firstUnansweredQuery = 8;
    report = readFrom(later);
    QVERIFY(report && *report);
    QVERIFY((*report)->trouble);
    QVERIFY(!(*report)->sensors.isEmpty());
}

void TstBmcReader::theEventLogIsReadEvenWithoutSensorRecords()
{
    Bmc bmc;
    bmc.records.clear();
    const auto report = readFrom(bmc);
    QVERIFY(report && *report);
    QVERIFY((*report)->sensors.isEmpty());
    QCOMPARE((*report)->events.size(), 2);
}

BINOME_TEST(TstBmcReader)
#include "tst_bmcreader.moc"
