// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/corelab/ctlrun.h"
#include "tests/corelab/openlab.h"
#include "tests/testmain.h"

#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QRegularExpression>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace Testing;

namespace
{
constexpr auto bmcPassword = "Practice-4711";

QStringList setupArguments(const OpenLab &lab, const QStringList &words)
{
    return QStringList{u"setup"_s, lab.folder() + u"/profile.json"_s} + words
        + QStringList{u"--lang"_s, u"en"_s};
}

QString fileWith(const OpenLab &lab, const QString &name, const QByteArray &content)
{
    QFile file(lab.folder() + u'/' + name);
    return file.open(QIODevice::WriteOnly) && file.write(content) >= 0 ? file.fileName()
                                                                       : QString();
}

bool enterOutlets(const OpenLab &lab, const QStringList &outlets)
{
    QFile file(lab.folder() + u"/profile.json"_s);
    if (!file.open(QIODevice::ReadOnly))
        return false;
    QJsonObject profile = QJsonDocument::fromJson(file.readAll()).object();
    QJsonArray machines = profile[u"machines"_s].toArray();
    for (qsizetype node = 0; node < outlets.size(); ++node) {
        QJsonObject machine = machines[node].toObject();
        machine[u"setup"_s]
            = QJsonObject{{u"pdu"_s, u"apc@pdu"_s}, {u"pduOutlet"_s, outlets[node]}};
        machines[node] = machine;
    }
    profile[u"machines"_s] = machines;
    return !fileWith(lab, u"profile.json"_s, QJsonDocument(profile).toJson()).isEmpty();
}

QStringList outletArguments(const OpenLab &lab)
{
    return {u"apply"_s, u"second-fencing"_s, u"--pdu-password-file"_s,
            fileWith(lab, u"password"_s, "apc")};
}

// Types each confirmation that binomectl asks for, as a user would.
CtlRun runSetup(const OpenLab &lab, const QStringList &words, QStringList &confirmations)
{
    QProcess process;
    process.start(program("binomectl"),
                  setupArguments(lab, words + QStringList{u"--reason"_s, u"a test"_s}));
    CtlRun run;
    QObject::connect(&process, &QProcess::readyReadStandardError, [&] {
        static const QRegularExpression prompt(u"Type \\W?([\\w ]+)\\W? to confirm: \\z"_s);
        run.err += process.readAllStandardError();
        if (const auto asked = prompt.match(QString::fromUtf8(run.err)); asked.hasMatch()) {
            confirmations << asked.captured(1);
            process.write(asked.captured(1).toUtf8() + '\n');
        }
    });
    process.waitForFinished(900'000);
    run.exit = exitCodeOf(process);
    run.out = process.readAllStandardOutput();
    return run;
}

QString statesOf(const CtlRun &check)
{
    QStringList states;
    for (const QJsonValue stage : check.json()[u"stages"_s].toArray())
        states << stage[u"state"_s].toString();
    return states.join(u' ');
}

// Runs a script with the PATH that setup's commands get on node1.
CtlRun runConfined(const OpenLab &lab, const QString &script)
{
    QProcess process;
    process.setEnvironment({u"PATH=%1/nodes/node1/usr/bin"_s.arg(lab.folder()),
                            u"BINOME_LAB_DIR="_s + lab.folder(), u"BINOME_LAB_NODE=node1"_s});
    process.start(u"/bin/sh"_s, {u"-c"_s, script});
    process.waitForFinished();
    return {process.exitCode(), process.readAllStandardOutput(), process.readAllStandardError()};
}
} // namespace

class TstLabSetup : public QObject
{
    Q_OBJECT

private slots:
    void binomectlSetsUpABareCluster();
    void theBuiltClusterHasNothingToSetUp();
    void aVerifiedOutletFencesANodeWithoutPower();
    void aSwappedOutletIsSwitchedOnAgainAndNotUsed();
    void setupCannotReachTheWorkstation();
};

void TstLabSetup::binomectlSetsUpABareCluster()
{
    OpenLab lab;
    QVERIFY2(lab.lab({u"up"_s, u"--bare"_s, u"--speed"_s, u"10"_s}), lab.lastOutput().constData());
    QStringList confirmations;
    const CtlRun run = runSetup(
        lab, {u"apply"_s, u"--bmc-password-file"_s, fileWith(lab, u"password"_s, bmcPassword)},
        confirmations);
    ENDED(run, 0);
    QVERIFY(confirmations.contains(u"LAB1 LAB2"_s)); // the serial numbers of the disks
    QVERIFY(run.out.contains("100 vm1 was down for"));
    QVERIFY(run.out.contains("Unplugging the power cord is not tested"));
    QCOMPARE_GE(run.out.count("Wait for rgmanager on"), 2); // after each drill
    QVERIFY(!(run.out + run.err).contains(bmcPassword));
    QVERIFY(!QFile::exists(lab.folder() + u"/refused"_s));

    // The simulation's own status, which does not depend on setup's checks.
    QVERIFY(lab.lab({u"status"_s, u"--json"_s}));
    const QByteArray status = lab.lastOutput();
    QCOMPARE(
        status.count("\"connection\":\"Connected\",\"role\":\"Primary\",\"disk\":\"UpToDate\""), 4);
    QVERIFY(status.contains("\"name\":\"pvevm:100\",\"state\":\"started\""));
    // Only one node has the disk's vote, because of master_wins.
    QCOMPARE(status.count("\"quorumDisk\":true"), 1);
    QCOMPARE_GE(status.count("node1: power off"), 2); // its fence test and its drill
    QCOMPARE_GE(status.count("node2: power off"), 2);
    QCOMPARE(status.count("quorum lost"), 1); // while node2 joins

    for (const QString &stage : {u"guest"_s, u"quorum-server"_s})
        ENDED(runSetup(lab, {u"undo"_s, stage}, confirmations), 0);
    QVERIFY(lab.lab({u"status"_s, u"--json"_s}));
    QVERIFY(!lab.lastOutput().contains("\"name\":\"pvevm:100\""));
    QVERIFY(!lab.lastOutput().contains("\"quorumDisk\":true"));
    QCOMPARE(lab.lastOutput().count("quorum lost"), 1);
    QCOMPARE(statesOf(ctl(setupArguments(lab, {u"check"_s, u"--json"_s}))),
             u"done done done done skipped ready done ready done done skipped"_s);
}

void TstLabSetup::theBuiltClusterHasNothingToSetUp()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    const CtlRun check = ctl(setupArguments(lab, {u"check"_s, u"--json"_s}));
    ENDED(check, 0);
    QCOMPARE(statesOf(check),
             u"done done done done skipped done done skipped skipped skipped skipped"_s);
    QVERIFY(!QFile::exists(lab.folder() + u"/refused"_s));
}

