// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/report/htmlwriter.h"

namespace Core::Report
{
using namespace Qt::StringLiterals;

namespace
{
constexpr QLatin1StringView htmlPage{R"(<!DOCTYPE html>
<html lang="%1">
<head>
<meta charset="utf-8"/>
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'"/>
<meta name="viewport" content="width=device-width, initial-scale=1"/>
<title>%2</title>
<style>
body { font: 15px/1.45 sans-serif; color: #1c2128; background: #fff; max-width: 60em;
  margin: 2em auto; padding: 0 1em; }
h2 { margin-top: 1.6em; }
p, li, td, pre { white-space: pre-wrap; overflow-wrap: anywhere; }
table { border-collapse: collapse; width: 100%; table-layout: fixed; margin: 0.8em 0; }
th, td { border: 1px solid #d0d5dd; padding: 0.3em 0.6em; text-align: left; vertical-align: top; }
th, pre { background: #f3f4f6; }
pre { padding: 0.6em; }
.chart, .chart td { border: 0; }
.bar, .bar td { border: 0; margin: 0; padding: 0; }
td code { display: block; color: #57606a; font-size: 0.85em; }
</style>
</head>
<body>
<h1>%2</h1>
%3
</body>
</html>
)"};

QString htmlText(const QString &plain)
{
    return printable(plain).toHtmlEscaped();
}

QString htmlElement(const QString &name, const QString &plain)
{
    return u"<%1>%2</%1>"_s.arg(name, htmlText(plain));
}

QString htmlCell(const Cell &cell)
{
    QString html = u"<td"_s;
    if (cell.tone != Tone::Neutral)
        html += u" style=\"background: #%1\""_s.arg(fillColourOf(cell.tone), 6, 16, QChar(u'0'));
    html += u'>' + htmlText(cell.text);
    if (!cell.quote.isEmpty())
        html += htmlElement(u"code"_s, cell.quote);
    return html + u"</td>"_s;
}

// A table with widths as attributes, because QTextDocument can render that too.
QString htmlBar(const Chart::Bar &bar)
{
    const auto [first, length] = barSpan(bar, 100);
    const auto part = [](int width, quint32 colour) {
        if (width == 0)
            return QString();
        return u"<td width=\"%1%\" bgcolor=\"#%2\">&#160;</td>"_s.arg(QString::number(width),
                                                                      QString::number(colour, 16));
    };
    const quint32 track = fillColourOf(Tone::Unknown);
    return u"<table class=\"bar\" width=\"100%\" cellspacing=\"0\"><tr>"_s + part(first, track)
        + part(length, barColourOf(bar.tone)) + part(100 - first - length, track)
        + u"</tr></table>"_s;
}

struct HtmlBlock {
    QString operator()(const Heading &heading) const
    {
        return htmlElement(u'h' + QString::number(heading.level), heading.text);
    }

    QString operator()(const Paragraph &paragraph) const
    {
        return htmlElement(u"p"_s, paragraph.text);
    }

    QString operator()(const Bullets &bullets) const
    {
        QString html = u"<ul>\n"_s;
        for (const QString &item : bullets.items)
            html += htmlElement(u"li"_s, item) + u'\n';
        return html + u"</ul>"_s;
    }

    QString operator()(const Code &code) const { return htmlElement(u"pre"_s, code.text); }

    QString operator()(const PageBreak &) const
    {
        return u"<p style=\"page-break-after: always\">&#160;</p>"_s;
    }

    QString operator()(const Chart &chart) const
    {
        QString html
            = u"<table class=\"chart\" width=\"100%\">\n<tr><td width=\"22%\"></td><td width=\"28%\">%1</td><td width=\"28%\" style=\"text-align: right\">%2</td><td width=\"22%\"></td></tr>\n"_s
                  .arg(htmlText(chart.start), htmlText(chart.end));
        for (const Chart::Bar &bar : chart.bars)
            html += u"<tr><td>%1</td><td colspan=\"2\">%2</td><td>%3</td></tr>\n"_s.arg(
                htmlText(bar.label), htmlBar(bar), htmlText(bar.value));
        return html + u"</table>"_s;
    }

    QString operator()(const Table &table) const
    {
        int shares = 0;
        for (const Column &column : table.columns)
            shares += column.share;
        QString html = u"<table width=\"100%\" cellspacing=\"0\">\n<thead><tr>"_s;
        for (const Column &column : table.columns) {
            html += u"<th width=\"%1%\">%2</th>"_s.arg(QString::number(100 * column.share / shares),
                                                       htmlText(column.heading));
        }
        html += u"</tr></thead>\n"_s;
        for (const QList<Cell> &row : table.rows) {
            html += u"<tr>"_s;
            for (const Cell &cell : row)
                html += htmlCell(cell);
            html += u"</tr>\n"_s;
        }
        return html + u"</table>"_s;
    }
};
} // namespace

QByteArray toHtml(const Document &document)
{
    QStringList blocks;
    for (const Block &block : document.blocks)
        blocks << std::visit(HtmlBlock(), block);
    return htmlPage.arg(htmlText(document.language), htmlText(document.title), blocks.join(u'\n'))
        .toUtf8();
}
} // namespace Core::Report
