// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/safety/copyguard.h"
#include "core/model/facts/firstof.h"
#include "core/setup/repair/diskreplacement.h"
#include "core/setup/repair/resourcefileedit.h"
#include "tests/failedvolumes.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/stageplans.h"
#include "tests/testmain.h"

#include <QTest>

#include <algorithm>

using namespace Core;
using namespace Qt::StringLiterals;
using SetupSample::n1;
using SetupSample::n2;
namespace Failed = FailedVolumes;

namespace
{
constexpr quint64 peerGeneration = 0xA0;

// n2 is connected without its disk, whose metadata may still be readable.
ClusterSnapshot withDisklessNode(quint64 generationOnOldDisk)
{
    ClusterSnapshot snapshot = SetupSample::snapshot();
    for (const NodeName &node : {n1, n2}) {
        const DiskState own = node == n1 ? DiskState::UpToDate : DiskState::Diskless;
        const DiskState other = node == n1 ? DiskState::Diskless : DiskState::UpToDate;
        const ResourceName name(u"r1"_s);
        const DrbdResource side{.name = name,
                                .role = Role::Secondary,
                                .disk = own,
                                .peers
                                = {{.connection = DrbdConnection::Connected, .disk = other}}};
        Machine &machine = snapshot.machines[node];
        machine.contact.state = ContactState::Connected;
        machine.drbd.value = DrbdStatus{.resources = {side}};
        const DrbdGeneration ofPeer{name, 0, {peerGeneration, 0xB0}};
        const DrbdGeneration ofOldDisk{name, 0, {generationOnOldDisk, 0xB0}};
        machine.drbdGenerations.value = DrbdGenerations{{node == n1 ? ofPeer : ofOldDisk}};
    }
    return snapshot;
}

ActionPlan replacementPlan(const SetupState &state, quint64 generationOnOldDisk = 0)
{
    return planStage(*stageNamed(u"replace-disk"_s), StageDirection::Apply,
                     {state, withDisklessNode(generationOnOldDisk)});
}

StageState replacementState(const SetupState &state)
{
    return checkStage(*stageNamed(u"replace-disk"_s), state).state;
}

QByteArray stoppedVolume(QByteArray facts)
{
    return facts.replace("connection Connected\n", "").replace("disks Diskless/UpToDate\n", "");
}

QByteArray waitingPeer()
{
    return "connection WFConnection\ndisks UpToDate/DUnknown\n" + Failed::good;
}

// Answers the queries of the steps, and records every other command.
class RecheckedPair : public Testing::FakeShell
{
public:
    RecheckedPair(QByteArray failed, QByteArray peer)
        : FakeShell({}), m_failed(std::move(failed)), m_peer(std::move(peer))
    {
    }
    Expected<CommandOutput> run(const NodeName &on, const Command &command) override
    {
        if (command == volumeQuery(u"r1"_s))
            return CommandOutput{.exitCode = 0, .out = on == n1 ? m_peer : m_failed};
        sent << on.text() + u"# "_s + QString::fromUtf8(shownLine(command));
        return CommandOutput{.exitCode = 0};
    }

private:
    QByteArray m_failed;
    QByteArray m_peer;
};
} // namespace

class TstReplaceDisk : public QObject
{
    Q_OBJECT
private slots:
    void aLinstorResourceIsRefused()
    {
        for (const SetupState &state :
             {Failed::state("linstor yes\n" + Failed::blankBacking),
              Failed::state(Failed::missing, "linstor yes\n" + Failed::good)}) {
            const ActionPlan plan = replacementPlan(state);
            QVERIFY(plan.blocked() && plan.steps.empty());
            QCOMPARE(plan.findings.first().id, u"replace.linstor"_s);
        }
    }

