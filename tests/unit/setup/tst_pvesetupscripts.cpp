// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pmxcfsfile.h"
#include "core/setup/pve/maintenancejoin.h"
#include "core/setup/pve/pvejoinsteps.h"
#include "core/setup/pve/pvesurvey.h"
#include "core/setup/pve/replicationsteps.h"
#include "core/stack/pve/joinhold.h"
#include "core/stack/stacks.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/testmain.h"
#include "tests/unit/setup/pvesample.h"
#include "tests/unit/zfspair.h"

#include <QDir>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace PveSample;
using namespace Qt::StringLiterals;

namespace
{
const QByteArray holdFile = "/etc/systemd/system/corosync.service.d/binome-drill.conf";
const QByteArray stateFile = "/var/lib/pve-manager/pve-replication-state.json";

// Runs the commands for real. Each node is a folder, to which the system's paths are redirected,
// and the tools that would change a machine are stand-ins that log their arguments.
class FolderNodes : public Testing::FakeShell
{
public:
    FolderNodes() : FakeShell({})
    {
        for (const char *name : {"setsid", "systemd-run", "systemctl", "journalctl", "pvesr", "ssh",
                                 "zfs", "zpool", "qm", "sync"})
            tool(name, {});
        tool("corosync-quorumtool", "echo ' A,V,NMW'; echo ' A,V,NMW'; echo 'Nodes: 1'");
        write(pve1, "/proc/sys/kernel/random/boot_id", "first\n");
        write(pve1, "/etc/pve/local/qemu-server/100.conf", {});
        patience = 3;
    }

    Expected<CommandOutput> run(const NodeName &on, const Command &command) override
    {
        static const QRegularExpression paths(
            u"(?<![\\w/])/(etc|var|root|sys|proc/sys|proc/meminfo)"_s);
        QStringList arguments = command.arguments;
        arguments.replaceInStrings(paths, pathOn(on, "/\\1"));
        QProcess process;
        process.start(u"env"_s,
                      QStringList{u"PATH=%1:/usr/bin:/bin"_s.arg(m_folder.filePath(u"bin"_s)),
                                  u"ROOT="_s + pathOn(on, {}), command.program}
                          + arguments);
        process.write(command.input);
        process.closeWriteChannel();
        process.waitForFinished();
        return CommandOutput{process.exitCode(),
                             process.readAllStandardOutput(),
                             process.readAllStandardError(),
                             {}};
    }

    void tool(const QByteArray &name, const QByteArray &script) const
    {
        const NodeName bin(u"bin"_s);
        write(bin, '/' + name, "#!/bin/sh\necho \"${0##*/} $*\" >>\"$ROOT.log\"\n" + script + '\n');
        QFile::setPermissions(pathOn(bin, '/' + name),
                              QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    }
    void write(const NodeName &node, const QByteArray &path, const QByteArray &content) const
    {
        QFile file(pathOn(node, path));
        QVERIFY(QDir().mkpath(QFileInfo(file).path()) && file.open(QIODevice::WriteOnly));
        file.write(content);
    }
    QByteArray read(const NodeName &node, const QByteArray &path) const
    {
        QFile file(pathOn(node, path));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    QByteArray log(const NodeName &node) const { return read(node, ".log"); }
    QByteArray outcomeOf(const Step &step)
    {
        const Expected<void> done
            = step.execute(*this).and_then([&] { return step.verify(*this); });
        return done ? "done"_qba : (logText(done.error().what) + done.error().detail).toUtf8();
    }

private:
    QString pathOn(const NodeName &node, const QByteArray &path) const
    {
        return m_folder.filePath(node.text()) + QString::fromUtf8(path);
    }

    QTemporaryDir m_folder;
};

ReplicatedGuest guest100(const QStringList &volumes)
{
    return {{.id = 100, .node = pve1}, u"100-0"_s, volumes};
}

QByteArray jobState(const QByteArray &fields)
{
    return "{\"100\":{\"local/pve2\":{" + fields + "}}}";
}

QByteArray replicateWith(FolderNodes &nodes, const QByteArray &result)
{
    nodes.write(pve1, stateFile, jobState("\"last_sync\":1000,\"fail_count\":0"));
    nodes.tool("pvesr", "echo '" + jobState(result) + "' >\"$ROOT\"" + stateFile);
    return nodes.outcomeOf(
        replicateNowStep(specWith({}).value(), guest100({u"vm-100-disk-0"_s, u"vm-100-disk-1"_s})));
}
} // namespace

class TstPveSetupScripts : public QObject
{
    Q_OBJECT
private slots:
    void theSurveyLeavesSecretsOnTheNode()
    {
        FolderNodes nodes;
        nodes.write(
            pve1, "/etc/pve/nodes/pve1/qemu-server/100.conf",
            "cipassword: hunter2\nname: web\nscsi0: tank:vm-100-disk-0\n[old]\nname: was\n");
        nodes.write(pve1, "/etc/pve/storage.cfg", "cifs: nas\n\tpassword hunter2\n");
        nodes.write(pve1, "/etc/pve/binome/drill-100", "131 1798330000\n");
        const QByteArray helpers = "fact() { echo \"$1 $2\"; }; holds() { :; };\n"
                                   "encoded() { shift; \"$@\"; }\n";
        nodes.tool("getent", {});
        const QByteArray script = helpers + pveSurvey(specWith({}).value(), pve1);
        const QByteArray out = nodes.run(pve1, scriptCommand(QString::fromUtf8(script)))->out;
        QVERIFY(out.contains("scsi0: tank:") && out.contains("cifs: nas")
                && !out.contains("hunter2"));
        Pair pair("bare");
        pair.surveys[pve1].facts = parseSurveyFacts(out);
        QCOMPARE(chosenPveGuest(pair).value_or(PveSetupGuest()).name, u"web"_s);
        QCOMPARE(pveRecord(pair, u"drill-100"_s), u"131 1798330000"_s);
    }

