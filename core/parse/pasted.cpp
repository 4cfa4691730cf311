// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/pasted.h"

#include "core/base/wideencoding.h"
#include "core/parse/cursor.h"
#include "core/parse/cutlines.h"
#include "core/parse/linemarks.h"
#include "core/parse/logtime.h"
#include "core/parse/pastedline.h"
#include "core/parse/pastedmarkup.h"
#include "core/parse/prompt.h"

#include <QSet>

#include <algorithm>
#include <vector>

namespace Core
{
namespace
{
// Input above this size cannot come from a terminal or a chat, so it is treated as a file that a
// program wrote.
constexpr qsizetype longestPaste = 16 * 1024 * 1024;
constexpr size_t mostLines = 4 * maximumRows;

// Scores for how likely an output is the requested one.
constexpr int commandFits = 3; // its command prints this format
constexpr int aboveAllPrompts = 2; // it precedes all prompts
constexpr int afterOtherCommand = 1;
struct PastedOutput {
    int rank = aboveAllPrompts;
    int firstLine = 0; // 1-based; 0 if the output is empty
    bool hasHead = false;
};

// Text that may precede a prompt: "(lab) " of a virtual environment, or a timestamp.
bool isPromptPrefix(QByteArrayView text)
{
    text = withoutBlanks(text);
    return (text.startsWith('(') && text.endsWith(')'))
        || leadingTimestampLength(text) == text.size();
}

tl::unexpected<Error> secondOutputError(int line, QByteArrayView text)
{
    return parseFailure(
        line, 1, Message::tr("the end of the input (the output of a second command starts here)"),
        text);
}
} // namespace

class PasteCleaner
{
public:
    // `storage` holds the text if it differs from the caller's.
    PasteCleaner(const QByteArray &storage, QByteArrayView text, const PastedFormat &format)
        : m_ownedText(storage), m_text(text), m_format(format)
    {
    }

    bool split(); // returns false if the text was not pasted
    void clean();
    Expected<void> selectMatchingOutput();
    Expected<void> checkNoDuplicateRows() const;
    void dropTextBeforeHeader();
    void dedent();
    bool join(Joins joins) { return CutLines(m_lines, m_storage, m_format).join(joins); }
    bool isChanged() const;
    QByteArray text() const;

private:
    using Mark = qsizetype (*)(QByteArrayView line);

    bool isCommandOutput() const // as opposed to a log or a configuration
    {
        return m_format.kind == PastedKind::Output || m_format.kind == PastedKind::Data;
    }
    bool isHeaderLine(QByteArrayView line) const;
    bool isOwnCommand(QByteArrayView line) const;
    // Applies `transformLine` to each line, and stores the changed lines in m_storage.
    template <typename Change> void transformLines(Change transformLine);
    // Returns false if too few lines certainly have the mark.
    bool stripLineMarks(Mark mark, Mark certainMark);
    void takePrompt(PastedLine &line);
    void beginCommandOutput(QByteArrayView command);

