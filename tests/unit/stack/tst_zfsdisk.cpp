// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/steps/steps.h"
#include "core/model/facts/firstof.h"
#include "core/stack/pve/zfsdisksurvey.h"
#include "core/stack/stacks.h"
#include "tests/testmain.h"
#include "tests/unit/blockerrows.h"
#include "tests/unit/probedpair.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
// The tables have the form that OpenZFS 2.3.2 prints after the loss of a boot disk.
QByteArray statusWith(const QByteArray &members,
                      const QByteArray &lost
                      = "\t    13229236587590793709  UNAVAIL  0  0  0  was /dev/sdb3\n")
{
    return "  pool: rpool\n state: DEGRADED\nconfig:\n\n\tNAME   STATE  READ WRITE CKSUM\n"
           "\trpool  DEGRADED  0  0  0\n"
        + members + lost + "\nerrors: No known data errors\n";
}

const QByteArray blankDisk = "disk-sectors 6291456\ndisk-sector-size 512\ndisk-probed yes\n";

struct DegradedNode : ProbedPair {
    DegradedNode()
    {
        box.write(u"/guids"_s,
                  statusWith("\t  7199938799264609802  DEGRADED  0  0  0\n"
                             "\t    5051926831549315080  ONLINE  0  0  0\n"));
        box.write(
            u"/paths"_s,
            statusWith("\t  mirror-0  DEGRADED  0  0  0\n\t    /dev/sda3  ONLINE  0  0  0\n"));
        box.command(u"zpool"_s,
                    "if [ $2 = -g ]; then f=guids; else f=paths; fi; cat \"${0%/bin/zpool}/$f\"");
        box.write(u"/proc/spl/kstat/zfs/rpool/state"_s, "DEGRADED\n");
        box.write(u"/proc/mounts"_s, "rpool/ROOT/pve-1 / zfs rw 0 0\n");
        box.write(u"/etc/kernel/proxmox-boot-uuids"_s, "B198-5529\nDEAD-0000\n");
        box.write(u"/sys/block/sda/size"_s, "8000000\n");
        box.write(u"/sys/block/sda/queue/logical_block_size"_s, "512\n");
        for (const int number : {1, 2, 3}) {
            const QString folder = u"/sys/block/sda/sda%1/"_s.arg(number);
            box.write(folder + u"partition"_s, QByteArray::number(number) + '\n');
            box.write(folder + u"start"_s, QByteArray::number(number * 1'000'000) + '\n');
            box.write(folder + u"size"_s, "1000000\n");
        }
        QDir(box.root()).mkpath(u"dev/disk/by-uuid"_s);
        QFile::link(u"../../sda2"_s, bootLink());
    }

    // Each row has a state and three error counts. The members are sda3, sdb3 and so on.
    void setMembers(const QByteArrayList &rows)
    {
        QByteArray guids = "\t  70  DEGRADED  0  0  0\n";
        QByteArray paths = "\t  mirror-0  DEGRADED  0  0  0\n";
        for (qsizetype member = 0; member < rows.size(); ++member) {
            guids += "\t    " + QByteArray::number(71 + member) + "  " + rows[member] + '\n';
            paths += "\t    /dev/sd" + QByteArray(1, char('a' + member)) + "3  " + rows[member]
                + '\n';
        }
        box.write(u"/guids"_s, statusWith(guids, {}));
        box.write(u"/paths"_s, statusWith(paths, {}));
    }

    QString bootLink() const { return box.root() + u"/dev/disk/by-uuid/B198-5529"_s; }

    // Runs the real survey, which finds no disk to probe here, and adds `candidates` to its output.
    ActionPlan planWith(const QByteArray &candidates, const QString &wanted = {})
    {
        probe("zfs-status");
        const ActionPlan plan
            = planVerb({.kind = VerbKind::ReplaceDisk, .node = pve1, .disk = wanted}, snapshot);
        if (!plan.query)
            return plan;
        QProcess survey;
        survey.setEnvironment({u"BINOME_ROOT="_s + box.root(),
                               u"PATH=%1/bin:%2"_s.arg(box.root(), qEnvironmentVariable("PATH"))});
        survey.setWorkingDirectory(box.root());
        survey.start(plan.query->command.program, plan.query->command.arguments);
        survey.waitForFinished();
        return plan.query->complete(CommandOutput{
            .exitCode = survey.exitCode(),
            .out = survey.readAllStandardOutput().replace("surveyed", candidates + "surveyed")});
    }
};

