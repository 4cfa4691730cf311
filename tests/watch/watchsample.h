// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/watch/alert.h"

namespace Testing
{
// Text that a compromised node could put in a name or a log line.
inline const QString hostileText = QStringLiteral(
    "a\"}\\ <!channel> & {{topic}} $(touch x) é\r\nBcc: other@example.org\r\n.\r\n");

inline QDateTime nightAt(int seconds)
{
    return QDateTime(QDate(2026, 3, 2), QTime(2, 0), Qt::UTC).addSecs(seconds);
}

inline Core::IncidentRecord nodeFailure(const QString &id = QStringLiteral("first"),
                                        const QString &node = QStringLiteral("node1"))
{
    return {.id = id,
            .subject = node,
            .from = nightAt(10),
            .title = Core::message("%1 failed", {node})};
}

inline Watch::Alert alertAbout(const Core::IncidentRecord &record,
                               Watch::AlertEvent event = Watch::AlertEvent::Opened)
{
    return Watch::alertOf(event, QStringLiteral("duo"), record, nightAt(20));
}
} // namespace Testing
