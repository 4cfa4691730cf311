// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/verbs/endstatecheck.h"
#include "core/base/nodescript.h"
#include "core/stack/corosync/corosyncstart.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/testmain.h"
#include "tests/unit/machineroot.h"
#include "tests/unit/pvepair.h"
#include "tests/unit/slowclock.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
// Returns the output, followed by the exit status.
QByteArray runOnStubNode(const Box &node, const Command &command)
{
    QProcess process;
    process.start(u"env"_s,
                  QStringList{u"PATH=%1/bin:/usr/bin:/bin"_s.arg(node.root()),
                              u"BINOME_ROOT="_s + node.root(), command.program}
                      + command.arguments);
    if (!process.waitForFinished())
        return {};
    return process.readAllStandardOutput() + QByteArray::number(process.exitCode());
}

// pve2 has booted without its QDevice daemon.
class BootedPair : public FakeShell
{
public:
    BootedPair() : FakeShell({}) { pair.registered[1] = false; }

    Expected<void> rejoin()
    {
        return rejoinAfterBoot(*this, pve2,
                               [](const ClusterSnapshot &) { return Expected<void>(); });
    }
    Expected<CommandOutput> run(const NodeName &on, const Command &command) override
    {
        if (++starts <= refusals)
            return CommandOutput{.exitCode = 75};
        pair.registered[1] = daemonWorks && on == pve2 && command == startCorosyncCommand();
        m_snapshot.reset();
        return CommandOutput{.exitCode = 0};
    }
    SnapshotPtr freshSnapshot() override
    {
        if (!m_snapshot)
            m_snapshot = std::make_shared<const ClusterSnapshot>(pair.snapshot());
        return m_snapshot;
    }
    bool sleepFor(std::chrono::milliseconds) override { return true; }

    PvePair pair;
    int starts = 0;
    int refusals = 0;
    bool daemonWorks = true;

private:
    SnapshotPtr m_snapshot;
};
} // namespace

class TstCorosyncStart : public QObject
{
    Q_OBJECT
private slots:
    void theQdeviceStartsOnlyIfConfigured_data()
    {
        QTest::addColumn<QString>("device");
        QTest::addColumn<bool>("starts");
        QTest::newRow("device") << u"  device {\n    votes: 1\n    model: net\n  }\n"_s << true;
        QTest::newRow("tabs") << u"\tdevice{\n\t\tmodel:net\n\t}\n"_s << true;
        QTest::newRow("comment") << u"# device {\n#  model: net\n# }\n"_s << false;
        QTest::newRow("empty section") << u"device {\n}\n"_s << false;
    }

    void theQdeviceStartsOnlyIfConfigured()
    {
        QFETCH(QString, device);
        QFETCH(bool, starts);
        const Box node;
        node.write(u"/etc/corosync/corosync.conf"_s, "quorum {\n" + device.toUtf8() + "}\n");
        // The failure of the QDevice daemon must not keep Pacemaker down.
        node.command(u"systemctl"_s, R"(echo "$*"; [ "$2" != corosync-qdevice ])");
        const QByteArray qdevice = starts ? "start corosync-qdevice\n" : "";
        QCOMPARE(runOnStubNode(node, startCorosyncCommand({u"pacemaker"_s})),
                 QByteArray("start corosync\n" + qdevice + "start pacemaker\n0"));
        QCOMPARE(runOnStubNode(node, restartCorosyncCommand()),
                 QByteArray("restart corosync\nstart corosync\n" + qdevice + '0'));
    }

    void nothingStartsDuringAShutdown()
    {
        const Box node;
        node.command(u"systemctl"_s, "echo stopping");
        QCOMPARE(runOnStubNode(node, startCorosyncCommand()), "75");
    }

    void aStartThatCameTooEarlyIsSentAgain()
    {
        BootedPair cluster;
        cluster.refusals = 1;
        QVERIFY(cluster.rejoin());
        QCOMPARE(cluster.starts, 2);
    }

    void aMissingDaemonIsReported()
    {
        BootedPair cluster;
        cluster.daemonWorks = false;
        const Expected<void> joined = cluster.rejoin();
        QVERIFY(!joined);
        QVERIFY(
            logText(joined.error().what).startsWith(u"corosync-qdevice is not running on pve2"));
        QCOMPARE(cluster.starts, 1);
    }

    void aLostQuorumServerDoesNotFailTheRejoin()
    {
        BootedPair cluster;
        cluster.pair.registered[1] = true;
        cluster.pair.thirdVote = "A,NV,NMW";
        QVERIFY(cluster.rejoin());
        QCOMPARE(cluster.starts, 0);
    }

    void thePromisedVotesAreCheckedOnTheJoiningNode()
    {
        EndState expected;
        expected.nodes = {{.name = pve2, .member = Presence::Present, .change = NodeChange::Joins}};
        expected.voter = pve1;
        expected.votes.left = 3;
        QCOMPARE(logText(differenceFrom(expected, BootedPair().pair.snapshot()).text),
                 u"the vote count on pve2 is 2 instead of 3"_s);
    }

    void theQuorumDrillReturnsTheVoteOnTime()
    {
        const Box node;
        installSlowClock(node);
        node.command(u"corosync-cmapctl"_s, "");
        node.command(u"corosync-quorumtool"_s, "echo 'Nodes: 2'");
        node.command(u"ip"_s, R"([ "$3" != del ] || { : >"$BINOME_ROOT/restored"; exit 1; }
echo 'dport 5403 blackhole')");
        runOnStubNode(node, scriptCommand(nodeScript(u"drill-quorum.sh"_s), {u"cut"_s, u"120"_s}));
        QTRY_VERIFY_WITH_TIMEOUT(QFile::exists(node.root() + u"/restored"_s), 60'000);
        QCOMPARE(slowClockSeconds(node), 120);
    }
};

BINOME_TEST(TstCorosyncStart)
#include "tst_corosyncstart.moc"