QByteArray candidate(const QByteArray &name, const QByteArray &facts)
{
    return "candidate /dev/" + name + "\ndisk-device /dev/" + name + "\ndisk-serial S" + name + '\n'
        + facts;
}

QString previewsOf(const ActionPlan &plan)
{
    QStringList previews;
    for (const Step &step : plan.steps)
        previews << step.info.preview;
    return previews.join(u'\n');
}

// Answers each command with the next output, and ends a wait when there are no more.
class StatusShell : public Shell
{
public:
    explicit StatusShell(QByteArrayList outputs) : m_outputs(std::move(outputs)) { }

    Expected<CommandOutput> run(const NodeName &, const Command &) override
    {
        const QByteArray output = m_outputs.takeFirst();
        return CommandOutput{.exitCode = output.isEmpty() ? 1 : 0, .out = output};
    }
    Expected<PowerState> power(const BmcRoute &) override { return PowerState::Unknown; }
    Expected<void> setPower(const BmcRoute &, PowerState) override { return {}; }
    Expected<void> order(const BmcRoute &, BmcOperation) override { return {}; }
    SnapshotPtr freshSnapshot() override { return std::make_shared<ClusterSnapshot>(); }
    bool sleepFor(std::chrono::milliseconds) override { return !m_outputs.isEmpty(); }
    void reportProgress(const StepProgress &) override { }

private:
    QByteArrayList m_outputs;
};
} // namespace

class TstZfsDisk : public QObject
{
    Q_OBJECT
private slots:
    void aBootDiskGetsItsLoaderBeforeItJoinsThePool()
    {
        DegradedNode node;
        const ActionPlan plan = node.planWith(candidate("sdc", blankDisk));
        QVERIFY2(!plan.blocked(), qPrintable(logText(plan.findings.value(0).text)));
        QCOMPARE(plan.confirmation.expected, u"Ssdc"_s);
        const QRegularExpression order(
            u"/dev/sda /dev/sdc .*--load-backup.*/dev/sdc2.*proxmox-boot-tool init.*"
            "zpool replace rpool 13229236587590793709 /dev/sdc3"_s,
            QRegularExpression::DotMatchesEverythingOption);
        QVERIFY2(previewsOf(plan).contains(order), qPrintable(previewsOf(plan)));
    }

    void theResilverIsDoneOnlyWithAWholePool_data()
    {
        QTest::addColumn<QByteArrayList>("outputs");
        QTest::addColumn<QString>("error");
        const QByteArray members = "\t  70  ONLINE  0  0  0\n\t    71  ONLINE  0  0  0\n"
                                   "\t    72  ONLINE  0  0  0\n";
        const QByteArray whole = statusWith(members, {});
        const QByteArray damaged = QByteArray(whole).replace("No known data errors",
                                                             "2 data errors, use '-v' for a list");
        const QByteArray running = QByteArray(whole).replace(
            "config:", "  scan: resilver in progress since Sun Mar  1 02:14:05 2026\nconfig:");
        QTest::newRow("finished") << QByteArrayList{running, whole} << QString();
        QTest::newRow("after a failed read") << QByteArrayList{{}, whole} << QString();
        QTest::newRow("data errors") << QByteArrayList{running, damaged} << u"not repair"_s;
        QTest::newRow("running") << QByteArrayList{running} << u"not finished"_s;
        QTest::newRow("old disk") << QByteArrayList{statusWith(members)} << u"not finished"_s;
        QTest::newRow("unreadable") << QByteArrayList{running, {}} << u"not finished"_s;
    }

    void theResilverIsDoneOnlyWithAWholePool()
    {
        QFETCH(const QByteArrayList, outputs);
        QFETCH(const QString, error);
        const Step wait = DegradedNode().planWith(candidate("sdc", blankDisk)).steps.back();
        StatusShell shell(outputs);
        const Expected<void> done = wait.verify(shell);
        const QString said = done ? QString() : logText(done.error().what);
        QVERIFY2(done.has_value() == error.isEmpty() && said.contains(error), qPrintable(said));
    }

    void aDiskOfTheSameSizeFitsAFullTable()
    {
        DegradedNode node;
        node.box.write(u"/sys/block/sda/size"_s, "4000033\n");
        QVERIFY(!node.planWith(candidate("sdc", "disk-sectors 4000033\n" + blankDisk)).blocked());
    }

