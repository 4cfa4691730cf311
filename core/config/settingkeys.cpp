// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/config/settingkeys.h"

#include <QList>

namespace Core
{
const QList<SettingRow> &settingRows()
{
    using enum SettingKey;
    static const QJsonValue noText(QLatin1String("")); // empty, but not null like QString()
    static const QList<SettingRow> rows{
        {.key = Language,
         .name = "language",
         .fallback = QStringLiteral("system"),
         .words = {QStringLiteral("system"), QStringLiteral("en"), QStringLiteral("fr")}},
        {.key = Theme,
         .name = "theme",
         .fallback = QStringLiteral("system"),
         .words = {QStringLiteral("system"), QStringLiteral("light"), QStringLiteral("dark")}},
        {.key = ReduceMotion, .name = "reduceMotion", .fallback = false},
        {.key = EvidenceFont, .name = "evidenceFont", .fallback = noText},
        {.key = EvidenceFontSize,
         .name = "evidenceFontSize",
         .fallback = 10,
         .smallest = 6,
         .largest = 32},
        {.key = LastCluster, .name = "lastCluster", .fallback = noText},
        {.key = OpenLastCluster, .name = "openLastCluster", .fallback = true},
        {.key = TrayIcon, .name = "trayIcon", .fallback = false},
        {.key = MutedIncidents, .name = "mutedIncidents", .fallback = noText},
        {.key = LockPassphrase, .name = "lockPassphrase", .fallback = noText},
        {.key = Locked, .name = "locked", .fallback = false},
        {.key = LookForUpdates, .name = "lookForUpdates", .fallback = false},
        {.key = UpdateAddress,
         .name = "updateAddress",
         .fallback = QString(QLatin1String(BINOME_UPDATE_ADDRESS))},
        {.key = UpdateAsked, .name = "updateAsked", .fallback = noText},
        {.key = WindowGeometry, .name = "windowGeometry", .fallback = noText, .perProfile = true},
        {.key = WindowState, .name = "windowState", .fallback = noText, .perProfile = true},
    };
    return rows;
}

// The rows are in the order of the keys, which a unit test checks.
const SettingRow &settingRow(SettingKey key)
{
    return settingRows().at(qsizetype(key));
}
} // namespace Core
