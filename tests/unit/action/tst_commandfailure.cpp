// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/steps/steps.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

class TstCommandFailure : public QObject
{
    Q_OBJECT
private slots:
    void theErrorIncludesTheCauseFromStderr_data()
    {
        QTest::addColumn<QString>("script");
        QTest::addColumn<QByteArray>("errors");
        QTest::addColumn<QString>("expected");
        const QByteArray locked = "locked\ndetails\n";
        QTest::newRow("short") << u"start"_s << locked
                               << u"“sh -c start sh” failed on n1: locked"_s;
        QTest::newRow("several lines")
            << u"stop\nstart"_s << locked << u"The command failed on n1: locked"_s;
        QTest::newRow("long") << u"start; "_s.repeated(30) << locked
                              << u"The command failed on n1: locked"_s;
        QTest::newRow("no output")
            << u"start"_s << QByteArray() << u"The command failed on n1 with exit status 2"_s;
    }

    void theErrorIncludesTheCauseFromStderr()
    {
        QFETCH(const QString, script);
        QFETCH(const QByteArray, errors);
        const auto result = checkExitStatus(NodeName(u"n1"_s), scriptCommand(script),
                                            CommandOutput{.exitCode = 2, .err = errors});
        QVERIFY(!result);
        QTEST(logText(result.error().what), "expected");
    }
};

BINOME_TEST(TstCommandFailure)
#include "tst_commandfailure.moc"
