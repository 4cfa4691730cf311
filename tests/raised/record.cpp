// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/raised.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QSaveFile>
#include <QTest>
#include <QThread>

#include <mutex>
#include <set>

// Replaces core/model/health/raised.cpp in the test programs. raised.py reads the record.
//   BINOME_RAISED=FILE            writes what was raised to FILE when the program ends
//   BINOME_DISABLED_BLOCKER=ID    drops that blocker from every plan and report
namespace
{
struct Record {
    // Set before the first test, and constant from then on.
    QString path;
    QString disabledBlocker;
    QElapsedTimer duration;
    const QThread *testThread = nullptr;

    std::mutex mutex;
    std::set<QString> lines;
};

Record &record()
{
    static Record instance;
    return instance;
}

void addLine(const char *kind, const QString &id)
{
    if (record().path.isEmpty())
        return;
    // QtTest's state belongs to its thread.
    const char *function
        = QThread::currentThread() == record().testThread ? QTest::currentTestFunction() : nullptr;
    const std::scoped_lock lock(record().mutex);
    record().lines.insert(
        QStringLiteral("%1\t%2\t%3\n")
            .arg(QString::fromLatin1(kind), id, QString::fromLatin1(function ? function : "")));
}

void writeRecord()
{
    const std::scoped_lock lock(record().mutex);
    QSaveFile file(record().path);
    if (file.open(QIODevice::WriteOnly)) {
        file.write("milliseconds\t" + QByteArray::number(record().duration.elapsed()) + "\t\n");
        for (const QString &line : record().lines)
            file.write(line.toUtf8());
    }
    if (!file.commit())
        qWarning("cannot write %s", qPrintable(record().path));
}

void startRecord()
{
    record().path = qEnvironmentVariable("BINOME_RAISED");
    record().disabledBlocker = qEnvironmentVariable("BINOME_DISABLED_BLOCKER");
    record().testThread = QThread::currentThread();
    record().duration.start();
    qunsetenv("BINOME_RAISED"); // a child process must not replace the record
    if (!record().path.isEmpty())
        qAddPostRoutine(writeRecord);
}
} // namespace

Q_COREAPP_STARTUP_FUNCTION(startRecord)

bool Core::raiseFinding(const Finding &finding)
{
    if (finding.severity != Severity::Blocker)
        return true;
    addLine("blocker", finding.id);
    return finding.id != record().disabledBlocker;
}

Core::Problems Core::raiseProblems(Problems problems)
{
    for (const Problem &problem : std::as_const(problems))
        addLine("problem", problem.code());
    return problems;
}
