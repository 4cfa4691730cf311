// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/testmain.h"
#include "tests/unit/lintsample.h"

#include <QTest>

using namespace Core;
using namespace LintTests;

// Files that no daemon could parse, and the likely causes.
class TstUnreadableConf : public QObject
{
    Q_OBJECT
private slots:
    void pasteArtifactsAreNamed_data();
    void pasteArtifactsAreNamed();
    void malformedTextIsOneFinding();
    void hugeTextIsReported();
};

void TstUnreadableConf::pasteArtifactsAreNamed_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<int>("line");
    QTest::addColumn<QString>("cause");
    const auto row = [](const char *name, const QByteArray &text, int line, const char *cause) {
        QTest::newRow(name) << text << line << QString::fromLatin1(cause);
    };
    const auto lineOf
        = [](const char *words) { return int(good.first(good.indexOf(words)).count('\n')) + 1; };
    const QByteArray oneLine
        = "<cluster name=\"pair\" config_version=\"2\"><cman "
          "expected_votes=\"1\" two_node=\"1\" transport=\"udpu\"/></cluster>\n";
    row("an empty line first", "\n" + good, 1, "at the very start of the file");
    row("a prompt first", "root@alpha:~# cat cluster.conf\n" + good, 1, "unexpected text");
    row("a prompt behind", good + "root@alpha:~# ", int(good.count('\n')) + 1,
        "unexpected content after");
    row("a no-break space", with("<cman ", "<cman\xC2\xA0"), lineOf("<cman "), "no-break space");
    row("curved quotes", with("<cman expected_votes=\"3\"", "<cman expected_votes=”3”"),
        lineOf("<cman "), "curly quotation mark");
    row("a Latin letter", with("<rm>", "<rm><!-- \xE9 -->"), lineOf("<rm>"), "ISO 8859-1");
    row("cut by a terminal", QByteArray(oneLine).insert(80, '\n'), 1, "column 80");
}

void TstUnreadableConf::pasteArtifactsAreNamed()
{
    QFETCH(QByteArray, text);
    QFETCH(int, line);
    QFETCH(QString, cause);
    const LintResult result = lint(text);
    QVERIFY(!result.wellFormed);
    QCOMPARE(result.findings.first().span->line, line);
    QVERIFY2(allFindingTexts(result).contains(cause), qPrintable(allFindingTexts(result)));
}

void TstUnreadableConf::malformedTextIsOneFinding()
{
    const LintResult result
        = lint("<cluster name=\"a\"\n config_version=\"1\">\n <cman x=1/>\n</cluster>");
    QVERIFY(!result.wellFormed);
    QVERIFY(!result.schemaValid);
    QCOMPARE(result.findings.size(), 1);
    const TextSpan wanted{3, 10, 1};
    QVERIFY(result.findings.first().span == wanted);
}

void TstUnreadableConf::hugeTextIsReported()
{
    const QByteArray five
        = with("</cluster>", "<!--" + QByteArray(5 * 1024 * 1024, 'x') + "--></cluster>");
    const LintResult result = lint(five);
    QVERIFY(!result.wellFormed);
    QVERIFY(allFindingTexts(result).contains(QStringLiteral("larger than")));
    QVERIFY(result.findings.first().reason.isEmpty()); // no claim that a daemon cannot read it
}

BINOME_TEST(TstUnreadableConf)
#include "tst_unreadableconf.moc"
