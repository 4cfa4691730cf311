// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/sbd.h"
#include "core/stack/pacemaker/pacemakerfencing.h"
#include "tests/testmain.h"
#include "tests/unit/pacemakerpair.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace Testing;

namespace
{
using PacemakerPair::n1;
using PacemakerPair::n2;

// The layout of sbd 1.5.2.
QByteArray sbdProgram(int watchdog, int messageWait)
{
    return "case $2:$3 in /dev/lost*) exit 1;;\n*:list) printf "
           "'0\\tn1\\tclear\\t\\n1\\tn2\\tclear\\t\\n';;\n*) echo 'Timeout (watchdog) : "
        + QByteArray::number(watchdog) + "\nTimeout (loop)     : 1\nTimeout (msgwait)  : "
        + QByteArray::number(messageWait) + "';; esac";
}

ClusterSnapshot pairWithSbd(const QByteArray &settings,
                            const QByteArray &program = sbdProgram(5, 10))
{
    const Box box;
    box.write(u"/etc/default/sbd"_s, "#SBD_DEVICE=/dev/example\n" + settings + '\n');
    box.command(u"pidof"_s, "echo 7");
    box.command(u"sbd"_s, program);
    const SbdStatus status = parseSbdStatus(box.run(u"sbd"_s, u"dash"_s).output).value();
    ClusterSnapshot snapshot = PacemakerPair::Outputs().snapshot();
    for (Machine &node : snapshot.machines) {
        node.sbd.value = status;
        for (StonithDevice &device : node.pacemakerFencer.value->devices)
            device.agent = u"fence_sbd"_s;
        if (status.devices.isEmpty())
            node.pacemakerFencer.value
                = PacemakerFencer{.watchdogFencing = true, .watchdogTimeout = u"10"_s};
    }
    return snapshot;
}

VerdictState fencingOf(const ClusterSnapshot &snapshot)
{
    return pacemakerFencing(n1, false, n2, snapshot).state;
}
} // namespace

class TstSbd : public QObject
{
    Q_OBJECT
private slots:
    void aMajorityOfTheDisksIsRequired()
    {
        const ClusterSnapshot two = pairWithSbd("SBD_DEVICE='/dev/one;/dev/two;/dev/lost'");
        QCOMPARE(fencingOf(two), VerdictState::Ok);
        QCOMPARE(std::ranges::count(healthOf(two).problems, u"sbd.device"_s, &Problem::code), 2);
        QCOMPARE(fencingOf(pairWithSbd("SBD_DEVICE='/dev/one;/dev/lost'")), VerdictState::Warning);
    }

    void theTimeoutsMustBeInOrder()
    {
        QCOMPARE(fencingOf(pairWithSbd("SBD_DEVICE=/dev/one", sbdProgram(20, 10))),
                 VerdictState::Warning);
        ClusterSnapshot slow = pairWithSbd("SBD_DEVICE=/dev/one", sbdProgram(60, 120));
        QCOMPARE(fencingOf(slow), VerdictState::Warning);
        slow.machines[n2].pacemakerFencer.value->fenceTimeout = u"3min"_s;
        QCOMPARE(fencingOf(slow), VerdictState::Ok);
        QVERIFY(totalFenceDelay(n1, slow).value().least >= std::chrono::seconds(120));
        QCOMPARE(fencingOf(pairWithSbd("SBD_WATCHDOG_TIMEOUT=15")), VerdictState::Warning);
    }

    void withoutADiskTheSurvivorNeedsRealQuorum()
    {
        ClusterSnapshot snapshot = pairWithSbd("SBD_WATCHDOG_TIMEOUT=5");
        snapshot.configuration->quorumServer = QuorumServer();
        QCOMPARE(fencingOf(snapshot), VerdictState::Warning);
        snapshot.machines[n2].sbd.value->qdeviceSyncTimeout = 3;
        QCOMPARE(fencingOf(snapshot), VerdictState::Ok);
        snapshot.configuration->twoNode = true;
        QCOMPARE(fencingOf(snapshot), VerdictState::Warning);
    }

    void unreadSettingsAreNotReady()
    {
        ClusterSnapshot snapshot = pairWithSbd("SBD_DEVICE=/dev/one");
        snapshot.machines[n1].sbd = {};
        QCOMPARE(fencingOf(snapshot), VerdictState::Unknown);
    }
};

BINOME_TEST(TstSbd)
#include "tst_sbd.moc"
