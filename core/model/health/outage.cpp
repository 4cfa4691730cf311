// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/outage.h"

#include "core/base/shortlist.h"

namespace Core
{
Message Outage::outsideHaText() const
{
    Message text;
    const auto add = [&text](const char *sentence, const QStringList &names) {
        if (names.isEmpty())
            return;
        const Message next = message(sentence, {shortList(names)});
        text
            = text.isEmpty() ? next : Message::tr("%1. %2", {MessageList{text}, MessageList{next}});
    };
    add(QT_TRANSLATE_NOOP("Core", "Also down, without HA: %1"), withoutHa);
    add(QT_TRANSLATE_NOOP("Core", "Suspended by DRBD: %1"), suspended);
    add(QT_TRANSLATE_NOOP("Core", "Without HA, and down if they were running: %1"), neverSeen);
    return text;
}
} // namespace Core
