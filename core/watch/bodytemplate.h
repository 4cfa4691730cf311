// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/watch/alert.h"

namespace Watch
{
// The JSON body of a webhook. Placeholders are replaced inside parsed strings, in one pass, so a
// value can neither change the structure nor introduce another placeholder.
//   "{{title}}"        a key of toJson(Alert), or "topic"
//   "{{title|html}}"   the same with &, < and > escaped
//   {"$choose": {"critical": A, "warning": B, "ended": C, "test": D}}
class BodyTemplate
{
public:
    static Core::Expected<BodyTemplate> parse(const QByteArray &json);
    static QStringList builtInNames();
    static QString builtInPath(const QString &name);

    bool usesTopic() const { return m_usesTopic; }
    QJsonObject render(const Alert &alert, const QString &topic) const;

private:
    Core::Expected<void> check(const QJsonValue &value);

    QJsonObject m_root;
    bool m_usesTopic = false;
};
} // namespace Watch
