// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/alerttargets.h"
#include "tests/failedvolumes.h"
#include "tests/stageplans.h"
#include "tests/testmain.h"
#include "tests/unit/pacemakerpair.h"
#include "tests/unit/setup/blockertable.h"
#include "tests/unit/setup/drbdpairsample.h"

#include <QTest>

using namespace Core;
using namespace BlockerTable;
using namespace Qt::StringLiterals;
using SetupSample::drbdPair;
using SetupSample::n1;
using SetupSample::n2;
using SetupSample::qs;

namespace
{
Change corosyncConfEdit(const QByteArray &before, const QByteArray &after)
{
    return [=](SetupState &state) {
        for (const NodeName &node : state.spec.nodeNames())
            state.surveys[node].corosyncConf.replace(before, after);
    };
}

void separateNodes(SetupState &state)
{
    for (const NodeName &node : state.spec.nodeNames())
        state.surveys[node].quorum->nodes.removeIf(
            [](const CorosyncNode &member) { return !member.local; });
}

void forgetQuorumServer(SetupState &state)
{
    state.spec.quorumServer = {};
    state.spec.quorumAddress.clear();
    state.surveys.remove(qs);
}

void loseQuorumServerVote(SetupState &state)
{
    for (const NodeName &node : state.spec.nodeNames()) {
        for (CorosyncNode &member : state.surveys[node].quorum->nodes)
            member.qdevice.reset();
    }
}

Change watcherSurvey(const QByteArray &lines)
{
    return [=](SetupState &state) {
        state.spec.profile.watcher = u"monitor"_s;
        state.watcher = parseWatcherState({.out = lines + "pid 0\nend 1\n"});
    };
}

// The test migration of vm1 from n1, whose simulation gives the transition or fails.
ActionPlan simulatedMigrationTest(const std::optional<QByteArray> &transition)
{
    const SetupState state
        = changed(drbdPair("guest"), factsOnBoth("migration-login yes\nguest-allow-migrate true"));
    const QByteArray before
        = QByteArray::fromBase64(parseSurveyFacts(SetupSample::captured("drbd-guest", n1))
                                     .value(u"pacemaker"_s)
                                     .value(0)
                                     .toLatin1());
    QByteArray after = before;
    const QByteArray host = R"(name="n1" id="1")";
    after.replace(after.indexOf(host, after.indexOf(R"(<resource id="vm1")")), host.size(),
                  R"(name="n2" id="2")");
    PacemakerPair::Outputs outputs;
    for (auto &probes : outputs.byNode) {
        probes[u"crm-mon"_s] = before;
        probes.remove(u"pacemaker-simulation"_s);
    }
    const ActionPlan plan = planStage(*stageNamed(u"migration"_s), StageDirection::Apply,
                                      {state, outputs.snapshot()});
    if (!plan.query)
        return plan;
    if (!transition)
        return plan.query->complete(CommandOutput{.exitCode = 1});
    return plan.query->complete(CommandOutput{
        .exitCode = 0, .out = "== basis\n" + before + "== change\n" + *transition + after});
}
} // namespace

class TstDebianBlockers : public QObject
{
    Q_OBJECT
private slots:
    void serversAndNetwork_data()
    {
        addColumn();
        const SetupState bare = SetupSample::state("bare");
        addRow("setup.same", "servers", bare, factsOnBoth("boot-id 1"), "the same server");
        addRow("setup.systemd", "servers", bare, facts(n2, "systemd"), "n2 does not run systemd");
        addRow("setup.apt", "servers", bare, facts(n2, "program"), "n2 has no apt-get");
        addRow("setup.interface.manager", "network", bare, facts(n2, "ifupdown"),
               "n2 does not use /etc/network/interfaces.d");
        const Change copyAddress = [](SetupState &state) {
            state.spec.nodes[1].replicationAddress = state.spec.nodes[0].replicationAddress;
        };
        addRow("setup.replication.same", "network", bare, copyAddress, "same replication address");
    }
    void serversAndNetwork() { verifyRow(); }

