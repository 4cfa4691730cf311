// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/incidentmerge.h"
#include "core/incidents/logs/logexcerpts.h"
#include "tests/testmain.h"

#include <QDir>
#include <QProcess>
#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
const NodeName excerptNode(u"n1"_s);

// A node whose syslog the product's command reads, for an incident that began an hour ago.
struct ExcerptedNode {
    void log(qint64 secondsBefore, const QByteArray &line)
    {
        syslog += record.from.addSecs(-secondsBefore)
                      .toLocalTime()
                      .toString(u"MMM dd HH:mm:ss")
                      .toLatin1()
            + " n1 " + line + '\n';
    }
    QList<TimelineEntry> excerpts()
    {
        const QTemporaryDir root;
        QFile file(root.filePath(u"var/log/syslog"_s));
        if (!QDir().mkpath(QFileInfo(file).path()) || !file.open(QIODevice::WriteOnly)
            || file.write(syslog) < 0 || !file.flush())
            return {};
        const Command command = logExcerptCommand({excerptPeriodOf(record)},
                                                  QDateTime::currentDateTimeUtc(), root.path());
        QProcess shell;
        shell.start(command.program, command.arguments);
        shell.waitForFinished(120'000);
        output = shell.readAllStandardOutput();
        return excerptsFor(record, excerptNode, parseLogLines(output).value_or(QList<LogLine>()));
    }
    QStringList quotes()
    {
        QStringList all;
        for (const TimelineEntry &entry : excerpts())
            all << entry.quote;
        return all;
    }

    IncidentRecord record{
        .id = u"one"_s,
        .origin = IncidentOrigin::Logs,
        .from = QDateTime::fromSecsSinceEpoch(QDateTime::currentSecsSinceEpoch() - 3600, Qt::UTC),
        .title = message("%1 failed", {u"n1"_s})};
    QByteArray syslog;
    QByteArray output;
};
} // namespace

class TstLogExcerpts : public QObject
{
    Q_OBJECT
private slots:
    void warningsOfTheLastTwoMinutesAreQuoted()
    {
        ExcerptedNode node;
        node.log(400, "storaged[4]: too early: error");
        node.log(100, "Filesystem(data)[4]: cannot talk to the enclosure");
        node.log(90, "nginx[5]: installed a changed preset");
        node.log(20, "kernel: ses 0:0:8:0: enclosure says hello");
        node.log(-10, "kernel: Linux version 6.1");
        node.log(-11, "kernel: ACPI Error: as at every boot");
        QCOMPARE(node.quotes(),
                 (QStringList{u"cannot talk to the enclosure"_s,
                              u"ses 0:0:8:0: enclosure says hello"_s}));
    }

    void verboseProgramsDoNotDisplaceTheOthers()
    {
        ExcerptedNode node;
        node.log(60, "LVM(data:0)[4]: ERROR: volume group is missing");
        for (char letter = 'a'; letter < 'm'; ++letter) {
            node.log(1, QByteArray("pacemaker-fenced[4]: notice: can fence ") + letter);
            node.log(1, QByteArray("pacemaker-schedulerd[4]: warning: failed ") + letter);
        }
        QVERIFY(node.quotes().contains(u"ERROR: volume group is missing"_s));
    }

    void excerptsExtendToTheLatestEvidence()
    {
        ExcerptedNode node;
        node.record.causeEvidence = {{.at = node.record.from.addSecs(200), .text = {}}};
        node.log(-199, "fence_ilo[4]: Unable to connect");
        node.log(-300, "kernel: later error");
        QCOMPARE(node.quotes(), QStringList{u"Unable to connect"_s});
    }

    // Based on a public report: corosync/corosync, issue 527.
    void aLaterLineDoesNotHideASimilarWarning()
    {
        ExcerptedNode node;
        node.record.timeline = {{.at = node.record.from.addSecs(2),
                                 .text = {},
                                 .machine = u"n1"_s,
                                 .quote = u"link: 1 is down"_s}};
        node.log(9, "corosync[4]: link: 0 is down");
        node.log(-2, "corosync[4]: link: 1 is down");
        QCOMPARE(node.quotes(), QStringList{u"link: 0 is down"_s});
    }

