// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/configuration/nodeconffile.h"
#include "tests/testmain.h"
#include "tests/unit/pvepair.h"

#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
const QByteArray runningOnPair
    = QByteArray("totem {;version: 2;cluster_name: duo;config_version: 3;};nodelist {;"
                 "node {;name: pve1;nodeid: 1;ring0_addr: 10.77.0.11;ring1_addr: 10.78.0.11;};"
                 "node {;name: pve2;nodeid: 2;ring0_addr: 10.77.0.12;ring1_addr: 10.78.0.12;};};"
                 "quorum {;provider: corosync_votequorum;device {;model: net;votes: 1;net {;host: "
                 "qs;};};};")
          .replace(';', '\n');

ActionPlan activationWith(const QByteArray &from, const QByteArray &to, const ClusterSnapshot &now)
{
    ActivationRequest userRequest;
    userRequest.running = runningOnPair;
    userRequest.text
        = QByteArray(runningOnPair).replace("version: 3", "version: 4").replace(from, to);
    userRequest.openedSha256 = now.machines[pve1].configFile.value->sha256;
    return planActivation(userRequest, now);
}

ClusterSnapshot underPacemaker(const PvePair &pair = {})
{
    ClusterSnapshot now = pair.snapshot();
    for (const NodeName &node : {pve1, pve2})
        now.machines[node].providers = {u"corosync"_s, u"pacemaker"_s};
    return withDetectedStack(now);
}

// Returns fixed output for each node. A wait ends after its first pause.
class FixedOutputShell : public Shell
{
public:
    QHash<NodeName, QByteArray> output;
    ClusterSnapshot snapshot;
    QList<std::chrono::milliseconds> pauses;

    Expected<CommandOutput> run(const NodeName &on, const Command &) override
    {
        CommandOutput result;
        result.exitCode = 0;
        result.out = output.value(on);
        return result;
    }
    Expected<PowerState> power(const BmcRoute &) override { return PowerState::Unknown; }
    Expected<void> setPower(const BmcRoute &, PowerState) override { return {}; }
    Expected<void> order(const BmcRoute &, BmcOperation) override { return {}; }
    SnapshotPtr freshSnapshot() override { return std::make_shared<ClusterSnapshot>(snapshot); }
    bool sleepFor(std::chrono::milliseconds time) override
    {
        pauses << time;
        return pauses.size() < 2;
    }
    void reportProgress(const StepProgress &) override { }

    QString errorOf(const Step &step) // empty on success
    {
        pauses.clear();
        const Expected<void> done
            = step.execute(*this).and_then([&] { return step.verify(*this); });
        return done ? QString() : logText(done.error().what);
    }
};
} // namespace

class TstCorosyncActivation : public QObject
{
    Q_OBJECT
private slots:
    // Of the two links in the file, only link 0 is connected.
    void aConnectedLinkCannotBeRemoved()
    {
        const ClusterSnapshot now = PvePair().snapshot();
        QVERIFY(!activationWith("ring1_addr", "# ring1_addr", now).blocked());
        const ActionPlan plan = activationWith("ring0_addr", "# ring0_addr", now);
        QVERIFY2(plan.blocked() && PvePair::planSummaryText(plan).contains("conf.links"),
                 PvePair::planSummaryText(plan).constData());
    }

    void aMaskedKeyIsNotActivated()
    {
        const ActionPlan plan
            = activationWith("totem {", "totem {\nkey: ***", PvePair().snapshot());
        QVERIFY(plan.blocked() && PvePair::planSummaryText(plan).contains("conf.masked"));
    }

    void aMemberCannotBeRemoved()
    {
        const ActionPlan plan = activationWith("nodeid: 2", "nodeid: 5", PvePair().snapshot());
        QVERIFY(PvePair::planSummaryText(plan).contains("conf.member.removed"));
    }

    void everyMemberMustGetTheFile()
    {
        ClusterSnapshot now = underPacemaker();
        QVERIFY(!activationWith("host: qs", "host: qs2", now).blocked());
        now.machines[pve2].contact.state = ContactState::Silent;
        QVERIFY(PvePair::planSummaryText(activationWith("host: qs", "host: qs2", now))
                    .contains("conf.member.unreachable"));
    }