    void cluster_data()
    {
        addColumn();
        const SetupState pair = SetupSample::state("cluster");
        addRow("setup.cluster.keys", "cluster", pair, facts(n2, "authkey 0"), "corosync keys");
        addRow("setup.cluster.split", "cluster", pair, separateNodes, "do not see each other");
        const Change unplug = [](SetupState &state) {
            state.surveys[n1].links->peers[0].links[1].connected = false;
        };
        addRow("setup.cluster.link", "cluster", pair, unplug, "link 1 is disconnected");
        addRow("setup.cluster.used", "undo cluster", pair, facts(n2, "stored-resources yes"),
               "has resources");
        addRow("setup.corosync", "cluster", changed(pair, corosyncConfEdit("ring1_", "# ring1_")),
               corosyncConfEdit("totem {", "totem {\n    transport: udpu"), "only one link");
    }
    void cluster() { verifyRow(); }

    void fencing_data()
    {
        addColumn();
        addRow(
            "setup.bmc.missing", "fencing", SetupSample::state("cluster"),
            [](SetupState &state) { state.spec.nodes[1].bmcHost.clear(); }, "the BMC of n2");
        const SetupState fenced = SetupSample::state("fenced");
        const SetupState byHand = changed(fenced, factsOnBoth("device-password_script"));
        addRow("setup.fence.none", "fencing", byHand, facts(n1, "fences-peer"), "can fence n2");
        addRow(
            "setup.fence.disabled", "fencing", byHand,
            [](SetupState &state) { state.surveys[n1].crmMon->options.fencing = false; },
            "stonith-enabled");
        addRow("setup.fence.boot", "fencing", changed(fenced, facts(n2, "fence-test")),
               facts(n2, "boot-id"), "n2 reports no boot ID");
        addRow("setup.fence.levels", "undo fencing", fenced, factsOnBoth("fence-level first"),
               "fencing levels");
    }
    void fencing() { verifyRow(); }

    void secondFencing_data()
    {
        addColumn();
        const char *stage = "second-fencing";
        const SetupState pair = withPdu(SetupSample::state("fenced"));
        addRow("setup.pdu.missing", stage, pair, secondNodeSetting("pduOutlet", ""),
               "outlet of n2");
        addRow("setup.pdu.agent", stage, pair, facts(n1, "pdu-agent"), "not installed on n1");
        addRow("setup.pdu.levels", stage, pair, facts(n1, "fence-level first"), "n2 already has");
        addRow("setup.pdu.levels", stage, pair, facts(n2, "fences-peer fence-n1\nfences-peer sbd"),
               "n1 already has");
        addRow("setup.pdu.changed", stage, pair, facts(n1, "pdu-device fence_apc apc@pdu 7"),
               "settings of n2");
        addRow("setup.pdu.same", stage, changed(pair, secondNodeSetting("pdu", "other@pdu")),
               secondNodeSetting("pduOutlet", "1"), "same outlet");
        addRow("setup.pdu.password", stage, changed(pair, factsOnBoth("pdu-login yes")),
               facts(n1, "pdu-login"), "password of n2", {});
    }
    void secondFencing() { verifyRow(); }

    void missingOutletsAreNotTheSameOutlet()
    {
        SetupState state = withPdu(SetupSample::state("fenced"));
        for (SetupNode &node : state.spec.nodes)
            node.settings.given.remove(u"pduOutlet"_s);
        QCOMPARE(StagePlans::blockersOf(StagePlans::planOf(u"second-fencing"_s, state)),
                 u"setup.pdu.missing"_s);
    }

