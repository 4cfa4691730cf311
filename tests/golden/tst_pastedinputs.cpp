// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/output/formats.h"
#include "tests/golden/inputs.h"
#include "tests/testmain.h"

#include <QRegularExpression>
#include <QStringEncoder>
#include <QTest>

#include <array>

namespace
{
using Text = QByteArray;

// Applies `change` to each line. Text after the last newline is unchanged.
template <typename Change> Text mapLines(const Text &text, Change change)
{
    QByteArrayList lines = text.split('\n');
    for (qsizetype i = 0; i + 1 < lines.size() || (i < lines.size() && !lines[i].isEmpty()); ++i)
        lines[i] = change(lines[i]);
    return lines.join('\n');
}

Text encodeAs(const Text &text, QStringConverter::Encoding encoding, bool mark)
{
    QStringEncoder encoder(
        encoding, mark ? QStringConverter::Flag::WriteBom : QStringConverter::Flag::Default);
    return encoder(QString::fromUtf8(text));
}

Text withFinalNewline(const Text &text)
{
    return text.isEmpty() || text.endsWith('\n') ? text : text + '\n';
}

// A terminal wraps at its last column, even inside a word.
Text hardWrappedAt(const Text &text, qsizetype width)
{
    return mapLines(text, [width](const Text &line) {
        QString letters = QString::fromUtf8(line);
        for (qsizetype at = width; at < letters.size(); at += width + 1)
            letters.insert(at, u'\n');
        return letters.toUtf8();
    });
}

// A mail client wraps at a space and drops that space.
Text wrappedAsMail(const Text &text, qsizetype width)
{
    return mapLines(text, [width](const Text &line) {
        Text cut = line;
        for (qsizetype from = 0; cut.size() - from > width;) {
            const qsizetype blank = cut.lastIndexOf(' ', from + width);
            if (blank <= from || cut.mid(from, blank - from).trimmed().isEmpty())
                break;
            cut[blank] = '\n';
            from = blank + 1;
        }
        return cut;
    });
}

Text escaped(const Text &text)
{
    return QString::fromUtf8(text).toHtmlEscaped().toUtf8();
}

struct PasteVariant {
    const char *name;
    Text (*write)(const Text &text);
};
const std::array pasteVariants{
    PasteVariant{"prompt above",
                 [](const Text &text) { return "root@alpha:~# ./answer\n" + text; }},
    PasteVariant{"prompt of Red Hat above",
                 [](const Text &text) { return "[jo@alpha etc]$ sudo ./answer\n" + text; }},
    PasteVariant{"prompt behind",
                 [](const Text &text) { return withFinalNewline(text) + "root@alpha:~# "; }},
    PasteVariant{"prompt without a line of its own",
                 [](const Text &text) {
                     return (text.endsWith('\n') ? text.chopped(1) : text) + "root@alpha:~# ";
                 }},
    PasteVariant{"another answer behind",
                 [](const Text &text) {
                     return withFinalNewline(text)
                         + "root@alpha:~# ls\nnotes  r1.res\nroot@alpha:~# exit\nlogout\n";
                 }},
    PasteVariant{"empty lines around",
                 [](const Text &text) { return "\n\n" + withFinalNewline(text) + "\n\n"; }},
    PasteVariant{
        "blanks behind the lines",
        [](const Text &text) { return mapLines(text, [](const Text &l) { return l + "  "; }); }},
    PasteVariant{"indented",
                 [](const Text &text) {
                     return mapLines(text,
                                     [](const Text &l) { return l.isEmpty() ? l : "    " + l; });
                 }},
    PasteVariant{"no-break spaces",
                 [](const Text &text) { return Text(text).replace(" ", "\xC2\xA0"); }},
    PasteVariant{"tabs for blanks",
                 [](const Text &text) { return Text(text).replace("  ", "\t"); }},
    PasteVariant{"CR LF", [](const Text &text) { return Text(text).replace("\n", "\r\n"); }},
    PasteVariant{"CR", [](const Text &text) { return Text(text).replace("\n", "\r"); }},
    PasteVariant{"mark", [](const Text &text) { return "\xEF\xBB\xBF" + text; }},
    PasteVariant{"UTF-16 LE",
                 [](const Text &text) { return encodeAs(text, QStringConverter::Utf16LE, true); }},
    PasteVariant{"UTF-16 BE",
                 [](const Text &text) { return encodeAs(text, QStringConverter::Utf16BE, true); }},
    PasteVariant{"UTF-16 without a mark",
                 [](const Text &text) { return encodeAs(text, QStringConverter::Utf16LE, false); }},
    PasteVariant{"bold",
                 [](const Text &text) {
                     return mapLines(text, [](const Text &line) {
                         const Text words = line.trimmed();
                         return words.isEmpty() ? line
                                                : Text(line).replace(words, "**" + words + "**");
                     });
                 }},
    PasteVariant{"list",
                 [](const Text &text) {
                     return mapLines(text,
                                     [](const Text &l) { return l.isEmpty() ? l : "• " + l; });
                 }},
    PasteVariant{
        "citation",
        [](const Text &text) { return mapLines(text, [](const Text &l) { return "> " + l; }); }},
    PasteVariant{"colours",
                 [](const Text &text) {
                     return mapLines(text, [](const Text &l) { return "\x1B[1m" + l + "\x1B[0m"; });
                 }},
    PasteVariant{"cut at 80", [](const Text &text) { return hardWrappedAt(text, 80); }},
    PasteVariant{"cut by a mail", [](const Text &text) { return wrappedAsMail(text, 76); }},
    PasteVariant{"prompt of zsh above",
                 [](const Text &text) { return "alpha# ./answer\n" + text; }},
    PasteVariant{"prompt of fish above",
                 [](const Text &text) { return "root@alpha ~> ./answer\n" + text; }},
    PasteVariant{"prompt of a bare shell above",
                 [](const Text &text) {
                     return "-bash-4.1# ./answer\n" + withFinalNewline(text) + "-bash-4.1# ";
                 }},
    PasteVariant{"prompt with a time above",
                 [](const Text &text) { return "[10:00:01] root@alpha:~# ./answer\n" + text; }},
    PasteVariant{
        "coloured prompt above",
        [](const Text &text) {
            return "\x1B]0;root@alpha: ~\a\x1B[01;32mroot@alpha\x1B[00m:\x1B[01;34m~\x1B[00m# "
                   "./answer\n"
                + text;
        }},
    PasteVariant{
        "recorded by script",
        [](const Text &text) {
            return "Script started on 2026-03-02 10:00:00+01:00 [TERM=\"xterm\"]\n"
                   "root@alpha:~# ./answer\r\n"
                + withFinalNewline(text).replace("\n", "\r\n")
                + "root@alpha:~# exit\r\nexit\r\n\r\nScript done on 2026-03-02 10:00:20+01:00\n";
        }},
    PasteVariant{
        "pager behind",
        [](const Text &text) { return withFinalNewline(text) + "\x1B[7m(END)\x1B[27m\x1B[K"; }},
    PasteVariant{"tmux behind",
                 [](const Text &text) {
                     return withFinalNewline(text)
                         + "[0] 0:bash*                    \"alpha\" 10:00 02-Mar-26";
                 }},
    PasteVariant{"times in front",
                 [](const Text &text) {
                     return mapLines(text,
                                     [](const Text &l) { return "2026-03-02T10:00:01+0100 " + l; });
                 }},
    PasteVariant{"syslog in front",
                 [](const Text &text) {
                     return mapLines(
                         text, [](const Text &l) { return "Mar  2 10:00:01 alpha sh[471]: " + l; });
                 }},
    PasteVariant{
        "fence of Markdown",
        [](const Text &text) { return "```console\n" + withFinalNewline(text) + "```\n"; }},
    PasteVariant{"fence of a forum",
                 [](const Text &text) { return "[CODE]" + withFinalNewline(text) + "[/CODE]\n"; }},
    PasteVariant{"fence of a ticket",
                 [](const Text &text) { return "{code}\n" + withFinalNewline(text) + "{code}\n"; }},
    PasteVariant{
        "source of a page",
        [](const Text &text) { return "<pre>" + escaped(withFinalNewline(text)) + "</pre>\n"; }},
    PasteVariant{
        "source of a page without <pre>",
        [](const Text &text) {
            return "<p>"
                + escaped(withFinalNewline(text)).replace(" ", "&nbsp;").replace("\n", "<br />\n")
                + "</p>\n";
        }},
    PasteVariant{"source of a mail",
                 [](const Text &text) {
                     return "Content-Transfer-Encoding: quoted-printable\n\n"
                         + Text(text).replace("=", "=3D").replace(" \n", "=20\n");
                 }},
    PasteVariant{"hyphens that do not break",
                 [](const Text &text) { return Text(text).replace("-", "\xE2\x80\x91"); }},
    PasteVariant{
        "dashes of a blog", // " - " and " -- " would become the same dash, so they are skipped
        [](const Text &text) {
            return Text(text).replace(" -- ", " \a ").replace("--", "–").replace('\a', "--");
        }},
    PasteVariant{"spelled colours",
                 [](const Text &text) {
                     return mapLines(text, [](const Text &l) { return "^[[1m" + l + "^[[0m^[[K"; });
                 }},
    PasteVariant{"colours without ESC",
                 [](const Text &text) {
                     return mapLines(text, [](const Text &l) { return "[1m" + l + "[0m"; });
                 }},
    PasteVariant{"LF CR", [](const Text &text) { return Text(text).replace("\n", "\n\r"); }},
};

// Files that the cluster itself reads are parsed strictly, so these changes are errors in them.
bool mustBeRejected(const QString &format, const QString &way)
{
    static const QStringList ofConf{QStringLiteral("prompt above"),
                                    QStringLiteral("prompt of Red Hat above"),
                                    QStringLiteral("prompt behind"),
                                    QStringLiteral("prompt without a line of its own"),
                                    QStringLiteral("another answer behind"),
                                    QStringLiteral("empty lines around"),
                                    QStringLiteral("indented"),
                                    QStringLiteral("CR"),
                                    QStringLiteral("cut at 80"),
                                    QStringLiteral("prompt of fish above"),
                                    QStringLiteral("prompt with a time above"),
                                    QStringLiteral("LF CR")};
    static const QStringList ofBoth{QStringLiteral("no-break spaces"),
                                    QStringLiteral("bold"),
                                    QStringLiteral("list"),
                                    QStringLiteral("citation"),
                                    QStringLiteral("colours"),
                                    QStringLiteral("cut by a mail"),
                                    QStringLiteral("prompt of zsh above"),
                                    QStringLiteral("prompt of a bare shell above"),
                                    QStringLiteral("coloured prompt above"),
                                    QStringLiteral("recorded by script"),
                                    QStringLiteral("pager behind"),
                                    QStringLiteral("tmux behind"),
                                    QStringLiteral("times in front"),
                                    QStringLiteral("syslog in front"),
                                    QStringLiteral("fence of Markdown"),
                                    QStringLiteral("fence of a forum"),
                                    QStringLiteral("fence of a ticket"),
                                    QStringLiteral("source of a page"),
                                    QStringLiteral("source of a page without <pre>"),
                                    QStringLiteral("source of a mail"),
                                    QStringLiteral("hyphens that do not break"),
                                    QStringLiteral("dashes of a blog"),
                                    QStringLiteral("spelled colours"),
                                    QStringLiteral("colours without ESC")};
    const bool conf = format == QStringLiteral("cluster-conf");
    const bool other
        = format == QStringLiteral("drbd-conf") || format == QStringLiteral("corosync-conf");
    // Each line starts with a file name, so the second half of a wrapped line would have none.
    const bool cutProbe
        = format == QStringLiteral("guest-storage") && way == QStringLiteral("cut by a mail");
    return cutProbe || (conf && ofConf.contains(way)) || ((conf || other) && ofBoth.contains(way));
}

// Removes line numbers, which a prompt shifts, and collapses white space to one space.
QString valueOf(const QByteArray &json)
{
    static const QRegularExpression line(QStringLiteral(R"("line": \d+)"));
    return QString::fromUtf8(json).remove(line).simplified();
}

// Whether the output is complete and its characters can be re-encoded.
bool isCompleteUtf8(const QByteArray &text)
{
    return text.endsWith('\n') && QUtf8StringView(text.data(), text.size()).isValidUtf8();
}
} // namespace

