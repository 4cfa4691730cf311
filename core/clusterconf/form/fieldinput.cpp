// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/form/fieldinput.h"

#include "core/clusterconf/corosyncfacts.h"
#include "core/clusterconf/fenceagents.h"
#include "core/clusterconf/meaningwords.h"
#include "core/clusterconf/numbers.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
using InputResult = tl::expected<QString, FormIssue>;
constexpr qint64 thousand = 1'000;
constexpr qsizetype longestInput = 255; // keeps a line within corosync's limit

bool isTimeField(const FormField &field)
{
    return field.kind == FieldKind::Seconds || field.kind == FieldKind::Milliseconds;
}

bool isNumberField(const FormField &field)
{
    return isTimeField(field) || field.kind == FieldKind::Number;
}

std::optional<qint64> storedNumber(const QString &stored)
{
    bool isNumber = false;
    const qint64 number = stored.toLongLong(&isNumber);
    return isNumber ? std::optional(number) : std::nullopt;
}

// `fix` is a value to store.
FormIssue inputIssue(const FormField &field, Message text, std::optional<qint64> fix = {})
{
    FormIssue issue{.text = std::move(text)};
    if (fix && *fix >= field.least && *fix <= field.most) {
        issue.fixInput = inputFor(field, QString::number(*fix));
        issue.fixTitle
            = Message::tr("Set to %1", {MessageList{valueText(field, QString::number(*fix))}});
    }
    return issue;
}

struct TypedNumber {
    qint64 thousandths = 0;
    QString unit;
};

std::optional<TypedNumber> typedNumber(const QString &input)
{
    static const QRegularExpression number(
        uR"(^(-?)([0-9]{1,10})(?:[.,]([0-9]{0,3}))?\s*(\p{L}*)\z)"_s);
    const QRegularExpressionMatch match = number.match(input);
    if (!match.hasMatch())
        return std::nullopt;
    const qint64 size = (match.captured(2).toLongLong() * thousand)
        + match.captured(3).leftJustified(3, u'0').toLongLong();
    return TypedNumber{match.capturedLength(1) > 0 ? -size : size, match.captured(4).toLower()};
}

// The value to store for a number with a unit of time; none for another unit.
std::optional<qint64> valueWithUnit(const FormField &field, const TypedNumber &typed)
{
    qint64 milliseconds = typed.thousandths;
    if (typed.unit == u"ms")
        milliseconds /= thousand;
    else if (typed.unit.startsWith(u"min"))
        milliseconds *= 60;
    else if (typed.unit != u"s" && !typed.unit.startsWith(u"sec"))
        return std::nullopt;
    if (!isTimeField(field))
        return std::nullopt;
    return field.kind == FieldKind::Milliseconds ? milliseconds
                                                 : (milliseconds + thousand - 1) / thousand;
}

FormIssue outOfRangeIssue(const FormField &field, qint64 value)
{
    const Message text = Message::tr("Must be from %1 to %2.",
                                     {inputFor(field, QString::number(field.least)),
                                      MessageList{valueText(field, QString::number(field.most))}});
    // The files and their manuals use milliseconds, so that is the likely meaning.
    if (isTimeField(field) && value > field.most && value / thousand <= field.most)
        return inputIssue(field, text, std::max(field.least, value / thousand));
    return inputIssue(field, text, std::clamp(value, field.least, field.most));
}

InputResult numberOfInput(const FormField &field, const QString &input)
{
    const Message expected = isTimeField(field)
        ? Message::tr("Enter a number of seconds, without a unit.")
        : Message::tr("Enter a whole number.");
    const std::optional<TypedNumber> typed = typedNumber(input);
    if (!typed)
        return tl::unexpected(inputIssue(field, expected));
    if (!typed->unit.isEmpty())
        return tl::unexpected(inputIssue(field, expected, valueWithUnit(field, *typed)));
    qint64 value = typed->thousandths;
    if (field.kind != FieldKind::Milliseconds) {
        if (value % thousand != 0)
            return tl::unexpected(
                inputIssue(field, Message::tr("Enter a whole number."), (value / thousand) + 1));
        value /= thousand;
    }
    if (value < field.least || value > field.most)
        return tl::unexpected(outOfRangeIssue(field, value));
    return QString::number(value);
}

