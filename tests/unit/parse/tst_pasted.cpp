// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/pasted.h"
#include "core/parse/prompt.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;

namespace
{
bool isSecondLineRest(QByteArrayView, QByteArrayView line)
{
    return !line.startsWith("row");
}
const PastedFormat rows{.commands = "show rows", .continues = isSecondLineRest};
QByteArrayView wholeLine(QByteArrayView line)
{
    return line;
}
const PastedFormat names{.name = wholeLine};
const PastedFormat logs{.kind = PastedKind::Log, .commands = "show log"};
const PastedFormat settings{.kind = PastedKind::Configuration, .commands = "a.conf"};

QByteArray cleanedPaste(const QByteArray &text, const PastedFormat &format,
                        Joins joins = Joins::Any)
{
    const Expected<PastedText> pasted = pastedText(text, format, joins);
    return pasted ? pasted->text.toByteArray() : rendered(pasted.error().what).toUtf8();
}
} // namespace

// The cleanup of pasted text before parsing. The golden input tests check that each parser returns
// the same value afterwards.
class TstPasted : public QObject
{
    Q_OBJECT
private slots:
    void promptsAreRecognized_data();
    void promptsAreRecognized();
    void otherLinesAreNotPrompts_data();
    void otherLinesAreNotPrompts();
    void onlyTheExpectedOutputIsKept();
    void linesKeepTheirNumbers();
    void cleanTextIsNotCopied();
    void twoOutputsAreRefused();
    void aDuplicateNameIsRejectedAsOutputFromTwoMachines();
    void consecutiveLogsAreAccepted();
    void markupIsRemovedAndTextIsKept_data();
    void markupIsRemovedAndTextIsKept();
    void markupInConfigurationFilesIsPreserved();
    void wrappedLinesAreJoined();
    void linesCanBeJoinedInASecondPass();
};

void TstPasted::promptsAreRecognized_data()
{
    QTest::addColumn<QByteArray>("line");
    QTest::addColumn<QByteArray>("command");
    const auto row = [](const char *line, const char *command) {
        QTest::newRow(line) << QByteArray(line) << QByteArray(command);
    };
    row("root@n1:~# clustat", "clustat");
    row("root@n1:/etc/pve# ", "");
    row("root@n1:~#", "");
    row("jo@n1.example.org:~/my files$ qm list", "qm list");
    row("[root@n1 ~]# clustat -x", "clustat -x");
    row("n1:~ # clustat", "clustat");
    row("n1:~# clustat", "clustat");
    row("root@n1 ~ % clustat", "clustat");
    row("# cat /proc/drbd", "cat /proc/drbd");
    row("$ sudo clustat", "sudo clustat");
    row("PS C:\\Users\\jo> ssh n1 clustat", "ssh n1 clustat");
    row("C:\\>ssh n1", "ssh n1");
    row("n1# clustat", "clustat");
    row("-bash-4.1# clustat", "clustat");
    row("[n1]~# clustat", "clustat");
    row("~ # clustat", "clustat");
    row("root@n1 ~> clustat", "clustat");
    row("Every 2.0s: clustat", "clustat");
    row("==> /var/log/kern.log <==", "/var/log/kern.log");
    row("logout", "exit");
    row("Connection to n1 closed.", "exit");
}

void TstPasted::promptsAreRecognized()
{
    QFETCH(QByteArray, line);
    QFETCH(QByteArray, command);
    const std::optional<QByteArrayView> found = commandOfPrompt(line, true);
    QVERIFY(found);
    QCOMPARE(found->toByteArray(), command);
}

void TstPasted::otherLinesAreNotPrompts_data()
{
    QTest::addColumn<QByteArray>("line");
    for (const char *line :
         {"", "#", "# a comment", "Node name: n1 # the first", "Flags: # none", "[  10.5] a]# b",
          "root@n1, 2012-10-09 12:47:51", " 0: cs:Connected ro:Primary/Primary",
          "2026-03-02 10:00:00 # /usr/bin/ssh root@10.0.0.2 /bin/true",
          "nodes/n1/qemu-server/100.conf:#a guest", "nodes/n1/qemu-server/100.conf:# a guest",
          "12% sector pos: 1/2", "100% done", "jo@n1", "exit status 1"})
        QTest::newRow(line) << QByteArray(line);
}

void TstPasted::otherLinesAreNotPrompts()
{
    QFETCH(QByteArray, line);
    QVERIFY(!commandOfPrompt(line, true));
    QCOMPARE(trailingPromptStart(line), line.size());
}

void TstPasted::onlyTheExpectedOutputIsKept()
{
    QCOMPARE(cleanedPaste("row 1\njo@n1:~$ date\nMonday\n", rows), QByteArray("row 1\n\n\n"));
    QCOMPARE(cleanedPaste("Welcome\njo@n1:~$ show rows\nrow 1\njo@n1:~$ date\nMonday\n", rows),
             QByteArray("\n\nrow 1\n\n\n"));
    QCOMPARE(cleanedPaste("row 1root@n1:~# ", rows), QByteArray("row 1"));
}

