// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/runbook.h"
#include "tests/testmain.h"
#include "tests/unit/setup/pvesample.h"

#include <QTest>

using namespace Core;
using namespace PveSample;
using namespace Qt::StringLiterals;

namespace
{
// The corosync.conf of the captured cluster, before pve2 was added to it.
QByteArray confBeforeSecondNode()
{
    QByteArray conf = Pair("cluster").of(pve1).corosyncConf;
    const qsizetype start = conf.lastIndexOf("  node {");
    return conf.remove(start, conf.indexOf('}', start) + 2 - start);
}

Pair readyToJoin()
{
    Pair pair("bare");
    const Pair later("cluster");
    for (const NodeName &node : {pve1, pve2}) {
        for (const char *name : {"address", "replication-saved", "replication-ping"})
            pair.fact(node, name, qPrintable(later.of(node).values(name).join(u'\n')));
    }
    return pair;
}

Pair withSecondNodeReinstalled()
{
    Pair pair = readyToJoin().fact(pve1, "pmxcfs-online", "1");
    pair.surveys[pve1].corosyncConf = Pair("cluster").of(pve1).corosyncConf;
    return pair.fact(pve1, "ha-resources", QByteArray("vm: 100\n").toBase64().constData());
}
} // namespace

class TstPveClusterSetup : public QObject
{
    Q_OBJECT
private slots:
    void progressIsReadFromTheMachines()
    {
        QCOMPARE(
            Pair("bare").states(),
            "done ready waiting waiting waiting waiting waiting waiting waiting skipped skipped");
        QCOMPARE(Pair("cluster").states(),
                 "done done done done ready ready waiting waiting waiting skipped skipped");
        QCOMPARE(Pair("storage").states(),
                 "done done done done done done ready waiting waiting skipped skipped");
        QCOMPARE(Pair("guest").states(),
                 "done done done done done done done ready waiting skipped skipped");
        QCOMPARE(Pair("complete").states(),
                 "done done done done done done done done done skipped skipped");
    }

    void aFinishedStageHasNothingToRun()
    {
        const Pair pair("complete");
        for (const Stage &stage : platformOf(pair).stages)
            QCOMPARE(findings(pair.plan(stage.id)),
                     stage.isRepair || stage.readsWatcher || QByteArray(stage.id) == "monitor-login"
                         ? "setup.waiting"
                         : "setup.done");
    }

    void theReadOnlyLoginGetsItsProbesBeforeItsKey()
    {
        Pair pair("complete");
        pair.spec.settings.given.insert(u"monitorKey"_s, u"ssh-ed25519 AAAA1; ssh-rsa AAAA2"_s);
        const QByteArray text = commands(pair.plan("monitor-login"));
        QVERIFY(text.contains(",pve-ha,") && text.contains(",guest-storage,"));
        QVERIFY(text.indexOf("+ restrict ssh-rsa AAAA2") > text.indexOf("sshd -t"));
        QVERIFY(!text.contains("drbd-config")); // it holds the shared secret
    }

    void theSudoRulesOmitSettingsThatAMachineLacks()
    {
        Pair pair("complete");
        pair.spec.settings.given.insert(u"monitorKey"_s, u"ssh-ed25519 AAAA1"_s);
        pair.fact(pve1, "sudo-lacks", "log_allowed\npam_session");
        const QByteArray text = commands(pair.plan("monitor-login"));
        QCOMPARE(text.count("binome-monitor env_reset\n"), 1);
        QVERIFY(text.contains("binome-monitor env_reset, !log_allowed, !pam_session\n"));
    }

    void anOldClusterBuiltByHandIsNotBlocked()
    {
        Pair pair("complete");
        pair.spec.settings = {};
        for (SetupNode &node : pair.spec.nodes) {
            node = {.name = node.name, .clusterAddress = node.clusterAddress};
            pair.fact(node.name, "pve-version", "5.4-15").fact(node.name, "record", "");
        }
        QCOMPARE(pair.states(),
                 "done done done done done skipped skipped skipped skipped skipped skipped");
    }

    void aReleaseThatIsTooOldIsNamed()
    {
        Pair pair("cluster");
        pair.fact(pve2, "pve-version", "7.4-19");
        QVERIFY(Testing::PvePair::planSummaryText(pair.plan("storage"))
                    .contains("requires Proxmox VE 8 or later, and pve2 has version “7.4-19”"));
        QCOMPARE(pair.summary("quorum-server"), "Quorum server not added");
        pair.fact(pve2, "pve-version", "5.4-15");
        QCOMPARE(findings(pair.plan("quorum-server")), "setup.pve.release");
    }

