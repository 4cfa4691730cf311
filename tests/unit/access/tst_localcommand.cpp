// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/access/localcommand.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

class TstLocalCommand : public QObject
{
    Q_OBJECT
private slots:
    // Microsoft, "Parsing C command-line arguments".
    void windowsArgumentsAreQuoted_data()
    {
        QTest::addColumn<QString>("argument");
        QTest::addColumn<QString>("written");
        QTest::newRow("plain") << u"[::1]:22"_s << u"[::1]:22"_s;
        QTest::newRow("empty") << QString() << u"\"\""_s;
        QTest::newRow("space") << u"C:\\My keys\\id"_s << u"\"C:\\My keys\\id\""_s;
        QTest::newRow("quotes") << u"File=\"a b\""_s << u"\"File=\\\"a b\\\"\""_s;
        QTest::newRow("backslash at the end") << u"a b\\"_s << u"\"a b\\\\\""_s;
        QTest::newRow("escaped quote") << u"a\\\"b"_s << u"\"a\\\\\\\"b\""_s;
    }
    void windowsArgumentsAreQuoted()
    {
        QFETCH(QString, argument);
        QFETCH(QString, written);
        QCOMPARE(localCommandLine(u"ssh"_s, {argument}, CommandSyntax::Windows),
                 u"ssh "_s + written);
    }
};

BINOME_TEST(TstLocalCommand)
#include "tst_localcommand.moc"