    void quorumServer_data()
    {
        addColumn();
        const char *stage = "quorum-server";
        const SetupState pair = SetupSample::state("fenced");
        addRow("setup.apt", stage, pair, facts(qs, "program"), "qs has no apt-get");
        addRow("setup.quorum.daemon", stage, pair, facts(qs, "systemd"), "qs does not run systemd");
        addRow("setup.corosync", stage, pair, corosyncConfEdit("cluster_name", "# cluster_name"),
               "cluster_name, which is missing");
        addRow("setup.quorum.unknown", stage,
               changed(SetupSample::state("complete"), forgetQuorumServer), loseQuorumServerVote,
               "192.0.2.3 is not providing its vote");
        addRow(
            "setup.unreachable", stage, SetupSample::state("fenced"),
            [](SetupState &state) {
                state.surveys.remove(qs);
                state.add(qs, failure(ErrorKind::Timeout, message("No reply")), {});
            },
            "qs could not be checked: No reply");
    }
    void quorumServer() { verifyRow(); }

    void storage_data()
    {
        addColumn();
        const SetupState disks = drbdPair("disks");
        const Change forgetLink = [](SetupState &state) {
            for (SetupNode &node : state.spec.nodes)
                node.replicationAddress.clear();
        };
        addRow("setup.storage.link", "storage", disks, forgetLink, "requires a replication link");
        addRow("setup.storage.module", "storage", disks, facts(n1, "drbd-version"),
               "n1 has no DRBD module");
        addRow("setup.storage.module", "storage", disks, facts(n2, "drbd-version 9.2.8"),
               "different major versions");
        addRow("setup.storage.lvm", "storage", disks,
               facts(n2, "lvm-conf " + QByteArray("global {\n}\n").toBase64()), "lvm.conf on n2");
        addRow("setup.storage.lvm", "storage", disks, facts(n2, "lvm-conf\nlvm-conf-unread yes"),
               "lvm.conf on n2 is missing");
        addRow("setup.storage.lvm", "storage",
               changed(drbdPair("storage"), facts(n1, "lvm-conf-unread yes\nhides-drbd yes")),
               facts(n1, "hides-drbd"), "lvm.conf on n1 is missing");
        addRow("setup.disk.shared", "storage", disks, factsOnBoth("disk-wwn naa.6001"), "naa.6001");
        addRow("setup.storage.space", "storage", disks,
               facts(n2, "group-free 1048576\ngroup-tags binome"), "n2 has only");
        addRow("setup.hostname", "storage", disks, facts(n2, "hostname other"), "other");
        addRow("setup.storage.used", "undo storage", drbdPair("storage"),
               factsOnBoth("volume-size\nvolume-tags"), "may contain data");
        const SetupState connected = drbdPair("connected");
        addRow("setup.storage.mode", "storage", connected, factsOnBoth("two-primaries"),
               "other DRBD mode");
        addRow("setup.storage.foreign", "storage", connected,
               facts(n2, "resource-ours\ntwo-primaries"), "n2 already has a volume or a DRBD");
        addRow("setup.storage.files", "storage", connected, facts(n2, "resource-file 0"),
               "differs between the nodes");
        addRow("setup.storage.missing", "storage", drbdPair("storage"),
               facts(n2, "volume-size\nvolume-tags\nvolume-type"), "does not exist on n2");
    }
    void storage() { verifyRow(); }

    void guest_data()
    {
        addColumn();
        const SetupState empty = drbdPair("storage");
        addRow("setup.guest.foreign", "guest", empty, facts(n2, "domain-defined yes"),
               "libvirt on n2");
        addRow("setup.guest.foreign", "guest", empty, facts(n1, "running-domain vm1"),
               "libvirt on n1");
        addRow("setup.guest.memory", "guest", empty, facts(n2, "memory-kib 16384"),
               "n2 does not have enough memory");
        addRow("setup.guest.image", "guest", empty, factsOnBoth("image-size"), "was not found");
        const SetupState running = drbdPair("guest");
        addRow("setup.guest.foreign", "guest", running, factsOnBoth("guest-config /srv/vm1.xml"),
               "Pacemaker already has a resource named vm1");
        addRow("setup.guest.files", "guest", running, facts(n2, "domain-file 0"),
               "vm1.xml differs between the nodes");
        addRow("setup.guest.files", "guest", running, facts(n2, "domain-file"),
               "vm1.xml does not exist on n2");
    }
    void guest() { verifyRow(); }

