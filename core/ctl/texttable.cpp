// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/texttable.h"

#include <algorithm>

namespace Ctl
{
namespace
{
QString alignedLine(const QStringList &cells, const QList<int> &widths)
{
    QString line;
    for (int i = 0; i < cells.size(); ++i)
        line += i + 1 < cells.size()
            ? cells[i].leftJustified(widths.value(i)) + QStringLiteral("  ")
            : cells[i];
    while (line.endsWith(u' '))
        line.chop(1);
    return line + u'\n';
}
} // namespace

QString textTable(const QList<QStringList> &rows)
{
    QList<int> widths;
    for (const QStringList &row : rows) {
        widths.resize(std::max(widths.size(), row.size()));
        for (int i = 0; i < row.size(); ++i)
            widths[i] = std::max(widths[i], int(row[i].size()));
    }
    QString text;
    for (const QStringList &row : rows)
        text += alignedLine(row, widths);
    return text;
}

QStringList headingRow(const Core::MessageList &headings)
{
    QStringList row;
    for (const Core::Message &heading : headings)
        row << Core::rendered(heading);
    return row;
}
} // namespace Ctl
