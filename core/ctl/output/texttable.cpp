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

QStringList wrappedLines(QString text, qsizetype width)
{
    QStringList lines;
    while (text.size() > width) {
        const qsizetype command = text.indexOf(u"binomectl ");
        const qsizetype space
            = text.lastIndexOf(u' ', command < 0 ? width : std::min(width, command));
        if (space <= 0)
            break;
        lines << text.left(space);
        text = text.mid(space + 1);
    }
    return lines << text;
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

QString wrappedTable(const QList<QStringList> &rows, qsizetype width)
{
    constexpr qsizetype narrowest = 24;
    const qsizetype last = rows.value(0).size() - 1;
    for (qsizetype column = 0; column < last; ++column) {
        qsizetype widest = 0;
        for (const QStringList &row : rows)
            widest = std::max(widest, row.value(column).size());
        width -= widest + 2;
    }
    QList<QStringList> wrapped;
    for (QStringList row : rows) {
        for (const QString &line :
             wrappedLines(row.last().trimmed().replace(u'\n', u' '), std::max(width, narrowest))) {
            row.last() = line;
            wrapped << row;
            row.fill({});
        }
    }
    return textTable(wrapped);
}

QStringList renderedRow(const Core::MessageList &cells)
{
    QStringList row;
    for (const Core::Message &cell : cells)
        row << Core::rendered(cell);
    return row;
}
} // namespace Ctl
