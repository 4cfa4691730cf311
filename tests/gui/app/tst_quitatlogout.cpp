// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/place.h"
#include "tests/testmain.h"

#include <QDirIterator>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace
{
bool requestQuitAndWait(QProcess &program)
{
#ifdef Q_OS_WIN // close the message box first, then the window that it blocks
    program.terminate();
    if (program.waitForFinished(3'000))
        return true;
#endif
    program.terminate();
    return program.waitForFinished(30'000);
}
} // namespace

// Asks the real program to quit, as a desktop session does at logout.
class TstQuitAtLogout : public QObject
{
    Q_OBJECT

private slots:
    void quitsWithoutSavingWindowStateIfNoClusterIsOpen()
    {
        const QTemporaryDir home;
        QProcess program;
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"BINOME_DATA"_s, home.path());
        program.setProcessEnvironment(environment);
        program.setProcessChannelMode(QProcess::MergedChannels);
        // The missing recording is reported once the window is shown.
        program.start(Testing::program("binome"), {u"--replay"_s, home.filePath(u"none.binrec"_s)});
        QByteArray output;
        while (!output.contains("none.binrec") && program.waitForReadyRead(30'000))
            output += program.readAll();
        QVERIFY2(output.contains("none.binrec"), output.constData());
        QVERIFY(requestQuitAndWait(program));
        QCOMPARE(program.exitStatus(), QProcess::NormalExit);
        QCOMPARE(program.exitCode(), 0);
        QDirIterator files(home.path(), QDir::Files, QDirIterator::Subdirectories);
        while (files.hasNext()) {
            QFile file(files.next());
            QVERIFY(file.open(QIODevice::ReadOnly));
            QVERIFY2(!file.readAll().contains("windowGeometry"), qPrintable(file.fileName()));
        }
    }
};

BINOME_TEST(TstQuitAtLogout)
#include "tst_quitatlogout.moc"