    void theNewDiskMustHaveTheSectorSizeOfThePeer()
    {
        const QByteArrayList sizes{"disk-sector-size 512\n", "disk-sector-size 4096\n"};
        const QByteArray volume = "backing /dev/data/r1\nkind volume\n";
        for (const QByteArray &peer : sizes) {
            for (const QByteArray &own : sizes) {
                const QByteArray good = peer + Failed::good;
                const QByteArray disk = own + Failed::blankDisk;
                SetupState inGroup = Failed::state(volume + Failed::missing, volume + good, {});
                StagePlans::setFact(inGroup, n2, "lvm-group", u"data 999999999"_s);
                StagePlans::setFact(inGroup, n2, "lvm-sector-size",
                                    u"data "_s
                                        + QString::fromLatin1(own).trimmed().section(u' ', 1));
                for (const SetupState &state :
                     {Failed::state(Failed::missing, good, disk),
                      Failed::state(Failed::missing, "kind disk\n" + good, disk),
                      Failed::state(volume + Failed::missing, volume + good, disk),
                      Failed::state(own + Failed::blankBacking, good, {}), inGroup})
                    QCOMPARE(StagePlans::blockersOf(replacementPlan(state)),
                             own == peer ? QString() : u"setup.disk.sectors"_s);
            }
        }
    }

    void partitionsAreRecreatedAndThePeerIsNeverForced()
    {
        const ActionPlan plan = replacementPlan(Failed::state(Failed::missing));
        QCOMPARE(StagePlans::blockersOf(plan), QString());
        QCOMPARE(plan.confirmation.expected, u"NEW"_s);
        const QString commands = StagePlans::commandsOf(plan);
        qsizetype position = 0;
        for (const char *expected :
             {"ata-NEW unit MiB mklabel gpt mkpart binome-drbd1 1 17",
              "+  on n2 { disk /dev/disk/by-id/ata-NEW-part1; }\nn1#",
              "+  on n2 { disk /dev/disk/by-id/ata-NEW-part1; }\nn2#", "drbdadm create-md",
              "n2# drbdadm attach r1", "n2# drbdadm dstate r1"}) {
            position = commands.indexOf(QLatin1StringView(expected), position);
            QVERIFY2(position >= 0, expected);
        }
        for (const char *forbidden : {"force", "overwrite", "primary", "invalidate", "discard"})
            QVERIFY2(!commands.contains(QLatin1StringView(forbidden)), forbidden);
    }

    void logicalVolumesKeepTheirNames()
    {
        SetupState state = Failed::state("backing /dev/binome/vm1\n" + Failed::missing,
                                         "kind volume\n" + Failed::good);
        const QString commands = StagePlans::commandsOf(replacementPlan(state));
        QVERIFY(commands.contains(u"set -- binome /dev/disk/by-id/ata-NEW --addtag binome"));
        QVERIFY(commands.contains(u"set -- binome/vm1 16 --addtag binome"));
        QVERIFY(!commands.contains(u"n1#"));
        StagePlans::setFact(state, n2, "lvm-group", u"binome  999999999"_s);
        QCOMPARE(StagePlans::blockersOf(replacementPlan(state)), u"replace.group"_s);
        QCOMPARE(logicalVolumeOf(u"/dev/mapper/my--vg-lv--1"_s), u"my-vg/lv-1"_s);
        QCOMPARE(logicalVolumeOf(u"/dev/mapper/crypt"_s), QString());
    }

    void theNewDiskIsAddedToTheLvmFilter()
    {
        SetupState state = Failed::state(Failed::missing, "holds-lvm yes\n" + Failed::good);
        StagePlans::setFact(state, n2, "current-lvm-conf",
                            QString::fromLatin1("devices {\n}\n"_ba.toBase64()));
        const QString commands = StagePlans::commandsOf(replacementPlan(state));
        QVERIFY(commands.contains(u"r|^/dev/disk/by-id/ata-NEW-part1$|"));
        QVERIFY(commands.first(commands.indexOf(u"create-md")).contains(u"lvmdiskscan"));
    }