bool changesLetters(const PasteVariant &way)
{
    const QByteArray name = way.name;
    return name == "hyphens that do not break" || name == "dashes of a blog";
}

// Whether the outputs of several machines may be concatenated in this format.
bool allowsConcatenation(const QString &format)
{
    static const QStringList those{
        QStringLiteral("drbd-log"),    QStringLiteral("drbd-generations"),
        QStringLiteral("drbd-names"),  QStringLiteral("net"),
        QStringLiteral("uptime"),      QStringLiteral("running-guests"),
        QStringLiteral("qemu-states"), QStringLiteral("capacity"),
        QStringLiteral("boot-guests"), QStringLiteral("guest-storage"),
        QStringLiteral("zfs-pools"),   QStringLiteral("zfs-replicas")};
    return those.contains(format);
}

// Rewrites each golden input as terminals, mail clients, chats and Windows would. The result must
// be the same value, or an error if the format's own program would reject it; never a different
// value.
class TstPastedInputs : public QObject
{
    Q_OBJECT
private slots:
    void pastedInputGivesTheSameValue_data();
    void pastedInputGivesTheSameValue();
    void twoOutputsAreNotMerged();
    void twoMachinesAreNotMerged();
};

void TstPastedInputs::pastedInputGivesTheSameValue_data()
{
    QTest::addColumn<QString>("name");
    QTest::addColumn<int>("way");
    for (const Ctl::Format &format : Ctl::formats()) {
        for (size_t way = 0; way < pasteVariants.size(); ++way) {
            const QByteArray row = QByteArray(format.name) + ": " + pasteVariants[way].name;
            QTest::newRow(row.constData()) << QString::fromLatin1(format.name) << int(way);
        }
    }
}

