// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/report/markdownwriter.h"

#include <QRegularExpression>

namespace Core::Report
{
using namespace Qt::StringLiterals;

namespace
{
// One line of Markdown that is rendered as exactly this text.
QString markdownText(const QString &plain)
{
    // Inline markup, then the parts of an address that would turn it into a link.
    static const QRegularExpression markup(uR"(([\\`*_\[\]<>&|#~$@]|:(?=//)|(?<=www)\.))"_s,
                                           QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression listMarker(uR"(^(\d*)([-+=]|[.)](?= |$)))"_s);
    QString text = printable(plain).trimmed().replace(markup, uR"(\\1)"_s);
    const QRegularExpressionMatch marker = listMarker.match(text);
    const bool isDate = !marker.captured(1).isEmpty() && marker.captured(2) == u"-";
    if (marker.hasMatch() && !isDate)
        text.insert(marker.capturedStart(2), u'\\');
    return text.replace(u'\n', u"<br/>"_s);
}

QString markdownRow(const QStringList &cells)
{
    return u"| "_s + cells.join(u" | "_s) + u" |"_s;
}

struct MarkdownBlock {
    QString operator()(const Heading &heading) const
    {
        return QString(heading.level, u'#') + u' ' + markdownText(heading.text);
    }

    QString operator()(const Paragraph &paragraph) const { return markdownText(paragraph.text); }

    QString operator()(const Bullets &bullets) const
    {
        QStringList lines;
        for (const QString &item : bullets.items)
            lines << u"- "_s + markdownText(item);
        return lines.join(u'\n');
    }

    QString operator()(const Code &code) const
    {
        const QString text = printable(code.text);
        QString fence = u"```"_s;
        while (text.contains(fence))
            fence += fence;
        return fence + u'\n' + text + u'\n' + fence;
    }

    QString operator()(const PageBreak &) const { return u"---"_s; }

    QString operator()(const Chart &chart) const
    {
        constexpr int steps = 30;
        Table table{.columns = {{}, {chart.start + u" → "_s + chart.end}, {}}};
        for (const Chart::Bar &bar : chart.bars) {
            const auto [first, length] = barSpan(bar, steps);
            const QString cells = QString(first, u'░') + QString(length, u'█');
            table.rows << QList<Cell>{{bar.label}, {cells.leftJustified(steps, u'░')}, {bar.value}};
        }
        return (*this)(table);
    }

    QString operator()(const Table &table) const
    {
        QStringList headings;
        for (const Column &column : table.columns)
            headings << markdownText(column.heading);
        QStringList lines{markdownRow(headings),
                          markdownRow(QStringList(headings.size(), u"---"_s))};
        for (const QList<Cell> &row : table.rows) {
            QStringList cells;
            for (const Cell &cell : row) {
                cells << markdownText(cell.text);
                if (!cell.quote.isEmpty())
                    cells.last() += u"<br/>“"_s + markdownText(cell.quote) + u'”';
            }
            lines << markdownRow(cells);
        }
        return lines.join(u'\n');
    }
};
} // namespace

QByteArray toMarkdown(const Document &document)
{
    QStringList blocks{u"# "_s + markdownText(document.title)};
    for (const Block &block : document.blocks)
        blocks << std::visit(MarkdownBlock(), block);
    return blocks.join(u"\n\n"_s).toUtf8() + '\n';
}
} // namespace Core::Report
