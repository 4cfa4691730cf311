// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/report/pdfwriter.h"

#include "core/report/pdffile.h"

namespace Core::Report
{
namespace
{
// Lengths are in points.
constexpr double pageMargin = 50;
constexpr double bodyWidth = PdfFile::pageSize.width() - 2 * pageMargin;
constexpr double bodyBottom = PdfFile::pageSize.height() - pageMargin;
constexpr double cellPadding = 4;
constexpr double blockGap = 8;
constexpr double bulletIndent = 12;
constexpr double keptAfterHeading = 90; // keeps a heading from being the last line of a page
constexpr double tallestUnsplitRow = 200;

constexpr PdfFont titleFont{PdfFace::Bold, 18};
constexpr PdfFont sectionFont{PdfFace::Bold, 13};
constexpr PdfFont subsectionFont{PdfFace::Bold, 10.5};
constexpr PdfFont bodyFont{PdfFace::Regular, 10};
constexpr PdfFont cellFont{PdfFace::Regular, 9};
constexpr PdfFont columnFont{PdfFace::Bold, 9};
constexpr PdfFont quoteFont{PdfFace::Fixed, 8};

constexpr quint32 textColour = 0x1c2128;
constexpr quint32 mutedColour = 0x57606a;
constexpr quint32 borderColour = 0xd0d5dd;
constexpr quint32 shadeColour = 0xf3f4f6;

struct PdfLine {
    QByteArray text;
    PdfFont font;
    quint32 colour = textColour;
    double height() const { return font.size * 1.35; }
};

struct PdfCell {
    double width = 0;
    quint32 fill = 0;
    QList<PdfLine> lines = {};

    void add(const QString &text, PdfFont font, quint32 colour = textColour)
    {
        for (const QByteArray &line : wrapPdfText(text, font, width - 2 * cellPadding))
            lines << PdfLine{line, font, colour};
    }
};
using PdfRow = QList<PdfCell>;

double heightOfRow(const PdfRow &row)
{
    double tallest = 0;
    for (const PdfCell &cell : row) {
        double height = 0;
        for (const PdfLine &line : cell.lines)
            height += line.height();
        tallest = std::max(tallest, height);
    }
    return tallest + 2 * cellPadding;
}

// Places the blocks of a document from top to bottom, page after page.
class PdfLayout
{
public:
    explicit PdfLayout(const QString &title)
    {
        startPage();
        writeText(title, titleFont);
        m_y += blockGap;
    }

    void operator()(const Heading &heading)
    {
        const bool section = heading.level == Heading::Section;
        m_y += section ? blockGap : 0;
        ensureSpaceOnPage(section ? keptAfterHeading + 2 * sectionFont.size : keptAfterHeading);
        writeText(heading.text, section ? sectionFont : subsectionFont);
        m_y += blockGap / 2;
    }

    void operator()(const Paragraph &paragraph)
    {
        writeText(paragraph.text, bodyFont);
        m_y += blockGap;
    }

    void operator()(const Bullets &bullets)
    {
        for (const QString &item : bullets.items) {
            const PdfLine bullet{winAnsi(QStringLiteral("•")), bodyFont};
            ensureSpaceOnPage(bullet.height());
            drawLine(bullet, {pageMargin, m_y});
            writeText(item, bodyFont, bulletIndent);
            m_y += blockGap / 4;
        }
        m_y += blockGap;
    }

    void operator()(const Code &code)
    {
        PdfCell cell{bodyWidth, shadeColour};
        cell.add(code.text, quoteFont);
        writeRow({cell}, {});
        m_y += blockGap;
    }

    void operator()(const Table &table)
    {
        int shares = 0;
        for (const Column &column : table.columns)
            shares += column.share;
        PdfRow headings;
        for (const Column &column : table.columns) {
            headings << PdfCell{bodyWidth * column.share / shares, shadeColour};
            headings.last().add(column.heading, columnFont);
        }
        ensureSpaceOnPage(2 * heightOfRow(headings));
        writeRow(headings, {});
        for (const QList<Cell> &cells : table.rows) {
            PdfRow row;
            for (const Cell &cell : cells) {
                row << PdfCell{headings[row.size()].width, fillColourOf(cell.tone)};
                row.last().add(cell.text, cellFont);
                if (!cell.quote.isEmpty())
                    row.last().add(cell.quote, quoteFont, mutedColour);
            }
            writeRow(row, headings);
        }
        m_y += blockGap;
    }

