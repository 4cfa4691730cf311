// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/prediction/loadedconfig.h"
#include "core/stack/pve3/pve3drill.h"
#include "tests/testmain.h"
#include "tests/unit/machineroot.h"
#include "tests/unit/provensample.h"

#include <QTest>

using namespace Core;
using namespace Sample;
using namespace Testing;

namespace
{
QByteArray clusterConfWith(const QByteArray &sections)
{
    return "<cluster name=\"pair\" config_version=\"7\">" + sections
        + "<clusternodes><clusternode name=\"n1\" nodeid=\"1\"/></clusternodes></cluster>";
}

// Runs the real probe on the files of node 2. The tools' output is from corosync 1.4.7 and fenced
// 3.2.0.
struct CmanNode {
    void setRunningValues(const QByteArray &token, const QByteArray &delay) const
    {
        box.command(u"corosync-objctl"_s,
                    "cat <<END\ntotem.token=" + token
                        + "\ntotem.transport=udp\ntotem.join=60\ntotem.consensus=2000\n"
                          "totem.interface.ringnumber=0\nEND\n");
        box.command(u"fence_tool"_s,
                    "cat <<END\n1798771540 /cluster/fence_daemon/@post_fail_delay is 3\n"
                    "1798771628 /cluster/fence_daemon/@post_fail_delay is "
                        + delay
                        + "\n1798771628 /cluster/fence_daemon/@post_join_delay is 60\nEND\n");
    }
    void writeStartupCopy(const QByteArray &sections) const
    {
        box.write(u"/var/run/cman.pid"_s, "100\n");
        box.write(u"/var/run/binome-startup-cman"_s, "100\n" + clusterConfWith(sections));
    }
    void has(const QByteArray &sections)
    {
        box.write(u"/etc/cluster/cluster.conf"_s, clusterConfWith(sections));
        const Run run = box.run(u"clusterconf-startup"_s, u"dash"_s);
        snapshot.machines[node(2)].startupSettings.value = valueOf<QList<StartupSettings>>(
            patchOf(answer(u"clusterconf-startup"_s, run.output, run.exitCode)));
        QVERIFY(snapshot.machines[node(2)].startupSettings.value);
    }
    QString pendingChangesText() const
    {
        QStringList texts;
        for (const StartupSettings &daemon : pendingRestartsOn(node(2), snapshot)) {
            for (const Message &change : daemon.changes)
                texts << logText(change);
        }
        return texts.join(u"; "_s);
    }
    std::optional<TimeRange> predictedDrillOutage() const
    {
        return planDrill({VerbKind::DrillPowerLoss, node(1)}, snapshot).changes.outage;
    }

    Box box;
    ClusterSnapshot snapshot = proven(); // its token timeout is 54 s
};

const QByteArray longToken = "<totem token=\"54000\"/>";
} // namespace

class TstRunningCman : public QObject
{
    Q_OBJECT
private slots:
    void aTokenThatWasEditedByHandIsPendingUntilCorosyncUsesIt()
    {
        CmanNode cman;
        cman.setRunningValues("24000", "0");
        cman.has(longToken);
        QCOMPARE(cman.pendingChangesText(), u"<totem>: token changed from 24000 to 54000"_s);
        QCOMPARE(cman.predictedDrillOutage(), (TimeRange{37200ms, 90s}));
        cman.setRunningValues("54000", "0");
        cman.has(longToken);
        QCOMPARE(cman.pendingChangesText(), QString());
        QCOMPARE(cman.predictedDrillOutage(), (TimeRange{61200ms, 120s}));
    }

    void theDefaultsNeedNoRestart()
    {
        CmanNode cman;
        cman.setRunningValues("10000", "0");
        cman.has({});
        QCOMPARE(cman.pendingChangesText(), QString());
    }

    void theRunningTokenTimeoutOverridesTheSavedCopy()
    {
        CmanNode cman;
        cman.writeStartupCopy("<totem token=\"10000\"/>");
        cman.setRunningValues("54000", "0");
        cman.has(longToken);
        QCOMPARE(cman.predictedDrillOutage(), (TimeRange{61200ms, 120s}));
    }

    void aRemovedFenceDelayAppliesUntilRestart()
    {
        CmanNode cman;
        cman.setRunningValues("54000", "120");
        cman.has(longToken);
        QCOMPARE(cman.pendingChangesText(), u"<fence_daemon>: post_fail_delay removed (was 120)"_s);
        QCOMPARE(cman.predictedDrillOutage(), (TimeRange{181200ms, 240s}));
    }

    void aRemovedFenceDelayIsAlsoReadFromTheSavedCopy()
    {
        CmanNode cman;
        cman.box.command(u"corosync-objctl"_s, "exit 1");
        cman.writeStartupCopy(longToken + "<fence_daemon post_fail_delay=\"120\"/>");
        cman.has(longToken);
        QCOMPARE(cman.predictedDrillOutage(), (TimeRange{181200ms, 240s}));
    }

    void aChangedFenceDelayAppliesAtOnce()
    {
        CmanNode cman;
        cman.writeStartupCopy(longToken + "<fence_daemon post_fail_delay=\"120\"/>");
        cman.setRunningValues("54000", "120"); // fenced is about to reload the file
        cman.has(longToken + "<fence_daemon post_fail_delay=\"0\"/>");
        QCOMPARE(cman.pendingChangesText(), QString());
        QCOMPARE(cman.predictedDrillOutage(), (TimeRange{61200ms, 120s}));
    }
};

BINOME_TEST(TstRunningCman)
#include "tst_runningcman.moc"
