// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/pvesections.h"

#include "core/parse/cursor.h"
#include "core/parse/settingclasses.h"

#include <QRegularExpression>

#include <algorithm>

namespace Core
{
namespace
{
QString sectionText(QByteArrayView word)
{
    constexpr qsizetype longest = 4096; // bytes; the longest value is a path
    return QString::fromUtf8(word.first(std::min(word.size(), longest)));
}
} // namespace

bool PveSection::isTrue(const char *key) const
{
    return values.value(QString::fromLatin1(key), QStringLiteral("0")) != QStringLiteral("0");
}

QStringList PveSection::list(const char *key) const
{
    static const QRegularExpression between(QStringLiteral("[,;\\s]+"));
    return value(key).split(between, Qt::SkipEmptyParts);
}

QList<NodeName> PveSection::nodes() const
{
    QList<NodeName> names;
    for (const QString &node : list("nodes"))
        names << NodeName(node.section(u':', 0, 0)); // "pve1:2"
    return names;
}

void takeLine(QList<PveSection> &sections, QByteArrayView line)
{
    if (line.isEmpty() || line[0] == '#')
        return;
    if (!isBlank(line[0])) {
        if (const std::optional<KeyValue> heading = keyValue(line))
            sections << PveSection{sectionText(heading->key), sectionText(heading->value), {}};
        return;
    }
    Cursor cursor(withoutBlanks(line));
    const QString key = sectionText(cursor.word());
    if (!sections.isEmpty())
        sections.last().values.insert(key, sectionText(withoutBlanks(cursor.rest())));
}

UncheckedSettings uncheckedSettingsIn(const QList<PveSection> &sections, const QString &scope)
{
    UncheckedSettings found;
    for (const PveSection &section : sections) {
        if (section.isTrue("disable") || found.size() >= maximumRows)
            continue;
        const qsizetype before = found.size();
        addIfUnchecked(found, {scope, QStringLiteral("type"), section.type, section.name});
        QStringList keys = found.size() == before ? section.values.keys() : QStringList();
        keys.sort();
        for (const QString &key : std::as_const(keys))
            addIfUnchecked(found, {scope, key, section.values.value(key), section.name});
    }
    return found;
}
} // namespace Core
