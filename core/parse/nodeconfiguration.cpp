// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/nodeconfiguration.h"

#include "core/base/log.h"
#include "core/parse/cursor.h"

#include <algorithm>

namespace Core
{
Expected<NodeConfiguration> parseNodeConfiguration(QByteArrayView text)
{
    return parsed([text] {
        constexpr auto &kinds = enumWords<ConfigurationKind>;
        NodeConfiguration configuration;
        QString *item = nullptr;
        for (Lines lines(text); lines.nextNonBlank();) {
            lines.limit(lines.number());
            Cursor cursor = lines.cursor();
            if (item && cursor.skip('\t')) {
                *item += QString::fromUtf8(redacted(cursor.rest().toByteArray())) + u'\n';
                continue;
            }
            const QByteArrayView word = cursor.word();
            if (word == QByteArrayView("end"))
                return configuration;
            const auto *kind = std::ranges::find_if(
                kinds, [word](const char *name) { return word == QByteArrayView(name); });
            if (kind == kinds.end() || !cursor.skip(' ') || cursor.atEnd())
                throw cursor.failure(expectedLineMessage("file"));
            item = &configuration.items[ConfigurationKind(kind - kinds.begin())]
                                       [QString::fromUtf8(cursor.rest())];
        }
        // The remaining items of a truncated text would count as missing.
        throw failureAt(text, text.size(), expectedLineMessage("end"));
    });
}

QByteArray nodeConfigurationText(const NodeConfiguration &configuration)
{
    QString text;
    for (const auto &[kind, texts] : configuration.items.asKeyValueRange()) {
        for (const auto &[name, content] : texts.asKeyValueRange()) {
            text += word(kind) + u' ' + name + u'\n';
            for (const QString &line : content.split(u'\n', Qt::SkipEmptyParts))
                text += u'\t' + line + u'\n';
        }
    }
    return text.toUtf8() + "end\n";
}
} // namespace Core
