// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"

#include <QByteArray>

#include <memory>

namespace Core
{
class PasteCleaner;

enum class PastedKind : quint8 {
    Output, // a tool's lines; one output at a time
    Log, // like Output, but several outputs may follow each other
    Data, // JSON, which may be wrapped anywhere
    Configuration, // parsed as strictly as by its program; only terminal artifacts are removed
};

// How to distinguish the text of one format from whatever was copied with it. Alternatives are
// separated by '|'.
struct PastedFormat {
    PastedKind kind = PastedKind::Output;
    const char *commands = ""; // parts of the command lines that print it
    const char *once = ""; // start of the header line, which each output has once
    const char *first = ""; // start of a line that may precede the header
    // Whether a line continues the previous one, which a terminal or a mail client wrapped. Null if
    // the format's lines are never that long.
    bool (*continues)(QByteArrayView before, QByteArrayView line) = nullptr;
    // The key of a row in a list without a header. Keys are unique per machine, so a duplicate
    // comes from another machine. An empty key may repeat.
    QByteArrayView (*name)(QByteArrayView row) = nullptr;
    // Lines start with a timestamp, but other lines may occur between them, so no line is certainly
    // a continuation.
    bool isLog = false;
    bool keepsIndentation = false; // leading white space is significant
};

// Pasted text, restored to what the tool printed: UTF-8, without shell prompts, mail and chat
// markup, or the output of other commands. Line numbers are preserved, except for HTML input.
struct PastedText {
    QByteArray storage; // holds the text if it differs from the caller's
    QByteArrayView text;
    bool joined = false; // wrapped lines were rejoined
    std::shared_ptr<PasteCleaner> cleaner; // owns the lines; null if the text was not pasted
};
enum class Joins : quint8 {
    None,
    // Joins only lines that end at a wrap column, and never those of a configuration, whose line
    // numbers matter.
    Sure,
    Any, // joins every line that is invalid by itself
};
// Fails with ParseFailed if the text holds two outputs and the parser could return only one.
Expected<PastedText> pastedText(QByteArrayView bytes, const PastedFormat &format, Joins joins);
// Rejoins wrapped lines. The text must not be joined yet, and its source bytes must still be valid.
void joinLines(PastedText &pasted, Joins joins);

// Returns the parser's error, or a clearer one if there was nothing to parse.
Error withEmptyInputMessage(const Error &error, QByteArrayView text);

// Cleans up user-supplied text and passes it to `parse`. Lines that were certainly wrapped are
// always rejoined. Ambiguous lines are rejoined only if the text cannot be parsed otherwise.
template <typename T>
Expected<T> readPasted(QByteArrayView bytes, const PastedFormat &format,
                       Expected<T> (*parse)(QByteArrayView))
{
    Expected<PastedText> pasted = pastedText(bytes, format, Joins::Sure);
    if (!pasted)
        return tl::unexpected<Error>(pasted.error());
    Expected<T> read = parse(pasted->text);
    if (!read && pasted->joined) { // error positions refer to the original lines
        pasted = pastedText(bytes, format, Joins::None);
        read = parse(pasted->text);
    }
    if (read)
        return read;
    const Error error = withEmptyInputMessage(read.error(), pasted->text);
    if (format.continues && !format.isLog) {
        joinLines(*pasted, Joins::Any);
        read = pasted->joined ? parse(pasted->text) : read;
        if (read)
            return read;
    }
    return tl::unexpected<Error>(error);
}
} // namespace Core
