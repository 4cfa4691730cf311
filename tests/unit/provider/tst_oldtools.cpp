// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/run/jobrecord.h"
#include "tests/place.h"
#include "tests/testmain.h"
#include "tests/unit/machineroot.h"
#include "tests/unit/probechannel.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
// A machine whose tools refuse the options that Debian 7 or RHEL 6 lack.
class OldMachine : public Testing::Box
{
public:
    OldMachine()
    {
        const QString source = Testing::source(u"tests/oldtools"_s) + u'/';
        QFile table(source + u"newer-options.txt"_s);
        const QByteArray rows = table.open(QIODevice::ReadOnly) ? table.readAll() : QByteArray();
        write(u"/bin/newer-options.txt"_s, rows);
        for (const QString &row : QString::fromUtf8(rows).split(u'\n', Qt::SkipEmptyParts)) {
            if (!row.startsWith(u'#'))
                QFile::link(source + u"stand-in.sh"_s, bin() + u'/' + row.section(u' ', 0, 0));
        }
    }
    QString bin() const { return root() + u"/bin"_s; }
    QByteArray refusedCalls() const
    {
        QFile file(bin() + u"/refused"_s);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    int execute(const Command &command) const
    {
        QProcess process;
        process.start(u"env"_s,
                      QStringList{u"BINOME_ROOT="_s + root(),
                                  u"PATH=%1:%2"_s.arg(bin(), qEnvironmentVariable("PATH")),
                                  command.program}
                          + command.arguments);
        process.write(command.input);
        process.closeWriteChannel();
        return process.waitForFinished() ? process.exitCode() : -1;
    }
};
} // namespace

class TstOldTools : public QObject
{
    Q_OBJECT
private slots:
    void theProbesOfProxmoxVe3NeedNoNewerOption()
    {
        const OldMachine old;
        for (const QString &tool : {u"smartctl"_s, u"drbdadm"_s, u"cibadmin"_s, u"tgtadm"_s})
            old.command(tool, "exit 0");
        for (const QString &file :
             {u"/sys/block/sda/device"_s, u"/etc/drbd.conf"_s, u"/var/log/kern.log"_s,
              u"/var/log/pve/tasks/index"_s, u"/etc/pve/storage.cfg"_s, u"/proc/uptime"_s,
              u"/etc/machine-id"_s, u"/var/lib/binome/jobs/a.json"_s, u"/etc/hosts"_s,
              u"/sys/class/net/eth0/statistics/rx_bytes"_s})
            old.write(file, "1\n");
        for (const char *id :
             {"net", "jobs", "host-settings", "node-storage", "disk-health", "drbd-config",
              "drbd-log", "drbd-names", "drbd-generations", "drbd-policies", "file-systems",
              "guest-tasks", "guest-storage", "iscsi-targets"}) {
            const Testing::Run run = old.run(QString::fromLatin1(id), u"dash"_s);
            QVERIFY2(run.exitCode == 0, (id + (": " + run.errors)).constData());
            QVERIFY2(old.refusedCalls().isEmpty(), old.refusedCalls().constData());
        }
    }

    void theDisksAreRecordedWithoutTheirSerialNumbers()
    {
        const OldMachine old;
        old.write(u"/etc/hosts"_s, {});
        QFile::remove(old.bin() + u"/lsblk"_s);
        old.command(u"lsblk"_s, "case $* in *SERIAL*) exit 1;; esac; echo 'sda 1T'");
        QVERIFY(old.run(u"node-configuration"_s, u"dash"_s).output.contains("\tsda 1T\n"));
        QCOMPARE(old.refusedCalls(), QByteArray());
    }

    void bothReadersStart()
    {
        for (const bool hasPerl : {true, false}) {
            const OldMachine old;
            if (!hasPerl)
                old.command(u"perl"_s, "exit 127");
            const Command channel = channelCommand(
                {{ProbeTests::probe("mark", ": >\"$BINOME_ROOT/ran\"")}, "n", "m"}, false);
            QProcess process;
            process.start(u"env"_s,
                          QStringList{u"BINOME_ROOT="_s + old.root(),
                                      u"PATH=%1:/usr/bin:/bin"_s.arg(old.bin()), channel.program}
                              + channel.arguments);
            process.write("0\n");
            QTRY_VERIFY_WITH_TIMEOUT(QFile::exists(old.root() + u"/ran"_s), 20'000);
            process.closeWriteChannel();
            QVERIFY(process.waitForFinished());
            QVERIFY(process.readAllStandardOutput().startsWith(hasPerl ? "n 1 ok" : "n 1 shell"));
            QCOMPARE(old.refusedCalls(), "timeout -k\n"); // the test for that option
        }
    }

    void aJobRecordFlushesNoOtherDevice()
    {
        const OldMachine old;
        // Like Perl before 5.18, this module syncs only a handle that is open for writing.
        old.write(u"/lib/IO/Handle.pm"_s,
                  "sub IO::Handle::sync { my $is_writable = 1; local $^W = 1;\n"
                  "local $SIG{__WARN__} = sub { $is_writable = 0 };\n"
                  "print { $_[0] } ''; $is_writable }\n$INC{'IO/File.pm'} = 1;");
        old.command(u"perl"_s, R"(exec /usr/bin/perl -I "$BINOME_ROOT/lib" "$@")");
        const QString file = u"/var/lib/binome/jobs/a.json"_s;
        QCOMPARE(old.execute(storeJobRecordCommand(file, {})), 0);
        QVERIFY(QFile::exists(old.root() + file));
        QCOMPARE(old.execute(removeJobRecordCommand(file)), 0);
        QCOMPARE(old.refusedCalls(), QByteArray());
    }
};

BINOME_TEST(TstOldTools)
#include "tst_oldtools.moc"
