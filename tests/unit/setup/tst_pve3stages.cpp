// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/runbook.h"
#include "tests/testmain.h"
#include "tests/unit/setup/pve3sample.h"

#include <QRegularExpression>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace Pve3Sample;

class TstPve3Stages : public QObject
{
    Q_OBJECT

private slots:
    void badInputIsBlocked_data()
    {
        QTest::addColumn<QByteArray>("id");
        QTest::addColumn<QByteArray>("facts"); // the facts of n2
        QTest::addColumn<QString>("blocker");
        const auto row = [](const char *id, const QByteArray &facts, const char *blocker) {
            QTest::addRow("%s: %s", blocker, facts.left(24).constData())
                << QByteArray(id) << facts << QString::fromLatin1(blocker);
        };
        row("servers", "own-address 127.0.1.1", "setup.hosts");
        row("servers", "hostname other", "setup.hostname");
        row("network", "interface eth0", "setup.interface.missing");
        row("network",
            "interfaces "
                + QByteArray("iface vmbr1 inet manual\n\tbridge_ports cross\n").toBase64(),
            "setup.interface.configured");
        row("cluster", "guest 100", "setup.cluster.guests");
        row("cluster",
            "cluster-conf "
                + QByteArray("<cluster name='x'><clusternodes><clusternode "
                             "name='n2'/></clusternodes></cluster>")
                      .toBase64(),
            "setup.cluster.foreign");
        row("fencing", "bmc-address 192.0.2.11", "setup.bmc.owner");
        row("fencing", "bmc-address 10.1.1.1", "setup.bmc.address");
        row("quorum-server", "fence-victims 1", "setup.quorum.fencing");
        row("quorum-server", "boot-id boot-qs", "setup.quorum.node");
        row("storage", "disk-use signature ext4", "setup.disk.used");
        row("storage",
            "disk-use partition sdb1\npartition binome-r1\npartition binome-r2\nrecord-storage sdc",
            "setup.disk.used");
        row("storage", "disk-sectors 4096", "setup.disk.small");
        row("storage", "replication-ping", "setup.link.down");
    }

    void badInputIsBlocked()
    {
        QFETCH(QByteArray, id);
        QFETCH(QByteArray, facts);
        QFETCH(QString, blocker);
        SetupState state = installed();
        if (id == "fencing")
            state = clustered();
        else if (id == "storage" || id == "quorum-server")
            state = fenced();
        QVERIFY(!blockersOf(planOf(id.constData(), state)).contains(blocker));
        set(state, n2, facts);
        QVERIFY2(blockersOf(planOf(id.constData(), state)).contains(blocker),
                 qPrintable(blockersOf(planOf(id.constData(), state))));
    }

    void theAddressReplacesThePlaceholderOfItsInterface()
    {
        const QString commands = commandsOf("network", installed());
        QVERIFY(commands.contains(u"- iface cross inet manual"));
        QVERIFY(commands.contains(u"netmask 255.255.255.0"));
        QVERIFY(!commands.contains(u"interfaces.d"));
    }

    void onlyAnInterruptedJoinIsForced()
    {
        SetupState state = installed();
        set(state, n2, "cman-key yes");
        QVERIFY(commandsOf("cluster", state).contains(u"n2# pvecm add 192.0.2.1\n"));
        set(state, n2, "record-cluster yes");
        QVERIFY(commandsOf("cluster", state).contains(u"pvecm add 192.0.2.1 --force"));
    }

    void theBmcsAreProvedBeforeTheyEnterClusterConf()
    {
        const QString commands = commandsOf("fencing", clustered());
        QVERIFY2(commands.contains(u"user set name 3 fence"), qPrintable(commands));
        QCOMPARE_LT(commands.lastIndexOf(u"raw 6 0x37"), commands.indexOf(u"<fencedevice "));
        QVERIFY(commands.contains(u"two_node=\"1\""));
        QCOMPARE(commands.count(u"delay=\"15\""), 1);
        QVERIFY(!commands.contains(u"Secret"));
    }

    void anExistingBmcUserAndAddressAreKept()
    {
        SetupState state = clustered();
        set(state, n1, "bmc-address 192.0.2.11\nbmc-user 4 fence");
        set(state, n2, "bmc-address 192.0.2.12\nbmc-user 4 fence");
        const QString commands = commandsOf("fencing", state);
        QVERIFY(commands.contains(u"<fencedevice "));
        QVERIFY(!commands.contains(u"user set") && !commands.contains(u"lan set"));
    }