    void anAbsentNodeGetsRejoinInstructions()
    {
        const QByteArray plan = PvePair::planSummaryText(
            activationWith("qs", "qs2", PvePair{.dead = pve2}.snapshot()));
        QVERIFY2(plan.contains("scp pve1:/etc/corosync/corosync.conf"), plan.constData());

        ClusterSnapshot now = PvePair().snapshot();
        now.machines[pve2].quorum.error = Error{ErrorKind::CommandFailed, message("stopped"), {}};
        now.machines[pve1].quorum.value->configVersion = 3;
        QVERIFY(!PvePair::found(healthOf(now), u"corosync.missed"_s));
        now.machines[pve1].quorum.value->configVersion = 4;
        QVERIFY(PvePair::found(healthOf(now), u"corosync.missed"_s));
    }

    void aHalfInstalledFileIsRolledBack()
    {
        ClusterSnapshot now = underPacemaker();
        for (const NodeName &node : {pve1, pve2})
            now.machines[node].configFile.value->sha256 = sha256Of(runningOnPair);
        const ActionPlan plan = activationWith("qs", "qs", now);
        const Step *lastInstall = nullptr;
        for (const Step &step : plan.steps) {
            QVERIFY(!step.info.safeState.text.isEmpty());
            lastInstall = step.recover ? &step : lastInstall;
        }
        QVERIFY(lastInstall);
        struct RestoringShell : FixedOutputShell {
            QList<NodeName> restored;
            Expected<CommandOutput> run(const NodeName &on, const Command &command) override
            {
                if (command.arguments.value(1).contains(u".before")) {
                    restored << on;
                    output[on] = sha256Of(runningOnPair) + "  -";
                }
                return FixedOutputShell::run(on, command);
            }
        } shell;
        shell.output[pve1]
            = sha256Of(QByteArray(runningOnPair).replace("version: 3", "version: 4")) + "  -";
        shell.output[pve2] = sha256Of(runningOnPair) + "  -";
        QVERIFY(lastInstall->recover(shell));
        QCOMPARE(shell.restored, QList<NodeName>{pve1});
        shell.output[pve2] = sha256Of("someone else's file") + "  -";
        QVERIFY(!lastInstall->recover(shell));
        QCOMPARE(shell.restored, QList<NodeName>{pve1});
    }

    void aPendingRestartIsInThePlanAndItsTitle()
    {
        const ActionPlan plan
            = activationWith("host: qs", "host: qs\nalgorithm: lms", PvePair().snapshot());
        QVERIFY(
            PvePair::planSummaryText(plan).contains("algorithm takes effect only after a restart"));
        QVERIFY(logText(plan.title).contains(u"restart corosync-qdevice"));
    }

    void disarmedHaNeedsNoWarning()
    {
        PvePair pair;
        pair.disarmed = true;
        QVERIFY(!PvePair::planSummaryText(activationWith("qs", "qs2", pair.snapshot()))
                     .contains("conf.watchdog"));
    }

    void activationVerifiesMembersAndVotes()
    {
        const ActionPlan plan = activationWith("qs", "qs2", PvePair().snapshot());
        FixedOutputShell shell;
        shell.snapshot = PvePair().snapshot();
        QCOMPARE(shell.errorOf(plan.steps.back()), QString());
        // The pause covers the token and consensus timeouts.
        QVERIFY(shell.pauses.first() > std::chrono::milliseconds(3000 + 3600));
        shell.snapshot = PvePair{.dead = pve2}.snapshot();
        QVERIFY(shell.errorOf(plan.steps.back()).contains(u"no longer lists pve2"));
        shell.snapshot = PvePair{.thirdVote = "A,NV,NMW"}.snapshot();
        QCOMPARE(shell.errorOf(plan.steps.back()), u"pve1 counts 2 votes instead of 3"_s);
    }

