// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/setupsteps.h"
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

    void aDiffHidesTheClusterKey()
    {
        QCOMPARE(fileDiff(u"/f"_s, "a\nb\n", "a\n  key: 0123\n"), u"+++ /f\n- b\n+ key: ***"_s);
    }
};

BINOME_TEST(TstSetupFiles)
#include "tst_setupfiles.moc"
