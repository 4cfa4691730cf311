// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/health.h"
#include "tests/corelab/ctlrun.h"
#include "tests/corelab/openlab.h"
#include "tests/testmain.h"

#include <QFile>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

// Tests the activation of a new cluster.conf on the simulated cluster. It is either written,
// validated, activated and confirmed on both nodes, or refused without any change.
class TstLabActivate : public QObject
{
    Q_OBJECT
private slots:
    void newVersionRunsOnBothNodes();
    void planningChangesNothing();
    void sameVersionIsRefused();
    void fileThatBreaksTheSchemaIsNotWritten();
    void foreignPendingFileBlocksActivation();
    void withoutQuorumNothingIsWritten();
    void nodeThatMissedAnActivationRejoins();
    void voteTimeoutIsReportedUntilCmanRestarts();
    void unusablePathsAreRefused();

private:
    static QByteArray fileOf(const OpenLab &lab, const QString &node, const QString &name);
    // Writes a copy of the committed file with one replacement and, if `raised`, a higher version.
    static QString writeModifiedConf(const OpenLab &lab, const QByteArray &from,
                                     const QByteArray &to, bool raised = true);
    static CtlRun activate(const OpenLab &lab, const QString &file, const QStringList &more);
};

QByteArray TstLabActivate::fileOf(const OpenLab &lab, const QString &node, const QString &name)
{
    QFile file(lab.folder() + u"/nodes/"_s + node + name);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

QString TstLabActivate::writeModifiedConf(const OpenLab &lab, const QByteArray &from,
                                          const QByteArray &to, bool raised)
{
    QByteArray text = fileOf(lab, u"node1"_s, u"/etc/pve/cluster.conf"_s);
    const QByteArray key = "config_version=\"";
    const qsizetype at = text.indexOf(key) + key.size();
    const qsizetype size = text.indexOf('"', at) - at;
    const int version = text.mid(at, size).toInt();
    if (raised)
        text.replace(at, size, QByteArray::number(version + 1));
    if (!from.isEmpty() && !text.contains(from))
        return {};
    text.replace(from, to);
    QFile file(lab.folder() + u"/wanted.conf"_s);
    return file.open(QIODevice::WriteOnly) && file.write(text) == text.size() ? file.fileName()
                                                                              : QString();
}

CtlRun TstLabActivate::activate(const OpenLab &lab, const QString &file, const QStringList &more)
{
    const QStringList words{u"conf"_s, u"activate"_s, lab.folder() + u"/profile.json"_s,
                            file,      u"--lang"_s,   u"en"_s};
    return ctl(words + more, lab.folder() + u"/state"_s);
}

const QStringList confirmed{u"--yes"_s, u"--reason"_s, u"a longer delay"_s};

void TstLabActivate::newVersionRunsOnBothNodes()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    const QString file = writeModifiedConf(lab, "expected_votes=\"3\"", "expected_votes='3'");
    QVERIFY(!file.isEmpty());
    const CtlRun run = activate(lab, file, confirmed);
    QVERIFY2(run.exit == 0, run.outputTail().constData());
    QFile wanted(file);
    QVERIFY(wanted.open(QIODevice::ReadOnly));
    const QByteArray text = wanted.readAll();
    for (const QString &node : {u"node1"_s, u"node2"_s}) {
        QCOMPARE(fileOf(lab, node, u"/etc/pve/cluster.conf"_s), text);
        QCOMPARE(fileOf(lab, node, u"/etc/cluster/cluster.conf"_s), text);
    }
    QVERIFY(run.out.contains("Done and verified."));
    const qsizetype at = text.indexOf("passwd=\"") + 8;
    QVERIFY(at > 8);
    QVERIFY(!(run.out + run.err).contains(text.mid(at, text.indexOf('"', at) - at)));
}

