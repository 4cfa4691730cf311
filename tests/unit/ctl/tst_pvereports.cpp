// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/guestlist.h"
#include "core/ctl/commands/hastatus.h"
#include "core/ctl/commands/tasks.h"
#include "tests/place.h"
#include "tests/testmain.h"
#include "tests/unit/pveworkday.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

// The output of `binomectl guests`, `tasks` and `ha status` must match the files in reports/.
// BINOME_GOLDEN_UPDATE=1 rewrites them.
class TstPveReports : public QObject
{
    Q_OBJECT
private slots:
    void outputMatchesTheGoldenFile_data()
    {
        QTest::addColumn<QString>("output");
        const ClusterSnapshot snapshot = PveWorkday().snapshot();
        const Ctl::GuestList guests(snapshot, PvePair::at());
        const HaOverview overview = haOverviewOf(snapshot);
        const QList<ClusterTask> tasks = tasksOf(snapshot);
        // The text shows local times.
        QString tasksText = Ctl::tasksText(tasks);
        for (const ClusterTask &entry : tasks)
            tasksText.replace(entry.task.started.toLocalTime().toString(u"yyyy-MM-dd HH:mm:ss"),
                              entry.task.started.toString(u"yyyy-MM-dd'T'HH:mm:ss"));
        QTest::newRow("guests.txt") << guests.text();
        QTest::newRow("guests.json") << QString::fromUtf8(guests.document());
        QTest::newRow("tasks.txt") << tasksText;
        QTest::newRow("tasks.json") << QString::fromUtf8(Ctl::tasksDocument(tasks, {}));
        QTest::newRow("ha-status.txt") << Ctl::haStatusText(overview);
        QTest::newRow("ha-status.json") << QString::fromUtf8(Ctl::haStatusDocument(overview));
    }
    void outputMatchesTheGoldenFile()
    {
        QFETCH(const QString, output);
        QFile file(source(u"tests/unit/ctl/reports/%1.expected"_s.arg(
            QLatin1StringView(QTest::currentDataTag()))));
        if (qEnvironmentVariableIsSet("BINOME_GOLDEN_UPDATE")) {
            QVERIFY(file.open(QIODevice::WriteOnly));
            file.write(output.toUtf8());
            file.close();
        }
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(output, QString::fromUtf8(file.readAll()));
    }

    void aGuestStaysUnderHaWhileNoManagerReports()
    {
        PvePair pair;
        pair.haIsOld = true;
        pair.moreHaLines = "ha/resources.cfg:vm: 101\n";
        const Ctl::GuestList guests(pair.snapshot(), PvePair::at());
        const QString text = guests.text().simplified();
        QVERIFY2(text.contains(u"pve1 running - "_s), qPrintable(text));
        QVERIFY2(text.contains(u"pve2 running unknown "_s), qPrintable(text));
        QCOMPARE(guests.document().count("\"highlyAvailable\": true"), 1);
    }

    void wrongArgumentsAreRefusedBeforeConnecting_data()
    {
        QTest::addColumn<QByteArray>("complaint");
        QTest::newRow("tasks") << QByteArray("expected CLUSTER");
        QTest::newRow("tasks duo --guest") << QByteArray("requires a value");
        QTest::newRow("tasks duo --guest web") << QByteArray("requires a guest ID");
        QTest::newRow("tasks duo --all") << QByteArray("unknown option");
        QTest::newRow("tasks duo log ../index") << QByteArray("not a task ID");
        QTest::newRow("guests duo 100") << QByteArray("usage: binomectl guest CLUSTER");
        QTest::newRow("ha missing status") << QByteArray("no cluster named missing");
    }
    void wrongArgumentsAreRefusedBeforeConnecting()
    {
        QFETCH(const QByteArray, complaint);
        QProcess process;
        process.start(program("binomectl"),
                      QStringList{u"--lang=en"_s}
                          + QString::fromLatin1(QTest::currentDataTag()).split(u' '));
        QVERIFY(process.waitForFinished());
        QCOMPARE(process.exitCode(), 64);
        const QByteArray errors = process.readAllStandardError();
        QVERIFY2(errors.contains(complaint), errors.constData());
    }
};

BINOME_TEST(TstPveReports)
#include "tst_pvereports.moc"
