// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/log.h"

#include "core/base/secretpatterns.h"

#include <QRegularExpression>

namespace Core
{
Q_LOGGING_CATEGORY(lcSsh, "binome.ssh", QtInfoMsg)
Q_LOGGING_CATEGORY(lcBmc, "binome.bmc", QtInfoMsg)
Q_LOGGING_CATEGORY(lcCollect, "binome.collect", QtInfoMsg)
Q_LOGGING_CATEGORY(lcStore, "binome.store", QtInfoMsg)
Q_LOGGING_CATEGORY(lcConfig, "binome.config", QtInfoMsg)
Q_LOGGING_CATEGORY(lcGui, "binome.gui", QtInfoMsg)

QByteArray redacted(const QByteArray &text)
{
    // Latin-1 in and out keeps every byte, whatever the encoding of the tool was.
    // Quotation marks stay: what was an attribute of XML is to be one behind it, too. One that is
    // not closed covers the rest of its line. sudo's "a password is required" holds no secret.
    // A blank separates the value only from an option or a few words, as a guest can have any name.
    static const QRegularExpression secrets(
        QStringLiteral(R"(((?:%1(?:\s*[=:]\s*|"\s*:\s*(?=")))"
                       R"(|(?:--%1|passw(?:or)?d\w*|secret|community)(?! is required\b)\s+)["']?))"
                       R"((?:(?<=")[^"]*(?=")|(?<=')[^']*(?=')|(?<=["'])[^\n]*|[^\s"'<>]+))")
            .arg(secretNamePattern()),
        QRegularExpression::CaseInsensitiveOption);
    const QString mask = QStringLiteral("\\1***");
    QString latin = QString::fromLatin1(text);
    for (const QRegularExpression &form : otherSecretForms())
        latin.replace(form, mask);
    latin.replace(secrets, mask);
    return latin.toLatin1();
}
} // namespace Core
