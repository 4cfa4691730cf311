// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/node/guestcalls.h"
#include "core/action/node/lastdrill.h"
#include "core/stack/pve3/pve3drill.h"
#include "tests/corelab/ctlrun.h"
#include "tests/corelab/openlab.h"
#include "tests/testmain.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
// The address at which the guest responds.
QMap<int, GuestPinger::Place> guestEndpointOf(OpenLab &lab, int vmid)
{
    lab.lab({u"status"_s, u"--json"_s});
    for (const QJsonValue guest :
         QJsonDocument::fromJson(lab.lastOutput())[u"guests"_s].toArray()) {
        if (guest[u"vmid"_s].toInt() == vmid)
            return {{vmid,
                     {QHostAddress(guest[u"address"_s].toString()),
                      {quint16(guest[u"port"_s].toInt())}}}};
    }
    return {};
}
} // namespace

// Tests the failover drill as on a real cluster, over SSH and a real IPMI session.
class TstLabDrill : public QObject
{
    Q_OBJECT
private slots:
    void theNodeComesBackAndTheOutageIsMeasured();
    void aNodeWithoutItsNetworkComesBackToo();
    void binomectlTestsTheFencingPathsFirst();
};

void TstLabDrill::theNodeComesBackAndTheOutageIsMeasured()
{
    OpenLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    QVERIFY(lab.settled());
    // The drill cannot find a lab guest's address, so it waits only for the guest's process. With a
    // boot this slow, the drill normally ends before the guest answers.
    QVERIFY2(lab.lab({u"do"_s, u"set"_s, u"guest-boot-time"_s, u"100000"_s}),
             lab.lastOutput().constData());
    constexpr qint64 bootTime = 10'000; // ms of real time: the lab runs ten times as fast
    const GuestPinger calls(guestEndpointOf(lab, 102)); // under HA, on node2
    QVERIFY(OpenLab::within([&] { return calls.measuredOutages().contains(102); }));
    Verb verb;
    verb.kind = VerbKind::DrillPowerLoss;
    verb.node = NodeName(u"node2"_s);
    const Outcome outcome
        = lab.done([verb](const ClusterSnapshot &now) { return planDrill(verb, now); });
    DONE(outcome);
    const JournalEntry auditEntry = lab.waitForFinishedEntry();
    const std::optional<LastDrill> last = lastDrill({auditEntry}, auditEntry.cluster, verb);
    QVERIFY(last);
    QCOMPARE(logText(last->result), logText(outcome.result));
    QVERIFY2(logText(last->result).contains(u"102"_s), qPrintable(logText(last->result)));
    QVERIFY(lab.machine(u"node1"_s).running.value->ids.contains(102));
    std::optional<GuestOutage> measuredOutages;
    QVERIFY(OpenLab::within([&] {
        measuredOutages = calls.measuredOutages().value(102);
        return measuredOutages && measuredOutages->until.isValid();
    }));
    QCOMPARE_GE(measuredOutages->from.msecsTo(measuredOutages->until), bootTime);
    qInfo("outage measured externally: %lld ms; %s",
          measuredOutages->from.msecsTo(measuredOutages->until), qPrintable(logText(last->result)));
}

void TstLabDrill::aNodeWithoutItsNetworkComesBackToo()
{
    OpenLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    QVERIFY(lab.settled());
    Verb verb;
    verb.kind = VerbKind::DrillNetworkLoss;
    verb.node = NodeName(u"node2"_s);
    const Outcome outcome
        = lab.done([verb](const ClusterSnapshot &now) { return planDrill(verb, now); });
    DONE(outcome);
    const JournalEntry auditEntry = lab.waitForFinishedEntry();
    const std::optional<LastDrill> last = lastDrill({auditEntry}, auditEntry.cluster, verb);
    QVERIFY(last);
    QVERIFY2(logText(last->result).contains(u"102"_s), qPrintable(logText(last->result)));
    QVERIFY(lab.machine(u"node1"_s).running.value->ids.contains(102));
    QVERIFY(lab.lab({u"status"_s, u"--json"_s}));
    QVERIFY2(lab.lastOutput().contains("node2: eth0 down"), lab.lastOutput().constData());
}

// A single binomectl run starts without a snapshot, and the plan needs a complete one.
void TstLabDrill::binomectlTestsTheFencingPathsFirst()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    const CtlRun run
        = act(lab, {u"node"_s, u"test-power-loss"_s, u"node1"_s, u"--confirm"_s, u"node1"_s});
    ENDED(run, 0);
    QVERIFY2(run.out.contains("as predicted"), run.outputTail().constData());
}

BINOME_TEST(TstLabDrill)
#include "tst_labdrill.moc"
