// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>
#include <QString>

namespace I18n
{
// One line of translations/messages.jsonl.
struct CatalogEntry {
    QString code;
    QString text;
    bool plural = false;
    bool retired = false;
    QList<QString> former;
};

// An invalid line yields an entry without a code.
QList<CatalogEntry> readCatalog();
} // namespace I18n
