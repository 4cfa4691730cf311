// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/firstof.h"
#include "core/model/health/readerproblems.h"
#include "core/model/health/statejudgement.h"
#include "tests/testmain.h"
#include "tests/unit/collectrig.h"
#include "tests/unit/probedpair.h"

#include <QTest>

using namespace Core;
using namespace Testing;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace
{
// A collector whose machine finds the commands of `box` first.
struct FaultyMachine : CollectTests::Rig {
    FaultyMachine(const QString &tool, const QByteArray &script)
    {
        box.command(tool, script);
        transport->setPath(box.root() + u"/bin"_s);
    }
    Box box;
};

Error refusedQuery(const QString &detail = {})
{
    return {ErrorKind::CommandFailed, message("refused"), detail};
}
} // namespace

class TstUnreadable : public QObject
{
    Q_OBJECT
private slots:
    void theShellTakesOverFromAPerlThatDoesNotStart_data()
    {
        QTest::addColumn<QByteArray>("perl");
        QTest::newRow("it rejects only the reader")
            << QByteArray("case $2 in *Traces*) echo 'syntax error' >&2; exit 255;; esac");
        QTest::newRow("it does nothing") << QByteArray("exit 0");
        QTest::newRow("it is killed") << QByteArray("kill -9 $$");
    }

    void theShellTakesOverFromAPerlThatDoesNotStart()
    {
        QFETCH(QByteArray, perl);
        FaultyMachine rig(u"perl"_s, perl);
        QVERIFY(rig.started());
        QCOMPARE(rig.uptime(), 1);
        QVERIFY(canBeQueried(rig.machine()));
        QVERIFY(rig.machine().providers.contains(shellReaderId));
    }

    void aMachineWithoutAReaderKeepsOneStateUntilItIsRepaired()
    {
        FaultyMachine rig(u"sh"_s, "echo 'This account is not available' >&2; exit 1");
        QVERIFY(rig.started());
        const Contact first = rig.machine().contact;
        QVERIFY(first.error);
        int changes = 0;
        connect(&rig.collector, &Collector::contactChanged, this, [&changes] { ++changes; });
        QVERIFY(rig.within(40s, [&] { return rig.transport->opened == 3; }));
        QCOMPARE(changes, 0);
        QCOMPARE(first.state, ContactState::Connected);
        rig.transport->setPath({});
        QVERIFY(rig.within(20s, [&] { return canBeQueried(rig.machine()) && rig.uptime() == 1; }));
    }

    void aMachineWithoutAReaderIsStillSeenToGoDown()
    {
        FaultyMachine rig(u"sh"_s, "exit 0");
        QVERIFY(rig.started());
        QVERIFY(!canBeQueried(rig.machine()));
        rig.transport->refuseNext(ErrorKind::Unreachable);
        QVERIFY(rig.within(20s, [&] { return rig.contact() == ContactState::Lost; }));
    }

    void aLoginThatHangsTwiceIsNotTakenForAnOutage()
    {
        CollectTests::Rig rig;
        rig.transport->setStalled(true);
        rig.collector.open();
        QVERIFY(rig.within(20s, [&] { return rig.contact() == ContactState::Lost; }));
        QVERIFY(rig.within(5s, [&] { return rig.contact() == ContactState::Connected; }));
        QVERIFY(!rig.within(5s, [&] {
            return rig.contact() != ContactState::Connected || canBeQueried(rig.machine());
        }));
    }

    void anUnreadableQuorumServerIsOneProblem()
    {
        ProbedPair pair;
        Machine &server = pair.snapshot.machines[witness];
        server.contact.error = refusedQuery();
        QCOMPARE(pair.problems("machine."), u"machine.unreadable:quorum"_s);
        QCOMPARE(pair.health().problems.size(), ProbedPair().health().problems.size() + 1);
        QCOMPARE(stateOf(server, pair.snapshot), VerdictState::Unknown);
        server.contact.error = refusedQuery(u"System is booting up. See pam_nologin(8)"_s);
        QCOMPARE(pair.problems("machine."), QString());
    }

