// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/diskproblems.h"
#include "tests/testmain.h"
#include "tests/unit/incidents/trackedcluster.h"
#include "tests/unit/probedpair.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace Testing;

namespace
{
// A node whose disks have a place on a SCSI host, as in sysfs.
struct RaidPair : ProbedPair {
    void addDisk(const QString &name, const QByteArray &driver, const QString &address,
                 const QByteArray &model = "ST2000", const QByteArray &level = {}) const
    {
        const QString device = u"/sys/devices/"_s + address;
        box.write(u"/sys/class/scsi_host/host%1/proc_name"_s.arg(address.section(u':', 0, 0)),
                  driver + '\n');
        box.write(device + u"/model"_s, model + "   \n");
        if (!level.isEmpty())
            box.write(device + u"/raid_level"_s, level + '\n');
        box.write(u"/sys/block/%1/size"_s.arg(name), {});
        QVERIFY(QFile::link(box.root() + device, box.root() + u"/sys/block/%1/device"_s.arg(name)));
    }
    // `cases` are the branches of a `case` on the arguments. "good SERIAL" prints a healthy disk.
    void answerSmartctl(const QByteArray &cases) const
    {
        box.command(u"smartctl"_s,
                    "good() { printf 'Serial number: %s\\nSMART Health Status: OK\\n' $1; }\n"
                    "case $* in\n"
                        + cases + "\nesac");
    }
    void show(const QByteArray &lines)
    {
        snapshot = ZfsPair::withOutput(snapshot, pve1, "disk-health", lines);
    }
    QString findings() const { return (problems("disk.") + u' ' + problems("storage.")).trimmed(); }
};

const QByteArray intactMirror
    = "sda array\nbus/0:megaraid,0 passed S0\nbus/0:megaraid,1 passed S1\n";
const QByteArray halfMirror = "sda array\nbus/0:megaraid,0 passed S0\n";
} // namespace

class TstHardwareRaid : public QObject
{
    Q_OBJECT
private slots:
    void aVolumeIsNeverTakenForAHealthyDisk_data()
    {
        QTest::addColumn<QByteArray>("driver");
        QTest::addColumn<QString>("address");
        QTest::addColumn<QByteArray>("model");
        QTest::addColumn<QByteArray>("level");
        QTest::addColumn<bool>("isArray");
        const auto row = [](const char *driver, const char *address, const char *model,
                            const char *level, bool isArray) {
            QTest::addRow("%s %s %s", driver, address, model)
                << QByteArray(driver) << QString::fromLatin1(address) << QByteArray(model)
                << QByteArray(level) << isArray;
        };
        row("megaraid_sas", "0:2:0:0", "RAID 530-8i", "", true);
        row("megaraid_sas", "0:0:4:0", "ST2000", "", false);
        row("smartpqi", "1:1:0:0", "LOGICAL VOLUME", "RAID-1", true);
        row("hpsa", "1:0:1:0", "EG0600", "N/A", false);
        row("aacraid", "0:0:0:0", "data", "", true);
        row("arcmsr", "0:0:0:0", "ARC-1880-VOL#000", "", true);
        row("mpt3sas", "0:1:0:0", "Virtual Disk", "", true);
        row("mptsas", "0:0:0:0", "Virtual disk", "", false);
        row("ahci", "14:0:0:0", "DELLBOSS VD", "", true);
        row("ahci", "2:0:0:0", "Samsung SSD 870", "", false);
    }

    void aVolumeIsNeverTakenForAHealthyDisk()
    {
        QFETCH(QByteArray, driver);
        QFETCH(QString, address);
        QFETCH(QByteArray, model);
        QFETCH(QByteArray, level);
        QFETCH(bool, isArray);
        RaidPair pair;
        pair.addDisk(u"sda"_s, driver, address, model, level);
        pair.answerSmartctl("--scan) echo '/dev/bus/0 -d megaraid,4 # disk';;\n"
                            "*megaraid,4*) good S4;; *,*) exit 2;; *) good V;;");
        pair.probe("disk-health");
        QCOMPARE(pair.findings(), isArray ? u"storage.raidUnchecked:pve1"_s : QString());
        QCOMPARE(pair.output.contains("sda passed"), !isArray);
    }