    void anUnverifiedPreconditionBlocksThePlan_data()
    {
        QTest::addColumn<QByteArray>("failed");
        QTest::addColumn<QByteArray>("peer");
        QTest::addColumn<QByteArray>("disk");
        QTest::addColumn<QString>("blocker");
        const auto row = [](const char *name, const char *blocker, const QByteArray &failed,
                            const QByteArray &peer = Failed::good,
                            const QByteArray &disk = Failed::blankDisk) {
            QTest::newRow(name) << failed << peer << disk << QString::fromLatin1(blocker);
        };
        const QByteArray &lost = Failed::missing;
        const QByteArray &good = Failed::good;
        row("outdated peer", "replace.source", lost, "disks Outdated/Diskless\n" + good);
        row("views differ", "replace.source", "disks Diskless/Outdated\n" + lost);
        row("no generation", "replace.source", lost, "generation ?\n" + good);
        row("not on the peer", "replace.source", lost, "target r9\n" + good);
        row("external metadata", "replace.metadata", "metadata 0\n" + lost);
        row("encrypted", "replace.layout", "backing /dev/mapper/crypt\n" + lost);
        row("RAID", "replace.layout", lost, "kind other\n" + good);
        row("no disk", "setup.disk.missing", lost, good, {});
        row("used disk", "setup.disk.used", lost, good, "disk-use data 0\n" + Failed::blankDisk);
        row("small disk", "replace.size", lost, good, "disk-sectors 34816\n" + Failed::blankDisk);
        row("small backing", "replace.size", "disk-sectors 32000\n" + Failed::blankBacking);
        row("data under new metadata", "setup.disk.missing",
            "disk-use data 512\n" + Failed::newMetadata, good, {});
        row("two files", "replace.file", "file /etc/drbd.conf\n" + lost);
        row("StandAlone peer", "replace.standalone", stoppedVolume(lost),
            "connection StandAlone\n" + waitingPeer());
        row("Primary alone", "replace.primary",
            "connection StandAlone\nrole Primary/Unknown\n" + lost, waitingPeer());
        row("no room for the metadata", "replace.size", Failed::blankBacking,
            "metadata 0\n" + good);
        row("disk of an earlier replacement", "setup.disk.used", lost, good,
            "partition 1 binome-drbd1\nused-partition binome-drbd1\ndisk-use partition sdc1\n"
                + Failed::blankDisk);
    }
    void anUnverifiedPreconditionBlocksThePlan()
    {
        QFETCH(const QByteArray, failed);
        QFETCH(const QByteArray, peer);
        QFETCH(const QByteArray, disk);
        QTEST(StagePlans::blockersOf(replacementPlan(Failed::state(failed, peer, disk))),
              "blocker");
    }

    void anOldDiskWithItsOwnWritesIsGivenUpOnlyByName()
    {
        const SetupState state = Failed::state(Failed::detached);
        QVERIFY(!losesWrites(replacementPlan(state, 0xB0)));
        QVERIFY(!losesWrites(replacementPlan(state, peerGeneration)));
        QCOMPARE(replacementPlan(state, 0xC0).confirmation.expected,
                 u"NEW, lose writes of r1 on n2"_s);
    }

    void theVolumesWithoutALossAreRepairedFirst()
    {
        const QByteArray onVolume = "backing /dev/data/r1\nkind volume\n";
        SetupState state = Failed::state(onVolume + Failed::missing, onVolume + Failed::good);
        // No node reports r2, so its lost disk may have had writes of its own.
        for (const auto &[node, facts] :
             {std::pair(n1, Failed::good), std::pair(n2, Failed::missing)})
            state.surveys[node].facts[u"drbd-volume"_s]
                << QString::fromLatin1(QByteArray(onVolume + facts).replace("r1", "r2").toBase64());
        const ActionPlan plan = replacementPlan(state);
        QCOMPARE(StagePlans::blockersOf(plan), QString());
        QVERIFY(!losesWrites(plan)
                && firstWith(plan.findings, &Finding::id, u"replace.postponed"_s));
        QVERIFY(StagePlans::commandsOf(plan).contains(u"attach r1"));
        QVERIFY(!StagePlans::commandsOf(plan).contains(u"r2"));

        // The job goes on only if the first plan changes the summary.
        const Stage &stage = *stageNamed(u"replace-disk"_s);
        const Message before = checkStage(stage, state).summary;
        state.surveys[n2].facts[u"drbd-volume"_s].first() = QString::fromLatin1(
            QByteArray("disks UpToDate/UpToDate\n" + Failed::bothSides).toBase64());
        QVERIFY(checkStage(stage, state).summary != before);
        QVERIFY(losesWrites(replacementPlan(state)));
    }

