// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/observed.h"
#include "core/model/facts/statewords.h"

namespace Core
{
enum class Severity : quint8 { Note, Warning, Error, Blocker };
template <>
inline constexpr auto enumWords<Severity> = std::array{
    QT_TRANSLATE_NOOP("Core", "note"), QT_TRANSLATE_NOOP("Core", "warning"),
    QT_TRANSLATE_NOOP("Core", "error"), QT_TRANSLATE_NOOP("Core", "blocker")};
// The value for scripts and logs. Use message(word(severity)) for display.
constexpr const char *word(Severity severity)
{
    return enumWords<Severity>[size_t(severity)];
}

struct TextSpan {
    int line = 0; // from 1
    int column = 0; // from 1
    int length = 0; // characters
    friend bool operator==(const TextSpan &, const TextSpan &) = default;
};

// Replaces `size` QChars at `start` with `text`.
struct TextEdit {
    qsizetype start = 0;
    qsizetype size = 0;
    QString text;
    friend bool operator==(const TextEdit &, const TextEdit &) = default;
};

// A one-click fix for the checked text. The edits do not overlap.
struct Fix {
    Message title;
    QList<TextEdit> edits;
    friend bool operator==(const Fix &, const Fix &) = default;
};

// The start time of a condition, as far as it is known.
struct Since {
    QDateTime at; // UTC
    bool orEarlier = false;
    friend bool operator==(const Since &, const Since &) = default;
};

// One result of lint or of the checks of a plan.
struct Finding {
    QString id; // stable: "C08", "health.splitbrain"
    Severity severity = Severity::Note;
    Message text;
    QList<EvidenceRef> evidence;
    std::optional<TextSpan> span;
    QString source; // the source of the rule
    std::optional<Fix> fix;
    Message reason; // why it matters; empty if the text makes that clear
    NodeName about; // the affected node; empty means the reporting node
    int guest = 0; // the affected guest; 0 if there is none
    std::optional<Since> since = {}; // unset if unknown
    friend bool operator==(const Finding &, const Finding &) = default;
};
} // namespace Core
