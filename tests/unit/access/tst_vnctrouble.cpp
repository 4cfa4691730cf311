// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/access/vnctrouble.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
const QByteArray greeting("RFB 003.008\n");
const QByteArray passwordOnly("\1\2", 2);
} // namespace

// The greeting of a VNC server, and the diagnosis when qm sends none.
class TstVncTrouble : public QObject
{
    Q_OBJECT
private slots:
    void greetingsAreClassified_data();
    void greetingsAreClassified();
    void failureCauseIsReported_data();
    void failureCauseIsReported();
};

void TstVncTrouble::greetingsAreClassified_data()
{
    using enum RfbGreeting::Security;
    QTest::addColumn<QByteArray>("bytes");
    QTest::addColumn<int>("graded"); // -1 if the greeting is incomplete
    QTest::newRow("nothing") << QByteArray() << -1;
    QTest::newRow("half a version") << greeting.left(5) << -1;
    QTest::newRow("no types yet") << greeting << -1;
    QTest::newRow("half a list") << greeting + QByteArray("\3\1", 2) << -1;
    QTest::newRow("password") << greeting + passwordOnly << int(Password);
    QTest::newRow("among others") << greeting + QByteArray("\3\x13\1\2", 4) << int(Password);
    QTest::newRow("certificate") << greeting + QByteArray("\1\x13", 2) << int(Other);
    QTest::newRow("open to all") << greeting + QByteArray("\1\1", 2) << int(Other);
    QTest::newRow("version 3.3") << greeting + QByteArray("\0\0\0\2", 4) << int(Password);
    QTest::newRow("refused") << greeting + QByteArray("\0\0\0\5", 4) + "sorry" << int(Refused);
    QTest::newRow("a page") << QByteArray("HTTP/1.1 200 OK\r\n") << int(Foreign);
    QTest::newRow("letters as version") << QByteArray("RFB 0x3.008\n") << int(Foreign);
    QTest::newRow("long") << greeting + QByteArray(100'000, '\xff') << int(Other);
}

void TstVncTrouble::greetingsAreClassified()
{
    QFETCH(QByteArray, bytes);
    QFETCH(int, graded);
    RfbGreeting whole;
    const auto atOnce = whole.take(bytes);
    QCOMPARE(atOnce ? int(*atOnce) : -1, graded);
    // The result must not depend on the chunking, and must be reported only once.
    RfbGreeting byByte;
    QList<int> said;
    for (const char byte : bytes) {
        if (const auto security = byByte.take(QByteArray(1, byte)))
            said << int(*security);
    }
    QCOMPARE(said, graded < 0 ? QList<int>() : QList<int>{graded});
}

void TstVncTrouble::failureCauseIsReported_data()
{
    QTest::addColumn<int>("exit");
    QTest::addColumn<QByteArray>("complaint");
    QTest::addColumn<QString>("words");
    const auto row = [](const char *name, int exit, const char *complaint, const char *words) {
        QTest::newRow(name) << exit << QByteArray(complaint) << QString::fromLatin1(words);
    };
    row("not running", 255, "VM 100 not running\n", "is not running on node1");
    row("older qm", 2, "unable to connect to socket '/var/run/qemu-server/100.vnc' - No such file",
        "is not running on node1");
    row("moved", 255, "Configuration file 'nodes/node1/qemu-server/100.conf' does not exist\n",
        "no longer on node1");
    row("no root", 255, "please run as root\n", "requires root");
    row("sudo", 1, "sudo: a password is required\n", "sudo on node1");
    row("hung", 255, "VM 100 qmp command 'change' failed - got timeout\n", "stopped responding");
    row("qemu", 255, "VM 100 qmp command 'change' failed - no\n",
        "QEMU refused to open the console of guest 100");
    row("no qm", 127, "sh: 1: exec: qm: not found\n", "qm was not found on node1");
    row("in order", 0, "", "on node1 was closed");
    row("unknown", 3, "\xff\xfe what\n", "ended with an error");
    row("killed", -1, "", "ended with an error");
}

void TstVncTrouble::failureCauseIsReported()
{
    QFETCH(int, exit);
    QFETCH(QByteArray, complaint);
    QFETCH(QString, words);
    const Error error = vncProxyError(exit, complaint, 100, NodeName(u"node1"_s));
    QVERIFY2(logText(error.what).contains(words), qPrintable(logText(error.what)));
    QVERIFY(!error.detail.contains(u'\n'));
}

BINOME_TEST(TstVncTrouble)
#include "tst_vnctrouble.moc"
