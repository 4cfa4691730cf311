// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/diagnostics/sensorrecord.h"
#include "core/diagnostics/sensorwords.h"
#include "tests/testmain.h"
#include "tests/unit/bmcrecords.h"

#include <QRandomGenerator>
#include <QTest>

using namespace Core;
using namespace BmcRecords;
using namespace Qt::StringLiterals;

class TstSensorRecord : public QObject
{
    Q_OBJECT
private slots:
    void rawReadingsAreConvertedToValues_data();
    void rawReadingsAreConvertedToValues();
    void aFullRecordIsRead();
    void thresholdsDetermineTheHealth_data();
    void thresholdsDetermineTheHealth();
    void powerSupplyStatesAreDecoded();
    void namesAreReadInEveryEncoding();
    void otherRecordTypesAreNotSensors();
    void aTruncatedRecordIsAnError();
    void anEventLogEntryIsParsed();
    void oemEntriesAreRead();
    void anyBytesAreReadOrRefused();
};

void TstSensorRecord::rawReadingsAreConvertedToValues_data()
{
    using Format = SensorFormula::Format;
    QTest::addColumn<SensorFormula>("formula");
    QTest::addColumn<int>("raw");
    QTest::addColumn<double>("value");
    const auto row = [](const char *name, SensorFormula formula, int raw, double value) {
        QTest::newRow(name) << formula << raw << value;
    };
    row("as it is", {1, 0, 0, 0, 0, Format::Unsigned}, 200, 200);
    row("two's complement", {1, 0, 0, 0, 0, Format::TwosComplement}, 0xf6, -10);
    row("one's complement", {1, 0, 0, 0, 0, Format::OnesComplement}, 0xf5, -10);
    row("volts", {6, 0, 0, -2, 0, Format::Unsigned}, 200, 12);
    row("shifted", {2, 5, 1, -1, 0, Format::Unsigned}, 10, 7);
    row("negative factor", {-1, 100, 0, 0, 0, Format::Unsigned}, 30, 70);
    row("reciprocal", {1, 0, 0, 0, 7, Format::Unsigned}, 4, 0.25);
    row("square root", {1, 0, 0, 0, 10, Format::Unsigned}, 81, 9);
}

void TstSensorRecord::rawReadingsAreConvertedToValues()
{
    QFETCH(SensorFormula, formula);
    QFETCH(int, raw);
    QFETCH(double, value);
    const auto got = convertedReading(formula, quint8(raw));
    QVERIFY(got);
    QVERIFY2(qAbs(*got - value) < 1e-9, qPrintable(QString::number(*got)));
    formula.linearization = 7;
    QVERIFY(!convertedReading({1, 0, 0, 0, 7, formula.format}, 0)); // 1/0 is undefined
    QVERIFY(!convertedReading({1, 0, 0, 0, 0x70, formula.format}, 1));
}

void TstSensorRecord::aFullRecordIsRead()
{
    const auto record = sensorRecord(fullRecord());
    QVERIFY(record);
    QVERIFY(*record);
    const SensorRecord sensor = **record;
    QCOMPARE(sensor.name, u"12V"_s);
    QCOMPARE(sensor.number, quint8(3));
    QCOMPARE(sensorUnitText(sensor), u"V"_s);
    QCOMPARE(rendered(sensorTypeText(sensor.type)), u"voltage"_s);
    const auto reading = sensorReading(sensor, QByteArray("\xc8\xc0\0", 3));
    QVERIFY(reading);
    QVERIFY(qAbs(reading->value.value_or(0) - 12) < 1e-9);
    QCOMPARE(reading->health, SensorHealth::Ok);
}

void TstSensorRecord::thresholdsDetermineTheHealth_data()
{
    QTest::addColumn<int>("flags");
    QTest::addColumn<int>("state");
    QTest::addColumn<SensorHealth>("health");
    QTest::newRow("within") << 0xc0 << 0xc0 << SensorHealth::Ok;
    QTest::newRow("lower warning") << 0xc0 << 0x01 << SensorHealth::Warning;
    QTest::newRow("upper warning") << 0xc0 << 0x08 << SensorHealth::Warning;
    QTest::newRow("lower critical") << 0xc0 << 0x03 << SensorHealth::Critical;
    QTest::newRow("upper critical") << 0xc0 << 0x18 << SensorHealth::Critical;
    QTest::newRow("unrecoverable") << 0xc0 << 0x20 << SensorHealth::Critical;
    QTest::newRow("no reading yet") << 0xe0 << 0x00 << SensorHealth::Unknown;
    QTest::newRow("not scanned") << 0x80 << 0x00 << SensorHealth::Unknown;
}

void TstSensorRecord::thresholdsDetermineTheHealth()
{
    QFETCH(int, flags);
    QFETCH(int, state);
    QFETCH(SensorHealth, health);
    const SensorRecord sensor = **sensorRecord(fullRecord());
    QByteArray data(1, '\x10');
    data += char(flags);
    data += char(state);
    const auto reading = sensorReading(sensor, data);
    QVERIFY(reading);
    QCOMPARE(reading->health, health);
    QCOMPARE(reading->value.has_value(), health != SensorHealth::Unknown);
}