    void theMigrationTestNeverRestartsTheGuest()
    {
        const ActionPlan live = simulatedMigrationTest(" * Migrate vm1 ( n1 -> n2 )\n");
        QCOMPARE(StagePlans::blockersOf(live), QString());
        verifyAddsBlocker(live, simulatedMigrationTest(" * Move vm1 ( n1 -> n2 )\n"),
                          u"setup.migration.restart"_s, u"would restart vm1"_s);
        verifyAddsBlocker(live, simulatedMigrationTest(std::nullopt), u"setup.migration.unknown"_s,
                          u"could not be simulated"_s);
    }

    void diskReplacement_data()
    {
        addColumn();
        const QByteArray stopped = QByteArray("pacemaker drbd-r1\n" + FailedVolumes::missing)
                                       .replace("connection Connected\n", "")
                                       .replace("disks Diskless/UpToDate\n", "");
        const SetupState pair = FailedVolumes::state(
            stopped, "connection WFConnection\ndisks UpToDate/DUnknown\n" + FailedVolumes::good);
        const Change standby = [](SetupState &state) {
            for (const NodeName &node : state.spec.nodeNames())
                state.surveys[node].crmMon->nodes[1].standby = true;
        };
        addRow("replace.standby", "replace-disk", pair, standby, "n2 is in standby");
        const Change addIntactVolume = [](SetupState &state) {
            const QByteArray volume
                = "target r1/1\nbacking /dev/sdd1\nminor 2\nmetadata internal\n";
            state.surveys[n2].facts[u"drbd-volume"_s] << QString::fromLatin1(volume.toBase64());
        };
        addRow("replace.volumes", "replace-disk", pair, addIntactVolume,
               "r1 has volumes on other disks");
        addRow(
            "setup.storage.lvm", "replace-disk",
            FailedVolumes::state(FailedVolumes::missing, "holds-lvm yes\n" + FailedVolumes::good),
            facts(n2, "lvm-conf-unread yes"), "lvm.conf on n2 is missing");
    }
    void diskReplacement() { verifyRow(); }

    void alerts_data()
    {
        addColumn();
        const SetupState pair
            = changed(SetupSample::state("complete"), watcherSurvey("systemd 251\ninstalled 1\n"));
        addRow("setup.alerts.systemd", "alerts", pair, watcherSurvey("systemd 250\ninstalled 1\n"),
               "monitor needs systemd 251");
        addRow("setup.alerts.package", "alerts", pair, watcherSurvey("systemd 251\n"),
               "not installed on monitor");
    }
    void alerts() { verifyRow(); }

    void aTargetIsSavedOnlyIfTheWatcherAcceptsIt()
    {
        const TargetChange change{.after = AlertTarget{.settings = {{u"type"_s, u"teams"_s}}}};
        const PlanQuery query
            = targetChangePlanner(NodeName(u"monitor"_s), change)({}).query.value();
        const auto planWith = [&query](const QByteArray &configuration) {
            return query.complete(CommandOutput{
                .exitCode = 0, .out = "configuration " + configuration.toBase64() + "\nend 1\n"});
        };
        const ActionPlan accepted = planWith(R"({"targets": []})");
        QVERIFY(!accepted.blocked());
        verifyAddsBlocker(accepted, planWith(R"({"targets": [{"type": "teams"}]})"),
                          u"alerts.watcher"_s, u"teams is already in use"_s);
        verifyAddsBlocker(accepted,
                          query.complete(failure(ErrorKind::Timeout, message("No reply"))),
                          u"alerts.watcher"_s, u"No reply"_s);
    }
};

BINOME_TEST(TstDebianBlockers)
#include "tst_debianblockers.moc"