void TstPasted::linesKeepTheirNumbers()
{
    const QByteArray text = "jo@n1:~$ show rows\n> row 1\n> row 2\n";
    QCOMPARE(cleanedPaste(text, rows), QByteArray("\nrow 1\nrow 2\n"));
}

void TstPasted::cleanTextIsNotCopied()
{
    const QByteArray text = "row 1\nrow 2\n";
    const Expected<PastedText> pasted = pastedText(text, rows, Joins::Any);
    QVERIFY(pasted && pasted->storage.isNull());
    QCOMPARE(pasted->text.data(), text.constData());
}

void TstPasted::twoOutputsAreRefused()
{
    const QByteArray text = "jo@n1:~$ show rows\nrow 1\njo@n2:~$ show rows\nrow 2\n";
    QCOMPARE(cleanedPaste(text, rows),
             QByteArray("line 4, column 1: expected the end of the input (the output of a second "
                        "command starts here)"));
}

void TstPasted::aDuplicateNameIsRejectedAsOutputFromTwoMachines()
{
    QCOMPARE(cleanedPaste("pve\nreeds\n", names), QByteArray("pve\nreeds\n"));
    QCOMPARE(
        cleanedPaste("pve\nreeds\n\npve\n", names),
        QByteArray("line 4, column 1: expected output from a single machine (duplicate “pve”)"));
}

void TstPasted::consecutiveLogsAreAccepted()
{
    QCOMPARE(cleanedPaste("jo@n1:~$ show log\na\njo@n2:~$ show log\nb\n", logs),
             QByteArray("\na\n\nb\n"));
}

void TstPasted::markupIsRemovedAndTextIsKept_data()
{
    QTest::addColumn<QByteArray>("line");
    QTest::addColumn<QByteArray>("plain");
    const auto row = [](const char *line, const char *plain) {
        QTest::newRow(line) << QByteArray(line) << QByteArray(plain);
    };
    row("**row 1 failed (again)**", "row 1 failed (again)");
    row("row *1* is `down`.", "row 1 is down.");
    row("row passwd=*** 5*3 a*b", "row passwd=*** 5*3 a*b");
    row("\xE2\x80\xA2 row 1", "row 1");
    row("> > row 1", "row 1");
    row("- row 1", "row 1");
    row("row\xC2\xA0"
        "1",
        "row 1");
    row("row\t1", "row 1");
    row("2026-03-02 10:00:01 row 1", "row 1");
    row("[10:00:01] row 1", "row 1");
    row("Mar  2 10:00:01 n1 sh[4711]: row 1", "row 1");
    row("row 1&nbsp;&lt;<br>", "row 1 <");
    row("[0;1mrow 1[0m", "row 1");
    row("row \xE2\x80\x93 1\xE2\x80\x93\xE2\x80\xA6", "row - 1--...");
    row("row \xEF\xAC\x81ve", "row five");
    row("\x1B[1;31mrow\x1B[0m 1\x1B(B", "row 1");
    row("row \xE2\x80\x9Cone\xE2\x80\x9D", "row \"one\"");
    row("row b\xFC"
        "ro",
        "row b\xC3\xBCro");
}

void TstPasted::markupIsRemovedAndTextIsKept()
{
    QFETCH(QByteArray, line);
    QFETCH(QByteArray, plain);
    QCOMPARE(cleanedPaste(line + '\n', rows), plain + '\n');
}

// A comment in a configuration may start with any of these marks, and the real program would reject
// the others.
void TstPasted::markupInConfigurationFilesIsPreserved()
{
    const QByteArray text = "# cat is a comment here\n**a**\xC2\xA0"
                            "b;\n";
    QCOMPARE(cleanedPaste("jo@n1:~$ cat /etc/a.conf\n" + text, settings), '\n' + text);
}

void TstPasted::wrappedLinesAreJoined()
{
    const QByteArray full = "row " + QByteArray(76, 'a');
    QCOMPARE(cleanedPaste(full + "bc\n", rows), full + "bc\n");
    QCOMPARE(cleanedPaste(full + "\nbc\nrow 2\n", rows), full + "bc\n\nrow 2\n");
    const QByteArray wide = "row " + QByteArray(128, 'a');
    QCOMPARE(cleanedPaste(wide + "\nbc\nrow 2\n", rows), wide + "bc\n\nrow 2\n");
    QCOMPARE(cleanedPaste("row 1 was sent by\nmail\n", rows),
             QByteArray("row 1 was sent by mail\n\n"));
}

// This also works for a text that was rewritten twice: extracted from a page, then stripped of
// marks.
void TstPasted::linesCanBeJoinedInASecondPass()
{
    const QByteArray text = "<pre>row **1** was sent by\nmail</pre>\n";
    Expected<PastedText> pasted = pastedText(text, rows, Joins::Sure);
    QVERIFY(pasted && !pasted->joined);
    QCOMPARE(pasted->text.toByteArray(), QByteArray("\nrow 1 was sent by\nmail\n"));
    joinLines(*pasted, Joins::Any);
    QVERIFY(pasted->joined);
    QCOMPARE(pasted->text.toByteArray(), QByteArray("\nrow 1 was sent by mail\n\n"));
}

BINOME_TEST(TstPasted)
#include "tst_pasted.moc"