void TstLabSetup::aVerifiedOutletFencesANodeWithoutPower()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    QVERIFY(enterOutlets(lab, {u"1"_s, u"2"_s}));
    const QStringList apply = outletArguments(lab);
    QStringList confirmations;
    for (const QString &node : {u"node2"_s, u"node1"_s}) {
        const CtlRun busy = runSetup(lab, apply, confirmations);
        QVERIFY2(busy.out.contains(node.toUtf8() + " is running guests"),
                 busy.outputTail().constData());
        ENDED(act(lab, {u"migrate"_s, u"--empty"_s, node}), 0);
    }
    ENDED(runSetup(lab, apply, confirmations), 0);
    QCOMPARE(confirmations, (QStringList{u"node2"_s, u"node1"_s, u"yes"_s}));

    // The final test is a power cut that includes the BMC. Every guest runs on node2 by now.
    QVERIFY2(lab.lab({u"power-cut"_s, u"node2"_s, u"--with-bmc"_s}), lab.lastOutput().constData());
    QTRY_VERIFY_WITH_TIMEOUT(
        lab.lab({u"status"_s, u"--json"_s})
            && lab.lastOutput().contains(R"("name":"pvevm:102","state":"started","owner":"node1")"),
        120'000);
}

void TstLabSetup::aSwappedOutletIsSwitchedOnAgainAndNotUsed()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    QVERIFY(enterOutlets(lab, {u"2"_s, u"1"_s}));
    ENDED(act(lab, {u"migrate"_s, u"--empty"_s, u"node2"_s}), 0);
    QStringList confirmations;
    const CtlRun run = runSetup(lab, outletArguments(lab), confirmations);
    QVERIFY2(run.err.contains("swap the outlets"), run.outputTail().constData());
    QCOMPARE(confirmations, QStringList{u"node2"_s});
    QVERIFY(lab.lab({u"status"_s, u"--json"_s}));
    QCOMPARE(lab.lastOutput().count("node1: power off"), 1);
    QCOMPARE(lab.lastOutput().count("node1: power on"), 1);
    QVERIFY(!QFile::exists(lab.folder() + u"/nodes/node1/var/lib/binome/setup/outlet-test"_s));
}

void TstLabSetup::setupCannotReachTheWorkstation()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    for (const QString &machine : {u"node1"_s, u"node2"_s, u"quorum"_s}) {
        const QFileInfoList programs
            = QDir(lab.folder() + u"/nodes/%1/usr/bin"_s.arg(machine)).entryInfoList(QDir::Files);
        QVERIFY(!programs.isEmpty());
        for (const QFileInfo &one : programs)
            QCOMPARE(QFileInfo(one.canonicalFilePath()).fileName(), u"binome-lab-command"_s);
    }
    QCOMPARE(
        runConfined(lab, u"for name in dd sfdisk lvm dpkg mount ssh; do command -v $name; done"_s)
            .out,
        "");
    QVERIFY(runConfined(lab, u"ipmitool raw 6 1"_s).err.contains("Could not open device"));

    const QTemporaryDir outside;
    const QString folder = outside.path() + u"/made"_s;
    QCOMPARE(runConfined(lab, u"mkdir "_s + folder).exit, 126);
    QCOMPARE(runConfined(lab, u"mkdir %1/nodes/node1/../made"_s.arg(lab.folder())).exit, 126);
    QVERIFY(!QFile::exists(folder));
    QVERIFY(QFile::exists(lab.folder() + u"/refused"_s));
    QCOMPARE(runConfined(lab, u"mkdir %1/nodes/node1/made"_s.arg(lab.folder())).exit, 0);
}

BINOME_TEST(TstLabSetup)
#include "tst_labsetup.moc"