    void theCheckDistinguishesNewAndExistingBmcUsers()
    {
        SetupState state = clustered();
        set(state, n2, "bmc-user 4 fence");
        const QList<Finding> findings = checkStage(stage("fencing"), state).findings;
        QCOMPARE(findings.size(), 2);
        QCOMPARE(findings[0].id, u"setup.bmc.new"_s);
        QCOMPARE(findings[1].id, u"setup.bmc.existing"_s);
    }

    void aFenceTestSparesGuestsAndQuorum()
    {
        SetupState state = fenced();
        set(state, n1, "record-fence-test");
        QVERIFY(commandsOf("fencing", state).contains(u"n1# fence_node n2"));
        set(state, n2, "running 100");
        set(state, n1, cmanFact(2));
        QCOMPARE(commandsOf("fencing", state), u"setup.fence.busy setup.fence.quorum"_s);
    }

    void undoRemovesOnlyItsOwnUnneededDevices()
    {
        SetupState state = fenced();
        const QString commands = commandsOf("fencing", state, StageDirection::Undo);
        QVERIFY2(commands.contains(QRegularExpression(u"\n- +<fencedevice "_s)),
                 qPrintable(commands));
        QVERIFY(!commands.contains(QRegularExpression(u"\n\\+ .*two_node"_s)));
        setBoth(state, "record-storage sdb");
        QCOMPARE(commandsOf("fencing", state, StageDirection::Undo), u"setup.fence.needed"_s);
        setBoth(state, "record-fencing");
        QCOMPARE(commandsOf("fencing", state, StageDirection::Undo), u"setup.nothing"_s);
    }

    void storageRequiresBothFenceTests()
    {
        SetupState state = fenced();
        QCOMPARE(stateOf("storage", state), StageState::Ready);
        set(state, n2, "record-fence-test");
        for (const char *id : {"quorum-server", "storage", "guest"})
            QCOMPARE(stateOf(id, state), StageState::Waiting);
    }

    void theVotesAreChangedInTheLastStep()
    {
        SetupState state = fenced();
        const QString commands = commandsOf("quorum-server", state);
        qsizetype at = 0;
        for (const char *part : {"mkqdisk -c", "quorum_dev_poll=\"30000\"", "token=\"54000\"",
                                 "n2# service rgmanager stop", "n1# service rgmanager stop",
                                 "expected_votes=\"3\"", "master_wins=\"1\"", "qdiskd -Q"}) {
            at = commands.indexOf(QLatin1StringView(part), at);
            QVERIFY2(at >= 0, part);
        }
        state.spec.settings.given[u"quorumDiskVote"_s] = u"both"_s;
        QVERIFY(!commandsOf("quorum-server", state).contains(u"master_wins"));
    }

    void cmanIsNotRestartedUnderAnHaGuest()
    {
        SetupState state = Pve3::stateAfterConfEdit(
            fenced(), [](const Document &conf) { return withGuestUnderHa(conf, 100); });
        set(state, n1, "running 100");
        QCOMPARE(commandsOf("quorum-server", state), u"setup.quorum.guests"_s);
    }

    void pendingNetworkChangesWouldDropTheAddress()
    {
        SetupState state = installed();
        set(state, n2, "interfaces-pending yes");
        QCOMPARE(commandsOf("network", state), u"setup.interface.pending"_s);
    }

    void undoRemovesOnlyItsOwnUnusedLink()
    {
        SetupState state = installed();
        const SetupNode &node = state.spec.nodes[0];
        const QByteArray address = node.replicationAddress.toUtf8();
        const QByteArray saved = "auto lo\n\nauto cross\niface cross inet static\n\taddress  "
            + address + "\n\tnetmask  255.255.255.0\n";
        set(state, n1, "address " + address + " cross\ninterfaces " + saved.toBase64());
        QCOMPARE(commandsOf("network", state, StageDirection::Undo), u"setup.nothing"_s);
        set(state, n1, "record-link cross " + address);
        const QString commands = commandsOf("network", state, StageDirection::Undo);
        QVERIFY2(commands.contains(u"+ iface cross inet manual")
                     && commands.contains(u"ip address del"),
                 qPrintable(commands));
        set(state, n2, "drbd-files yes");
        QCOMPARE(commandsOf("network", state, StageDirection::Undo), u"setup.link.used"_s);
        set(state, n2, "drbd-files");
        set(state, n1, "interfaces " + (saved + "\tmtu 9000\n").toBase64());
        QCOMPARE(commandsOf("network", state, StageDirection::Undo), u"setup.interface.edited"_s);
    }