void TstPastedInputs::pastedInputGivesTheSameValue()
{
    QFETCH(QString, name);
    QFETCH(int, way);
    const Ctl::Format &format = *Ctl::formatNamed(name);
    const PasteVariant &how = pasteVariants[size_t(way)];
    const bool mistake = mustBeRejected(name, QString::fromLatin1(how.name));
    if (mistake && changesLetters(how)) // a configuration is taken literally
        return;
    for (const QString &file : Golden::inputs(format.name)) {
        const QByteArray text = Golden::contents(file);
        const Core::Expected<QByteArray> plain = format.json(format.name, text);
        if (!plain || !isCompleteUtf8(text) || file.contains(QStringLiteral("in_bold"))
            || file.contains(QStringLiteral("cut_at"))) // wrapping twice loses more
            continue;
        const QByteArray written = how.write(text);
        const Core::Expected<QByteArray> read = format.json(format.name, written);
        const QByteArray where = file.toUtf8() + '\n' + written;
        QVERIFY2(
            read || mistake,
            (Core::rendered(read ? Core::Message() : read.error().what).toUtf8() + " in " + where)
                .constData());
        if (read)
            QVERIFY2(valueOf(*read) == valueOf(*plain), (*read + where).constData());
    }
}

void TstPastedInputs::twoOutputsAreNotMerged()
{
    for (const Ctl::Format &format : Ctl::formats()) {
        for (const QString &file : Golden::inputs(format.name)) {
            const QByteArray text = Golden::contents(file);
            if (allowsConcatenation(QString::fromLatin1(format.name)) || !isCompleteUtf8(text)
                || !format.json(format.name, text))
                continue;
            const QByteArray both
                = "root@alpha:~# ./answer\n" + text + "root@beta:~# ./answer\n" + text;
            QVERIFY2(!format.json(format.name, both), qPrintable(file));
        }
    }
}

// The outputs have no prompt between them, as with `ssh n1 vgs; ssh n2 vgs`.
void TstPastedInputs::twoMachinesAreNotMerged()
{
    for (const Ctl::Format &format : Ctl::formats()) {
        for (const QString &file : Golden::inputs(format.name)) {
            const QByteArray text = Golden::contents(file);
            const Core::Expected<QByteArray> one = format.json(format.name, text);
            if (allowsConcatenation(QString::fromLatin1(format.name)) || !isCompleteUtf8(text)
                || !one)
                continue;
            const Core::Expected<QByteArray> both = format.json(format.name, text + text);
            QVERIFY2(!both || valueOf(*both) == valueOf(*one), qPrintable(file));
        }
    }
}

BINOME_TEST(TstPastedInputs)
#include "tst_pastedinputs.moc"
