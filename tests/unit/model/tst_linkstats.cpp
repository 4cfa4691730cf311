// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/statusfindings.h"
#include "core/parse/corosynclinks.h"
#include "tests/testmain.h"
#include "tests/unit/pvepair.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

// Corosync's link counters, and the detection of a flapping link.
class TstLinkStats : public QObject
{
    Q_OBJECT
private slots:
    void corosyncCountersAreRead();
    void invalidCountersAreRefused();
    void aFlappingLinkIsReported();
    void flappingClearsAnHourAfterTheLastLoss();
    void aStableLinkIsNotReported_data();
    void aStableLinkIsNotReported();
};

namespace
{
QByteArray link(int number, int ups, bool up = true)
{
    const QByteArray key = "stats.knet.node2.link" + QByteArray::number(number) + '.';
    return key + "connected (u8) = " + (up ? '1' : '0') + '\n' + key + "latency_ave (u32) = 367\n"
        + key + "latency_samples (u32) = 26\n" + key + "up_count (u32) = " + QByteArray::number(ups)
        + '\n';
}

// pve1 reported these outputs, ten minutes apart.
ClusterSnapshot snapshotAfterOutputs(const QByteArrayList &answers)
{
    ClusterSnapshot snapshot = PvePair().snapshot();
    QDateTime at = PvePair::at();
    for (const QByteArray &text : answers) {
        ProbeResult result = answer(u"corosync-link-stats"_s, text);
        result.machine = pve1;
        result.at = at;
        at = at.addSecs(600);
        snapshot = applied(snapshot, probeOf(result.probe.text())->read(result));
    }
    return snapshot;
}

QStringList linkFindingsOf(const ClusterSnapshot &snapshot)
{
    QStringList linkFindingTexts;
    for (const Finding &finding : statusFindingsOf(snapshot)) {
        if (finding.id == u"corosync.flapping")
            linkFindingTexts << rendered(finding.text, QLocale::c()) + u" <- "_s
                    + finding.evidence.value(0).probe.text();
    }
    return linkFindingTexts;
}
} // namespace

// Output of corosync 3.1.7 on node 1, whose second link was disconnected. That counts as one loss,
// whatever the down count says.
void TstLinkStats::corosyncCountersAreRead()
{
    const auto stats = parseLinkStats(R"(stats.knet.node1.link0.connected (u8) = 1
stats.knet.node1.link0.down_count (u32) = 0
stats.knet.node1.link0.latency_ave (u32) = 0
stats.knet.node1.link0.latency_min (u32) = 4294967295
stats.knet.node1.link0.latency_samples (u32) = 0
stats.knet.node1.link0.tx_data_bytes (u64) = 104760
stats.knet.node1.link0.up_count (u32) = 1
stats.knet.node2.link0.connected (u8) = 1
stats.knet.node2.link0.down_count (u32) = 1
stats.knet.node2.link0.latency_ave (u32) = 465
stats.knet.node2.link0.latency_samples (u32) = 100
stats.knet.node2.link0.up_count (u32) = 1
stats.knet.node2.link1.connected (u8) = 0
stats.knet.node2.link1.down_count (u32) = 2
stats.knet.node2.link1.latency_ave (u32) = 315
stats.knet.node2.link1.latency_samples (u32) = 93
stats.knet.node2.link1.up_count (u32) = 1
)");
    QVERIFY(stats);
    using std::chrono::microseconds;
    const QList<LinkStats> expected{{2, 0, true, 0, microseconds(465), {}},
                                    {2, 1, false, 1, microseconds(315), {}}};
    QCOMPARE(stats->links, expected);
    QVERIFY(parseLinkStats("")->links.isEmpty()); // corosync 2 transports
}

void TstLinkStats::invalidCountersAreRefused()
{
    QVERIFY(!parseLinkStats("invalid option -- 'm'\n"));
    QVERIFY(!parseLinkStats("stats.knet.node2.link1.up_count (u32) = often\n"));
}

void TstLinkStats::aFlappingLinkIsReported()
{
    const ClusterSnapshot snapshot = snapshotAfterOutputs(
        {link(0, 1) + link(1, 4), link(0, 1) + link(1, 5), link(0, 1) + link(1, 7)});
    QCOMPARE(linkFindingsOf(snapshot),
             QStringList{
                 u"Cluster link 1 is flapping: down 3 times in 20 min <- corosync-link-stats"_s});
}

void TstLinkStats::flappingClearsAnHourAfterTheLastLoss()
{
    QByteArrayList answers{link(1, 1), link(1, 4)};
    for (int i = 0; i < 6; ++i)
        answers << link(1, 4);
    QCOMPARE(linkFindingsOf(snapshotAfterOutputs(answers)).size(), 1);
    QCOMPARE(linkFindingsOf(snapshotAfterOutputs(answers << link(1, 4))).size(), 0);
}

void TstLinkStats::aStableLinkIsNotReported_data()
{
    QTest::addColumn<QByteArrayList>("answers");
    QTest::newRow("lost before the first poll") << QByteArrayList{link(1, 40), link(1, 40)};
    QTest::newRow("plugged in elsewhere") << QByteArrayList{link(1, 1), link(1, 3)};
    QTest::newRow("the other node was restarted")
        << QByteArrayList{link(0, 1) + link(1, 1), link(0, 4) + link(1, 4)};
    QTest::newRow("corosync was restarted") << QByteArrayList{link(1, 9), link(1, 1), link(1, 1)};
    QTest::newRow("reported as disconnected") << QByteArrayList{link(1, 1), link(1, 4, false)};
}

void TstLinkStats::aStableLinkIsNotReported()
{
    QFETCH(QByteArrayList, answers);
    QCOMPARE(linkFindingsOf(snapshotAfterOutputs(answers)), QStringList());
}

BINOME_TEST(TstLinkStats)
#include "tst_linkstats.moc"
