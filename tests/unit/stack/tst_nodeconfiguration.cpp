// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/snapshotstore.h"
#include "core/model/facts/firstof.h"
#include "core/parse/nodeconfiguration.h"
#include "core/session/noderecords.h"
#include "tests/testmain.h"
#include "tests/unit/probedpair.h"

#include <QThreadPool>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
const QString definitionFile = u"/etc/libvirt/qemu/web.xml"_s;
const QByteArray definition
    = "<domain>\n  <memory>1024</memory>\n  <source bridge='br0'/>\n</domain>\n";

// Both nodes are read from one folder, and `change` alters it for the second.
struct ConfiguredPair : ProbedPair {
    explicit ConfiguredPair(const std::function<void(const Box &)> &change = [](const Box &) {})
    {
        box.command(u"id"_s, "echo 0");
        box.command(u"lsblk"_s, "echo sda 1T 512 S1");
        box.command(u"dpkg-query"_s, "echo install ok installed pacemaker 2.1.5-1");
        box.command(u"cibadmin"_s,
                    "echo '<nvpair name=\"config\" value=\"" + definitionFile.toUtf8() + "\"/>'");
        box.write(definitionFile, definition);
        box.write(u"/sys/class/net/br0/bridge/stp_state"_s, "0\n");
        box.write(u"/sys/class/net/br0/mtu"_s, "1500\n");
        probe("node-configuration", pve1);
        change(box);
        probe("node-configuration", pve2);
    }

    QString consequenceOf(const QString &id) const
    {
        const Problems all = health().problems;
        const Problem *problem = firstWith(all, &Problem::id, id);
        return problem ? logText(problem->consequence) : QString();
    }
};

class DayClock : public Clock
{
public:
    std::chrono::milliseconds elapsed() const override { return {}; }
    QDateTime now() const override { return day; }
    QDateTime day = QDateTime(QDate(2027, 1, 1), QTime(12, 0), Qt::UTC);
};
} // namespace

class TstNodeConfiguration : public QObject
{
    Q_OBJECT
private slots:
    void commentsIndentationAndUnusedBridgesAreNoDifference()
    {
        const ConfiguredPair pair([](const Box &box) {
            box.write(definitionFile,
                      "<!--\nedited\n-->\n" + QByteArray(definition).replace("  ", "\t"));
            box.write(u"/sys/class/net/br9/bridge/stp_state"_s, "0\n");
            box.write(u"/sys/class/net/br9/mtu"_s, "9000\n");
            box.write(u"/etc/hostname"_s, "pve2\n");
        });
        QVERIFY(pair.output.contains("bridge br9"));
        QCOMPARE(pair.problems("nodes."), QString());
    }

    void anEditedDefinitionIsAProblemWithItsDiff()
    {
        const ConfiguredPair pair([](const Box &box) {
            box.write(definitionFile, QByteArray(definition).replace("1024", "2048"));
        });
        QVERIFY(pair.consequenceOf(u"nodes.differ:"_s + definitionFile)
                    .endsWith(u"pve1: <memory>1024</memory> · pve2: <memory>2048</memory>"));
        QVERIFY(pair.health().nextFailure.state != VerdictState::Ok);
    }

    void aMissingDefinitionOrBridgeIsAProblem()
    {
        const ConfiguredPair pair([](const Box &box) {
            QFile::remove(box.root() + definitionFile);
            QDir(box.root() + u"/sys/class/net/br0"_s).removeRecursively();
        });
        for (const QString &subject : {definitionFile, u"br0"_s})
            QVERIFY(pair.consequenceOf(u"nodes.differ:"_s + subject).contains(u"missing on pve2"));
    }

    void aDefinitionThatTheLoginCannotSeeIsNotMissing()
    {
        const ConfiguredPair pair([](const Box &box) {
            QFile::remove(box.root() + definitionFile);
            box.command(u"id"_s, "echo 998");
        });
        QCOMPARE(pair.problems("nodes."), QString());
    }

    void anotherMtuOrPackageVersionIsListed()
    {
        const ConfiguredPair pair([](const Box &box) {
            box.write(u"/sys/class/net/br0/mtu"_s, "9000\n");
            box.command(u"dpkg-query"_s, "echo install ok installed pacemaker 2.1.5-2");
        });
        QVERIFY(pair.consequenceOf(u"nodes.differ:br0"_s).contains(u"pve2: mtu 9000"));
        QVERIFY(pair.consequenceOf(u"nodes.packages"_s)
                    .contains(u"pacemaker (pve1: 2.1.5-1, pve2: 2.1.5-2)"));
    }

    void noSecretLeavesTheNode()
    {
        const ConfiguredPair pair([](const Box &box) {
            box.write(definitionFile, "<graphics type='vnc' passwd='hunter2'/>\n");
            box.write(u"/etc/drbd.d/r0.res"_s,
                      "resource r0 {\n shared-secret hunter2;\n# hunter2\n");
            box.write(u"/etc/fstab"_s, "//nas/a /a cifs user=a,pass=hunter2 0 0\n");
            box.write(u"/etc/network/interfaces"_s, "auto br0\n wpa-psk hunter2\n");
            box.write(u"/etc/apt/sources.list"_s, "deb https://a:hunter2@mirror/ stable main\n");
            box.write(u"/etc/shadow"_s, "root:hunter2\n");
        });
        QVERIFY(pair.output.contains("\tresource r0 {") && pair.output.contains("\tauto br0"));
        QVERIFY2(!pair.output.contains("hunter2"), pair.output.constData());
    }

    void aNewSystemDoesNotReplaceTheRecordsOfTheOldOne()
    {
        ConfiguredPair pair;
        const QTemporaryDir folder;
        DayClock clock;
        SnapshotStore store(clock);
        recordNodeConfigurations(store, clock, folder.path());
        const auto liveFor = [&](const QString &machineId, int days) {
            pair.snapshot.machines[pve1].hostSettings.value = HostSettings{.machineId = machineId};
            for (int day = 0; day < days; ++day) {
                clock.day = clock.day.addDays(1);
                emit store.published(std::make_shared<const ClusterSnapshot>(pair.snapshot), {});
                QThreadPool::globalInstance()->waitForDone();
            }
        };
        liveFor(u"old"_s, 2);
        liveFor(u"new"_s, recordsPerSystem + 5);
        const QList<NodeRecord> records = nodeRecordsIn(folder.path(), pve1);
        QCOMPARE(records.size(), recordsPerSystem + 2);
        QCOMPARE(records[1].machineId, u"old"_s);
        QFile file(records[1].path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        QVERIFY(parseNodeConfiguration(file.readAll()).value_or(NodeConfiguration())
                == pair.snapshot.machines[pve1].nodeConfiguration.value);
    }
};

BINOME_TEST(TstNodeConfiguration)
#include "tst_nodeconfiguration.moc"
