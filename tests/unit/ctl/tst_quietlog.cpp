// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/diagnostics/programlog.h"
#include "tests/testmain.h"
#include "tests/unit/ctl/programrun.h"

using namespace Testing;
using namespace Qt::StringLiterals;

// A failed connection is reported once, as a message.
class TstQuietLog : public QObject
{
    Q_OBJECT
private slots:
    void theReasonIsPrintedOncePerMachine_data()
    {
        QTest::addColumn<QString>("command");
        for (const char *command : {"tasks c", "replication c", "node c fence n1 --plan"})
            QTest::newRow(command) << QString::fromLatin1(command);
    }
    void theReasonIsPrintedOncePerMachine()
    {
        QFETCH(const QString, command);
        const QString output = UnreachableCluster().run(command).output;
        QVERIFY2(output.count(u"(connection refused)"_s) == 2, qPrintable(output));
        QVERIFY2(output.contains(u"binomectl: n2: 127.0.0.1 is reachable"), qPrintable(output));
    }

    void theProgramLogKeepsItsLines()
    {
        QCOMPARE(UnreachableCluster().run(u"bundle c out.tar"_s).exit, 0);
        QVERIFY(Core::programLog().join().contains("binome.ssh n2: 127.0.0.1 is reachable"));
    }
};

BINOME_TEST(TstQuietLog)
#include "tst_quietlog.moc"