    void aResourceThatCouldNotStartIsStartedAndCleanedUp()
    {
        const SetupState state
            = Failed::state("pacemaker drbd-r1\n" + stoppedVolume(Failed::missing), waitingPeer());
        QVERIFY(StagePlans::commandsOf(replacementPlan(state)).contains(u"set -- r1 drbd-r1 n2"));
        // The volume's data is intact; it was only stopped.
        QCOMPARE(replacementState(Failed::state(stoppedVolume(Failed::detached), waitingPeer())),
                 StageState::Waiting);
    }

    void anInterruptedReplacementContinues()
    {
        const QByteArray partitioned
            = "partition 1 binome-drbd1\ndisk-use partition sdc1\n" + Failed::blankDisk;
        const auto remaining = [&](const QByteArray &failed, const QByteArray &peer) {
            const ActionPlan plan = replacementPlan(Failed::state(failed, peer, partitioned));
            return plan.blocked() ? 0 : int(plan.steps.size());
        };
        const QByteArray edited = "resource r1 { on n2 { disk /dev/disk/by-id/ata-NEW-part1; } }";
        QCOMPARE(remaining(Failed::missing, Failed::good), 5);
        QCOMPARE(remaining(Failed::missing, "file-text " + edited.toBase64() + '\n' + Failed::good),
                 4);
        QCOMPARE(remaining(Failed::blankBacking, Failed::good), 3);
        QCOMPARE(remaining(Failed::newMetadata, Failed::good), 2);
        QCOMPARE(remaining("connection SyncTarget\ndisks Inconsistent/UpToDate\n" + Failed::good,
                           "connection SyncSource\ndisks UpToDate/Inconsistent\n" + Failed::good),
                 1);
    }

    void aDiskThatWasJustRebuiltIsNotOfferedForErasing()
    {
        SetupState state
            = Failed::state(Failed::missing, Failed::good, "disk-use busy\n" + Failed::blankDisk);
        const QByteArray rebuilt
            = "target r2\nconnection Connected\ndisks UpToDate/UpToDate\non-new-disk yes\n";
        state.surveys[n2].facts["drbd-volume"_L1] << QString::fromLatin1(rebuilt.toBase64());
        QCOMPARE(StagePlans::blockersOf(replacementPlan(state)), u"replace.attached"_s);
    }

    void aDiskEnteredForTheHealthyNodeIsNotUsed()
    {
        SetupState state = Failed::state(Failed::missing, Failed::good, {});
        state.spec.nodes[0].settings.given[u"newDisk"_s] = u"/dev/sdb"_s;
        const ActionPlan plan = replacementPlan(state);
        QCOMPARE(StagePlans::blockersOf(plan), u"setup.disk.missing"_s);
        QCOMPARE(std::ranges::count(plan.findings, u"replace.side"_s, &Finding::id), 1);
    }

    void doneRequiresUpToDateOnBothNodes()
    {
        const QByteArray synced = "disks UpToDate/UpToDate\n" + Failed::good;
        QCOMPARE(replacementState(Failed::state(synced, synced)), StageState::Done);
        QCOMPARE(replacementState(Failed::state(synced, waitingPeer())), StageState::Waiting);
        QCOMPARE(replacementState(SetupSample::state("complete")), StageState::Skipped);
    }

    void eachWriteChecksBothNodesAgain()
    {
        const ActionPlan plan = replacementPlan(Failed::state(Failed::blankBacking));
        const auto writes = [&plan](size_t step, const QByteArray &failed, const QByteArray &peer) {
            RecheckedPair pair(failed, peer);
            const bool executed = plan.steps.at(step).execute(pair).has_value();
            return executed || !pair.sent.isEmpty();
        };
        const QByteArray later
            = "generation AAAAAAAAAAAAAAAB:BDFC54094D695890:0000000000000004:0000000000000000:1\n";
        const QByteArray unrelated = QByteArray(later).replace("BDFC", "0123");
        for (const size_t step : {0U, 1U}) {
            const QByteArray &ready = step == 0 ? Failed::blankBacking : Failed::newMetadata;
            QVERIFY(writes(step, ready, Failed::good));
            QVERIFY(writes(step, ready, later + Failed::good));
            QVERIFY(!writes(step, ready, unrelated + Failed::good));
            QVERIFY(!writes(step, ready, "disks Diskless/Diskless\n" + Failed::good));
            QVERIFY(!writes(step, "disk-use mount /srv\n" + ready, Failed::good));
            QVERIFY(!writes(step, "backing /dev/sda1\n" + ready, Failed::good));
            QVERIFY(!writes(step, "disk-sectors 100\n" + ready, Failed::good));
        }
        QVERIFY(!writes(1, later + Failed::newMetadata, Failed::good));
    }

