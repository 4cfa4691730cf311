// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/safety/safeguards.h"
#include "core/model/prediction/loadedconfig.h"
#include "core/stack/corosync/corosyncrestart.h"
#include "core/stack/corosync/corosyncstart.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/testmain.h"
#include "tests/unit/probedpair.h"
#include "tests/unit/pveguests.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
const QByteArray original = R"(totem {
  version: 2
  cluster_name: duo
  token: 3000
  netmtu: 1500
  key: c2VjcmV0
}
nodelist {
  node {
    name: pve1
    nodeid: 1
    ring0_addr: 192.0.2.1
  }
}
quorum {
  provider: corosync_votequorum
  device {
    model: net
    timeout: 10000
    net {
      host: 192.0.2.3
    }
  }
}
)";

// The output of corosync-qdevice 3.0.3, without the node lists.
const QByteArray qdeviceStatus = "Qdevice information\n-------------------\nModel:\t\t\tNet\n"
                                 "HB interval:\t\t10000ms\nSync HB interval:\t30000ms\n\n"
                                 "Qdevice-net information\n----------------------\n"
                                 "QNetd host:\t\t192.0.2.3:5403\nConnect timeout:\t8000ms\n"
                                 "HB interval:\t\t8000ms\nAlgorithm:\t\tFifty-Fifty split\n"
                                 "Tie-breaker:\t\tNode with lowest node ID\n"
                                 "KAP Tie-breaker:\tEnabled\nState:\t\t\tConnected\n";

// Runs the real scripts of the activation and of the probe on the files of pve1.
class ActivatedNode : public FakeShell, public ProbedPair
{
public:
    ActivatedNode() : FakeShell({}) { startDaemons("100\n"); }

    void startDaemons(const QByteArray &pid)
    {
        for (const ClusterDaemon &daemon : corosyncDaemons())
            box.write(daemon.pidFile, pid);
        probe("corosync-startup");
    }

    void activate(const char *before, const char *after)
    {
        ActivationRequest request;
        request.running = m_text;
        request.text = m_text.replace(before, after);
        request.rootPrefixes.insert(pve1, box.root());
        for (const Step &step : saveStartupCopySteps(request, {pve1}, corosyncDaemons()))
            QVERIFY(step.execute(*this));
        box.write(u"/etc/corosync/corosync.conf"_s, m_text);
        probe("corosync-startup");
    }

    void editByHand(const char *before, const char *after, const QByteArray &status = qdeviceStatus)
    {
        box.command(u"corosync-qdevice-tool"_s, "cat <<END\n" + status + "END\n");
        box.write(u"/etc/corosync/corosync.conf"_s, m_text.replace(before, after));
        probe("corosync-startup");
    }

    const ClusterSnapshot &now() const { return ProbedPair::snapshot; }
    ActionPlan restart() const { return nodePlanOf(VerbKind::RestartDaemons, pve1, now()); }

    Expected<CommandOutput> run(const NodeName & /*on*/, const Command &command) override
    {
        QProcess process;
        process.start(command.program, command.arguments);
        process.write(command.input);
        process.closeWriteChannel();
        process.waitForFinished();
        return CommandOutput{process.exitCode(), {}, process.readAllStandardError()};
    }

private:
    QByteArray m_text = original;
};
} // namespace

class TstStartupCopies : public QObject
{
    Q_OBJECT
private slots:
    void aChangeIsPendingUntilItsDaemonRestarts()
    {
        ActivatedNode node;
        node.activate("1500", "1400");
        node.activate("3000", "4000");
        QCOMPARE(node.problems("configuration."), u"configuration.restartPending:pve1"_s);
        QVERIFY(commandsOf(node.restart()).contains(previewOf(restartCorosyncCommand())));
        QVERIFY(!node.restart().changes.guests.isEmpty());
        QCOMPARE(node.ProbedPair::output.count("c2VjcmV0"), 1); // only the current file has the key
        node.startDaemons("200\n");
        QCOMPARE(node.problems("configuration."), QString());
    }