    void operator()(const PageBreak &) { startPage(); }

    void operator()(const Chart &chart)
    {
        constexpr double sideWidth = 110; // the width of the label column and of the value column
        constexpr int axisWidth = int(bodyWidth - 2 * sideWidth);
        constexpr double axisStart = pageMargin + sideWidth;
        constexpr double barHeight = 12;
        const PdfLine end{winAnsi(chart.end), cellFont, mutedColour};
        drawLine({winAnsi(chart.start), cellFont, mutedColour}, {axisStart, m_y});
        drawLine(end, {axisStart + axisWidth - widthOf(end.text, cellFont), m_y});
        m_y += barHeight + cellPadding;
        for (const Chart::Bar &bar : chart.bars) {
            ensureSpaceOnPage(barHeight);
            const auto [first, length] = barSpan(bar, axisWidth);
            const quint32 colour = barColourOf(bar.tone);
            m_file.drawBox({axisStart, m_y, axisWidth, barHeight}, shadeColour, shadeColour);
            m_file.drawBox({axisStart + first, m_y, double(length), barHeight}, colour, colour);
            const QByteArrayList label = wrapPdfText(bar.label, cellFont, sideWidth - 2 * blockGap);
            drawLine(
                {label.size() > 1 ? QByteArray(label.first() + "...") : label.first(), cellFont},
                {pageMargin, m_y});
            drawLine({winAnsi(bar.value), cellFont}, {axisStart + axisWidth + blockGap, m_y});
            m_y += barHeight + cellPadding;
        }
        m_y += blockGap;
    }

    PdfFile &addPageNumbers()
    {
        for (qsizetype page = 0; page < m_file.pageCount(); ++page) {
            const PdfLine number{QByteArray::number(page + 1) + " / "
                                     + QByteArray::number(m_file.pageCount()),
                                 cellFont, mutedColour};
            m_file.setCurrentPage(page);
            drawLine(number,
                     {pageMargin + bodyWidth - widthOf(number.text, number.font),
                      bodyBottom + 2 * blockGap});
        }
        return m_file;
    }

private:
    void startPage()
    {
        m_file.addPage();
        m_y = pageMargin;
    }

    void ensureSpaceOnPage(double height)
    {
        if (m_y + height > bodyBottom)
            startPage();
    }

    void drawLine(const PdfLine &line, QPointF topLeft)
    {
        m_file.drawText(topLeft + QPointF(0, line.font.size), line.text, line.font, line.colour);
    }

    void writeText(const QString &text, PdfFont font, double indent = 0)
    {
        for (const QByteArray &characters : wrapPdfText(text, font, bodyWidth - indent)) {
            const PdfLine line{characters, font};
            ensureSpaceOnPage(line.height());
            drawLine(line, {pageMargin + indent, m_y});
            m_y += line.height();
        }
    }

    // Draws the lines that fit on this page and removes them from the row. True if none is left.
    bool drawPartOfRow(PdfRow &row)
    {
        const double height = std::min(heightOfRow(row), bodyBottom - m_y);
        bool complete = true;
        double x = pageMargin;
        for (PdfCell &cell : row) {
            m_file.drawBox({x, m_y, cell.width, height}, cell.fill, borderColour);
            double y = m_y + cellPadding;
            while (!cell.lines.isEmpty() && y + cell.lines.first().height() <= bodyBottom) {
                const PdfLine line = cell.lines.takeFirst();
                drawLine(line, {x + cellPadding, y});
                y += line.height();
            }
            complete = complete && cell.lines.isEmpty();
            x += cell.width;
        }
        m_y += height;
        return complete;
    }

    void continueTable(PdfRow headings)
    {
        startPage();
        if (!headings.isEmpty() && heightOfRow(headings) <= tallestUnsplitRow)
            drawPartOfRow(headings);
    }

    void writeRow(PdfRow row, const PdfRow &headings)
    {
        if (m_y + std::min(heightOfRow(row), tallestUnsplitRow) > bodyBottom)
            continueTable(headings);
        while (!drawPartOfRow(row))
            continueTable(headings);
    }

    PdfFile m_file;
    double m_y = 0;
};
} // namespace

QByteArray toPdf(const Document &document)
{
    PdfLayout layout(document.title);
    for (const Block &block : document.blocks)
        std::visit(layout, block);
    return layout.addPageNumbers().content(printable(document.title), document.language);
}
} // namespace Core::Report
