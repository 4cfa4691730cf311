// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/config/jsonobjectreader.h"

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
    QJsonValue value = m_object.value(key);
    m_object.remove(key);
    return value;
}

void JsonObjectReader::fail(const QString &key, Message why)
{
    why.args = {m_place + key};
    if (!m_error)
        m_error = Error{ErrorKind::ParseFailed, why, {}, ErrorPosition{.key = m_place + key}};
}

QString JsonObjectReader::text(const QString &key, const QString &absent)
{
    const QJsonValue value = take(key);
    if (value.isUndefined())
        return absent;
    if (!value.isString() || hasControlCharacter(value.toString())) {
        fail(key, Message::tr("“%1” must be a single-line string."));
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
    const bool whole = value.isDouble() && number >= smallest && number <= largest
        && double(int(number)) == number;
    if (!whole) {
        fail(key, Message::tr("“%1” must be an integer in the allowed range."));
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
        fail(key, Message::tr("“%1” has a value that this release does not support."));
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
} // namespace Core