    void aFileThatCmanHasNotLoadedIsNotGreen()
    {
        QCOMPARE(stateOf("cluster", fenced()), StageState::Done);
        const SetupState state = Pve3::stateAfterConfEdit(
            fenced(), [](const Document &conf) { return withGuestUnderHa(conf, 100); });
        QCOMPARE(commandsOf("cluster", state), u"setup.cluster.version"_s);
    }

    void fencingIsDoneForAProfileWithoutBmcs()
    {
        SetupState state = fenced();
        for (SetupNode &node : state.spec.nodes)
            node.bmcHost.clear();
        QCOMPARE(stateOf("fencing", state), StageState::Done);
    }

    void existingDevicesRequireTheFenceDomain()
    {
        SetupState state = fenced();
        setBoth(state, "record-fencing");
        QCOMPARE(stateOf("fencing", state), StageState::Done);
        setBoth(state, "fence-members 1");
        QCOMPARE(commandsOf("fencing", state), u"setup.fence.domain"_s);
    }

    void newDevicesDoNotInheritAnOldTest()
    {
        SetupState state = clustered();
        set(state, n1, "record-fence-test 192.0.2.12:623");
        QVERIFY(commandsOf("fencing", state).contains(u"rm -f /var/lib/binome/setup/fence-test"));
        QVERIFY(commandsOf("fencing", fenced(), StageDirection::Undo)
                    .contains(u"rm -f /var/lib/binome/setup/fencing"));
    }

    void aQuorumDiskIsNotMovedToAnotherServer()
    {
        SetupState state = Pve3::stateAfterConfEdit(fenced(), [](const Document &conf) {
            return withQuorumDisk(conf, {.label = u"pve_quorum"_s});
        });
        setBoth(state, "record-quorum-disk yes\nquorum-portal 192.0.2.3");
        QCOMPARE(stateOf("quorum-server", state), StageState::Ready);
        state.spec.quorumAddress = u"192.0.2.4"_s;
        QCOMPARE(commandsOf("quorum-server", state), u"setup.quorum.disk"_s);
    }

    void undoRestoresTheVotesBeforeItStopsTheDisk()
    {
        SetupState state = Pve3::stateAfterConfEdit(fenced(), [](const Document &conf) {
            return withQuorumDisk(conf, {.label = u"pve_quorum"_s});
        });
        QCOMPARE(commandsOf("quorum-server", state, StageDirection::Undo), u"setup.nothing"_s);
        setBoth(state, "record-quorum-disk yes");
        set(state, qs, "program tgtadm");
        const QString commands = commandsOf("quorum-server", state, StageDirection::Undo);
        qsizetype at = 0;
        for (const char *part : {"two_node=\"1\"", "/cluster/ha/changes", "--name qdiskd",
                                 "--logout", "tgt-admin --delete"}) {
            at = commands.indexOf(QLatin1StringView(part), at);
            QVERIFY2(at >= 0, part);
        }
        state.surveys.remove(qs);
        const QString withoutServer = commandsOf("quorum-server", state, StageDirection::Undo);
        QVERIFY(withoutServer.contains(u"--logout") && !withoutServer.contains(u"tgt-admin"));
    }

    void theRunbookCoversTheWholeSetup()
    {
        const QString runbook = setupRunbook({spec()});
        for (const char *part : {"drbd8-utils", "iface cross inet static", "pvecm create bare",
                                 "n2# fence_node n1", "<quorumd ", "resource r2", "pvesm add",
                                 "qm create 100", "<pvevm ", "clusvcadm -M", "chassis power off"})
            QVERIFY2(runbook.contains(QLatin1StringView(part)), part);
    }
};

BINOME_TEST(TstPve3Stages)
#include "tst_pve3stages.moc"