    void theDisksOfASmartArrayAreReadOnceForAllItsVolumes()
    {
        RaidPair pair;
        pair.box.write(u"/sys/block/sda/device"_s, {});
        pair.box.write(u"/sys/block/sdb/device"_s, {});
        pair.answerSmartctl(
            "--scan) ;; *cciss,0\\ *) good G0;; *cciss,2\\ *) echo 'Serial number: B2'; exit 8;;\n"
            "*cciss,3\\ *) echo 'Device type:   enclosure'; good E;; *cciss,[0-9]*) exit 2;;\n"
            "*) echo \"requires option '-d cciss,N'\"; exit 1;;");
        pair.probe("disk-health");
        QCOMPARE(pair.output,
                 "sda array\nsda:cciss,0 passed G0\nsda:cciss,2 failing B2\nsdb array\n");
        QCOMPARE(pair.findings(), u"disk.failing:B2@pve1 storage.raidUnchecked:pve1"_s);
        QVERIFY(logText(failingDiskProblems(pair.snapshot).first().nextStep)
                    .contains(u"smartctl -a /dev/sda -d cciss,2"));
    }

    void disksThatNoScanListsAreFound()
    {
        RaidPair pair;
        pair.box.write(u"/sys/block/cciss!c0d0/device"_s, {});
        pair.addDisk(u"sda"_s, "3w-9xxx", u"1:0:0:0"_s);
        pair.addDisk(u"sdb"_s, "megaraid_sas", u"2:2:0:0"_s);
        pair.answerSmartctl("*'cciss,1 /dev/cciss/c0d0') good C;; *'3ware,8 /dev/twa0') good T;;\n"
                            "*'megaraid,9 /dev/sdb') good M;; *) exit 2;;");
        pair.probe("disk-health");
        for (const char *line :
             {"cciss/c0d0:cciss,1 passed C", "twa0:3ware,8 passed T", "sdb:megaraid,9 passed M"})
            QVERIFY2(pair.output.contains(line), pair.output.constData());
        QCOMPARE(pair.findings(), u"storage.raidUnchecked:pve1"_s);
    }

    void anArrayIsDeclaredWithoutSmartctl()
    {
        RaidPair pair;
        pair.addDisk(u"sda"_s, "megaraid_sas", u"0:2:0:0"_s);
        QProcess shell;
        const QByteArray script = probeOf(u"disk-health"_s, pair.box.root()).value().script;
        shell.start(u"dash"_s, {u"-c"_s, QString::fromUtf8("command() { false; }\n" + script)});
        QVERIFY(shell.waitForFinished());
        pair.show(shell.readAllStandardOutput());
        QCOMPARE(pair.findings(), u"disk.unchecked:pve1 storage.raidUnchecked:pve1"_s);
    }

    void onlyADiskThatLeavesTheListIsMissing_data()
    {
        QTest::addColumn<QByteArray>("later");
        QTest::addColumn<QString>("problems");
        const auto row = [](const char *name, const QByteArray &later, const char *problems) {
            QTest::newRow(name) << later << QString::fromLatin1(problems);
        };
        row("gone", halfMirror, "disk.missing:S1@pve1");
        row("the other one takes its number", "sda array\nbus/0:megaraid,0 passed S1\n",
            "disk.missing:S0@pve1");
        row("the other one sleeps", "sda array\nbus/0:megaraid,1 asleep\n", "disk.missing:S0@pve1");
        row("replaced", halfMirror + "bus/0:megaraid,5 passed N\n", "");
        row("renumbered", QByteArray(intactMirror).replace("bus/0", "bus/6"), "");
        row("the scan fails", "sda array\n", "disk.unchecked:pve1");
    }

    void onlyADiskThatLeavesTheListIsMissing()
    {
        QFETCH(QByteArray, later);
        QFETCH(QString, problems);
        RaidPair pair;
        pair.show(intactMirror);
        for (int poll = 0; poll < 2; ++poll) {
            pair.show(later);
            QCOMPARE(pair.problems("disk."), problems);
        }
        pair.show(intactMirror);
        QCOMPARE(pair.problems("disk."), QString());
    }

    void aMissingDiskOutlastsARestartUntilItIsAccepted()
    {
        RaidPair pair;
        pair.show(intactMirror);
        Sample::TrackedCluster cluster(pair.snapshot);
        pair.show(halfMirror);
        cluster.show(pair.snapshot, 70);
        QCOMPARE(cluster.messages.size(), 1);
        RaidPair restarted;
        restarted.show(halfMirror);
        cluster.show(restarted.snapshot, 70);
        QCOMPARE(cluster.monitor.view().health.data.state, VerdictState::Warning);
        cluster.store().mergeAcceptances(
            {{u"disk.missing:S1@pve1"_s, VerdictState::Warning, Sample::at(140)}});
        cluster.show(pair.snapshot, 20);
        QCOMPARE(cluster.monitor.view().health.data.state, VerdictState::Ok);
    }
};

BINOME_TEST(TstHardwareRaid)
#include "tst_hardwareraid.moc"