    const QByteArray m_ownedText;
    const QByteArrayView m_text;
    const PastedFormat &m_format;
    std::vector<PastedLine> m_lines;
    std::vector<QByteArray> m_storage; // the changed lines
    std::vector<PastedOutput> m_pastedOutputs{PastedOutput()};
};

bool PasteCleaner::split()
{
    const char end = m_text.contains('\n') ? '\n' : '\r'; // CR: classic Mac OS
    for (qsizetype from = 0; from < m_text.size();) {
        const qsizetype found = m_text.indexOf(end, from);
        const qsizetype next = found < 0 ? m_text.size() : found;
        QByteArrayView line = m_text.sliced(from, next - from);
        if (line.endsWith('\r'))
            line.chop(1);
        const QByteArrayView original = line;
        while (line.endsWith('\r'))
            line.chop(1);
        while (line.startsWith('\r'))
            line = line.sliced(1);
        if (line.startsWith("\xEF\xBB\xBF")) // each concatenated file may have a BOM
            line = line.sliced(3);
        m_lines.push_back({original, line, 0});
        if (m_lines.size() > mostLines)
            return false;
        from = next + 1;
    }
    return true;
}

void PasteCleaner::beginCommandOutput(QByteArrayView command)
{
    const bool fits = anyAlternativeMatches(
        m_format.commands, [command](QByteArrayView part) { return command.contains(part); });
    m_pastedOutputs.push_back({fits ? commandFits : afterOtherCommand, 0, false});
}

bool PasteCleaner::isHeaderLine(QByteArrayView line) const
{
    line = withoutBlanks(line);
    return beginsWithOneOf(m_format.isLog ? line.sliced(leadingTimestampLength(line)) : line,
                           m_format.once);
}

// Matches "clustat" after any prompt or as a heading, but not inside a path, XML or an error
// message.
bool PasteCleaner::isOwnCommand(QByteArrayView line) const
{
    if (!isCommandOutput() || m_format.isLog || line.startsWith('<'))
        return false;
    return anyAlternativeMatches(m_format.commands, [line](QByteArrayView command) {
        const qsizetype at = line.indexOf(command);
        if (at < 0 || (at > 0 && !QByteArrayView(" /'(").contains(line[at - 1])))
            return false;
        const QByteArrayView behind = line.sliced(at + command.size());
        return behind.isEmpty() || behind == QByteArrayView(":")
            || QByteArrayView(" ');").contains(behind[0]);
    });
}

void PasteCleaner::takePrompt(PastedLine &line)
{
    const bool bare = m_format.kind != PastedKind::Configuration;
    std::optional<QByteArrayView> command = commandOfPrompt(line.text, bare);
    if (!command && isOwnCommand(line.text))
        command = line.text;
    if (command) {
        beginCommandOutput(*command);
        line.text = {};
        return;
    }
    const qsizetype prompt = trailingPromptStart(line.text);
    if (prompt == line.text.size())
        return;
    beginCommandOutput(commandOfPrompt(line.text.sliced(prompt), false).value_or(QByteArrayView()));
    line.text = line.text.first(prompt);
    if (isPromptPrefix(line.text))
        line.text = {};
}

template <typename Change> void PasteCleaner::transformLines(Change transformLine)
{
    for (PastedLine &line : m_lines) {
        QByteArray storage;
        line.text = transformLine(line.text, storage);
        if (!storage.isEmpty()) // views into the array stay valid when it is moved
            m_storage.push_back(std::move(storage));
    }
}

bool PasteCleaner::stripLineMarks(Mark mark, Mark certainMark)
{
    qsizetype sure = 0;
    qsizetype marked = 0;
    qsizetype filled = 0;
    for (const PastedLine &line : m_lines) {
        filled += withoutBlanks(line.text).isEmpty() ? 0 : 1;
        if (mark(line.text) == 0) // certainMark() cannot match either
            continue;
        ++marked;
        sure += certainMark(line.text) > 0 ? 1 : 0;
    }
    if (2 * sure <= filled && (sure == 0 || marked < filled))
        return false;
    for (PastedLine &line : m_lines)
        line.text = line.text.sliced(mark(line.text));
    return true;
}

void PasteCleaner::clean()
{
    if (m_format.kind != PastedKind::Configuration) {
        constexpr int deepest = 8; // depth of nested quotations
        transformLines(withPlainCharacters);
        bool marked = true;
        for (int depth = 0; marked && depth < deepest; ++depth) {
            const bool cited = stripLineMarks(quoteMarkLength, quoteMarkLength);
            const bool listed = stripLineMarks(bulletMarkLength, bulletMarkLength);
            const bool stamped = stripLineMarks(
                timestampMarkLength, m_format.isLog ? outerTimestampLength : timestampMarkLength);
            marked = cited || listed || stamped;
        }
        transformLines([](QByteArrayView line, QByteArray &storage) {
            line = withoutCodeMarks(line);
            return isTerminalArtifact(line) ? QByteArrayView() : withoutTextMarkup(line, storage);
        });
    }
    for (PastedLine &line : m_lines) {
        line.width = characterCountOf(line.text);
        line.answer = int(m_pastedOutputs.size()) - 1;
        takePrompt(line);
        PastedOutput &answer = m_pastedOutputs[size_t(line.answer)];
        if (answer.firstLine == 0 && !withoutBlanks(line.text).isEmpty())
            answer.firstLine = int(&line - m_lines.data()) + 1;
        answer.hasHead |= isHeaderLine(line.text);
    }
}

// Selects one of several outputs: the one with this format's header, else the one whose command
// prints the format, else the text before all prompts. Keeps all if the format allows several.
Expected<void> PasteCleaner::selectMatchingOutput()
{
    const bool byHead = !m_format.isLog
        && std::any_of(m_pastedOutputs.begin(), m_pastedOutputs.end(),
                       [](const PastedOutput &answer) { return answer.hasHead; });
    int best = 0;
    for (const PastedOutput &answer : m_pastedOutputs)
        best = std::max(best, answer.firstLine > 0 ? answer.rank : 0);
    if (!isCommandOutput())
        best = std::min(best, aboveAllPrompts);
    int heads = 0;
    int answers = 0;
    for (PastedLine &line : m_lines) {
        const PastedOutput &answer = m_pastedOutputs[size_t(line.answer)];
        const int number = int(&line - m_lines.data()) + 1;
        if (byHead ? !answer.hasHead : answer.rank < best) {
            line.text = {};
            continue;
        }
        heads += isHeaderLine(line.text) ? 1 : 0;
        answers += answer.firstLine == number && !byHead ? 1 : 0;
        if (heads > 1 || (answers > 1 && isCommandOutput()))
            return secondOutputError(number, line.text);
    }
    return {};
}

// Detects headerless lists from two machines without a prompt between them.
Expected<void> PasteCleaner::checkNoDuplicateRows() const
{
    QSet<QByteArrayView> names;
    for (const PastedLine &line : m_lines) {
        const QByteArrayView name = m_format.name ? m_format.name(line.text) : QByteArrayView();
        if (name.isEmpty())
            continue;
        if (names.contains(name))
            return parseFailure(
                int(&line - m_lines.data()) + 1, 1,
                Message::tr("output from a single machine (duplicate “%1”)", {excerpt(name)}),
                line.text);
        names.insert(name);
    }
    return {};
}

// Drops the text above the header, such as a login banner, a date or a title.
void PasteCleaner::dropTextBeforeHeader()
{
    if (!isCommandOutput() || m_format.isLog)
        return;
    const auto head = std::find_if(m_lines.begin(), m_lines.end(), [this](const PastedLine &line) {
        return isHeaderLine(line.text) || beginsWithOneOf(withoutBlanks(line.text), m_format.first);
    });
    if (head != m_lines.end())
        std::for_each(m_lines.begin(), head, [](PastedLine &line) { line.text = {}; });
}

void PasteCleaner::dedent()
{
    if (m_format.keepsIndentation || m_format.kind == PastedKind::Configuration)
        return;
    const auto blanks = [](QByteArrayView text) {
        return std::find_if_not(text.begin(), text.end(), isBlank) - text.begin();
    };
    qsizetype least = m_text.size();
    for (const PastedLine &line : m_lines) {
        if (const qsizetype storage = blanks(line.text); storage < line.text.size())
            least = std::min(least, storage);
    }
    for (PastedLine &line : m_lines)
        line.text = line.text.sliced(std::min(least, line.text.size()));
}

bool PasteCleaner::isChanged() const
{
    return std::any_of(m_lines.begin(), m_lines.end(),
                       [](const PastedLine &line) { return line.text != line.original; })
        || (!m_text.contains('\n') && m_text.contains('\r'));
}

QByteArray PasteCleaner::text() const
{
    QByteArray all;
    all.reserve(m_text.size());
    for (const PastedLine &line : m_lines) {
        all += line.text;
        all += '\n';
    }
    if (!m_text.endsWith('\n') && !m_text.endsWith('\r')) // a log may still be growing
        all.chop(1);
    return all;
}

Expected<PastedText> pastedText(QByteArrayView bytes, const PastedFormat &format, Joins joins)
{
    PastedText pasted;
    pasted.text = bytes;
    if (const auto encoding = wideEncoding(bytes)) {
        pasted.storage = convertedToUtf8(bytes, *encoding);
        pasted.text = pasted.storage;
    }
    if (pasted.text.startsWith("\xEF\xBB\xBF"))
        pasted.text = pasted.text.sliced(3);
    if (pasted.text.size() > longestPaste)
        return pasted;
    for (const auto shown : {decodedFromMail, decodedFromHtml}) {
        QByteArray text
            = format.kind == PastedKind::Configuration ? QByteArray() : shown(pasted.text);
        if (text.isNull())
            continue;
        pasted.storage = std::move(text);
        pasted.text = pasted.storage;
    }
    const auto cleaner = std::make_shared<PasteCleaner>(pasted.storage, pasted.text, format);
    if (!cleaner->split())
        return pasted;
    cleaner->clean();
    if (const Expected<void> singleOutput
        = cleaner->selectMatchingOutput().and_then([&] { return cleaner->checkNoDuplicateRows(); });
        !singleOutput)
        return tl::unexpected<Error>(singleOutput.error());
    cleaner->dropTextBeforeHeader();
    cleaner->dedent();
    pasted.cleaner = cleaner;
    joinLines(pasted, joins);
    return pasted;
}

void joinLines(PastedText &pasted, Joins joins)
{
    pasted.joined = pasted.cleaner && pasted.cleaner->join(joins);
    if (pasted.cleaner && pasted.cleaner->isChanged()) {
        pasted.storage = pasted.cleaner->text();
        pasted.text = pasted.storage;
    }
}

Error withEmptyInputMessage(const Error &error, QByteArrayView text)
{
    const bool blank = std::all_of(text.begin(), text.end(),
                                   [](char c) { return isBlank(c) || c == '\n' || c == '\r'; });
    if (!blank)
        return error;
    return parseFailure(
               1, 1,
               Message::tr("command output (the input is empty or contains only the command line)"),
               {})
        .value();
}
} // namespace Core
