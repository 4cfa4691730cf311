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
    if (text.isEmpty()) // as the error output of most probes is
        return text;
    // Converting through Latin-1 preserves every byte, whatever the tool's encoding. Quotation
    // marks are kept so that XML attributes stay valid; an unclosed quote extends to the end of its
    // line. sudo's "a password is required" contains no secret. A space counts as a separator only
    // after an option or a few keywords, as a guest can have any name.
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