void TstLabActivate::planningChangesNothing()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    const QByteArray before = fileOf(lab, u"node1"_s, u"/etc/pve/cluster.conf"_s);
    const CtlRun run = activate(lab, writeModifiedConf(lab, {}, {}), {u"--plan"_s});
    QVERIFY2(run.exit == 0, run.outputTail().constData());
    QVERIFY(run.out.contains("pvesh create /cluster/ha/changes"));
    QVERIFY(!run.out.contains("point of no return")); // the previous file can be restored
    QVERIFY2(run.out.simplified().contains("Failover Ready"), run.out.constData());
    QCOMPARE(fileOf(lab, u"node1"_s, u"/etc/pve/cluster.conf"_s), before);
    QVERIFY(fileOf(lab, u"node1"_s, u"/etc/pve/cluster.conf.new"_s).isEmpty());
}

void TstLabActivate::sameVersionIsRefused()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    const QString file
        = writeModifiedConf(lab, "expected_votes=\"3\"", "expected_votes='3'", false);
    const CtlRun run = activate(lab, file, confirmed);
    QCOMPARE(run.exit, 77);
    QVERIFY2(run.out.contains("config_version"), run.out.constData());
    QVERIFY(fileOf(lab, u"node1"_s, u"/etc/pve/cluster.conf.new"_s).isEmpty());
}

void TstLabActivate::fileThatBreaksTheSchemaIsNotWritten()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    const QByteArray before = fileOf(lab, u"node1"_s, u"/etc/pve/cluster.conf"_s);
    const CtlRun run = activate(
        lab, writeModifiedConf(lab, "<fencedevices>", "<fencedevices surprise=\"1\">"), confirmed);
    QVERIFY2(run.exit == 77, run.outputTail().constData());
    QVERIFY2(run.out.contains("surprise"), run.out.constData());
    QCOMPARE(fileOf(lab, u"node1"_s, u"/etc/pve/cluster.conf"_s), before);
    QVERIFY(fileOf(lab, u"node1"_s, u"/etc/pve/cluster.conf.new"_s).isEmpty());
}

void TstLabActivate::foreignPendingFileBlocksActivation()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    QVERIFY2(lab.lab({u"do"_s, u"conf-new"_s, u"node1"_s, u"post-join-delay"_s, u"30000"_s}),
             lab.lastOutput().constData());
    const QByteArray pending = fileOf(lab, u"node1"_s, u"/etc/pve/cluster.conf.new"_s);
    QVERIFY(!pending.isEmpty());
    const CtlRun run = activate(
        lab, writeModifiedConf(lab, "expected_votes=\"3\"", "expected_votes='3'"), confirmed);
    QVERIFY2(run.exit == 1, run.outputTail().constData());
    QVERIFY2(run.err.contains("someone else's pending change"), run.err.constData());
    QCOMPARE(fileOf(lab, u"node1"_s, u"/etc/pve/cluster.conf.new"_s), pending);
}

void TstLabActivate::withoutQuorumNothingIsWritten()
{
    OpenLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    const QString file = writeModifiedConf(lab, {}, {});
    QVERIFY(lab.settled()); // call before the fault, because it waits for unreachable machines
    QVERIFY2(lab.lab({u"do"_s, u"power-cut"_s, u"quorum"_s}), lab.lastOutput().constData());
    QVERIFY2(lab.lab({u"do"_s, u"power-cut"_s, u"node2"_s}), lab.lastOutput().constData());
    QVERIFY(OpenLab::within([&] {
        const auto &quorum = lab.machine(u"node1"_s).quorum;
        return quorum.value && !quorum.value->quorate;
    }));
    const CtlRun run = activate(lab, file, confirmed);
    QCOMPARE(run.exit, 77);
    QVERIFY2(run.out.contains("have quorum, so /etc/pve is read-only"), run.out.constData());
    QVERIFY(fileOf(lab, u"node1"_s, u"/etc/pve/cluster.conf.new"_s).isEmpty());
}

