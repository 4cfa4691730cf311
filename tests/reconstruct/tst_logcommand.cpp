// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/logs/logcommand.h"
#include "core/parse/clusterlog.h"
#include "tests/testmain.h"
#include "tests/unit/toolsinpath.h"

#include <QDir>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>
#include <QTimeZone>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
const QByteArray membersLine = "n1 corosync[9]:   [QUORUM] Members[2]: 1 2\n";

// A node's files, under a folder whose name needs quoting.
class LogFolder
{
public:
    QString path(const QString &name) const { return root() + u"/var/log/"_s + name; }
    void write(const QString &name, const QByteArray &text) const
    {
        QFile file(path(name));
        if (QDir().mkpath(QFileInfo(file).path()) && file.open(QIODevice::WriteOnly))
            file.write(text);
    }
    QByteArray stamp(qint64 secondsAgo) const
    {
        return m_now.addSecs(-secondsAgo).toString(Qt::ISODate).toLatin1() + ' ';
    }
    QByteArray output() const
    {
        const Command command = clusterLogCommand(std::chrono::days(30), root());
        QProcess shell;
        shell.start(command.program, command.arguments);
        shell.waitForFinished(120'000);
        const bool succeeded = shell.exitStatus() == QProcess::NormalExit && shell.exitCode() == 0;
        return succeeded ? shell.readAllStandardOutput() : QByteArray();
    }
    // The age of each event in seconds.
    QList<qint64> ages() const
    {
        QList<qint64> ages;
        const QByteArray text = output();
        const LogReadTimes times{m_now, QDateTime::currentDateTimeUtc()};
        const ClusterLog log = parseClusterLog(text, NodeName(u"n1"_s), times).value();
        for (const LogEvent &event : log.events)
            ages << event.at.secsTo(m_now);
        return ages;
    }

private:
    QString root() const { return m_folder.path() + u"/a b'$(x)"_s; }

    QTemporaryDir m_folder;
    QDateTime m_now = QDateTime::fromSecsSinceEpoch(QDateTime::currentSecsSinceEpoch(), Qt::UTC);
};

QDateTime timeOfOnlyEvent(const QDateTime &now, const QByteArray &zone, const QByteArray &stamp)
{
    const QByteArray text = "now " + QByteArray::number(now.toSecsSinceEpoch()) + ' ' + zone + '\n'
        + stamp + ' ' + membersLine;
    return parseClusterLog(text, NodeName(u"n1"_s), {now, now}).value().events.value(0).at;
}
} // namespace

class TstLogCommand : public QObject
{
    Q_OBJECT
private slots:
    void missingLogsGiveNoEvents() { QCOMPARE(LogFolder().ages(), QList<qint64>()); }

    void aFilterThatDiesFailsTheRead()
    {
        const LogFolder node;
        node.write(u"syslog"_s, node.stamp(5) + membersLine);
        QVERIFY(!node.output().isEmpty());
        const Testing::ToolsInPath tools;
        tools.add("awk", "exit 2");
        QCOMPARE(node.output(), QByteArray());
    }

    void theLogOfAReplicationNamesTheReplica()
    {
        const LogFolder node;
        const auto writeRun = [&node](const QByteArray &job, const QByteArray &end) {
            const QByteArray line = "2027-01-01 03:05:00 " + job + ": ";
            const QByteArray name = "__replicate_" + job;
            node.write(u"pve/replicate/"_s + QString::fromLatin1(job),
                       line + "start replication job\n" + line
                           + "incremental sync 'tank:vm-disk-0' (" + name + "_1798772640__ => "
                           + name + "_1798772700__)\n" + line + end + '\n');
        };
        writeRun("100-0", "end replication job");
        writeRun("101-0", "end replication job with error: exit code 1");
        writeRun("102-0", "total estimated size is 1.2G");
        const QDateTime sent = QDateTime::currentDateTimeUtc();
        const QByteArray text = node.output();
        const ClusterLog log
            = parseClusterLog(text, NodeName(u"n1"_s), {sent, QDateTime::currentDateTimeUtc()})
                  .value();
        QCOMPARE(log.sentReplicas.keys(), (QStringList{u"100"_s, u"101"_s}));
        QCOMPARE(log.sentReplicas.value(u"100"_s).toSecsSinceEpoch(), 1798772700);
        QCOMPARE(log.sentReplicas.value(u"101"_s).toSecsSinceEpoch(), 1798772640);
    }

    void readsRotatedAndCompressedFiles()
    {
        const LogFolder node;
        node.write(u"syslog.2"_s, node.stamp(3000) + membersLine);
        QCOMPARE(QProcess::execute(u"gzip"_s, {node.path(u"syslog.2"_s)}), 0);
        node.write(u"syslog.1"_s, node.stamp(2000) + membersLine.chopped(1));
        node.write(u"syslog"_s, QByteArray(100, '\0') + '\n' + node.stamp(1000) + membersLine);
        QCOMPARE(node.ages(), (QList<qint64>{3000, 2000, 1000}));
    }

    void aSecondSourceOnlyFillsTheGaps()
    {
        const LogFolder node;
        const QByteArray ownLine = "corosync [QUORUM] Members[2]: 1 2\n";
        node.write(u"syslog"_s, node.stamp(1000) + membersLine);
        node.write(u"cluster/corosync.log"_s,
                   node.stamp(5000) + ownLine + node.stamp(1001) + ownLine);
        QCOMPARE(node.ages(), (QList<qint64>{5000, 1000}));
    }

