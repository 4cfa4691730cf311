// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/config/jsonobjectreader.h"

#include "core/base/nearmiss.h"

#include <algorithm>

namespace Core
{
namespace
{
bool hasControlCharacter(const QString &text)
{
    return std::any_of(text.begin(), text.end(),
                       [](QChar c) { return c.category() == QChar::Other_Control; });
}
} // namespace

JsonObjectReader::JsonObjectReader(QJsonObject object, QString place)
    : m_object(std::move(object)), m_place(std::move(place))
{
}

QJsonValue JsonObjectReader::take(const QString &key)
{
    allow(key);
    QJsonValue value = m_object.value(key);
    m_object.remove(key);
    return value;
}

void JsonObjectReader::allow(const QString &key)
{
    if (!m_knownKeys.contains(key))
        m_knownKeys << key;
}

QStringList JsonObjectReader::unknownKeys() const
{
    QStringList keys = m_object.keys();
    keys.removeIf([this](const QString &key) { return m_knownKeys.contains(key); });
    return keys;
}

QList<Error> JsonObjectReader::unknownKeyWarnings() const
{
    constexpr qsizetype mostWarnings = 10;
    constexpr qsizetype longestKey = 80;
    QList<Error> warnings;
    for (const QString &key : unknownKeys().mid(0, mostWarnings)) {
        const QString name = m_place + key.left(longestKey).simplified();
        const QString meant = closestSpelling(key, m_knownKeys);
        const Message text = meant.isEmpty()
            ? Message::tr("Unknown key “%1”. The allowed keys are: %2.",
                          {name, m_knownKeys.join(QStringLiteral(", "))})
            : Message::tr("Unknown key “%1”. Did you mean “%2”?", {name, meant});
        warnings << Error{ErrorKind::ParseFailed, text, {}, ErrorPosition{.key = m_place + key}};
    }
    return warnings;
}

void JsonObjectReader::fail(const QString &key, Message why)
{
    why.args.prepend(m_place + key);
    if (!m_error)
        m_error = Error{ErrorKind::ParseFailed, why, {}, ErrorPosition{.key = m_place + key}};
}

QString JsonObjectReader::text(const QString &key, const QString &absent)
{
    const QJsonValue value = take(key);
    if (value.isUndefined())
        return absent;
    if (!value.isString()) {
        fail(key, Message::tr("“%1” must be a single-line string."));
        return absent;
    }
    if (hasControlCharacter(value.toString())) {
        fail(key,
             Message::tr("“%1” contains a control character. In a path, write each backslash "
                         "twice, or use /."));
        return absent;
    }
    return value.toString();
}

QString JsonObjectReader::requiredText(const QString &key)
{
    QString value = text(key, {});
    if (value.isEmpty())
        fail(key, Message::tr("“%1” is missing or empty."));
    return value;
}

int JsonObjectReader::integer(const QString &key, int absent, int smallest, int largest)
{
    const QJsonValue value = take(key);
    if (value.isUndefined())
        return absent;
    const double number = value.toDouble();
    const bool isValidInteger = value.isDouble() && number >= smallest && number <= largest
        && double(int(number)) == number;
    if (!isValidInteger) {
        fail(key,
             Message::tr("“%1” must be an integer from %2 to %3, without quotes.",
                         {QString::number(smallest), QString::number(largest)}));
        return absent;
    }
    return int(number);
}

bool JsonObjectReader::flag(const QString &key, bool absent)
{
    const QJsonValue value = take(key);
    if (!value.isUndefined() && !value.isBool())
        fail(key, Message::tr("“%1” must be true or false."));
    return value.toBool(absent);
}

int JsonObjectReader::word(const QString &key, const QStringList &words, int absent)
{
    const QJsonValue value = take(key);
    if (value.isUndefined())
        return absent;
    const qsizetype found = value.isString() ? words.indexOf(value.toString()) : -1;
    if (found < 0)
        fail(key, Message::tr("“%1” must be one of: %2.", {words.join(QStringLiteral(", "))}));
    return found < 0 ? absent : int(found);
}

QStringList JsonObjectReader::texts(const QString &key)
{
    const QJsonValue value = take(key);
    const QJsonArray items = value.toArray();
    QStringList list;
    for (const auto &item : items) {
        if (item.isString())
            list << item.toString();
    }
    if (list.size() != items.size() || (!value.isUndefined() && !value.isArray()))
        fail(key, Message::tr("“%1” must be a list of strings."));
    return list;
}

QJsonArray JsonObjectReader::requiredArray(const QString &key)
{
    const QJsonValue value = take(key);
    if (!value.isArray())
        fail(key, Message::tr("“%1” must be a list."));
    return value.toArray();
}

Error withMisspeltKey(const Error &error, const QList<Error> &unknownKeyWarnings)
{
    if (error.kind != ErrorKind::ParseFailed || !error.position)
        return error;
    const QString &path = error.position->key;
    const qsizetype keyStart = path.lastIndexOf(u'.') + 1;
    for (const Error &warning : unknownKeyWarnings) {
        const QString other = warning.position.value_or(ErrorPosition()).key;
        const bool isSibling
            = other.startsWith(path.first(keyStart)) && other.lastIndexOf(u'.') + 1 == keyStart;
        const QString key = path.sliced(keyStart);
        if (isSibling
            && !closestSpelling(other.sliced(keyStart), {key, key + QStringLiteral("File")})
                    .isEmpty())
            return warning;
    }
    return error;
}
} // namespace Core
