// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/node/drillsteps.h"
#include "core/model/facts/firstof.h"
#include "core/model/prediction/nextconfiguration.h"
#include "tests/testmain.h"
#include "tests/unit/pvepair.h"

using namespace Core;
using namespace Testing;
using namespace std::chrono_literals;

// pve1 runs the HA manager.
class TstPveFailoverTimes : public QObject
{
    Q_OBJECT

    static ClusterSnapshot withToken(std::chrono::milliseconds token)
    {
        ClusterSnapshot snapshot = PvePair().snapshot();
        snapshot.configuration->totemToken = token;
        return snapshot;
    }
    static Prediction lossOf(const NodeName &node, const ClusterSnapshot &snapshot)
    {
        return predictionOf({VerbKind::DrillPowerLoss, node}, snapshot);
    }
    static TimeRange outageOf(const NodeName &node, const ClusterSnapshot &snapshot)
    {
        const FailoverTimes times = kindOf(snapshot).times(node, snapshot).value();
        return times.noticed + times.fenced + times.booted;
    }

private slots:
    void losingTheManagerTakesAMinuteLonger()
    {
        for (const std::chrono::seconds token : {1s, 3s, 10s, 20s}) {
            QCOMPARE(outageOf(pve2, withToken(token)), (TimeRange{120s, 190s}));
            QCOMPARE(outageOf(pve1, withToken(token)), (TimeRange{170s, 240s}));
        }
    }

    void aLateRecoveryIsAttributedToANewManager()
    {
        PvePair pair;
        pair.dead = pve2;
        const auto longestAfter = [&pair](const QByteArray &state, std::chrono::seconds lostFor) {
            pair.nodeStates[1] = state;
            ClusterSnapshot snapshot = pair.snapshot();
            snapshot.machines[pve2].contact.since = PvePair::at().addDuration(-lostFor);
            return outageOf(pve2, snapshot).most;
        };
        QCOMPARE(longestAfter("unknown", 30s), 190s);
        QCOMPARE(longestAfter("fence", 125s), 190s);
        QCOMPARE(longestAfter("unknown", 125s), 240s);
        QCOMPARE(longestAfter("fence", 185s), 240s);
    }

    void aLongTokenTimeoutMayResetTheSurvivor()
    {
        QCOMPARE(lossOf(pve2, withToken(20s)).state, VerdictState::Ok);
        const Prediction slow = lossOf(pve2, withToken(30s));
        QCOMPARE(slow.state, VerdictState::Warning);
        QVERIFY(logText(causeOf(slow)->text).contains(u"reset pve1 too, because"));
        QCOMPARE(slow.guests.size(), 2);
        for (const GuestFate &guest : slow.guests)
            QCOMPARE(guest.fate, Fate::Unknown);
    }

    void aLongTokenTimeoutInTheFileCausesAWarning()
    {
        ClusterSnapshot running = PvePair().snapshot();
        for (const NodeName &node : {pve1, pve2}) {
            Core::ProbeResult result = answer(QStringLiteral("corosync-versions"),
                                              "runtime.config.totem.token (u32) = 3000\n"
                                              "runtime.config.totem.consensus (u32) = 3600\n"
                                              "runtime.members.1.config_version (u64) = 3\n");
            result.machine = node;
            running = applied(running, probeOf(result.probe.text())->read(result));
        }
        QCOMPARE(machineOf(running, pve1).corosyncVersions.value->token, 3s);
        const QList<Finding> findings
            = failoverChangeFindings(*withToken(30s).configuration, running);
        QVERIFY(firstWith(findings, &Finding::severity, Severity::Warning));
    }
};

BINOME_TEST(TstPveFailoverTimes)
#include "tst_pvefailovertimes.moc"