    void aWeekOfRetriesKeepsItsFirstAndLastLine()
    {
        const LogFolder node;
        QByteArray text;
        for (qint64 age = 604'800; age >= 80; age -= 8)
            text += node.stamp(age) + "n1 corosync-qdevice[7]: Connect timeout\n";
        node.write(u"syslog"_s, text);
        const QList<qint64> ages = node.ages();
        QCOMPARE(ages.size(), 31);
        QCOMPARE(ages.first(), 604'800);
        QCOMPARE(ages.last(), 80);
    }

    void aHugeLogIsCutToItsNewestLines()
    {
        const LogFolder node;
        const QByteArray old = node.stamp(900) + membersLine;
        node.write(u"syslog"_s, old.repeated(400'000) + node.stamp(10) + membersLine);
        const QList<qint64> ages = node.ages();
        QCOMPARE(ages.size(), 10'000);
        QCOMPARE(ages.last(), 10);
    }

    void otherProgramsDoNotDisplaceClusterLines()
    {
        const LogFolder node;
        const QByteArray noise = node.stamp(500) + "n1 backup[3]: job ERROR: no space\n";
        node.write(u"syslog"_s, node.stamp(900) + membersLine + noise.repeated(20'000));
        QCOMPARE(node.ages(), QList<qint64>{900});
    }

    void aChronicFaultDoesNotDisplaceClusterLines()
    {
        const LogFolder node;
        QByteArray text = node.stamp(900'000) + membersLine;
        for (qint64 age = 800'000; age > 0; age -= 70)
            text += node.stamp(age) + "n1 kernel: I/O error, dev sdb, sector 8\n";
        node.write(u"syslog"_s, text);
        const QList<qint64> ages = node.ages();
        QCOMPARE(ages.size(), 201);
        QCOMPARE(ages.first(), 900'000);
        QCOMPARE(ages.last(), 40);
    }

    void unrecognizedErrorsAreCollectedOnce()
    {
        const LogFolder node;
        const QByteArray disk = node.stamp(700) + "n1 kernel: ata3.00: exception Emask 0x0\n";
        node.write(u"syslog"_s,
                   node.stamp(900) + "n1 Filesystem(data)[4]: ERROR: Couldn't unmount /srv\n"
                       + node.stamp(800) + "n1 sudo: private : COMMAND=grep corosync error\n"
                       + disk);
        node.write(u"kern.log"_s, disk);
        QCOMPARE(node.ages(), (QList<qint64>{900, 700}));
        QVERIFY(!node.output().contains("private"));
    }

    void aFloodOfErrorsDoesNotDisplaceAnotherError()
    {
        const LogFolder node;
        QByteArray text = node.stamp(90'000) + "n1 sbd[4]: error: slot read failed in servant\n";
        for (qint64 age = 80'000; age > 0; age -= 10)
            text += node.stamp(age) + "n1 pvestatd[4]: storage 'nas' is not online\n";
        node.write(u"syslog"_s, text);
        const QList<qint64> ages = node.ages();
        QCOMPARE(ages.size(), 61);
        QCOMPARE(ages.first(), 90'000);
    }

    void readsTheLogFileOfPacemaker11()
    {
        const LogFolder node;
        node.write(u"pacemaker.log"_s,
                   node.stamp(60)
                       + "[117056] n1    pengine:  warning: pe_fence_node:    Node n2 "
                         "will be fenced because of resource failure(s)\n");
        QCOMPARE(node.ages(), QList<qint64>{60});
    }

    void onlyTimestampsOfOtherLinesAreKeptBeforeABoot()
    {
        const LogFolder node;
        node.write(u"syslog"_s,
                   node.stamp(900) + "n1 cron[3]: private\n" + node.stamp(100)
                       + "n1 kernel: [    0.000000] Linux version 6.8\n");
        QCOMPARE(node.ages(), (QList<qint64>{900, 100}));
        QVERIFY(!node.output().contains("private"));
    }

    void stampsGetTheirYearAndZone()
    {
        const QDateTime newYear(QDate(2027, 1, 1), QTime(8, 0), Qt::UTC);
        QCOMPARE(timeOfOnlyEvent(newYear, "+0100", "Dec 31 23:30:00"),
                 QDateTime(QDate(2026, 12, 31), QTime(22, 30), Qt::UTC));
        if (!QTimeZone::isTimeZoneIdAvailable("Europe/Paris"))
            QSKIP("no time zone data is installed");
        const QDateTime winter(QDate(2026, 10, 28), QTime(8, 0), Qt::UTC);
        QCOMPARE(
            timeOfOnlyEvent(winter, "+0100 /usr/share/zoneinfo/Europe/Paris", "Oct 20 12:00:00"),
            QDateTime(QDate(2026, 10, 20), QTime(10, 0), Qt::UTC));
    }

    void outputWithoutTheNodesTimeIsRefused()
    {
        const auto log = parseClusterLog("sudo: a password is required\n", NodeName(u"n1"_s), {});
        QVERIFY(!log);
        QCOMPARE(log.error().kind, ErrorKind::ParseFailed);
    }
};

BINOME_TEST(TstLogCommand)
#include "tst_logcommand.moc"
