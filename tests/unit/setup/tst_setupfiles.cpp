// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/nodescript.h"
#include "core/setup/pve3/iscsisteps.h"
#include "core/setup/setupsteps.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/testmain.h"

#include <QDir>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
int exitCodeOf(const Command &command)
{
    QProcess process;
    process.start(command.program, command.arguments);
    process.write(command.input);
    process.closeWriteChannel();
    return process.waitForFinished() ? process.exitCode() : -1;
}

QByteArray contentOf(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

class LastCommandShell : public Testing::FakeShell
{
public:
    LastCommandShell() : FakeShell({}) { }
    Expected<CommandOutput> run(const NodeName &, const Command &command) override
    {
        last = command;
        return CommandOutput{.exitCode = 0};
    }

    Command last;
};

// Returns the installation step for a quorum server whose only package manager is `installer`.
std::optional<Step> installationOnServer(const QString &installer)
{
    SetupState state;
    state.spec.nodes.resize(2);
    state.spec.quorumServer = NodeName(u"server"_s);
    state.surveys[state.spec.quorumServer].facts[u"program"_s] = QStringList{installer};
    for (const Step &step : Pve3::quorumDiskSteps(state)) {
        if (rendered(step.info.title) == u"Install packages on server")
            return step;
    }
    return std::nullopt;
}
} // namespace

class TstSetupFiles : public QObject
{
    Q_OBJECT
private slots:
    void aLostConnectionLeavesTheOldFile()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"it's here/key"_s);
        const QByteArray binary("\n\0old\xff", 6);
        QCOMPARE(exitCodeOf(writeCommand({{}, path, binary, u"400"_s})), 0);
        QCOMPARE(contentOf(path), binary);
        QVERIFY(!QFile::permissions(path).testFlag(QFile::ReadOther));

        Command cut = writeCommand({{}, path, "a new file"});
        cut.input.chop(3);
        QVERIFY(exitCodeOf(cut) > 0);
        QCOMPARE(contentOf(path), binary);
        QCOMPARE(QFileInfo(path).dir().entryList(QDir::Files | QDir::Hidden),
                 QStringList{u"key"_s});
    }

    void aDetachedCommandKeepsItsInputOutputAndStatus()
    {
        const Command command
            = detachedCommand(visibleScript("cat; echo $1 >&2; exit 7", {u"wrong"_s}));
        QProcess process;
        process.start(command.program, command.arguments);
        process.write("input");
        process.closeWriteChannel();
        QVERIFY(process.waitForFinished());
        QCOMPARE(process.exitCode(), 7);
        QCOMPARE(process.readAllStandardOutput(), "input");
        QCOMPARE(process.readAllStandardError(), "wrong\n");
    }

    void anInstallationCompletesAfterItsSessionEnds_data()
    {
        QTest::addColumn<QString>("installer");
        QTest::newRow("apt-get") << u"apt-get"_s;
        QTest::newRow("yum") << u"yum"_s;
    }

    // The stub installer ends the session, as a cancel does, and then prints more output.
    void anInstallationCompletesAfterItsSessionEnds()
    {
        QFETCH(const QString, installer);
        const QTemporaryDir folder;
        QVERIFY(exitCodeOf(writeCommand({{},
                                         folder.filePath(installer),
                                         "#!/bin/sh\n"
                                         "case $* in *update) exit ;; esac\n"
                                         "kill -TERM -$SESSION\n"
                                         "while kill -0 $SESSION 2>/dev/null; do sleep 0.05; done\n"
                                         "echo Setting up && echo finished >\"$0.result\"\n",
                                         u"755"_s}))
                == 0);
        LastCommandShell shell;
        QVERIFY(installationOnServer(installer).value().execute(shell));

        const QStringList session{u"sh"_s, u"-c"_s,
                                  u"export SESSION=$$ PATH=$0:$PATH; exec \"$@\""_s, folder.path(),
                                  shell.last.program};
        exitCodeOf({u"setsid"_s, session + shell.last.arguments});
        const QString result = folder.filePath(installer + u".result"_s);
        QTRY_COMPARE_WITH_TIMEOUT(contentOf(result), "finished\n", 30'000);
    }

    void aDiffHidesTheClusterKey()
    {
        QCOMPARE(fileDiff(u"/f"_s, "a\nb\n", "a\n  key: 0123\n"), u"+++ /f\n- b\n+ key: ***"_s);
    }
};

BINOME_TEST(TstSetupFiles)
#include "tst_setupfiles.moc"