    void aStorageIsNotRemovedBecauseItsFileCannotBeRead()
    {
        const Step removal = Pair("storage").undo("storage").steps.at(0);
        FolderNodes nodes;
        QVERIFY(!removal.verify(nodes));
        nodes.write(pve1, "/etc/pve/storage.cfg", "dir: local\n");
        QVERIFY(removal.verify(nodes));
    }

    void theSurveyReadsWhatTheGuestNeeds()
    {
        FolderNodes nodes;
        nodes.write(pve1, "/etc/pve/nodes/pve1/qemu-server/100.conf", "cores: 4\nargs: hunter2\n");
        nodes.tool("getent", {});
        const QByteArray script = "fact() { echo \"$1 $2\"; }; holds() { :; }; self=pve1\n"
                                  "encoded() { shift; \"$@\"; }; BINOME_ROOT=$ROOT\n"
            + pveSurvey(specWith(R"("guestId": "100")").value(), pve1);
        const auto survey
            = [&] { return nodes.run(pve1, scriptCommand(QString::fromUtf8(script)))->out; };
        const QByteArray out = survey();
        QVERIFY2(out.contains("100 args unchecked\nvm 100 next 4 - kvm64\n"), out.constData());
        QVERIFY(!out.contains("hunter2") && !out.contains("guest-needs-failed"));
        nodes.tool("perl", "exit 1");
        QVERIFY(survey().contains("guest-needs-failed yes"));
    }

    void failbackIsResumedOnlyWhereItWasPaused()
    {
        FolderNodes nodes;
        const QByteArray groups
            = "group: a\n\tnodes pve2\n\tnofailback 1\n\ngroup: b\n\tnodes pve2\n";
        const QByteArray resources = "vm: 100\n\nvm: 101\n\tfailback 0\n\nct: 102\n\nvm: 103\n";
        nodes.write(pve1, "/etc/pve/.members", {});
        nodes.write(pve1, "/etc/pve/ha/groups.cfg", groups);
        nodes.write(pve1, "/etc/pve/ha/resources.cfg", resources);
        nodes.write(pve1, "/etc/pve/ha/rules.cfg",
                    "node-affinity: c\n\tresources vm:100,vm:101\n\tnodes pve2\n\n"
                    "resource-affinity: d\n\tresources vm:100,ct:102\n");
        const Step pause = pauseFailbackStep(pve1, pve2);
        nodes.tool("ha-manager", {});
        QVERIFY(nodes.outcomeOf(pause) != "done");

        nodes.tool("ha-manager",
                   "cd \"$ROOT\"/etc/pve/ha\n"
                   "head=$(echo \"$2\" | sed 's/:/: /'); [ $1 = set ] || head=\"group: $2\"\n"
                   "edit=\"s/^$head\\$/&\\n\\t${3#--} $4/\"\n"
                   "[ $3 != --delete ] || edit=\"/^$head\\$/ { n; /$4/d }\"\n"
                   "sed -i \"$edit\" groups.cfg resources.cfg");
        QCOMPARE(nodes.outcomeOf(pause), "done");
        QCOMPARE(nodes.outcomeOf(pause), "done");
        QCOMPARE(nodes.read(pve1, "/etc/pve/ha/resources.cfg").count("failback 0"), 3);
        QCOMPARE(nodes.outcomeOf(resumeFailbackStep(pve1)), "done");
        QCOMPARE(nodes.read(pve1, "/etc/pve/ha/groups.cfg"), groups);
        QCOMPARE(nodes.read(pve1, "/etc/pve/ha/resources.cfg"), resources);
        QCOMPARE(nodes.read(pve1, "/etc/pve/binome/paused-failback"), "");
    }