    void unsuitableServersAreRefused()
    {
        const auto blockersWith = [](const char *name, const char *value) {
            return findings(Pair("bare").fact(pve2, name, value).plan("servers"));
        };
        QCOMPARE(blockersWith("hostname", "pve2.example.org"), "setup.done");
        QCOMPARE(blockersWith("hostname", "pve"), "setup.hostname");
        QCOMPARE(blockersWith("own-address", "127.0.1.1"), "setup.pve.hosts");
        QCOMPARE(blockersWith("pmxcfs", ""), "setup.pve.pmxcfs");
        QCOMPARE(blockersWith("pve-version", "8.4.1"), "setup.pve.releases");
    }

    void joiningRequiresTypingTheNameOfTheJoiningNode()
    {
        const ActionPlan plan = readyToJoin().plan("cluster");
        QVERIFY(commands(plan).contains(
            "pve1# pvecm create duo --link0 192.0.2.1 --link1 198.51.100.1\n"
            "pve2# pvecm add 192.0.2.1 --use_ssh 1 --link0 192.0.2.2 --link1 198.51.100.2"));
        QCOMPARE(plan.confirmation, (Confirmation{ConfirmationKind::TypeName, u"pve2"_s, false}));
    }

    void theClusterIsCreatedOnTheNodeWithGuests()
    {
        Pair pair = readyToJoin().fact(pve2, "guest", "nodes/pve2/lxc/200.conf");
        QVERIFY(commands(pair.plan("cluster")).contains("pve1# pvecm add 192.0.2.2"));
        pair.fact(pve1, "guest", "nodes/pve1/qemu-server/100.conf");
        QCOMPARE(findings(pair.plan("cluster")), "setup.pve.guests");
    }

    void aFirstNodeWithHaResourcesIsRefused()
    {
        const Pair pair = readyToJoin().edit("ha-resources", {}, "vm: 100\n");
        QCOMPARE(findings(pair.plan("cluster")), "setup.pve.ha");
    }

    void aNodeThatJoinsHaGuestsEntersMaintenance()
    {
        const ActionPlan plan = withSecondNodeReinstalled().plan("cluster");
        const QByteArray text = commands(plan);
        const qsizetype join = text.indexOf("pvecm add");
        QVERIFY(join > 0 && text.first(join).contains("pending-maintenance pve2"));
        QVERIFY(
            text.mid(join).contains("pve1# ha-manager crm-command node-maintenance enable pve2"));
        QVERIFY(findings(plan, Severity::Warning).contains("setup.cluster.standby"));
        QVERIFY(!commands(readyToJoin().plan("cluster")).contains("maintenance"));
    }

    void aJoinIsNotDoneBeforeItsMaintenance()
    {
        Pair pair = Pair("complete").fact(pve1, "record", "pending-maintenance:pve2");
        QVERIFY(commands(pair.plan("cluster")).contains("node-maintenance enable pve2"));
        pair.fact(pve1, "record", "").fact(pve2, "ha-maintenance", "yes");
        QCOMPARE(findings(pair.plan("cluster")), "setup.done");
        QCOMPARE(findings(pair.plan("cluster"), Severity::Warning), "setup.cluster.standby");
    }

    void failbackIsPausedUntilTheNodeIsInMaintenance()
    {
        const QByteArray text = commands(withSecondNodeReinstalled().plan("cluster"));
        const qsizetype join = text.indexOf("pvecm add");
        QVERIFY(join > 0 && text.first(join).contains("--failback 0"));
        QVERIFY(text.mid(text.indexOf("node-maintenance")).contains("--delete failback"));
    }

    void aNodeOfAnotherClusterIsRefused()
    {
        for (const NodeName &node : {pve1, pve2}) {
            Pair pair = readyToJoin();
            pair.surveys[node].corosyncConf = confBeforeSecondNode().replace("duo", "other");
            QCOMPARE(findings(pair.plan("cluster")), "setup.cluster.other");
        }
        QCOMPARE(findings(readyToJoin().fact(pve2, "authkey", "ab").plan("cluster")),
                 "setup.pve.authkey");
    }

    void aNameThatPvecmRejectsIsRefused()
    {
        for (const QString &name : {u"sixteen-letters1"_s, u"with_line"_s, u"duo-"_s}) {
            Pair pair = readyToJoin();
            pair.spec.clusterName = name;
            QCOMPARE(findings(pair.plan("cluster")), "setup.pve.name");
        }
    }

