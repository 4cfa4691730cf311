// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/setupsteps.h"
#include "core/setup/unuseddisk.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/setupsample.h"
#include "tests/testmain.h"

#include <QDir>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using SetupSample::n1;
using SetupSample::n2;

namespace
{
constexpr qint64 mebibyte = 1024 * 1024;

// A server whose disk is a file in a temporary folder. It runs the real probes.
class ServerWithDisk : public Testing::FakeShell
{
public:
    ServerWithDisk() : FakeShell({})
    {
        write("/dev/sdx", QByteArray(8 * mebibyte, '\0'));
        write("/sys/class/block/sdx/size", "16384\n");
        write("/sys/class/block/sdx/ro", "0\n");
        write("/sys/class/block/sdx/serial", "S123\n");
        write("/dev/disk/by-id/other", {});
        write("/proc/mounts", {});
        write("/sys/class/block/sdx/queue/logical_block_size", "4096\n");
        QFile::link(root() + u"/dev/sdx"_s, root() + u"/dev/disk/by-id/ata-S123"_s);
    }
    QString root() const { return QDir(m_folder.path()).canonicalPath(); }
    void write(const QByteArray &path, const QByteArray &bytes, qint64 offset = 0) const
    {
        QFile file(root() + QString::fromLatin1(path));
        QDir().mkpath(QFileInfo(file).path());
        QVERIFY(file.open(QIODevice::ReadWrite) && file.seek(offset));
        file.write(bytes);
    }
    Expected<CommandOutput> run(const NodeName &, const Command &command) override
    {
        QProcess process;
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"PATH"_s, root() + u"/bin:/usr/sbin:/usr/bin:/sbin:/bin"_s);
        process.setProcessEnvironment(environment);
        process.start(command.program, command.arguments);
        process.waitForFinished();
        return CommandOutput{.exitCode = process.exitCode(), .out = process.readAll()};
    }
    // Returns a survey in which both nodes have this server's disk.
    SetupState surveyedState(const QString &device = u"/dev/sdx"_s)
    {
        SetupState state = SetupSample::state("complete");
        const Command probe = scriptCommand(QString::fromUtf8(unusedDiskSurvey(device, root())));
        for (SetupNode &node : state.spec.nodes) {
            node.settings.given[u"disk"_s] = device;
            state.surveys[node.name].facts = parseSurveyFacts(run(node.name, probe)->out);
        }
        return state;
    }

private:
    QTemporaryDir m_folder;
};

QString blockerOf(const SetupState &state)
{
    StageReport report;
    checkUnusedDisks(state, {n1, n2}, report);
    for (const Finding &finding : std::as_const(report.findings)) {
        if (finding.severity == Severity::Blocker)
            return logText(finding.text);
    }
    return {};
}
} // namespace

class TstUnusedDisk : public QObject
{
    Q_OBJECT
private slots:
    void aBlankDiskIsConfirmedByItsSerialNumber()
    {
        SetupState state = ServerWithDisk().surveyedState();
        QCOMPARE(blockerOf(state), QString());
        QCOMPARE(surveyedDisk(state.of(n1)).device, u"/dev/disk/by-id/ata-S123"_s);
        QCOMPARE(surveyedDisk(state.of(n1)).sectorSize, 4096);
        state.surveys[n2].facts.remove(u"disk-serial"_s);
        ActionPlan plan;
        confirmWithSerials(state, {n1, n2}, plan);
        QCOMPARE(plan.confirmation.expected, u"S123 n2:/dev/sdx"_s);
    }

