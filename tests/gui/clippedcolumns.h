// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/tablepanel.h"

#include <QHeaderView>
#include <QStringList>

// The headings and cells that a table does not show in full. Texts of more than `longest`
// characters are sentences, which may be elided.
inline QStringList clippedColumns(const Gui::TablePanel &table, qsizetype longest)
{
    constexpr int lineHeight = 18; // px
    constexpr int marginsAndIcon = 40; // px
    QStringList clipped;
    const QAbstractItemModel &model = *table.model();
    for (int column = 0; column < model.columnCount(); ++column) {
        if (table.isColumnHidden(column))
            continue;
        const int width = table.columnWidth(column);
        if (table.horizontalHeader()->sectionSizeHint(column) > width)
            clipped << model.headerData(column, Qt::Horizontal).toString();
        for (int row = 0; row < model.rowCount(); ++row) {
            const QModelIndex cell = model.index(row, column);
            const int lines = table.rowHeight(row) / lineHeight; // a high row wraps its text
            const int room = lines * (width - marginsAndIcon) + marginsAndIcon;
            if (cell.data().toString().size() <= longest
                && table.itemDelegate()->sizeHint({}, cell).width() > room)
                clipped << cell.data().toString();
        }
    }
    if (table.horizontalHeader()->length() > table.viewport()->width())
        clipped << QStringLiteral("the last column");
    return clipped;
}