    void anUnsuitableDiskIsRefused_data()
    {
        QTest::addColumn<QByteArray>("facts");
        QTest::addColumn<QString>("reason");
        const QByteArray ours = "table " + replacementTableGuid(u"13229236587590793709"_s).toUtf8();
        QTest::newRow("small") << QByteArray("disk-sectors 4000047\n" + blankDisk)
                               << u"too small"_s;
        QTest::newRow("sectors") << QByteArray("disk-sector-size 4096\n" + blankDisk) << u"4096"_s;
        QTest::newRow("data") << QByteArray("disk-use signature ext4\n" + blankDisk) << u"ext4"_s;
        QTest::newRow("of another replacement")
            << QByteArray(ours.chopped(1) + "0\ndisk-use partition sdc1\n" + blankDisk)
            << u"sdc1"_s;
        QTest::newRow("ours, but busy")
            << QByteArray(ours + "\ndisk-use busy\n" + blankDisk) << u"exclusively"_s;
        QTest::newRow("the good disk")
            << QByteArray("in-pool yes\ndisk-use busy\n" + blankDisk) << u"Do not remove"_s;
        QTest::newRow("unchecked") << QByteArray("disk-sectors 6291456\n") << u"did not finish"_s;
    }

    void anUnsuitableDiskIsRefused()
    {
        QFETCH(const QByteArray, facts);
        QFETCH(const QString, reason);
        const ActionPlan plan = DegradedNode().planWith(
            candidate("sdc", facts) + candidate("sdd", blankDisk), u"Ssdc"_s);
        QVERIFY(plan.blocked() && plan.steps.empty());
        const QString refusal = logText(plan.findings.first().text);
        QVERIFY2(refusal.contains(reason), qPrintable(refusal));
    }

    void aMissingDiskIsRefused_data()
    {
        addBlockerColumns();
        DegradedNode node;
        const QByteArray blank = candidate("sdc", blankDisk);
        const ActionPlan allowed = node.planWith(blank);
        addBlockerRow("disk.new", "none is installed", allowed, node.planWith({}));
        addBlockerRow("disk.new", "a wrong serial number", allowed, node.planWith(blank, u"Sx"_s));
    }
    void aMissingDiskIsRefused() { verifyBlockerRow(); }

    void aDiskIsNeverGuessed_data()
    {
        QTest::addColumn<QByteArrayList>("rows");
        QTest::addColumn<QString>("replaced");
        const QByteArrayList suspects{"ONLINE  0  0  1", "ONLINE  412  0  0",
                                      "DEGRADED  0  0  1.2K"};
        for (const QByteArray &first : suspects) {
            QTest::addRow("healthy, %s", first.constData())
                << QByteArrayList{"ONLINE  0  0  0", first} << u"72"_s;
            QTest::addRow("%s, faulted", first.constData())
                << QByteArrayList{first, "FAULTED  0  3  0"} << u"72"_s;
            for (const QByteArray &second : suspects)
                QTest::addRow("%s, %s", first.constData(), second.constData())
                    << QByteArrayList{first, second} << QString();
        }
    }

    void aDiskIsNeverGuessed()
    {
        QFETCH(const QByteArrayList, rows);
        QFETCH(const QString, replaced);
        DegradedNode node;
        node.setMembers(rows);
        const ActionPlan plan = node.planWith(candidate("sdc", blankDisk));
        const QString said
            = listOf(plan.findings, [](const Finding &one) { return logText(one.text); });
        QVERIFY2(plan.blocked() == replaced.isEmpty(), qPrintable(said));
        QVERIFY(replaced.isEmpty()
                || previewsOf(plan).contains(u"zpool replace rpool "_s + replaced));
        for (const QByteArray &row : replaced.isEmpty() ? rows : rows.last(1)) {
            const QStringList fields = QString::fromLatin1(row).split(u' ', Qt::SkipEmptyParts);
            QVERIFY2(said.contains(u"%1 read, %2 write and %3 checksum"_s.arg(fields[1], fields[2],
                                                                              fields[3])),
                     qPrintable(said));
        }
    }

    void aRootDiskWithoutABootPartitionIsAProblemAndNoModel()
    {
        DegradedNode node;
        node.probe("zfs-status");
        QCOMPARE(node.problems("disk.unbootable"), QString());
        QFile::remove(node.bootLink());
        QVERIFY(node.planWith(candidate("sdc", blankDisk)).blocked());
        QCOMPARE(node.problems("disk.unbootable"), u"disk.unbootable:sda@pve1"_s);
    }
};

BINOME_TEST(TstZfsDisk)
#include "tst_zfsdisk.moc"
