// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/quorumtiming.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;

class TstQuorumTiming : public QObject
{
    Q_OBJECT
private slots:
    void quorumDiskTimingIsComputed_data();
    void quorumDiskTimingIsComputed();
};

void TstQuorumTiming::quorumDiskTimingIsComputed_data()
{
    QTest::addColumn<QByteArray>("inside");
    QTest::addColumn<int>("settled"); // seconds
    QTest::addColumn<int>("least");
    QTest::addColumn<int>("careful");
    const auto row = [](const char *inside, int settled, int least, int careful) {
        QTest::newRow(inside) << QByteArray(inside) << settled << least << careful;
    };
    row("<quorumd interval=\"1\" tko=\"10\"/>", 17, 18, 20);
    row("<quorumd interval=\"2\" tko=\"7\" master_wait=\"2\" upgrade_wait=\"2\"/>", 24, 26, 28);
    row("<quorumd interval=\"0\" tko=\"none\" upgrade_wait=\"0\"/>", 4, 5, 0);
    row("<quorumd/>", 9, 10, 8); // derived from the 10 s token timeout: tko 4, master_wait 3
    row("<totem token=\"54000\"/><quorumd/>", 41, 42, 52); // tko 26, master_wait 13
}

void TstQuorumTiming::quorumDiskTimingIsComputed()
{
    QFETCH(QByteArray, inside);
    QFETCH(int, settled);
    QFETCH(int, least);
    QFETCH(int, careful);
    const Expected<Document> document = Document::fromBytes("<cluster>" + inside + "</cluster>");
    const std::optional<QuorumTiming> timing = quorumTiming(*document);
    QVERIFY(timing);
    QCOMPARE(timing->settled(), std::chrono::seconds(settled));
    QCOMPARE(timing->minimumAdvisedToken(), std::chrono::seconds(least));
    QCOMPARE(timing->conservativeToken(), std::chrono::seconds(careful));
    QVERIFY(timing->advisedToken() > timing->minimumAdvisedToken());
    QVERIFY(timing->advisedToken() > timing->conservativeToken());
}

BINOME_TEST(TstQuorumTiming)
#include "tst_quorumtiming.moc"
