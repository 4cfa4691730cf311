// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QJsonObject>
#include <QList>
#include <QString>

namespace Core
{
// An event that is stored alongside the graphs by the code that monitors the cluster.
struct PastNote {
    static constexpr QLatin1String permanentSubject{
        "home"}; // subject of permanent notes, never pruned
    qint64 at = 0; // ms since the epoch
    QString subject; // the subject of the event
    QJsonObject what;
    friend bool operator==(const PastNote &, const PastNote &) = default;
};
// A period during which a console was open and at least one machine responded.
struct Watched {
    qint64 from = 0; // seconds since the epoch
    qint64 to = 0; // accurate to a minute
    friend bool operator==(const Watched &, const Watched &) = default;
};
struct Past {
    QList<PastNote> notes; // oldest first
    QList<Watched> watched; // oldest first
};
} // namespace Core
