// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/drbdsteps.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

class TstLvmFilter : public QObject
{
    Q_OBJECT
private slots:
    void existingPatternsAreKept_data()
    {
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("after");
        QTest::newRow("none")
            << "devices {\n\t# global_filter = [ 'a' ]\n}"
            << "devices {\n\tglobal_filter = [ 'r' ]\n\t# global_filter = [ 'a' ]\n}";
        QTest::newRow("list") << "devices {\n global_filter=['a',\n'b']\n}"
                              << "devices {\n global_filter=[ 'r','a',\n'b']\n}";
        QTest::newRow("empty") << "devices {\n global_filter = [ ]\n}"
                               << "devices {\n global_filter = [ 'r' ]\n}";
        QTest::newRow("single") << "devices {\n global_filter = 'a'\n}"
                                << "devices {\n global_filter = [ 'r', 'a' ]\n}";
        QTest::newRow("no section") << "# devices {\n"
                                    << "";
    }

    void existingPatternsAreKept()
    {
        QFETCH(QString, before);
        QFETCH(QString, after);
        QCOMPARE(Core::withLvmFilter(before.toUtf8().replace('\'', '"'), {u"r"_s}),
                 after.toUtf8().replace('\'', '"'));
    }
};

BINOME_TEST(TstLvmFilter)
#include "tst_lvmfilter.moc"