    void aKernelTraceIsQuotedWithoutItsFrames()
    {
        ExcerptedNode node;
        node.log(9, "kernel: RIP: 0010:kvm_nx_huge_page_recovery_worker+0x3c4/0x410 [kvm]");
        node.log(9, "kernel: RSP: 0018:ffffb0738458be40 EFLAGS: 00010246");
        node.log(9, "kernel:  ? __pfx_kthread+0x10/0x10");
        node.log(9, "kernel: [62041.157139]  ret_from_fork+0x29/0x50");
        node.log(9, "kernel:  </TASK>");
        QCOMPARE(node.quotes(),
                 QStringList{u"RIP: 0010:kvm_nx_huge_page_recovery_worker+0x3c4/0x410 [kvm]"_s});
    }

    void causesThatAreNotWordedAsErrorsAreQuoted()
    {
        ExcerptedNode node;
        node.log(9, "chronyd[4]: System clock wrong by 3600.2 seconds");
        node.log(8, "systemd[1]: Stopping Corosync Cluster Engine...");
        node.log(7, "systemd[1]: apt-daily.service: Deactivated successfully.");
        QCOMPARE(node.quotes(),
                 (QStringList{u"System clock wrong by 3600.2 seconds"_s,
                              u"Stopping Corosync Cluster Engine..."_s}));
    }

    void thePowerKeyIsQuoted()
    {
        ExcerptedNode node;
        node.log(9, "systemd-logind[4]: New session 4 of user private.");
        node.log(8, "systemd-logind[4]: Power key pressed.");
        QCOMPARE(node.quotes(), QStringList{u"Power key pressed."_s});
    }

    void loginsAndScheduledCommandsNeverLeaveTheNode()
    {
        ExcerptedNode node;
        node.log(30, "sshd[4]: Failed password for private");
        node.log(20, "CRON[5]: (root) CMD (backup --on-error private)");
        node.log(10, "sudo: private : command not allowed, error");
        QCOMPARE(node.quotes(), QStringList());
        QVERIFY(node.output.startsWith("now "));
        QVERIFY(!node.output.contains("private"));
    }

    void aFloodIsCutWithANotice()
    {
        ExcerptedNode node;
        node.log(70, "kernel: the disk failed");
        for (int i = 0; i < 50'000; ++i)
            node.log(0, "noisy[4]: error " + QByteArray::number(i, 36));
        const QList<TimelineEntry> excerpts = node.excerpts();
        QCOMPARE(excerpts.size(), maxExcerptLines + 1);
        QCOMPARE(logText(excerpts.last().text), u"Further warnings from n1 are not quoted"_s);
        QVERIFY(node.output.count('\n') < 200);
        QVERIFY(node.quotes().contains(u"the disk failed"_s));
    }

    void damagedOutputGivesOnlyPrintableExcerpts()
    {
        ExcerptedNode node;
        node.log(20, "kernel: I/O error");
        node.log(10, "Filesystem(data)[4]: ERROR: cannot unmount");
        QCOMPARE(node.excerpts().size(), 2);
        QRandomGenerator random(57);
        for (int round = 0; round < 1000; ++round) {
            QByteArray damaged = node.output;
            for (int change = 0; change < 4; ++change)
                damaged[random.bounded(damaged.size())] = char(random.bounded(256));
            for (const LogLine &line : parseLogLines(damaged).value_or(QList<LogLine>()))
                QVERIFY2(line.at.isValid() && !line.text.contains(u'\x1b'), damaged.constData());
        }
    }

    void excerptsAreAddedOnceAndSurviveTheNextReading()
    {
        ExcerptedNode node;
        node.log(5, "kernel: I/O error");
        QList<IncidentRecord> records{node.record};
        const IncidentChange addition{IncidentChange::Kind::Merge,
                                      excerptOnlyRecord(node.record, node.excerpts())};
        QVERIFY(applyChange(records, addition));
        QVERIFY(!applyChange(records, addition));
        QVERIFY(!applyChange(records, {IncidentChange::Kind::Merge, node.record}));
        QCOMPARE(records.first().title, node.record.title);
        QCOMPARE(records.first().timeline.size(), 1);
    }
};

BINOME_TEST(TstLogExcerpts)
#include "tst_logexcerpts.moc"