    void anInterruptedJoinResumes()
    {
        Pair pair = readyToJoin().fact(pve1, "pmxcfs-online", "1");
        pair.surveys[pve1].corosyncConf = confBeforeSecondNode();
        QCOMPARE(pair.summary("cluster"), "Second node not joined");
        const QByteArray join = commands(pair.plan("cluster"));
        QVERIFY(join.contains("pvecm add") && !join.contains("pvecm create")
                && !join.contains("pvecm expected"));

        pair.surveys[pve1].corosyncConf = Pair("cluster").of(pve1).corosyncConf;
        pair.fact(pve1, "pmxcfs-online", "");
        QVERIFY(commands(pair.plan("cluster")).startsWith("pve1# pvecm expected 1"));

        pair.fact(pve2, "active", "binome-setup");
        QCOMPARE(pair.summary("cluster"), "A command is still running");
    }

    void quorumIsNeverForcedOnAMemberThatIsOffline()
    {
        const Pair pair = Pair("cluster").fact(pve1, "pmxcfs-online", "").fact(pve2, "pmxcfs", "");
        QCOMPARE(findings(pair.plan("cluster")), "setup.pve.offline");
    }

    void theQuorumServerIsAddedThroughPmxcfs()
    {
        const ActionPlan plan = Pair("cluster").plan("quorum-server");
        QCOMPARE(findings(plan), "");
        QCOMPARE(plan.confirmation.kind, ConfirmationKind::OneClick);
        const QByteArray text = commands(plan);
        QVERIFY(text.contains("+++ /etc/pve/corosync.conf"));
        QVERIFY(text.indexOf("totem.config_version") > text.indexOf("host: 192.0.2.3"));
        QVERIFY(text.indexOf("totem.config_version") < text.indexOf("restart corosync-qdevice"));
        QVERIFY(text.contains("pve1# cp /dev/stdin /etc/pve/corosync.conf"));
        QVERIFY(!text.contains("corosync-cfgtool -R"));
    }

    void removingTheQuorumServerDoesNotSetTwoNode()
    {
        const ActionPlan plan = Pair("complete").undo("quorum-server");
        QVERIFY(commands(plan).contains("-   device {"));
        QVERIFY(!commands(plan).contains("two_node"));
        QCOMPARE(findings(plan, Severity::Warning), "setup.quorum.needed");
    }

    void aGuestCannotBeTheQuorumServer()
    {
        Pair pair = Pair("guest").withCorosyncOf(Pair("cluster"));
        QCOMPARE(pair.summary("quorum-server"), "Quorum server not added");
        pair.fact(qs, "mac", "bc:24:11:00:00:01");
        QCOMPARE(findings(pair.plan("quorum-server")), "setup.quorum.inside");
    }

    void aWatchdogThatCannotFenceIsAnErrorOnceHaIsUsed()
    {
        QCOMPARE(Pair("cluster").fact(pve2, "active", "").summary("fencing"),
                 "No guest is under HA");
        QCOMPARE(findings(Pair("guest").fact(pve2, "active", "pve-ha-lrm").plan("fencing")),
                 "setup.watchdog.stopped");
        Pair pair = Pair("guest").fact(pve2, "watchdog-noboot", "yes");
        QCOMPARE(findings(pair.plan("fencing")), "setup.watchdog.noboot");
        QCOMPARE(findings(pair.fact(pve2, "watchdog", "iTCO_wdt").plan("fencing")), "setup.done");
    }

    void invalidSettingsAreRejected()
    {
        QVERIFY(specWith("\"zfsPool\": \"fast-1\", \"replicationMinutes\": \"30\""));
        for (const QByteArray pool : {"-f", "a b", "tank/data", "mirror", "log", "x;reboot"})
            QVERIFY2(!specWith("\"zfsPool\": \"" + pool + '"'), pool.constData());
        for (const QByteArray minutes : {"0", "31", "*/5"})
            QVERIFY2(!specWith("\"replicationMinutes\": \"" + minutes + '"'), minutes.constData());
    }

    void theRunbookGoesFromTheJoinToTheDrill()
    {
        const QString runbook = setupRunbook(Pair("complete"));
        qsizetype place = 0;
        for (const char *command : {"pvecm create", "pvecm add", "+++ /etc/pve/corosync.conf",
                                    "disks/zfs", "pvesm add", "qm create", "pvesr create-local-job",
                                    "ha-manager add", "ha-manager migrate", "sysrq-trigger"}) {
            place = runbook.indexOf(QLatin1StringView(command), place);
            QVERIFY2(place > 0, command);
        }
    }
};

BINOME_TEST(TstPveClusterSetup)
#include "tst_pveclustersetup.moc"