    void aLiveOrUndoneChangeNeedsNoRestart()
    {
        ActivatedNode node;
        node.activate("3000", "4000");
        QCOMPARE(blockersOf(node.restart()), u"restart.needless"_s);
        node.activate("1500", "1400");
        node.activate("1400", "1500");
        QCOMPARE(blockersOf(node.restart()), u"restart.needless"_s);
    }

    void theQdeviceRestartsWithoutMovingGuests()
    {
        ActivatedNode node;
        node.activate("10000", "20000");
        QCOMPARE(commandsOf(node.restart()), QStringList{u"systemctl restart corosync-qdevice"_s});
    }

    void aChangeThatWouldSeparateTheNodesIsNotRolledOut()
    {
        for (const char *value : {"duo", "192.0.2.3"}) {
            ActivatedNode node;
            node.activate(value, "other");
            QCOMPARE(blockersOf(node.restart()), u"restart.whole"_s);
            QCOMPARE(blockersOf(nodePlanOf(VerbKind::DrillPowerLoss, pve1, node.now())),
                     u"restart.whole"_s);
            for (const VerbKind kind : {VerbKind::Fence, VerbKind::RebootNode}) {
                ActionPlan plan;
                plan.verb = Verb{.kind = kind, .node = pve1};
                QCOMPARE(withSafeguards(plan, node.now()).findings.value(0).id, u"restart.whole"_s);
            }
        }
    }

    void theRunningQdeviceSettingsOverrideTheFile()
    {
        ActivatedNode node;
        node.editByHand("1500", "1400");
        QCOMPARE(node.problems("configuration."), QString());
        node.editByHand("10000", "20000");
        QCOMPARE(node.problems("configuration."), u"configuration.restartPending:pve1"_s);
        QCOMPARE(commandsOf(node.restart()), QStringList{u"systemctl restart corosync-qdevice"_s});
        ClusterSnapshot snapshot = node.now();
        snapshot.configuration.value().quorumServer = QuorumServer{.timeout = 20s};
        QVERIFY(loadedConfigOf(pve1, snapshot).value().quorumServer.value().timeout == 10s);
        node.editByHand("20000", "20000", QByteArray(qdeviceStatus).replace("10000", "20000"));
        QCOMPARE(node.problems("configuration."), QString());
    }

    void aVotingRuleThatWasEditedByHandIsNotRolledOut()
    {
        for (const char *line : {"algorithm: lms", "tie_breaker: 2", "port: 5404"}) {
            ActivatedNode node;
            node.editByHand("host:", (line + QByteArray("\nhost:")).constData());
            QCOMPARE(blockersOf(node.restart()), u"restart.whole"_s);
        }
    }

    void theRunningTokenTimeoutOverridesTheFile()
    {
        const ClusterSnapshot snapshot
            = ZfsPair::withOutput(ZfsPair().snapshot(), pve1, "corosync-versions",
                                  "runtime.config.totem.token (u32) = "
                                  "30000\nruntime.members.1.config_version (u64) = 0\n",
                                  0);
        QVERIFY(loadedConfigOf(pve1, snapshot).value().totemToken == 30s);
    }

    void aTimeoutThatWasEditedButNotLoadedIsReported()
    {
        ClusterSnapshot snapshot = ZfsPair().snapshot();
        const auto reports = [&snapshot](std::optional<std::chrono::milliseconds> inFile) {
            snapshot.machines[pve1].corosyncVersions.value = CorosyncVersions{.consensus = 3600ms};
            snapshot.machines[pve1].corosyncVersions.error.reset();
            snapshot.machines[pve1].configuration.value->totemConsensus = inFile;
            return bool(PvePair::found(healthOf(snapshot), u"corosync.version"_s));
        };
        QVERIFY(!reports(std::nullopt));
        QVERIFY(!reports(3600ms));
        QVERIFY(reports(9000ms));
    }
};

BINOME_TEST(TstStartupCopies)
#include "tst_startupcopies.moc"
