// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/settingclasses.h"

#include <QDir>
#include <QFile>
#include <QHash>

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
struct ClassedSetting {
    QString key; // may start or end with "*"
    QStringList values; // empty for any value
    bool isChecked = false;

    bool hasKey(const QString &candidate) const
    {
        if (key.startsWith(u'*'))
            return candidate.endsWith(QStringView(key).sliced(1));
        if (key.endsWith(u'*'))
            return candidate.startsWith(QStringView(key).chopped(1));
        return candidate == key;
    }
};
using SettingTables = QHash<QString, QList<ClassedSetting>>; // by scope

void readSettingTable(const QString &text, SettingTables &tables)
{
    QString scope;
    bool isChecked = false;
    for (const QString &line : text.split(u'\n', Qt::SkipEmptyParts)) {
        if (line.startsWith(u'[')) {
            scope = line.sliced(1).section(u']', 0, 0);
        } else if (!line.startsWith(u' ')) {
            isChecked = line.startsWith(u"modelled:") || line.startsWith(u"no effect:");
        } else {
            for (const QString &entry : line.split(u' ', Qt::SkipEmptyParts))
                tables[scope] << ClassedSetting{
                    .key = entry.section(u'=', 0, 0),
                    .values = entry.section(u'=', 1).split(u'|', Qt::SkipEmptyParts),
                    .isChecked = isChecked};
        }
    }
}

QList<ClassedSetting> settingTableOf(const QString &scope)
{
    static const SettingTables tables = [] {
        SettingTables read;
        for (const QFileInfo &table : QDir(u":/schema"_s).entryInfoList({u"*.settings"_s})) {
            QFile file(table.filePath());
            if (file.open(QIODevice::ReadOnly | QIODevice::Text))
                readSettingTable(QString::fromUtf8(file.readAll()), read);
        }
        return read;
    }();
    return tables.value(scope);
}

// Pacemaker has several spellings of a boolean, and ignores the case of a value.
bool isSameSettingValue(const QString &listed, const QString &value)
{
    static const QStringList yes{u"true"_s, u"yes"_s, u"on"_s, u"y"_s, u"1"_s};
    static const QStringList no{u"false"_s, u"no"_s, u"off"_s, u"n"_s, u"0"_s};
    if (listed == u"true" || listed == u"false")
        return (listed == u"true" ? yes : no).contains(value, Qt::CaseInsensitive);
    return listed.compare(value, Qt::CaseInsensitive) == 0;
}
} // namespace

void addIfUnchecked(UncheckedSettings &found, const UncheckedSetting &setting)
{
    constexpr qsizetype longestWord = 100; // both words become part of a problem's id
    bool dependsOnValue = false;
    for (const ClassedSetting &entry : settingTableOf(setting.scope)) {
        if (!entry.hasKey(setting.key))
            continue;
        dependsOnValue = dependsOnValue || !entry.values.isEmpty();
        const bool applies = entry.values.isEmpty()
            || std::ranges::any_of(entry.values, [&setting](const QString &listed) {
                                 return isSameSettingValue(listed, setting.value);
                             });
        if (applies && entry.isChecked)
            return;
    }
    found << UncheckedSetting{.scope = setting.scope,
                              .key = setting.key.left(longestWord),
                              .value = dependsOnValue ? setting.value.left(longestWord) : QString(),
                              .owner = setting.owner};
}

QStringList keysClassedByValue(const QString &scope)
{
    QStringList keys;
    for (const ClassedSetting &entry : settingTableOf(scope)) {
        if (!entry.values.isEmpty())
            keys << entry.key;
    }
    return keys;
}
} // namespace Core
