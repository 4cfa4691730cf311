// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/jobcourse.h"
#include "tests/testmain.h"
#include "tests/unit/setup/pvesample.h"

#include <QTest>

using namespace Core;
using namespace PveSample;
using namespace Qt::StringLiterals;

namespace
{
// Guest 100 has failed over to pve2. pve1, the first node of the profile, has only the system that
// the installer leaves.
struct WipedPair : Pair {
    WipedPair() : Pair("complete")
    {
        surveys[pve1] = Pair("bare").of(pve1);
        surveys[pve2].quorum->nodes.resize(1);
        fact(pve2, "pmxcfs-online", "1");
        fact(pve2, "replicas", QByteArray("{}\nnow 1798332228 +0000\n").toBase64().constData());
        fact(pve2, "zpool-guid", "tank 22").fact(pve2, "zpool-used", "tank 1000000");
        fact(pve2, "dataset-properties", "tank off /tank\ntank/data off /tank/data");
        fact(pve2, "shared-file", "ab12 660 /etc/corosync/qdevice/net/nssdb/key4.db");
        fact(pve1, "link-mtu", "vmbr0 1500").fact(pve2, "link-mtu", "vmbr0 1500\ncross 9000");
    }

    WipedPair &withNewDisk(const QByteArray &more = {})
    {
        spec.nodes[0].settings.given.insert(u"newDisk"_s, u"/dev/sdb"_s);
        const QByteArray disk
            = "disk-device /dev/sdb\ndisk-sectors 131072\ndisk-serial NEW\ndisk-probed yes\n";
        fact(pve1, "new-disk", QByteArray(disk + more).toBase64().constData());
        return *this;
    }

    WipedPair &withPool()
    {
        fact(pve1, "zpool", "tank ONLINE").fact(pve1, "dataset", "tank");
        fact(pve1, "dataset-properties", "tank off /tank");
        return *this;
    }
};

ActionPlan replacementOf(const Pair &pair)
{
    return pair.plan("replace-node");
}

// The first of the commands that does not follow the one before it.
QByteArray firstOutOfOrder(const ActionPlan &plan, const QByteArrayList &expected)
{
    const QByteArray text = commands(plan);
    qsizetype position = 0;
    for (const QByteArray &command : expected) {
        position = text.indexOf(command, position);
        if (position < 0)
            return command;
    }
    return {};
}
} // namespace

class TstPveReplaceNode : public QObject
{
    Q_OBJECT
private slots:
    void aPairThatLostNoNodeHasNoneToReplace()
    {
        for (const char *moment : {"bare", "cluster", "storage", "guest", "complete"})
            QCOMPARE(Pair(moment).summary("replace-node"), "No node to replace");
    }

    void aLostPoolIsCreatedOnAConfirmedDisk()
    {
        const ActionPlan plan = replacementOf(WipedPair().withNewDisk());
        QCOMPARE(findings(plan), "");
        QCOMPARE(plan.confirmation.expected, u"NEW"_s);
        QVERIFY(commands(plan).contains("pve1# pvesh create /nodes/pve1/disks/zfs --name tank"));
        QVERIFY(!commands(plan).contains("pve2#"));
    }

    void aPoolThatSurvivedIsImportedAndNeverCreated()
    {
        const QByteArray text = commands(
            replacementOf(WipedPair().withNewDisk().fact(pve1, "zpool-importable", "tank 11")));
        QCOMPARE(text, "pve1# zpool import -f -d /dev/disk/by-id 11\n");
    }

    void theDatasetOfAStorageIsCreatedInAnExistingPool()
    {
        const Pair pair = WipedPair().withPool().edit("storages", "pool tank", "pool tank/data");
        QCOMPARE(commands(replacementOf(pair)), "pve1# zfs create -p tank/data\n");
    }

    void aStorageGetsTheEncryptionAndMountPointOfTheSurvivor_data()
    {
        QTest::addColumn<QByteArray>("survivor"); // the properties of tank/data
        QTest::addColumn<QByteArray>("replacement"); // those of its datasets
        QTest::addColumn<QByteArray>("outcome"); // a blocker, or a command
        const auto row = [](const char *name, const char *survivor, const char *replacement,
                            const char *outcome) {
            QTest::newRow(name) << QByteArray(survivor) << QByteArray(replacement)
                                << QByteArray(outcome);
        };
        const char *plainPool = "tank off /tank";
        const char *encrypted = "tank/data aes-256-gcm /tank/data";
        row("no pool", encrypted, "", "setup.replace.encryption");
        row("plain pool", encrypted, plainPool, "setup.replace.encryption");
        row("plain dataset", encrypted, "tank aes-256-gcm /tank\ntank/data off /tank/data",
            "setup.replace.encryption");
        row("encrypted pool", encrypted, "tank aes-256-gcm /tank", "zfs create -p tank/data");
        row("encrypted dataset", encrypted, "tank off /tank\ntank/data aes-128-ccm /tank/data",
            "pvecm add");
        row("own mount point", "tank/data off /srv/my guests", plainPool,
            "zfs create -p -o 'mountpoint=/srv/my guests' tank/data");
        row("pool mounted elsewhere", "tank/data off /tank/data", "tank off /mnt",
            "zfs create -p -o 'mountpoint=/tank/data' tank/data");
        row("other mount point", "tank/data off /srv", "tank off /tank\ntank/data off /tank/data",
            "setup.replace.mountpoint");
        row("survivor not read", "", plainPool, "setup.replace.properties");
    }

