// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/paths.h"
#include "tests/testmain.h"

#include <QCoreApplication>
#include <QDir>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
// Runs one function of this class in a new test program and returns its exit code.
int runTest(const QString &function, const QProcessEnvironment &environment)
{
    QProcess program;
    program.setProcessEnvironment(environment);
    program.start(QCoreApplication::applicationFilePath(),
                  {u"--class"_s, u"tst_privatedata"_s, function});
    return program.waitForFinished(60'000) ? program.exitCode() : -1;
}
} // namespace

class TstPrivateData : public QObject
{
    Q_OBJECT
private slots:
    void theDataFoldersAreInTheInheritedFolder()
    {
        const QString inherited = qEnvironmentVariable("BINOME_DATA");
        QCOMPARE(stateFolder(), inherited + u"/state"_s);
        QCOMPARE(profileFolder(), inherited + u"/clusters"_s);
    }

    void theUsersFoldersStayEmpty_data()
    {
        QTest::addColumn<QStringList>("variables");
        QTest::newRow("BINOME_DATA") << QStringList{u"BINOME_DATA"_s};
        QTest::newRow("XDG") << QStringList{u"XDG_CONFIG_HOME"_s, u"XDG_DATA_HOME"_s};
        QTest::newRow("home") << QStringList{u"HOME"_s};
    }
    void theUsersFoldersStayEmpty()
    {
        QFETCH(QStringList, variables);
        const QTemporaryDir users;
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        for (const QString &variable : {u"BINOME_DATA"_s, u"XDG_CONFIG_HOME"_s, u"XDG_DATA_HOME"_s})
            environment.remove(variable);
        for (const QString &variable : variables)
            environment.insert(variable, users.path());
        QCOMPARE(runTest(u"theDataFoldersAreInTheInheritedFolder"_s, environment), 0);
        QCOMPARE(
            QDir(users.path()).entryList(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot),
            QStringList());
    }

    void noTestRunsWithoutATemporaryFolder()
    {
#ifdef Q_OS_WIN
        QSKIP("Windows does not use TMPDIR");
#endif
        const QTemporaryDir users;
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"BINOME_DATA"_s, users.path());
        environment.insert(u"TMPDIR"_s, u"/dev/null"_s);
        QCOMPARE(runTest(u"theDataFoldersAreInTheInheritedFolder"_s, environment), 1);
        QVERIFY(QDir(users.path()).isEmpty());
    }
};

BINOME_TEST(TstPrivateData)
#include "tst_privatedata.moc"
