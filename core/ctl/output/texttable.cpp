// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/output/texttable.h"

#include <algorithm>

namespace Ctl
{
namespace
{
QString alignedLine(const QStringList &cells, const QList<qsizetype> &widths)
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

QString textTable(const QList<QStringList> &rows, const QString &indent, qsizetype widestColumn)
{
    QList<qsizetype> widths;
    for (const QStringList &row : rows) {
        widths.resize(std::max(widths.size(), row.size()));
        for (int i = 0; i < row.size(); ++i)
            widths[i] = std::clamp(row[i].size(), widths[i], widestColumn);
    }
    QString text;
    for (const QStringList &row : rows)
        text += indent + alignedLine(row, widths);
    return text;
}

QStringList renderedRow(const Core::MessageList &cells)
{
    QStringList row;
    for (const Core::Message &cell : cells)
        row << Core::rendered(cell);
    return row;
}
} // namespace Ctl