    void aStorageGetsTheEncryptionAndMountPointOfTheSurvivor()
    {
        QFETCH(const QByteArray, survivor);
        QFETCH(const QByteArray, replacement);
        QFETCH(const QByteArray, outcome);
        Pair pair = WipedPair().withNewDisk().edit("storages", "pool tank", "pool tank/data");
        pair.fact(pve2, "dataset-properties", survivor.constData());
        pair.fact(pve1, "dataset-properties", replacement.constData());
        if (!replacement.isEmpty())
            pair.fact(pve1, "zpool", "tank ONLINE")
                .fact(pve1, "dataset",
                      replacement.contains("tank/data") ? "tank\ntank/data" : "tank");
        const ActionPlan plan = replacementOf(pair);
        QCOMPARE(findings(plan), outcome.startsWith("setup.") ? outcome : "");
        QVERIFY2(plan.blocked() || commands(plan).contains(outcome), commands(plan).constData());
    }

    void anImportedPoolIsSurveyedBeforeItGetsADataset()
    {
        const Pair pair = WipedPair()
                              .fact(pve1, "zpool-importable", "tank 11")
                              .edit("storages", "pool tank", "pool tank/data");
        QCOMPARE(commands(replacementOf(pair)), "pve1# zpool import -f -d /dev/disk/by-id 11\n");
    }

    void theNodeIsHeldBeforeItJoinsAndTheSurvivorKeepsItsVotes()
    {
        const ActionPlan plan = replacementOf(WipedPair().withPool());
        QCOMPARE(findings(plan), "");
        QCOMPARE(plan.confirmation.expected, u"pve1"_s);
        QCOMPARE(
            firstOutOfOrder(
                plan,
                {"replaced pve1", "pve2# pvesr disable 100-0", "corosync-qdevice",
                 "<pve2:/etc/corosync/qdevice", "--failback 0",
                 "pve1# pvecm add 192.0.2.2 --use_ssh 1 --link0 192.0.2.1 --link1 198.51.100.1",
                 "pve1# systemctl enable corosync-qdevice", "node-maintenance enable pve1",
                 "--delete failback", "pve1# pvecm updatecerts", "binome/drill-100"}),
            "");
        for (const char *never : {"delnode", "qdevice remove", "--force ", "pvecm expected",
                                  "pve2# systemctl", "pvesr enable", "pvesr delete"})
            QVERIFY2(!commands(plan).contains(never), never);
    }

    void theNodeKeepsTheAddressesThatTheClusterKnows()
    {
        Pair pair = WipedPair().withPool();
        pair.surveys[pve2].corosyncConf.replace("ring0_addr: 192.0.2.1", "ring0_addr: 10.9.0.1");
        QCOMPARE(findings(replacementOf(pair)), "setup.replication.missing");
        pair.fact(pve1, "address", "192.0.2.1 lan\n10.9.0.1 ring");
        QVERIFY(commands(replacementOf(pair)).contains("--link0 10.9.0.1 "));
    }

    void anInterruptedJoinIsFinishedWithoutJoiningAgain()
    {
        Pair pair
            = Pair("complete").fact(pve1, "record", "replaced:pve1\npending-maintenance:pve1");
        QCOMPARE(pair.summary("replace-node"), "No node to replace");
        const ActionPlan plan = replacementOf(pair.fact(pve2, "replacement-unfinished", "yes"));
        QCOMPARE(firstOutOfOrder(plan,
                                 {"node-maintenance enable pve1", "--delete failback",
                                  "pvecm updatecerts", "binome/drill-100"}),
                 "");
        QVERIFY(!commands(plan).contains("pvecm add") && !commands(plan).contains("systemctl"));
    }

    void eachPlanLeadsToTheNextUntilNothingIsLeft()
    {
        const auto nextOf = [](const Pair &pair) {
            const ClusterSnapshot now = pair.monitored.snapshot();
            JobCourse course({VerbKind::RestoreNode, pve1});
            ClusterSnapshot replaced = now;
            replaced.machines[pve1].contact.state = ContactState::Refused;
            replaced.machines[pve1].contact.error = Error{ErrorKind::HostKeyChanged};
            const SetupState wiped = WipedPair().withPool();
            course.next({replaced, &wiped});
            course.noteEnd(OutcomeKind::Cancelled);
            const NextPlan next = course.next({now, &pair});
            if (next.needsInput)
                return u"input"_s;
            return next.planner ? logText(next.planner(now).title) : QString();
        };
        QCOMPARE(nextOf(WipedPair()), u"input"_s);
        QCOMPARE(nextOf(WipedPair().withPool()), u"Setup: Node replacement"_s);
        Pair joined = Pair("complete").fact(pve1, "record", "replaced:pve1");
        joined.monitored.dead = pve1;
        QCOMPARE(nextOf(joined), u"Restore redundancy with pve1"_s);
    }