// An address is often copied with its scheme, port or prefix length.
FormIssue badAddressIssue(const QString &input)
{
    static const QRegularExpression decorated(
        uR"(^(?:\w+://)?(?:\[(.+)\](?::\d+)?|([^/:]+)(?::\d+)?|([^/]+))(?:/.*)?$)"_s);
    FormIssue issue{.text = Message::tr("Enter an IP address or a host name.")};
    const QRegularExpressionMatch match = decorated.match(input);
    const QString bare = match.captured(match.lastCapturedIndex()).replace(u',', u'.');
    if (addressKind(bare) != AddressKind::Invalid) {
        issue.fixInput = bare;
        issue.fixTitle = Message::tr("Set to %1", {bare});
    }
    return issue;
}

InputResult textOfInput(const FormField &field, const QString &input)
{
    static const QRegularExpression word(uR"(^[!-~]+\z)"_s);
    static const QRegularExpression syntax(u"[{}#]"_s);
    const auto refused
        = [](Message text) { return tl::unexpected(FormIssue{.text = std::move(text)}); };
    if (input.size() > longestInput)
        return refused(Message::tr("Use at most %1 characters.", {qint64(longestInput)}));
    if (!input.isValidUtf16()
        || !std::ranges::all_of(input.toUcs4(), [](uint c) { return QChar::isPrint(c); }))
        return refused(Message::tr("Remove the control characters."));
    if (field.kind == FieldKind::Address && addressKind(input) == AddressKind::Invalid)
        return tl::unexpected(badAddressIssue(input));
    if (field.kind == FieldKind::Word && (!word.match(input).hasMatch() || input.contains(syntax)))
        return refused(Message::tr("Spaces, accents, braces and # are not allowed."));
    if (field.kind == FieldKind::Password && input == u"***")
        return refused(Message::tr("Enter the password, not its mask."));
    return input;
}

FormIssue takenValueIssue(const FormField &field)
{
    const Message text = Message::tr("This value is already in use.");
    if (field.kind != FieldKind::Number)
        return {.text = text};
    qint64 unused = field.least;
    while (field.taken.contains(QString::number(unused)))
        ++unused;
    return inputIssue(field, text, unused);
}
} // namespace

QString inputFor(const FormField &field, const QString &stored)
{
    if (field.kind == FieldKind::Flag)
        return isSwitchedOn(stored) || leadingNumber(stored).value_or(0) != 0 ? u"1"_s : u"0"_s;
    const std::optional<qint64> number = storedNumber(stored);
    if (field.kind != FieldKind::Milliseconds || !number)
        return stored;
    constexpr int digits = 15;
    return QString::number(double(*number) / thousand, 'g', digits);
}

QString inputOf(const FormField &field)
{
    const bool showsDefault = field.kind == FieldKind::Flag || !field.choices.isEmpty();
    return inputFor(
        field, field.locked || (showsDefault && !field.isSet) ? field.byDefault : field.stored);
}

Message valueText(const FormField &field, const QString &stored)
{
    const QString value = stored.isEmpty() ? field.byDefault : stored;
    if (field.kind == FieldKind::Flag)
        return inputFor(field, value) == u"1" ? Message::tr("Yes") : Message::tr("No");
    const auto choice = std::ranges::find(field.choices, value, &FormChoice::value);
    if (choice != field.choices.end())
        return choice->text;
    if (value.isEmpty())
        return Message::tr("Not set");
    if (isTimeField(field) && storedNumber(value))
        return Message::tr("%1 s", {inputFor(field, value)});
    return message("%1", {shownValue(value)});
}

InputResult valueOfInput(const FormField &field, const QString &input)
{
    if (field.kind == FieldKind::Flag || !field.choices.isEmpty())
        return input;
    const QString text = field.kind == FieldKind::Password ? input : input.trimmed();
    if (text.isEmpty() && field.required)
        return tl::unexpected(FormIssue{.text = Message::tr("A value is required.")});
    if (text.isEmpty())
        return text;
    InputResult value
        = isNumberField(field) ? numberOfInput(field, text) : textOfInput(field, text);
    if (value && field.taken.contains(*value, Qt::CaseInsensitive))
        return tl::unexpected(takenValueIssue(field));
    return value;
}

std::optional<FormIssue> storedValueIssue(const FormField &field)
{
    if (field.stored.isEmpty())
        return std::nullopt;
    if (field.kind == FieldKind::Address && addressKind(field.stored) == AddressKind::Invalid)
        return badAddressIssue(field.stored);
    if (!isNumberField(field) || storedNumber(field.stored))
        return std::nullopt;
    const std::optional<TypedNumber> typed = typedNumber(field.stored.trimmed());
    return inputIssue(
        field,
        Message::tr("The file has “%1”, which is not a whole number.", {shownValue(field.stored)}),
        typed ? valueWithUnit(field, *typed) : std::nullopt);
}
} // namespace Core
