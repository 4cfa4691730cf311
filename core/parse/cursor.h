// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"

#include <QByteArrayView>

#include <charconv>
#include <optional>
#include <type_traits>

// Helpers shared by all parsers of tool output: numbered lines, a position in a line, and errors
// that carry their position. Nothing here allocates for well-formed text, and every view points
// into the caller's bytes.
namespace Core
{
// No cluster tool prints this many rows of one kind. Parsers that store rows stop at this limit, so
// that hostile output cannot use more memory than its own size.
constexpr int maximumRows = 65'536;

// Returns a ParseFailed error: "line L, column C: expected ...". Line and column count from 1,
// columns in bytes. `lineText` is the whole offending line (any length); the detail shows at most
// 80 characters of it near the column, without secrets, unprintable bytes as \xNN.
tl::unexpected<Error> parseFailure(int line, int column, Message expected, QByteArrayView lineText);
// Like parseFailure(), for a byte offset in a whole text.
tl::unexpected<Error> failureAt(QByteArrayView text, qsizetype offset, Message expected);
// Texts for `expected`: a line that starts with `key`, and a value for `key`.
Message expectedLineMessage(const char *key);
Message expectedValueMessage(const char *key);
// Returns the excerpt that parseFailure() uses as the error's detail.
QString excerpt(QByteArrayView lineText, int column = 1);

// Returns the result of `read`, or the error that it threw with "throw cursor.failure(...)". This
// lets the parts of a parser return plain values. No exception leaves core/parse.
template <typename Read> auto parsed(Read read) -> Expected<std::invoke_result_t<Read>>
{
    try {
        return read();
    } catch (const tl::unexpected<Error> &failure) {
        return failure;
    }
}

// Parses all of `word` as a decimal number. Returns nullopt if it is empty, is out of T's range or
// contains any other character, including a space or a plus sign.
template <typename T> std::optional<T> number(QByteArrayView word)
{
    static_assert(std::is_arithmetic_v<T>);
    T value{};
    const char *const end = word.data() + word.size();
    const auto [stop, error] = std::from_chars(word.data(), end, value);
    if (error != std::errc() || stop != end)
        return std::nullopt;
    return value;
}

constexpr bool isBlank(char c)
{
    return c == ' ' || c == '\t';
}
constexpr bool isDigit(char c)
{
    return c >= '0' && c <= '9';
}
QByteArrayView withoutBlanks(QByteArrayView text); // trims spaces and tabs at both ends

// Whether the predicate `holds` is true for any of the '|'-separated words.
template <typename Holds> bool anyAlternativeMatches(QByteArrayView words, Holds holds)
{
    for (qsizetype bar = words.indexOf('|'); bar >= 0; bar = words.indexOf('|')) {
        if (holds(words.first(bar)))
            return true;
        words = words.sliced(bar + 1);
    }
    return !words.isEmpty() && holds(words);
}
bool isOneOf(QByteArrayView text, QByteArrayView words);
bool beginsWithOneOf(QByteArrayView text, QByteArrayView words);

// A position in one line.
class Cursor
{
public:
    explicit Cursor(QByteArrayView line, int lineNumber = 1)
        : m_line(line), m_number(lineNumber) { }

    bool atEnd() const { return m_at >= m_line.size(); }
    char peek() const { return atEnd() ? '\0' : m_line[m_at]; }
    QByteArrayView rest() const { return m_line.sliced(m_at); }
    QByteArrayView line() const { return m_line; }
    int lineNumber() const { return m_number; }
    int column() const { return int(m_at) + 1; } // from 1

    void skipBlanks();
    bool skip(char c); // consumes `c` and returns true if it matches
    bool skip(QByteArrayView literal);
    bool skipPast(QByteArrayView literal); // moves past its next occurrence, if any

    QByteArrayView word(); // up to the next blank or the end; empty at a blank
    QByteArrayView until(char end); // up to `end` (not consumed) or the end of the line
    QByteArrayView digits(); // the digits at the cursor; may be empty

    // The number at the cursor, consumed if it fits T. "12abc" gives 12 and stops before "abc".
    template <typename T> std::optional<T> number();

    // Skips blanks and reads a required number. Throws a failure if there is none.
    template <typename T>
    T readRequired(const char *expected = QT_TRANSLATE_NOOP("Core", "a number"));

    // "12.5", or "12,5" from a machine with a French or German locale.
    std::optional<double> decimal();

    // Returns a ParseFailed error at the current position.
    tl::unexpected<Error> failure(Message expected) const;

private:
    QByteArrayView m_line;
    qsizetype m_at = 0;
    int m_number = 1;
};

// "key: value" or "key=value", split at the first `separator`, with both parts trimmed.
struct KeyValue {
    QByteArrayView key;
    QByteArrayView value;
    int valueColumn = 1; // 1-based column of the value
};
// Returns nullopt if the line has no separator or no key.
std::optional<KeyValue> keyValue(QByteArrayView line, char separator = ':');

// Iterates over the lines of a text, without LF, CR LF or a leading UTF-8 byte order mark.
class Lines
{
public:
    explicit Lines(QByteArrayView text);
    bool next(); // false at the end; line() is then empty
    bool nextNonBlank(); // like next(), but skips empty and blank lines
    QByteArrayView line() const { return m_line; }
    int number() const { return m_number; } // 1-based number of line()
    Cursor cursor() const { return Cursor(m_line, m_number); }
    tl::unexpected<Error> failure(int column, Message expected) const
    {
        return parseFailure(m_number, column, std::move(expected), m_line);
    }
    void limit(qsizetype rows) const; // throws a failure if `rows` has reached maximumRows

private:
    QByteArrayView m_rest;
    QByteArrayView m_line;
    int m_number = 0;
};

template <typename T> std::optional<T> Cursor::number()
{
    T value{};
    const char *const begin = m_line.data() + m_at;
    const auto [stop, error] = std::from_chars(begin, m_line.data() + m_line.size(), value);
    if (error != std::errc())
        return std::nullopt;
    m_at += stop - begin;
    return value;
}

template <typename T> T Cursor::readRequired(const char *expected)
{
    skipBlanks();
    const std::optional<T> value = number<T>();
    if (!value)
        throw failure(message(expected));
    return *value;
}

// Returns one value per non-blank line. `read` takes the line and may throw a failure.
template <typename Read>
auto parseRows(QByteArrayView text, Read read)
    -> Expected<QList<std::invoke_result_t<Read, Lines &>>>
{
    return parsed([&] {
        QList<std::invoke_result_t<Read, Lines &>> rows;
        for (Lines lines(text); lines.nextNonBlank();) {
            lines.limit(rows.size());
            rows << read(lines);
        }
        return rows;
    });
}
} // namespace Core
