// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/firstof.h"
#include "tests/testmain.h"
#include "tests/unit/incidents/trackedcluster.h"
#include "tests/unit/pveguests.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
const QByteArray pve1Left = "  [TOTEM ] A new membership (2.43) was formed. Members left: 1\n";
const QByteArray pve1Failed
    = pve1Left + "  [TOTEM ] Failed to receive the leave message. failed: 1\n";
const QByteArray pve1Joined = "  [TOTEM ] A new membership (1.4c) was formed. Members joined: 1\n";

QByteArray departuresProbeOutput(const QByteArray &journal, const QByteArray &online = "0")
{
    const Box box;
    box.write(u"/etc/pve/.members"_s, R"("pve1": { "id": 1, "online": )" + online + "}\n");
    box.command(u"journalctl"_s, "printf %s " + quoted(QString::fromUtf8(journal)));
    return box.run(u"corosync-departures"_s, u"dash"_s).output;
}

bool isLossAnnouncedAfter(qint64 seconds, const QByteArray &journal)
{
    PvePair pair;
    pair.maintenanceOf = "pve1";
    pair.nodeStates[0] = "maintenance";
    pair.lrm[0] = PvePair::lrmStatus("maintenance", "maintenance");
    pair.services = PvePair::service("vm:100", "pve2", "started") + ','
        + PvePair::service("vm:101", "pve2", "started");
    pair.running[0].clear();
    pair.running[1] = "100\n101\n";
    Sample::TrackedCluster cluster(pair.snapshot());
    cluster.show(pair.snapshot(), 10);
    pair.dead = pve1;
    ClusterSnapshot lost = pair.snapshot();
    lost.machines[pve1].contact.since = Sample::at(10);
    cluster.show(lost);
    cluster.showSparsely(
        withOutput(lost, pve2, "corosync-departures", departuresProbeOutput(journal)), seconds);
    const IncidentRecord *loss
        = firstWith(cluster.store().records(), &IncidentRecord::type, IncidentType::NodeFailure);
    return loss && !loss->planned;
}
} // namespace

class TstLossInMaintenance : public QObject
{
    Q_OBJECT
private slots:
    void aCrashIsAnnouncedAtOnce()
    {
        QVERIFY(isLossAnnouncedAfter(1, pve1Left + pve1Joined + pve1Failed));
    }

    void aCleanShutdownIsPartOfTheMaintenance()
    {
        QVERIFY(!isLossAnnouncedAfter(1200, pve1Failed + pve1Joined + pve1Left));
    }

    void withoutEvidenceTheNodeGetsTheTimeOfAReboot()
    {
        QVERIFY(!isLossAnnouncedAfter(600, pve1Failed + pve1Joined));
        QVERIFY(isLossAnnouncedAfter(1200, {}));
    }

    void theJournalIsNotReadWhileAllAreOnline()
    {
        QCOMPARE(departuresProbeOutput(pve1Failed, "1"), QByteArray());
    }
};

BINOME_TEST(TstLossInMaintenance)
#include "tst_lossinmaintenance.moc"