    void theBalancerIsResumedWithItsOtherSettings()
    {
        FolderNodes nodes;
        const QByteArray options
            = "crs: ha=dynamic,ha-auto-rebalance=1,ha-auto-rebalance-threshold=10\nkeyboard: fr\n";
        nodes.write(pve1, "/etc/pve/.members", {});
        nodes.write(pve1, "/etc/pve/datacenter.cfg", options);
        const Step pause = pauseFailbackStep(pve1, pve2);
        nodes.tool("pvesh", {});
        QVERIFY(nodes.outcomeOf(pause) != "done");

        nodes.tool("pvesh", R"(sed -i "s/^crs:.*/crs: $4/" "$ROOT"/etc/pve/datacenter.cfg)");
        QCOMPARE(nodes.outcomeOf(pause), "done");
        QCOMPARE(nodes.outcomeOf(pause), "done");
        const QByteArray paused = QByteArray(options).replace("rebalance=1", "rebalance=0");
        QCOMPARE(nodes.read(pve1, "/etc/pve/datacenter.cfg"), paused);
        QCOMPARE(nodes.outcomeOf(resumeFailbackStep(pve1)), "done");
        QCOMPARE(nodes.read(pve1, "/etc/pve/datacenter.cfg"), options);

        nodes.write(pve1, "/etc/pve/datacenter.cfg", paused); // by the administrator
        QCOMPARE(nodes.outcomeOf(pause), "done");
        QCOMPARE(nodes.outcomeOf(resumeFailbackStep(pve1)), "done");
        QCOMPARE(nodes.read(pve1, "/etc/pve/datacenter.cfg"), paused);
    }

    void maintenanceIsRequestedOnlyForAnOnlineNode()
    {
        ActionPlan plan;
        addMaintenanceAfterJoin(specWith({}).value(), pve2, plan);
        const Step &step = plan.steps.front();
        FolderNodes nodes;
        nodes.tool("ha-manager", {});
        const auto setState = [&nodes](const QByteArray &state) {
            nodes.write(pve1, "/etc/pve/ha/manager_status",
                        "{\"node_status\":{\"pve1\":\"online\",\"pve2\":\"" + state + "\"}}");
        };
        setState("unknown");
        QVERIFY(!step.execute(nodes));
        setState("online");
        QVERIFY(step.execute(nodes));
        QVERIFY(!step.verify(nodes));
        setState("maintenance");
        QVERIFY(step.verify(nodes));
    }

    void aLostConnectionLeavesTheOldFileInPmxcfs()
    {
        FolderNodes nodes;
        const QString path = u"/etc/pve/corosync.conf"_s;
        QVERIFY(runExpectingSuccess(nodes, pve1, pmxcfsWriteCommand(path, "old")));
        Command cut = pmxcfsWriteCommand(path, "a new file");
        cut.input.chop(3);
        QVERIFY(!runExpectingSuccess(nodes, pve1, cut));
        QCOMPARE(nodes.read(pve1, "/etc/pve/corosync.conf"), "old");
        QCOMPARE(nodes.read(pve1, "/etc/pve/corosync.conf.binome"), "");
    }