    void aRefusalToWriteNamesItsOwnCause()
    {
        const ActionPlan plan = replacementPlan(Failed::state(Failed::blankBacking));
        const auto refusal
            = [&plan](size_t step, const QByteArray &failed, const QByteArray &peer) {
                  RecheckedPair pair(failed, peer);
                  const Expected<void> result = plan.steps.at(step).execute(pair);
                  return result || !pair.sent.isEmpty() ? QString() : logText(result.error().what);
              };
        const QByteArray withoutGeneration = QByteArray(Failed::good).replace("generation", "none");
        for (const size_t step : {0U, 1U}) {
            const QByteArray &ready = step == 0 ? Failed::blankBacking : Failed::newMetadata;
            QVERIFY(refusal(step, ready, withoutGeneration)
                        .startsWith(u"The data generation of r1 on n1 cannot be read"));
            QVERIFY(refusal(step, Failed::missing, Failed::good)
                        .startsWith(u"/dev/sdb1 on n2 is missing or cannot be read"));
            for (const auto &[change, cause] :
                 {std::pair{"backing /dev/sda1\n", u"is not the disk of r1"},
                  {"disks UpToDate/UpToDate\n", u"is already in use by DRBD"},
                  {"disk-sectors 100\n", u"is too small"},
                  {"disk-use mount /srv\n", u"is in use, or cannot be proven blank"}}) {
                const QString said = refusal(step, change + ready, Failed::good);
                QVERIFY2(said.contains(QStringView(cause)), qPrintable(said));
            }
        }
        QVERIFY(refusal(0, Failed::newMetadata, Failed::good).contains(u"metadata"));
        QVERIFY(refusal(1, Failed::blankBacking, Failed::good).contains(u"metadata"));
    }

    void onlyTheBackingDeviceOfTheGivenHostIsChanged_data()
    {
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QByteArray>("after"); // empty if the edit is refused
        const auto row = [](const char *before, const char *after) {
            QTest::newRow(before) << QByteArray(before) << QByteArray(after);
        };
        row("resource q{on b{disk /a;}} resource r{on a{disk /a;} on b{#disk /x;\ndisk \"/a\" ;}}",
            "resource q{on b{disk /a;}} resource r{on a{disk /a;} on b{#disk /x;\ndisk /new ;}}");
        row("resource r{disk /a; disk{al-extents 7;} on b{}}",
            "resource r{disk /a; disk{al-extents 7;} on b{ disk /new;}}");
        row("resource r{on b{volume 0{disk /a;} volume 1{disk /b;}}}",
            "resource r{on b{volume 0{disk /new;} volume 1{disk /b;}}}");
        row("resource r{volume 0{disk /a;} on b{}}",
            "resource r{volume 0{disk /a;} on b{ volume 0 { disk /new; }}}");
        row("resource r{on a b{disk /a;}}", "");
        row("resource r{floating 192.0.2.1:7788{disk /a;}}", "");
        row("resource r{on b{disk /a;}", "");
    }
    void onlyTheBackingDeviceOfTheGivenHostIsChanged()
    {
        QFETCH(const QByteArray, before);
        QTEST(withBackingDevice(before, {u"r"_s, 0, u"b"_s, u"/new"_s}).value_or(QByteArray()),
              "after");
        QVERIFY(!withBackingDevice(before, {u"r"_s, 0, u"b"_s, u"/new\"; }"_s}));
    }
};

BINOME_TEST(TstReplaceDisk)
#include "tst_replacedisk.moc"
