// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/shortlist.h"

namespace Core
{
Argument shortList(const QStringList &names, qsizetype limit)
{
    QString first = names.mid(0, limit).join(QStringLiteral(", "));
    if (names.size() <= limit)
        return first;
    return MessageList{
        message(QT_TRANSLATE_N_NOOP("Core", "%1 and %n more"), {first}, int(names.size() - limit))};
}

Message withShortLists(Message text)
{
    for (Argument &argument : text.args) {
        if (const auto *names = std::get_if<QString>(&argument))
            argument = shortList(names->split(QStringLiteral(", ")));
    }
    return text;
}
} // namespace Core