    void aReplacementOwesTheWatcherTheNewKey()
    {
        const auto watched = [](SetupState state) {
            state.spec.profile.watcher = u"outside"_s;
            state.watcher = WatcherState();
            return state;
        };
        ClusterSnapshot now = Pair("complete").monitored.snapshot();
        const SetupState wiped = watched(WipedPair().withPool());
        ClusterSnapshot reinstalled = now;
        reinstalled.machines[pve1].configuration.value->nodes.resize(1);
        JobCourse first({VerbKind::RestoreNode, pve1});
        QVERIFY(first.next({reinstalled, &wiped}).planner);
        first.noteEnd(OutcomeKind::Done);
        QCOMPARE(first.stageToSurvey(now), u"replace-node"_s);

        // Another console finds only the record, after the node was restored.
        const Job record{.intent = {JobKind::Restore},
                         .request = requestToJson({VerbKind::RestoreNode, pve1}),
                         .remaining = {message("Give the watcher the new key")}};
        now.machines[pve2].jobs.value = NodeJobs{.records = {record}};
        JobCourse second = JobCourse::resuming(u"restore"_s, now);
        QCOMPARE(second.stageToSurvey(now), u"alerts"_s);
        const SetupState joined = watched(Pair("complete"));
        for (JobCourse *course : {&first, &second}) {
            NextPlan next = course->next({now, &joined});
            if (next.planner && !next.stage) { // the restoration itself
                QCOMPARE(next.planner(now).laterStages, record.remaining);
                course->noteEnd(OutcomeKind::Done);
                QVERIFY(course->mayContinue());
                next = course->next({now, &joined});
            }
            QCOMPARE(next.stage ? next.stage->id : "", "alerts");
        }
    }

    void aPlanThatChangesNothingIsNotRepeated()
    {
        const ClusterSnapshot now = Pair("complete").monitored.snapshot();
        const SetupState wiped = WipedPair().withPool();
        JobCourse course = JobCourse::of({JobKind::Setup, u"replace-node"_s}, {}, now).value();
        QVERIFY(course.next({now, &wiped}).planner);
        course.noteEnd(OutcomeKind::Done);
        const NextPlan again = course.next({now, &wiped});
        QVERIFY(again.stage && !again.planner && !again.isComplete);
    }

    void anUnsafeReplacementIsRefused()
    {
        const auto blockers = [](const Pair &pair) { return findings(replacementOf(pair)); };
        const auto ready = [] { return WipedPair().withPool(); };
        QCOMPARE(blockers(WipedPair()), "setup.disk.missing");
        QCOMPARE(blockers(WipedPair().withNewDisk("disk-use partition sdb1\n")), "setup.disk.used");
        QCOMPARE(blockers(WipedPair().withNewDisk().fact(pve2, "zpool-used", "tank 67108864")),
                 "setup.replace.small");
        for (const char *found : {"tank 22", "tank 11\ntank 12"})
            QCOMPARE(blockers(WipedPair().fact(pve1, "zpool-importable", found)),
                     "setup.replace.import");
        QCOMPARE(blockers(ready().fact(pve2, "zpool", "")), "setup.replace.source");
        QCOMPARE(blockers(ready().fact(pve2, "zpool", "tank FAULTED")), "setup.zfs.health");
        QCOMPARE(blockers(ready().fact(pve1, "pve-version", "8.4.1")), "setup.pve.releases");
        QCOMPARE(blockers(ready().fact(pve1, "link-mtu", "vmbr0 9000")), "setup.replace.bridge");
        QCOMPARE(blockers(ready().fact(pve1, "guest", "nodes/pve1/lxc/200.conf")),
                 "setup.pve.guests");

        Pair pair = ready();
        pair.surveys[pve2].quorum->nodes.resize(2);
        QCOMPARE(blockers(pair), "setup.replace.old");
        pair.surveys[pve2].quorum->quorate = false;
        QCOMPARE(blockers(pair), "setup.replace.quorum");
    }

    void aGuestWhoseOnlyCopyIsItsReplicaMustBeTakenOverFirst()
    {
        Pair pair = WipedPair().withPool().fact(pve2, "guest", "nodes/pve1/qemu-server/100.conf");
        QCOMPARE(findings(replacementOf(pair)), "setup.replace.guests");
        pair.fact(pve1, "replica", "tank/vm-100-disk-0@__replicate_100-0_1798332187__");
        QCOMPARE(findings(replacementOf(pair)), "");
        pair.fact(pve2, "guest", "nodes/pve1/qemu-server/101.conf");
        QVERIFY(findings(replacementOf(pair), Severity::Warning).contains("replace.unreplicated"));
    }
};

BINOME_TEST(TstPveReplaceNode)
#include "tst_pvereplacenode.moc"
