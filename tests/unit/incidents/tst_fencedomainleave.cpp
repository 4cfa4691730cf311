// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/membershipconditions.h"
#include "core/model/facts/firstof.h"
#include "core/parse/fencetool.h"
#include "core/stack/pve3/pve3probes.h"
#include "tests/testmain.h"
#include "tests/unit/incidents/trackedcluster.h"

#include <QProcess>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
const QByteArray loneFenceDomain = "fence domain\nmember count  1\nvictim count  0\n"
                                   "victim now    0\nmaster nodeid 2\nwait state    none\n"
                                   "members       2 \n\n";

// In the format of fence/fenced/cpg.c. The reasons are 2: leave, 3: node down, 5: daemon down.
QByteArray removalFromDomain(qint64 second, int nodeId, int reason)
{
    return QByteArray::number(Sample::at(second).toSecsSinceEpoch())
        + " add_change cg 3 remove nodeid " + QByteArray::number(nodeId) + " reason "
        + QByteArray::number(reason) + '\n';
}

QByteArray scriptOfFenceDomainProbe()
{
    for (const Provider &provider : pve3Providers()) {
        if (provider.id == u"fenced")
            return provider.probes({Sample::node(2), MachineKind::Node, {}}).constFirst().script;
    }
    return {};
}
} // namespace

class TstFenceDomainLeave : public QObject
{
    Q_OBJECT
private slots:
    void onlyARecentRequestedLeaveCountsAsClean_data()
    {
        QTest::addColumn<QByteArray>("removal");
        QTest::addColumn<bool>("isClean");
        QTest::newRow("reboot") << removalFromDomain(4, 1, 2) << true;
        QTest::newRow("crash") << removalFromDomain(4, 1, 3) << false;
        QTest::newRow("daemon killed") << removalFromDomain(4, 1, 5) << false;
        QTest::newRow("left an hour before") << removalFromDomain(-3600, 1, 2) << false;
        QTest::newRow("another node") << removalFromDomain(4, 2, 2) << false;
        QTest::newRow("no record") << QByteArray() << false;
    }

    void onlyARecentRequestedLeaveCountsAsClean()
    {
        QFETCH(const QByteArray, removal);
        QFETCH(const bool, isClean);
        const QByteArray output = loneFenceDomain + removal;
        ClusterSnapshot after = Sample::afterFailover(1, 5);
        after.machines[Sample::node(2)].fenceDomain.value = parseFenceToolLs(output).value();
        Sample::TrackedCluster cluster;
        cluster.show(Sample::proven(), 5);
        cluster.show(after, 3);
        const IncidentRecord *loss = firstWith(cluster.store().records(), &IncidentRecord::type,
                                               IncidentType::NodeFailure);
        QVERIFY(loss);
        QCOMPARE(loss->severity, isClean ? VerdictState::Warning : VerdictState::Bad);
        QCOMPARE(loss->cause == stoppedServicesCause(Sample::node(1).text()), isClean);
    }

    void theProbeReportsTheLastRemoval()
    {
#ifndef Q_OS_UNIX
        QSKIP("needs a POSIX shell");
#endif
        const QByteArray dump = removalFromDomain(1, 1, 3) + removalFromDomain(4, 1, 2)
            + "4 add_change cg 3 m 1 j 0 r 1 f 0\n";
        const QByteArray script = "fence_tool() { case $1 in ls) printf %s '" + loneFenceDomain
            + "';; dump) printf %s '" + dump + "';; esac; }\n" + scriptOfFenceDomainProbe();
        QProcess shell;
        shell.start(u"sh"_s, {u"-c"_s, QString::fromUtf8(script)});
        QVERIFY(shell.waitForFinished());
        QCOMPARE(shell.exitCode(), 0);
        const QByteArray expected = loneFenceDomain + removalFromDomain(4, 1, 2);
        QCOMPARE(shell.readAllStandardOutput(), expected);
    }
};

BINOME_TEST(TstFenceDomainLeave)
#include "tst_fencedomainleave.moc"