void TstSensorRecord::powerSupplyStatesAreDecoded()
{
    const SensorRecord sensor = **sensorRecord(supplyRecord());
    QVERIFY(!sensor.formula);
    const auto good = sensorReading(sensor, QByteArray("\0\xc0\x01\x80", 4));
    QCOMPARE(good->health, SensorHealth::Ok);
    QCOMPARE(good->states, quint16(1)); // bit 15 is not a state
    const auto lost = sensorReading(sensor, QByteArray("\0\xc0\x09\x80", 4));
    QCOMPARE(lost->health, SensorHealth::Critical);
    QStringList words;
    for (const Message &word : sensorStateTexts(sensor, lost->states))
        words << rendered(word);
    QCOMPARE(words, (QStringList{u"present"_s, u"input lost"_s}));
    QCOMPARE(healthOfStates(sensor, 0), SensorHealth::Unknown); // an absent part is not a fault
}

void TstSensorRecord::namesAreReadInEveryEncoding()
{
    QCOMPARE(sensorName(QByteArray("\xc4"
                                   "Fan1",
                                   5)),
             u"Fan1"_s);
    QCOMPARE(sensorName(QByteArray("\xc9"
                                   "Fan1",
                                   5)),
             u"Fan1"_s); // length exceeds the data
    QCOMPARE(sensorName(QByteArray("\xc3"
                                   "a\x1b\x07",
                                   4)),
             u"a\ufffd\ufffd"_s);
    QCOMPARE(sensorName(QByteArray("\x42\x12\xa5", 3)), u"12 5"_s);
    QCOMPARE(sensorName(QByteArray("\x83\x29\xdc\xa6", 4)),
             u"IPMI"_s); // the standard's own example
    QCOMPARE(sensorName({}), QString());
}

void TstSensorRecord::otherRecordTypesAreNotSensors()
{
    for (const int kind : {0x03, 0x08, 0x10, 0x11, 0x12, 0xc0, 0xff}) {
        QByteArray record = fullRecord();
        record[3] = char(kind);
        const auto read = sensorRecord(record);
        QVERIFY(read);
        QVERIFY(!*read);
    }
}

void TstSensorRecord::aTruncatedRecordIsAnError()
{
    for (const QByteArray &whole : {fullRecord(), supplyRecord()}) {
        for (qsizetype size = 0; size < whole.size(); ++size) {
            const auto read = sensorRecord(whole.first(size));
            QVERIFY2(!read, qPrintable(QString::number(size)));
            QCOMPARE(read.error().kind, ErrorKind::ParseFailed);
        }
    }
    const SensorRecord sensor = **sensorRecord(fullRecord());
    QVERIFY(!sensorReading(sensor, QByteArrayView()));
    QVERIFY(!sensorReading(sensor, QByteArray("\x01")));
    for (qsizetype size = 0; size < 20; ++size)
        QCOMPARE(selRecord(QByteArray(size, '\0')).has_value(), size == 16);
}

void TstSensorRecord::anEventLogEntryIsParsed()
{
    QByteArray bytes = entry(0x1234, 3);
    auto read = selRecord(bytes);
    QVERIFY(read);
    QCOMPARE(read->id, quint16(0x1234));
    QCOMPARE(*read->at, qint64(0x52000000));
    QVERIFY(!read->sinceStart);
    QCOMPARE(rendered(selDescription(*read)), u"input lost"_s);
    bytes[12] = char(0xef); // deasserted
    QCOMPARE(rendered(selDescription(*selRecord(bytes))), u"cleared: input lost"_s);
    bytes[12] = 0x01;
    bytes[13] = 0x59; // followed by reading and threshold
    QCOMPARE(rendered(selDescription(*selRecord(bytes))), u"above the upper critical threshold"_s);
    bytes.replace(3, 4, QByteArray(4, '\xff'));
    QVERIFY(!selRecord(bytes)->at);
    bytes.replace(3, 4, QByteArray("\x10\0\0\0", 4));
    QVERIFY(selRecord(bytes)->sinceStart);
    bytes[10] = 0x2a;
    bytes[12] = 0x6f;
    QVERIFY(rendered(selDescription(*selRecord(bytes))).contains(u"59 00 00"_s));
}

void TstSensorRecord::oemEntriesAreRead()
{
    QByteArray bytes = entry(1, 0);
    bytes[2] = char(0xc1);
    const auto timed = selRecord(bytes);
    QVERIFY(timed->oem);
    QVERIFY(timed->at);
    QCOMPARE(timed->data.size(), 6);
    bytes[2] = char(0xe0);
    const auto untimed = selRecord(bytes);
    QVERIFY(!untimed->at);
    QCOMPARE(untimed->data.size(), 13);
    QVERIFY(rendered(selDescription(*untimed)).contains(u"OEM-specific"_s));
}

void TstSensorRecord::anyBytesAreReadOrRefused()
{
    QRandomGenerator random(623);
    for (int round = 0; round < 50'000; ++round) {
        QByteArray bytes(random.bounded(70), Qt::Uninitialized);
        for (char &byte : bytes)
            byte = char(random.bounded(256));
        if (bytes.size() > 5) {
            bytes[3] = char(1 + round % 2);
            bytes[4] = char(random.bounded(int(bytes.size())));
        }
        const auto record = sensorRecord(bytes);
        if (!record || !*record)
            continue;
        for (const QChar c : (*record)->name)
            QVERIFY(c.category() != QChar::Other_Control);
        const auto reading = sensorReading(**record, bytes.last(4));
        if (reading && reading->value)
            QVERIFY(std::isfinite(*reading->value));
        sensorStateTexts(**record, reading ? reading->states : quint16(0));
        if (const auto event = selRecord(bytes.left(16)))
            QVERIFY(!rendered(selDescription(*event)).isEmpty());
    }
}

BINOME_TEST(TstSensorRecord)
#include "tst_sensorrecord.moc"