    void aDiskInUseBlocksThePlan_data()
    {
        QTest::addColumn<QByteArray>("path");
        QTest::addColumn<QByteArray>("content");
        QTest::addColumn<qint64>("offset");
        QTest::addColumn<QString>("reported");
        const auto row
            = [](const char *path, const QByteArray &content, qint64 offset, const char *reported) {
                  QTest::newRow(reported)
                      << QByteArray(path) << content << offset << QString::fromLatin1(reported);
              };
        row("/dev/sdx", "x", 70000, "data at byte 70000");
        row("/dev/sdx", QByteArray(65536, 'x'), 4 * mebibyte, "contains data");
        row("/dev/sdx", "x", 8 * mebibyte - 1, "data at byte 8388607");
        row("/dev/sdx", "\x55\xaa", 510, "signature of type dos");
        row("/sys/class/block/sdx/sdx1/size", "1", 0, "partition sdx1");
        row("/sys/class/block/sdx/holders/dm-3", "", 0, "used as dm-3");
        row("/sys/class/block/sdx/ro", "1", 0, "read-only");
        row("/sys/class/block/sdx/size", "99999", 0, "check with perl failed");
        row("/proc/mounts", "/dev/sdx /srv ext4 rw 0 0\n", 0, "used as /srv");
        row("/sys/block/loop3/loop/backing_file", "/dev/sdx\n", 0, "used as loop3");
        row("/proc/swaps", "/dev/sdx partition 1 0 -2\n", 0, "used as swap");
        row("/etc/fstab", "/dev/disk/by-id/ata-S123 /srv ext4\n", 0, "fstab refers to it");
        row("/etc/drbd.d/r0.res", "disk /dev/sdx;\n", 0, "r0.res refers to it");
    }

    void aDiskInUseBlocksThePlan()
    {
        QFETCH(QByteArray, path);
        QFETCH(QByteArray, content);
        QFETCH(qint64, offset);
        QFETCH(QString, reported);
        ServerWithDisk server;
        server.write(path, content, offset);
        const QString blocker = blockerOf(server.surveyedState());
        QVERIFY2(blocker.contains(reported), qPrintable(blocker));
    }

    void aDiskThatAProcessHoldsOpenBlocks()
    {
        ServerWithDisk server;
        const QString self = u"/proc/%1"_s.arg(QCoreApplication::applicationPid());
        QVERIFY(QFile::link(self, server.root() + self));
        QFile disk(server.root() + u"/dev/disk/by-id/ata-S123"_s);
        QVERIFY(disk.open(QIODevice::ReadWrite));
        const QString blocker = blockerOf(server.surveyedState());
        QVERIFY2(blocker.contains(self.section(u'/', -1) + u"] has it open"_s),
                 qPrintable(blocker));
        disk.close();
        QCOMPARE(blockerOf(server.surveyedState()), QString());
    }

    void aFailedProbeBlocks()
    {
        ServerWithDisk server;
        QDir().mkpath(server.root() + u"/bin"_s);
        QFile::link(u"/bin/false"_s, server.root() + u"/bin/wipefs"_s);
        QVERIFY(blockerOf(server.surveyedState()).contains(u"check with wipefs failed"));
    }

    void aMissingOrSharedDiskBlocks()
    {
        ServerWithDisk server;
        QCOMPARE(blockerOf(server.surveyedState(u"/dev/sdy"_s)),
                 u"n1 has no disk named /dev/sdy."_s);
        SetupState state = server.surveyedState();
        for (MachineSurvey &survey : state.surveys)
            survey.facts[u"disk-wwn"_s] = QStringList{u"0x5000"_s};
        QVERIFY(blockerOf(state).contains(u"same disk"));
    }

    void nothingIsWrittenIfTheDiskChangedAfterThePlan()
    {
        ServerWithDisk server;
        int writes = 0;
        const auto write = [&writes](Shell &) {
            ++writes;
            return Expected<void>();
        };
        const Step step
            = withUnusedDiskCheck(server.surveyedState(), n1,
                                  {{.copies = CopyEffects::none()}, write, {}}, server.root());
        QVERIFY(step.execute(server));
        server.write("/sys/class/block/sdx/serial", "S999\n");
        QVERIFY(!step.execute(server));
        server.write("/sys/class/block/sdx/serial", "S123\n");
        server.write("/dev/sdx", "data");
        QVERIFY(!step.execute(server));
        QCOMPARE(writes, 1);
    }
};

BINOME_TEST(TstUnusedDisk)
#include "tst_unuseddisk.moc"
