// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/bmc/ipmitool.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;

namespace
{
const QByteArray secret = "p$w'\"x";

FenceLogin login(const QByteArray &password = secret)
{
    return {{QStringLiteral("10.1.0.2"), 6230, QStringLiteral("fence $(id)")},
            Password(password),
            true,
            QStringLiteral("operator")};
}
Expected<PowerState> parsedPowerStatus(int exitCode, const QByteArray &out, const QByteArray &err)
{
    CommandOutput output;
    output.exitCode = exitCode;
    output.out = out;
    output.err = err;
    return parseIpmitoolPower(output, login());
}
} // namespace

// The ipmitool commands with which a node queries a BMC, and their output.
class TstIpmitool : public QObject
{
    Q_OBJECT
private slots:
    void thePasswordIsNotOnTheCommandLine()
    {
        const QByteArray line = ipmitoolLine(login(), ipmitoolStatus);
        QVERIFY(!line.contains("p$w"));
        QVERIFY(line.contains("-U 'fence $(id)' -L OPERATOR -f /dev/stdin"));
        QCOMPARE(ipmitoolInput(login()), secret + '\n');
    }

    void suiteZeroIsTriedOnlyForClusterConf()
    {
        FenceLogin fence = login();
        QVERIFY(!fenceAgentStatusCommand(fence).contains("-C 0"));
        fence.fromClusterConf = true;
        QVERIFY(fenceAgentStatusCommand(fence).contains("-C 0"));
    }

    void aRefusedCipherSuiteIsNamed()
    {
        for (const char *words : {"no matching cipher suite", "invalid authentication algorithm"}) {
            const Error error
                = parsedPowerStatus(1, {},
                                    QByteArray("Error in open session response message : ") + words)
                      .error();
            QCOMPARE(error.kind, ErrorKind::Refused);
            QVERIFY(logText(error.what).contains(u"cipher suite"));
        }
    }

    void aPowerCommandHidesThePasswordAndIsParsed()
    {
        const QByteArray line = ipmitoolLine(login(), ipmitoolArguments(BmcOperation::Reset));
        QVERIFY(line.endsWith("-f /dev/stdin chassis power reset"));
        QVERIFY(!line.contains("p$w"));
        const auto answer = [](int exitCode, const QByteArray &err) {
            CommandOutput output;
            output.exitCode = exitCode;
            output.err = err;
            return checkIpmitoolAccepted(output, login());
        };
        QVERIFY(answer(0, {}));
        // Powering off a node that is already off is accepted: the state is read afterwards.
        QVERIFY(answer(1,
                       "Set Chassis Power Control to Down/Off failed: Command not supported in "
                       "present state\n"));
        const QByteArray low
            = "Set Chassis Power Control to Reset failed: Insufficient privilege level\n";
        QCOMPARE(answer(1, low).error().kind, ErrorKind::Refused);
        QCOMPARE(answer(1, "> RAKP 2 HMAC is invalid\n").error().kind, ErrorKind::AuthRefused);
        const QByteArray declined = "Set Chassis Power Control to Reset failed: Node busy\n";
        QCOMPARE(answer(1, declined).error().kind, ErrorKind::CommandFailed);
        QCOMPARE(answer(1, {}).error().kind, ErrorKind::Unreachable);
        // The command was sent, and then the BMC stopped responding.
        const QByteArray notSeen = "Set Chassis Power Control to Reset failed\n";
        QCOMPARE(answer(1, notSeen).error().kind, ErrorKind::Timeout);
    }

    void ipmitoolErrorsAreClassified_data()
    {
        QTest::addColumn<int>("exitCode");
        QTest::addColumn<QByteArray>("err");
        QTest::addColumn<ErrorKind>("kind");
        QTest::newRow("password") << 1 << QByteArray("> RAKP 2 HMAC is invalid\n")
                                  << ErrorKind::AuthRefused;
        QTest::newRow("after the password was proved")
            << 1 << QByteArray("> RAKP 4 message has invalid integrity check value\n")
            << ErrorKind::ParseFailed;
        QTest::newRow("user") << 1
                              << QByteArray("RAKP 2 message indicates an error : unauthorized name")
                              << ErrorKind::AuthRefused;
        QTest::newRow("privilege")
            << 1 << QByteArray("Set Session Privilege Level to ADMINISTRATOR failed")
            << ErrorKind::Refused;
        QTest::newRow("sessions")
            << 1
            << QByteArray("Error in open session response message : insufficient resources for "
                          "session")
            << ErrorKind::Refused;
        QTest::newRow("silent") << 1
                                << QByteArray("Error: Unable to establish IPMI v2 / RMCP+ session")
                                << ErrorKind::Unreachable;
        QTest::newRow("not there")
            << 127 << QByteArray("sh: ipmitool: not found") << ErrorKind::CommandFailed;
        QTest::newRow("garbage") << 0 << QByteArray("\xff\x00\x01", 3) << ErrorKind::Unreachable;
    }
    void ipmitoolErrorsAreClassified()
    {
        QFETCH(const int, exitCode);
        QFETCH(const QByteArray, err);
        QFETCH(const ErrorKind, kind);
        const auto power = parsedPowerStatus(exitCode, "noise\n", err + "\npassword " + secret);
        QVERIFY(!power);
        QCOMPARE(power.error().kind, kind);
        QVERIFY(!power.error().detail.contains(QString::fromUtf8(secret)));
    }

    void thePowerStateIsFoundInMultilineOutput()
    {
        QCOMPARE(
            parsedPowerStatus(0, "Discovered IPMB address 0x20\nChassis Power is on\n", "").value(),
            PowerState::On);
        QCOMPARE(parsedPowerStatus(0, "Chassis Power is off\n", "").value(), PowerState::Off);
    }
};

BINOME_TEST(TstIpmitool)
#include "tst_ipmitool.moc"
