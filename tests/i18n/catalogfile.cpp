// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/i18n/catalogfile.h"

#include "tests/place.h"

#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QVariant>

namespace I18n
{
QList<CatalogEntry> readCatalog()
{
    QFile file(Testing::source(QStringLiteral("translations/messages.jsonl")));
    if (!file.open(QIODevice::ReadOnly))
        return {};
    QList<CatalogEntry> entries;
    while (!file.atEnd()) {
        const QJsonObject json = QJsonDocument::fromJson(file.readLine()).object();
        entries.append({.code = json.value(u"code").toString(),
                        .text = json.value(u"text").toString(),
                        .plural = json.value(u"plural").toBool(),
                        .retired = json.value(u"retired").toBool(),
                        .former = json.value(u"former").toVariant().toStringList()});
    }
    return entries;
}
} // namespace I18n
