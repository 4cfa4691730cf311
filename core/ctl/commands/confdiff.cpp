// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/confdiff.h"

#include "core/base/terminal.h"
#include "core/clusterconf/maskedlines.h"
#include "core/clusterconf/meaning.h"
#include "core/clusterconf/secretrestore.h"
#include "core/ctl/console.h"
#include "core/ctl/inputfile.h"
#include "core/ctl/output/jsonwriter.h"

namespace Ctl
{
namespace
{
using namespace Core;

// The displayed form of both texts, and their line differences.
struct Comparison {
    const QString before;
    const QString after;
    const MaskedLines shownBefore{before};
    const MaskedLines shownAfter{after};
    const QList<LineHunk> hunks = lineDiff(before, after);
};

// --- text ---

constexpr int contextLines = 3;

void printContextLines(const Comparison &diff, int from, int end)
{
    for (int i = from; i < end; ++i)
        printToStdout(u' ' + diff.shownAfter.line(i) + u'\n');
}

void printHunk(const Comparison &diff, const LineHunk &hunk)
{
    for (int i = 0; i < hunk.beforeCount; ++i)
        printToStdout(u'-' + diff.shownBefore.line(hunk.before + i) + u'\n');
    for (int i = 0; i < hunk.afterCount; ++i)
        printToStdout(u'+' + diff.shownAfter.line(hunk.after + i) + u'\n');
}

// Changes whose context would overlap form one block, as in diff -u.
void printDiffBlock(const Comparison &diff, qsizetype first, qsizetype last)
{
    const LineHunk &head = diff.hunks.at(first);
    const LineHunk &tail = diff.hunks.at(last);
    const int lead = std::min({contextLines, head.before, head.after});
    const int afterEnd
        = std::min(diff.shownAfter.count(), tail.after + tail.afterCount + contextLines);
    const int trail = afterEnd - tail.after - tail.afterCount;
    printToStdout(QStringLiteral("@@ -%1,%2 +%3,%4 @@\n")
                      .arg(head.before - lead + 1)
                      .arg(tail.before + tail.beforeCount + trail - head.before + lead)
                      .arg(head.after - lead + 1)
                      .arg(afterEnd - head.after + lead));
    int at = head.after - lead;
    for (qsizetype i = first; i <= last; ++i) {
        printContextLines(diff, at, diff.hunks.at(i).after);
        printHunk(diff, diff.hunks.at(i));
        at = diff.hunks.at(i).after + diff.hunks.at(i).afterCount;
    }
    printContextLines(diff, at, afterEnd);
}

void printLineDiff(const Comparison &diff, const ConfSide &before, const ConfSide &after)
{
    if (diff.hunks.isEmpty())
        return;
    printToStdout(QStringLiteral("--- ") + shownName(before.name) + QStringLiteral("\n+++ ")
                  + shownName(after.name) + u'\n');
    for (qsizetype first = 0; first < diff.hunks.size();) {
        qsizetype last = first;
        while (last + 1 < diff.hunks.size()
               && diff.hunks.at(last + 1).after
                   <= diff.hunks.at(last).after + diff.hunks.at(last).afterCount + 2 * contextLines)
            ++last;
        printDiffBlock(diff, first, last);
        first = last + 1;
    }
    printToStdout(QStringLiteral("\n"));
}

void printSemanticChanges(const QList<ConfChange> &changes)
{
    if (changes.isEmpty())
        printMessage(Message::tr("The configurations are equivalent."));
    for (const ConfChange &change : changes)
        printMessage(Message::tr(
            "* %1 (%2)", {MessageList{change.text}, MessageList{effectText(change.effect)}}));
}

// --- JSON ---

constexpr std::array effectWords{
    "live",         "restart-qdiskd", "restart-cluster", "start-rgmanager", "restart-corosync",
    "start-qdiskd", "restart-qdevice"};

void writeLine(JsonWriter &json, const MaskedLines &lines, int line, const QList<LinePart> &marks)
{
    if (line < 0)
        return json.null();
    json.object({{"line", line + 1},
                 {"text", lines.line(line)},
                 {"marks", listOf(marks, [&](JsonWriter &to, const LinePart &mark) {
                      const LinePart shown = lines.shown(line, mark);
                      to.value(QList<qint64>{shown.start + 1, shown.size}); // column from 1
                  })}});
}

void writeHunk(JsonWriter &json, const Comparison &diff, const LineHunk &hunk)
{
    json.object({{"before", hunk.before + 1},
                 {"beforeCount", hunk.beforeCount},
                 {"after", hunk.after + 1},
                 {"afterCount", hunk.afterCount},
                 {"rows", listOf(hunk.rows, [&](JsonWriter &to, const LineRow &row) {
                      to.beginObject();
                      to.key("before");
                      writeLine(to, diff.shownBefore, row.before, row.marksBefore);
                      to.key("after");
                      writeLine(to, diff.shownAfter, row.after, row.marksAfter);
                      to.endObject();
                  })}});
}

void writeChange(JsonWriter &json, const ConfChange &change)
{
    const auto line = [](const std::optional<TextSpan> &span) {
        return span ? std::optional(span->line) : std::nullopt;
    };
    json.object({{"message", rendered(change.text)},
                 {"effect", stateKeyword(effectWords, change.effect)},
                 {"needs", rendered(effectText(change.effect))},
                 {"lineBefore", line(change.before)},
                 {"lineAfter", line(change.after)}});
}

void writeDocument(const Comparison &diff, const ConfSide &before, const ConfSide &after,
                   const std::optional<QList<ConfChange>> &changes)
{
    JsonWriter json;
    json.object({{"format", "conf-diff"},
                 {"before", before.name},
                 {"after", after.name},
                 {"hunks",
                  listOf(diff.hunks,
                         [&](JsonWriter &to, const LineHunk &hunk) { writeHunk(to, diff, hunk); })},
                 // null if either is not well-formed
                 {"meaning", optionalListOf(changes, writeChange)}});
    writeToTerminal(stdout, json.document());
}
} // namespace

QString ConfSide::text() const
{
    return ConfText::fromBytes(bytes).text;
}

ConfSide confSide(const QString &name, const QByteArray &bytes)
{
    return {name, bytes, Document::fromBytes(bytes)};
}

int compareSides(const ConfSide &from, const ConfSide &to, bool json)
{
    // A mask, as `conf show` prints it, stands for the password on the other side.
    const ConfSide before = confSide(from.name, restoreSecrets(from.bytes, {to.bytes}).text);
    const ConfSide after = confSide(to.name, restoreSecrets(to.bytes, {from.bytes}).text);
    const Comparison diff{before.text(), after.text()};
    std::optional<QList<ConfChange>> changes;
    if (const auto parsedChanges = changesBetween(before.bytes, after.bytes))
        changes = *parsedChanges;
    if (json)
        writeDocument(diff, before, after, changes);
    else
        printLineDiff(diff, before, after);
    int code = Done;
    for (const ConfSide *side : {&before, &after}) {
        if (const Expected<void> read = checkWellFormed(side->bytes); !read)
            code = reportInputError(side->name, read.error(), "conf");
    }
    if (!json && changes)
        printSemanticChanges(*changes);
    return code;
}

int diffFiles(const QStringList &names, bool json)
{
    QList<ConfSide> sides;
    for (const QString &name : names) {
        const Expected<QByteArray> input = readInput(name);
        if (!input)
            return reportInputError(name, input.error(), "conf");
        sides.append(confSide(name, *input));
    }
    return compareSides(sides[0], sides[1], json);
}
} // namespace Ctl