    void aNewLinkMustReachEveryMember()
    {
        ActivationRequest request;
        request.running = QByteArray(runningOnPair).replace("ring1_addr", "# ring1_addr");
        request.text = QByteArray(runningOnPair).replace("version: 3", "version: 4");
        const auto errorOn = [&request](const ClusterSnapshot &now) {
            request.openedSha256 = now.machines[pve1].configFile.value.value().sha256;
            FixedOutputShell shell;
            shell.snapshot = now;
            return shell.errorOf(planActivation(request, now).steps.back());
        };
        const auto withPeers = [](ClusterSnapshot now, const QList<CorosyncPeer> &peers) {
            for (const NodeName &node : {pve1, pve2})
                now.machines[node].corosyncLinks.value = CorosyncLinks{.peers = peers};
            return now;
        };
        const ClusterSnapshot pair = PvePair().snapshot();
        const CorosyncPeer connected{.links = {{.number = 1, .connected = true}}};
        const CorosyncPeer cut{.links = {{.number = 0, .connected = true}, {.number = 1}}};
        QCOMPARE(errorOn(withPeers(pair, {connected})), QString());
        QVERIFY(errorOn(withPeers(pair, {cut})).contains(u"link 1 is not connected"));
        QVERIFY(errorOn(withPeers(pair, {})).contains(u"link 1 is not connected"));
        QCOMPARE(errorOn(withPeers(PvePair{.dead = pve2}.snapshot(), {})), QString());
    }

    void valuesAreVerifiedIfThereIsNoVersion()
    {
        const ActionPlan plan
            = activationWith("config_version: 4", "token: 5000", underPacemaker());
        QVERIFY2(!plan.blocked(), PvePair::planSummaryText(plan).constData());
        const Step &step = plan.steps[plan.steps.size() - 2];
        FixedOutputShell shell;
        shell.output[pve2] = "totem.token (u32) = 3000\n";
        QVERIFY(shell.errorOf(step).contains(u"totem.token"));
        shell.output[pve2] = "totem.token (u32) = 5000\n";
        QCOMPARE(shell.errorOf(step), QString());
    }

    void eachNodeIsCheckedBeforeAnyWrite()
    {
        const auto errorWith
            = [](const QByteArray &from, const QByteArray &to, const QByteArray &peer) {
                  FixedOutputShell shell;
                  shell.output = {{pve1, "Corosync Cluster Engine, version '3.1.7'\nkey aa  -\n"},
                                  {pve2, "Corosync Cluster Engine, version " + peer}};
                  return shell.errorOf(activationWith(from, to, underPacemaker()).steps.at(0));
              };
        QCOMPARE(errorWith("duo", "duo\nsecauth: on", "'3.1.7'\nkey aa  -\n"), QString());
        QVERIFY(errorWith("duo", "duo\nsecauth: on", "'3.1.7'\nkey bb  -\n").contains(u"differs"));
        QVERIFY(errorWith("duo", "duo\nsecauth: on", "'3.0.4'\nkey aa  -\n").contains(u"3.0.4"));
        const QByteArray longerSync = "model: net\nsync_timeout: 40000";
        const QByteArray sbd = "'3.1.7'\nkey aa  -\nsbd running\n";
        QVERIFY(errorWith("model: net", longerSync, sbd).startsWith(u"SBD would reset pve2"));
        QCOMPARE(errorWith("model: net", longerSync, sbd + "SBD_WATCHDOG_TIMEOUT=45\n"), QString());
        QCOMPARE(errorWith("model: net", longerSync, sbd + "SBD_DEVICE=\"/dev/sdb\"\n"), QString());
    }

    void aRemovedQuorumDeviceIsNotReportedAsMissing()
    {
        ClusterSnapshot now = PvePair{.registered = {false, false}}.snapshot();
        QVERIFY(PvePair::found(healthOf(now), u"corosync.thirdvote"_s));
        for (const NodeName &node : {pve1, pve2}) {
            now.machines[node].configuration.value->quorumServer.reset();
            now.machines[node].corosync.value->qdevice->votes = 0;
        }
        QVERIFY(!PvePair::found(healthOf(now), u"corosync.thirdvote"_s));
    }
};

BINOME_TEST(TstCorosyncActivation)
#include "tst_corosyncactivation.moc"