void TstLabActivate::nodeThatMissedAnActivationRejoins()
{
    OpenLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    const auto run = [&lab](const QString &words) { return act(lab, words.split(u' ')); };
    CtlRun done = run(u"node leave node2 --confirm node2"_s);
    QVERIFY2(done.exit == 0, done.outputTail().constData());
    done = activate(lab, writeModifiedConf(lab, {}, {}), confirmed);
    QVERIFY2(done.exit == 0 && done.out.contains("join node2"), done.out.constData());
    done = run(u"node join node2"_s); // while cman is stopped
    QVERIFY2(done.exit == 0, done.outputTail().constData());

    QCOMPARE(run(u"node leave node2 --confirm node2"_s).exit, 0);
    QCOMPARE(activate(lab, writeModifiedConf(lab, {}, {}), confirmed).exit, 0);
    QVERIFY2(lab.lab({u"do"_s, u"kill"_s, u"node2"_s}), lab.lastOutput().constData());
    QVERIFY(OpenLab::within([&] {
        const auto incident = urgentProblem(*lab.snapshot(), QDateTime::currentDateTimeUtc());
        return incident && logText(incident->nextStep).contains(u"join node2")
            && lab.replication(u"node2"_s) == DrbdConnection::Connected;
    }));
    done = run(u"node join node2"_s); // after cman has started with the old file
    QVERIFY2(done.exit == 0, done.outputTail().constData());
    QVERIFY(OpenLab::within([&] {
        return lab.machine(u"node2"_s).quorum.value.value_or(QuorumState()).memberCount == 2;
    }));
}

void TstLabActivate::voteTimeoutIsReportedUntilCmanRestarts()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    QVERIFY(lab.lab({u"do"_s, u"set"_s, u"quorum-dev-poll"_s, u"0"_s}));
    const auto status = [&lab] {
        return ctl({u"status"_s, lab.folder() + u"/profile.json"_s, u"--verbose"_s, u"--lang"_s,
                    u"en"_s})
            .out;
    };
    QVERIFY(status().contains("quorum_dev_poll is too long"));
    const CtlRun fixed = activate(
        lab, writeModifiedConf(lab, "<cman ", "<cman quorum_dev_poll='30000' "), confirmed);
    QVERIFY2(fixed.exit == 0, fixed.outputTail().constData());
    const CtlRun restart = act(lab, u"node restart-services node2 --confirm node2"_s.split(u' '));
    QVERIFY2(restart.exit == 0, restart.outputTail().constData());
    const QByteArray after = status()
        + ctl({u"problems"_s, lab.folder() + u"/profile.json"_s, u"--lang"_s, u"en"_s}).out;
    QVERIFY2(after.contains("Restart pending on node1")
                 && after.contains("node1 keeps the quorum disk's vote"),
             after.constData());
    QVERIFY2(!after.contains("Restart pending on node2")
                 && !after.contains("node2 keeps the quorum disk's vote"),
             after.constData());
}

void TstLabActivate::unusablePathsAreRefused()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    const auto withKey = [&lab](const QString &node, const QByteArray &key) {
        QFile file(lab.folder() + u"/nodes/"_s + node + u"/etc/key"_s);
        if (!file.open(QIODevice::WriteOnly) || file.write(key) < 0 || !file.flush())
            return CtlRun();
        return activate(lab,
                        writeModifiedConf(lab, "/var/lib/pve-cluster/corosync.authkey", "/etc/key"),
                        confirmed);
    };
    const QString logging
        = writeModifiedConf(lab, "<totem", "<logging logfile='/nodir/x.log'/><totem");
    QVERIFY(activate(lab, logging, confirmed).outputTail().contains("cannot be written"));
    QVERIFY(withKey(u"node1"_s, QByteArray(128, 'a'))
                .outputTail()
                .contains("would not start on node2"));
    QVERIFY(withKey(u"node2"_s, QByteArray(128, 'b')).outputTail().contains("differs between"));
    QVERIFY(fileOf(lab, u"node1"_s, u"/etc/pve/cluster.conf"_s).contains("config_version=\"5\""));
    QCOMPARE(withKey(u"node2"_s, QByteArray(128, 'a')).exit, 0);
}

BINOME_TEST(TstLabActivate)
#include "tst_labactivate.moc"
