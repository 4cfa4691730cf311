// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/node/guestcalls.h"
#include "core/parse/guestfiles.h"
#include "tests/testmain.h"

#include <QTcpServer>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
const QDateTime start = QDateTime::fromSecsSinceEpoch(1'400'000'000, Qt::UTC);
// Time limit in ms for a test that hangs.
constexpr int patience = 20'000;
} // namespace

class TstGuestCalls : public QObject
{
    Q_OBJECT
private slots:
    void theLongestGapIsTheOutage()
    {
        ResponseHistory answers;
        for (const int ms : {0, 200, 400, 1900, 2100, 73'100, 73'300, 75'000})
            answers.add(start.addMSecs(ms));
        const GuestOutage longest{100, start.addMSecs(2100), start.addMSecs(73'100)};
        QCOMPARE(answers.longestResponseGap(100, start.addMSecs(75'100)), std::optional(longest));
        const GuestOutage lasting{100, start.addMSecs(75'000), {}};
        QCOMPARE(answers.longestResponseGap(100, start.addSecs(200)), std::optional(lasting));
    }

    void oneLostPacketIsNotAnOutage()
    {
        ResponseHistory answers;
        for (const int ms : {0, 200, 900, 1100})
            answers.add(start.addMSecs(ms));
        QVERIFY(!answers.longestResponseGap(100, start.addMSecs(1300)));
    }

    void aRefusedConnectionCountsAsAlive()
    {
        QTcpServer open;
        QTcpServer closed;
        QVERIFY(open.listen(QHostAddress::LocalHost));
        QVERIFY(closed.listen(QHostAddress::LocalHost));
        const quint16 refusing = closed.serverPort();
        closed.close();
        const GuestPinger calls(
            {{100, {QHostAddress(QHostAddress::LocalHost), {open.serverPort()}}},
             {101, {QHostAddress(QHostAddress::LocalHost), {refusing}}}});
        QTRY_COMPARE_WITH_TIMEOUT(calls.measuredOutages().keys(), QList<int>({100, 101}), patience);
        QVERIFY(!calls.measuredOutages().value(100));
    }

    void aGuestIsFoundByItsMacAddress()
    {
        const QMap<int, QString> found = parseGuestAddresses(
            "100.conf:net0: virtio=52:54:00:4B:0A:01,bridge=vmbr0\n"
            "100.conf:net1: virtio=52:54:00:4B:0A:02,bridge=vmbr1\n"
            "101.conf:net0: e1000=52:54:00:4B:0A:03,bridge=vmbr0\n"
            "102.conf:net0: virtio,bridge=vmbr0\n"
            "IP address       HW type     Flags       HW address            Mask     Device\n"
            "192.0.2.20       0x1         0x2         52:54:00:4b:0a:01     *        vmbr0\n"
            "192.0.2.21       0x1         0x0         00:00:00:00:00:00     *        vmbr0\n");
        QCOMPARE(found, (QMap<int, QString>{{100, u"192.0.2.20"_s}}));
        QVERIFY(parseGuestAddresses("cat: /proc/net/arp: No such file or directory").isEmpty());
    }
};

BINOME_TEST(TstGuestCalls)
#include "tst_guestcalls.moc"
