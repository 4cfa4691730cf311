// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/reconstruct/capturedlogs.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
// Node 1 loses the member `id` for ten minutes.
QList<IncidentRecord> incidentsAfterLossOfMember(int id)
{
    const QStringList lines{
        u"01:00:20 [QUORUM] Members[3]: 1 2 3"_s,
        u"02:00:00 [TOTEM ] A processor failed, forming new configuration: token timed out (3650ms)"_s,
        u"02:00:04 [TOTEM ] A new membership (1.43) was formed. Members left: %1"_s.arg(id),
        u"02:00:04 [TOTEM ] Failed to receive the leave message. failed: %1"_s.arg(id),
        u"02:00:04 [QUORUM] Members[2]: 1 %1"_s.arg(id == 2 ? 3 : 2),
        u"02:10:00 [QUORUM] Members[3]: 1 2 3"_s};
    QByteArray log;
    for (const QString &line : lines)
        log += u"Dec 30 %1 a corosync[7]: %2\n"_s.arg(line.first(8), line.sliced(9)).toUtf8();
    LoggedCluster cluster(u"a"_s, u"b"_s);
    cluster.context.fencesByWatchdog = true;
    cluster.context.quorumNode = ConfiguredNode{.name = NodeName(u"c"_s), .id = 3, .methods = {}};
    cluster.read(u"a"_s, log);
    return cluster.incidents();
}
} // namespace

class TstQuorumNodeLog : public QObject
{
    Q_OBJECT
private slots:
    void eachLossIsAttributedToItsMachine()
    {
        for (const int id : {2, 3}) {
            const QList<IncidentRecord> incidents = incidentsAfterLossOfMember(id);
            QCOMPARE(incidents.size(), 1);
            QCOMPARE(incidents.first().type,
                     id == 2 ? IncidentType::NodeFailure : IncidentType::QuorumServerLost);
            QCOMPARE(incidents.first().until.time(), QTime(2, 10));
        }
    }
};

BINOME_TEST(TstQuorumNodeLog)
#include "tst_quorumnodelog.moc"
