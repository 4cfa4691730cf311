// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/bmc/chassis.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;

namespace
{
const BmcAddress bmc{QStringLiteral("10.0.0.1"), 623, QStringLiteral("oper")};

ChassisAnswer answer(const char *hex)
{
    return QByteArray::fromHex(hex);
}

const ChassisAnswer unreachable
    = failure(ErrorKind::Unreachable, message("The BMC does not answer."));
} // namespace

class TstChassis : public QObject
{
    Q_OBJECT
private slots:
    void thePowerStateIsReadFromTheLowestBit();
    void aTruncatedReplyGivesNoPowerState();
    void recognizesTheNotInPresentStateCompletionCode();
    void aRedundantPowerCommandIsAccepted_data();
    void aRedundantPowerCommandIsAccepted();
};

// Bit 0 of the first byte after the completion code is the power state. The other bits report
// faults and policy.
void TstChassis::thePowerStateIsReadFromTheLowestBit()
{
    QCOMPARE(parseChassisPowerState(answer("00010000"), bmc).value(), PowerState::On);
    QCOMPARE(parseChassisPowerState(answer("00600000"), bmc).value(), PowerState::Off);
    QCOMPARE(parseChassisPowerState(answer("00ff1234"), bmc).value(), PowerState::On);
}

void TstChassis::aTruncatedReplyGivesNoPowerState()
{
    QCOMPARE(parseChassisPowerState(answer("00"), bmc).error().kind, ErrorKind::ParseFailed);
    QCOMPARE(parseChassisPowerState(answer("d401"), bmc).error().kind, ErrorKind::Refused);
    QCOMPARE(parseChassisPowerState(unreachable, bmc).error().kind, ErrorKind::Unreachable);
}

void TstChassis::recognizesTheNotInPresentStateCompletionCode()
{
    QVERIFY(isRefusedInThisState(answer("d5")));
    QVERIFY(!isRefusedInThisState(answer("00")));
    QVERIFY(!isRefusedInThisState(answer("d4")));
    QVERIFY(!isRefusedInThisState(unreachable));
}

void TstChassis::aRedundantPowerCommandIsAccepted_data()
{
    QTest::addColumn<QByteArray>("status");
    QTest::addColumn<PowerState>("wanted");
    QTest::addColumn<bool>("accepted");
    const QByteArray on = QByteArray::fromHex("00010000");
    const QByteArray off = QByteArray::fromHex("00000000");
    QTest::newRow("off when off") << off << PowerState::Off << true;
    QTest::newRow("on when on") << on << PowerState::On << true;
    QTest::newRow("off when on") << on << PowerState::Off << false;
    QTest::newRow("state refused") << QByteArray::fromHex("ff") << PowerState::Off << false;
    QTest::newRow("state cut short") << QByteArray::fromHex("00") << PowerState::Off << false;
}

void TstChassis::aRedundantPowerCommandIsAccepted()
{
    QFETCH(QByteArray, status);
    QFETCH(PowerState, wanted);
    QFETCH(bool, accepted);
    const Expected<void> settled = resolveByPowerState(answer("d5"), status, wanted, bmc);
    QCOMPARE(settled.has_value(), accepted);
    if (!accepted)
        QCOMPARE(settled.error().kind, ErrorKind::Refused);
}

BINOME_TEST(TstChassis)
#include "tst_chassis.moc"