    void anUnreadableNodeExplainsWhatIsUnknown()
    {
        ProbedPair pair;
        for (const NodeName &name : {pve1, pve2}) {
            Machine unread;
            unread.name = name;
            unread.contact = {ContactState::Connected, {}, refusedQuery()};
            pair.snapshot.machines[name] = unread;
        }
        Problems roots = pair.health().problems;
        roots.removeIf([](const Problem &problem) {
            return problem.isAdvice() || !problem.explainedBy.isEmpty();
        });
        QStringList ids;
        for (const Problem &problem : std::as_const(roots))
            ids << problem.id();
        QCOMPARE(ids.join(u' '), u"machine.unreadable:pve1 machine.unreadable:pve2"_s);
    }

    void aFailedProbeIsReportedButALateOneIsNot()
    {
        ProbedPair pair;
        for (const int status : {5, 124, 127}) {
            pair.snapshot = ZfsPair::withOutput(pair.snapshot, pve1, "lvs", {}, status);
            QCOMPARE(pair.problems("machine."), u"machine.unreadable:probes@pve1"_s);
        }
        pair.snapshot.machines[pve1].logicalVolumes.error = probeTimeoutError({});
        QCOMPARE(pair.problems("machine."), QString());
    }

    void aDaemonMayBeSilentJustAfterABoot()
    {
        ProbedPair pair;
        pair.snapshot = ZfsPair::withOutput(pair.snapshot, pve1, "corosync-links", {}, 1);
        pair.snapshot = ZfsPair::withOutput(pair.snapshot, pve1, "uptime", "40.00 70.00\n");
        QCOMPARE(pair.problems("machine."), QString());
        pair.snapshot = ZfsPair::withOutput(pair.snapshot, pve1, "uptime", "900.00 70.00\n");
        QCOMPARE(pair.problems("machine."), u"machine.unreadable:probes@pve1"_s);
    }

    void aFailedHostCheckIsReportedAndHidesNoOther()
    {
        ProbedPair pair;
        pair.box.command(u"ip"_s, "exit 1");
        pair.probe("host-settings");
        QCOMPARE(pair.problems("machine."), u"machine.unreadable:probes@pve1"_s);
        pair.snapshot = ZfsPair::withOutput(pair.snapshot, pve1, "host-settings",
                                            "libvirt-guests yes\n" + pair.output);
        const Problems problems = pair.health().problems;
        QVERIFY(firstWith(problems, &Problem::kind, ProblemKind::LibvirtStopsGuests));
    }

    void aFailedToolIsNotAnEmptyResult_data()
    {
        QTest::addColumn<QString>("tool");
        QTest::newRow("sbd") << u"pidof"_s;
        QTest::newRow("drbd-log") << u"dmesg"_s;
        QTest::newRow("file-systems") << u"df"_s;
        QTest::newRow("drbd9") << u"drbdsetup"_s;
        QTest::newRow("iscsi-targets") << u"tgtadm"_s;
    }

    void aFailedToolIsNotAnEmptyResult()
    {
        QFETCH(QString, tool);
        const Box box;
        box.write(u"/proc/uptime"_s, "1.00 1.00\n");
        box.write(u"/proc/drbd"_s, "version: 9.2.0\n");
        box.command(u"tgt-admin"_s, "exit 0");
        box.command(tool, "exit 20");
        const QString id = QString::fromLatin1(QTest::currentDataTag());
        const Run run = box.run(id, u"dash"_s);
        QVERIFY(run.exitCode != 0);
        QVERIFY(!patchOf(answer(id, run.output, run.exitCode)).facts.isEmpty());
    }
};

BINOME_TEST(TstUnreadable)
#include "tst_unreadable.moc"
