// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/names.h"

#include <QDateTime>
#include <QList>
#include <QLocale>

#include <chrono>
#include <variant>

namespace Core
{
// A Message keeps numbers, sizes and times as values until it is shown. A size is "12.4 GiB" in
// English and « 12,4 Gio » in French, so formatting it early would fix the language.
struct Rate {
    double bytesPerSecond = 0;
    friend bool operator==(const Rate &, const Rate &) = default;
};
struct Message;
using MessageList = QList<Message>;
using Argument = std::variant<QString, qint64, double, Bytes, Rate, std::chrono::milliseconds,
                              QDateTime, MessageList>;

// A sentence that is translated only when it is shown. `source` is the English text and must be a
// literal that lupdate finds: in Message::tr("..."), or marked by QT_TRANSLATE_NOOP("Core", ...).
// `n` >= 0 selects the plural form (%n).
struct Message {
    const char *source = "";
    QList<Argument> args;
    int n = -1;
    bool isEmpty() const { return *source == '\0'; }

#ifdef LUPDATE // lupdate reads this to learn the context of the next tr()
    Q_DECLARE_TR_FUNCTIONS(Core)
#endif
    static Message tr(const char *source, QList<Argument> args = {});
};
bool operator==(const Message &a, const Message &b);

inline Message message(const char *source, QList<Argument> args = {}, int n = -1)
{
    return {source, std::move(args), n};
}
inline Message Message::tr(const char *source, QList<Argument> args)
{
    return message(source, std::move(args));
}

// Translates the message with the installed translators and formats numbers with `locale`. Only for
// the window and binomectl. Main thread, as replacing translators is not thread-safe.
QString rendered(const Message &message, const QLocale &locale = QLocale());
QString rendered(const Argument &argument, const QLocale &locale = QLocale());

// The sentence in English, for logs only; any thread.
QString logText(const Message &message);

// Formats sizes, rates and durations: "12.4 GiB" / « 12,4 Gio », "42.1 MiB/s", "5 min", "350 ms".
QString sizeText(Bytes bytes, const QLocale &locale = QLocale());
QString rateText(Rate rate, const QLocale &locale = QLocale());
QString durationText(std::chrono::milliseconds time, const QLocale &locale = QLocale());
} // namespace Core
