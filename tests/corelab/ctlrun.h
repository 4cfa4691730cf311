// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/corelab/openlab.h"
#include "tests/place.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>

namespace Testing
{
// The result of one non-interactive run of binomectl.
struct CtlRun {
    int exit = -1;
    QByteArray out;
    QByteArray err;
    // The end of the output, for failure messages. QtTest truncates a message that is too long.
    QByteArray outputTail() const { return (out + err).right(900); }
    QJsonObject json() const { return QJsonDocument::fromJson(out).object(); }
};

// Fails the test after a crash, even if its caller expects an error. tests/run.sh looks for the
// text.
inline int exitCodeOf(const QProcess &binomectl)
{
    if (binomectl.exitStatus() == QProcess::CrashExit) {
        QTest::qFail("binomectl crashed", __FILE__, __LINE__);
        return -1;
    }
    return binomectl.state() == QProcess::NotRunning ? binomectl.exitCode() : -1;
}

inline CtlRun ctl(const QStringList &arguments, const QString &stateHome = {})
{
    QProcess process;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QStringLiteral("LC_ALL"), QStringLiteral("C.UTF-8"));
    if (!stateHome.isEmpty())
        environment.insert(QStringLiteral("BINOME_DATA"), stateHome + QStringLiteral("/binome"));
    process.setProcessEnvironment(environment);
    process.start(Testing::program("binomectl"), arguments);
    process.closeWriteChannel(); // no input for prompts
    process.waitForFinished(120'000);
    return {exitCodeOf(process), process.readAllStandardOutput(), process.readAllStandardError()};
}

// The arguments for a non-interactive action. `words` has the verb, then its target.
inline QStringList actionArguments(const OpenLab &lab, QStringList words)
{
    const int verbs = words.constFirst() == QStringLiteral("conf") ? 2 : 1;
    words.insert(verbs, lab.folder() + QStringLiteral("/profile.json"));
    words << QStringLiteral("--yes") << QStringLiteral("--reason") << QStringLiteral("a test")
          << QStringLiteral("--lang") << QStringLiteral("en");
    return words;
}

inline CtlRun act(const OpenLab &lab, const QStringList &words)
{
    return ctl(actionArguments(lab, words), lab.folder() + QStringLiteral("/state"));
}
} // namespace Testing

// Checks the exit code of one run, and uses its output as the failure message.
#define ENDED(run, code)                                                                           \
    do {                                                                                           \
        const Testing::CtlRun ended = run;                                                         \
        QVERIFY2(ended.exit == (code), ended.outputTail().constData());                            \
    } while (false)
