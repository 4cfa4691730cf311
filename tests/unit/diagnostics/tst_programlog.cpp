// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/diagnostics/programlog.h"
#include "tests/testmain.h"

#include <QCoreApplication>
#include <QProcess>
#include <QTest>

#include <csignal>
#include <cstdlib>

using namespace Core;

class TstProgramLog : public QObject
{
    Q_OBJECT
private slots:
    void fatalMessageReachesTheCrashReporter();
};

// The crashing program is a second instance of this test.
void TstProgramLog::fatalMessageReachesTheCrashReporter()
{
    constexpr int reported = 42;
    const char *const dying = "BINOME_TEST_DYING";
    if (qEnvironmentVariableIsSet(dying)) {
        keepProgramLog();
        std::signal(SIGABRT, [](int) { std::_Exit(reported); });
        qFatal("as it was asked to");
    }
    QProcess other;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QString::fromLatin1(dying), QStringLiteral("1"));
    other.setProcessEnvironment(environment);
    other.start(QCoreApplication::applicationFilePath(),
                {QStringLiteral("--class"), QStringLiteral("tst_programlog")});
    QVERIFY(other.waitForFinished());
    QCOMPARE(other.exitCode(), reported);
}

BINOME_TEST(TstProgramLog)
#include "tst_programlog.moc"