    void aJoinThatFailsWithStatusZeroQuotesPvecm()
    {
        FolderNodes nodes;
        nodes.tool("journalctl", "echo copy corosync auth key; echo cannot rsync data");
        const Step join = pveJoinSteps({specWith({}).value()}, pve1).back();
        QVERIFY(nodes.outcomeOf(join).startsWith(
            "pve2 has not joined the cluster. Last output: cannot rsync data"));
        QVERIFY(nodes.log(pve2).contains("--unit=binome-setup pvecm add"));
        for (const NodeName &node : {pve1, pve2}) {
            nodes.write(node, "/etc/pve/.members", "\"quorate\": 1\n\"online\": 1\n\"online\": 1");
            nodes.write(node, "/etc/pve/nodes/pve2/pve-ssl.pem", "certificate");
        }
        QCOMPARE(nodes.outcomeOf(join), "done");
        nodes.tool("systemd-run", "exit 255");
        QVERIFY(!join.execute(nodes));
    }

    void keysAreExchangedOnceAndOthersKept()
    {
        FolderNodes nodes;
        nodes.write(pve1, "/etc/pve/priv/authorized_keys", "ssh-rsa ADMIN");
        nodes.write(pve1, "/etc/ssh/ssh_host_rsa_key.pub", "ssh-rsa HOST root@pve1\n");
        nodes.write(pve2, "/root/.ssh/id_rsa.pub", "ssh-rsa JOINING root@pve2\n");
        const Step exchange = pveJoinSteps({specWith({}).value()}, pve1).front();
        QCOMPARE(nodes.outcomeOf(exchange), "done");
        QCOMPARE(nodes.outcomeOf(exchange), "done");
        QCOMPARE(nodes.read(pve1, "/etc/pve/priv/authorized_keys"),
                 "ssh-rsa ADMIN\nssh-rsa JOINING root@pve2\n");
        QCOMPARE(nodes.read(pve2, "/root/.ssh/known_hosts"), "\n192.0.2.1 ssh-rsa HOST\n");
        nodes.tool("ssh", "exit 255");
        QVERIFY(nodes.outcomeOf(exchange).startsWith("pve2 cannot log in"));
    }

    void aReplicationIsVerifiedByEachSnapshotOnTheTarget()
    {
        const QByteArray snapshot = "echo tank/vm-100-disk-0@__replicate_100-0_2000__";
        FolderNodes nodes;
        nodes.tool("zfs", snapshot + "; echo tank/vm-100-disk-1@__replicate_100-0_2000__");
        QCOMPARE(replicateWith(nodes, "\"last_sync\":2000"), "done");
        QCOMPARE(nodes.log(pve1), "pvesr schedule-now 100-0\n");
        FolderNodes partial;
        partial.tool("zfs", snapshot);
        QVERIFY(replicateWith(partial, "\"last_sync\":2000").startsWith("pve2 has no replica"));
    }

    void anOldOrFailedRunDoesNotCountAsSuccess()
    {
        FolderNodes failing;
        QCOMPARE(
            replicateWith(failing, "\"last_sync\":1000,\"fail_count\":1,\"error\":\"no space\""),
            "The last replication failed: no space");
        FolderNodes idle;
        QCOMPARE(replicateWith(idle, "\"last_sync\":1000"),
                 "The replication has not finished yet.");
    }

    void theDrillAddsAndRemovesTheCorosyncStartHold()
    {
        FolderNodes nodes;
        const ActionPlan drill
            = planVerb({VerbKind::DrillPowerLoss, pve1}, Testing::ZfsPair().snapshot());
        std::vector<Step> steps = drill.steps;
        std::erase_if(
            steps, [](const Step &step) { return !step.info.preview.toUtf8().contains(holdFile); });
        QCOMPARE(steps.size(), 2U);
        QCOMPARE(nodes.outcomeOf(steps.front()), "done");
        QVERIFY(nodes.read(pve1, holdFile).contains("ExecStartPre"));
        QVERIFY(steps.back().execute(nodes));
        QCOMPARE(nodes.read(pve1, holdFile), "");
        // systemd fails a start that is still pending when its drop-in is unloaded.
        QVERIFY(nodes.log(pve1).contains("systemctl start corosync\nsystemctl daemon-reload"));
    }
};

BINOME_TEST(TstPveSetupScripts)
#include "tst_pvesetupscripts.moc"
