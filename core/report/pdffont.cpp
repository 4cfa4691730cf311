// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/report/pdffont.h"

#include "core/report/reportdocument.h"

#include <algorithm>
#include <array>

namespace Core::Report
{
namespace
{
// In thousandths of the font size, for the codes 32 to 255.
constexpr std::array<quint16, 224> helveticaWidths{
    278,  278, 355, 556, 556,  889, 667, 191, 333, 333, 389, 584,  278, 333,  278,  278,  556, 556,
    556,  556, 556, 556, 556,  556, 556, 556, 278, 278, 584, 584,  584, 556,  1015, 667,  667, 722,
    722,  667, 611, 778, 722,  278, 500, 667, 556, 833, 722, 778,  667, 778,  722,  667,  611, 722,
    667,  944, 667, 667, 611,  278, 278, 278, 469, 556, 333, 556,  556, 500,  556,  556,  278, 556,
    556,  222, 222, 500, 222,  833, 556, 556, 556, 556, 333, 500,  278, 556,  500,  722,  500, 500,
    500,  334, 260, 334, 584,  350, 556, 350, 222, 556, 333, 1000, 556, 556,  333,  1000, 667, 333,
    1000, 350, 611, 350, 350,  222, 222, 333, 333, 350, 556, 1000, 333, 1000, 500,  333,  944, 350,
    500,  667, 278, 333, 556,  556, 556, 556, 260, 556, 333, 737,  370, 556,  584,  333,  737, 333,
    400,  584, 333, 333, 333,  556, 537, 278, 333, 333, 365, 556,  834, 834,  834,  611,  667, 667,
    667,  667, 667, 667, 1000, 722, 667, 667, 667, 667, 278, 278,  278, 278,  722,  722,  778, 778,
    778,  778, 778, 584, 778,  722, 722, 722, 722, 667, 667, 611,  556, 556,  556,  556,  556, 556,
    889,  500, 556, 556, 556,  556, 278, 278, 278, 278, 556, 556,  556, 556,  556,  556,  556, 584,
    611,  556, 556, 556, 556,  500, 556, 500};
constexpr std::array<quint16, 224> helveticaBoldWidths{
    278,  333, 474, 556, 556,  889, 722, 238, 333, 333, 389, 584,  278, 333,  278, 278,  556, 556,
    556,  556, 556, 556, 556,  556, 556, 556, 333, 333, 584, 584,  584, 611,  975, 722,  722, 722,
    722,  667, 611, 778, 722,  278, 556, 722, 611, 833, 722, 778,  667, 778,  722, 667,  611, 722,
    667,  944, 667, 667, 611,  333, 278, 333, 584, 556, 333, 556,  611, 556,  611, 556,  333, 611,
    611,  278, 278, 556, 278,  889, 611, 611, 611, 611, 389, 556,  333, 611,  556, 778,  556, 556,
    500,  389, 280, 389, 584,  350, 556, 350, 278, 556, 500, 1000, 556, 556,  333, 1000, 667, 333,
    1000, 350, 611, 350, 350,  278, 278, 500, 500, 350, 556, 1000, 333, 1000, 556, 333,  944, 350,
    500,  667, 278, 333, 556,  556, 556, 556, 280, 556, 333, 737,  370, 556,  584, 333,  737, 333,
    400,  584, 333, 333, 333,  611, 556, 278, 333, 333, 365, 556,  834, 834,  834, 611,  722, 722,
    722,  722, 722, 722, 1000, 722, 667, 667, 667, 667, 278, 278,  278, 278,  722, 722,  778, 778,
    778,  778, 778, 584, 778,  722, 722, 722, 722, 667, 667, 611,  556, 556,  556, 556,  556, 556,
    889,  556, 556, 556, 556,  556, 278, 278, 278, 278, 611, 611,  611, 611,  611, 611,  611, 584,
    611,  611, 611, 611, 611,  556, 611, 556};
constexpr int courierWidth = 600;

// The codes 128 to 159, where WinAnsiEncoding differs from Latin-1. A space marks an unused code.
constexpr QStringView winAnsiExtras = u"€ ‚ƒ„…†‡ˆ‰Š‹Œ Ž  ‘’“”•–—˜™š›œ žŸ";

QByteArray winAnsiCharacter(char32_t character)
{
    if (character <= 0xff)
        return {1, char(character)};
    if (character == U'\u202f') // narrow no-break space
        return "\xa0";
    if (character == U'→')
        return "->";
    const QString text = QString::fromUcs4(&character, 1);
    if (const qsizetype extra = winAnsiExtras.indexOf(text); extra >= 0)
        return {1, char(128 + extra)};
    const QChar base = text.normalized(QString::NormalizationForm_D).front();
    if (base.unicode() < 0x80 && base.isLetter())
        return {1, base.toLatin1()};
    return "[U+" + QByteArray::number(uint(character), 16).toUpper().rightJustified(4, '0') + ']';
}

double characterWidth(char character, PdfFont font)
{
    const auto &widths = font.face == PdfFace::Bold ? helveticaBoldWidths : helveticaWidths;
    const size_t index = std::max<size_t>(uchar(character), ' ') - ' ';
    return (font.face == PdfFace::Fixed ? courierWidth : widths[index]) * font.size / 1000;
}

// How many characters go on the first line; at least one.
qsizetype firstLineLength(QByteArrayView text, PdfFont font, double width)
{
    qsizetype afterSpace = 0;
    for (qsizetype i = 0; i < text.size(); ++i) {
        width -= characterWidth(text[i], font);
        if (text[i] == ' ')
            afterSpace = i + 1;
        if (width < 0)
            return afterSpace > 0 ? afterSpace : std::max<qsizetype>(i, 1);
    }
    return text.size();
}
} // namespace

QByteArray winAnsi(const QString &text)
{
    QByteArray encoded;
    for (const char32_t character :
         printable(text).normalized(QString::NormalizationForm_C).toUcs4())
        encoded += winAnsiCharacter(character);
    return encoded;
}

bool hasUnsupportedCharacters(const QString &text)
{
    const QList<uint> characters = text.normalized(QString::NormalizationForm_C).toUcs4();
    return std::ranges::any_of(characters, [](char32_t character) {
        return character > 0xff && QChar::isLetterOrNumber(character)
            && !winAnsiExtras.contains(QString::fromUcs4(&character, 1));
    });
}

double widthOf(QByteArrayView winAnsiText, PdfFont font)
{
    double width = 0;
    for (const char character : winAnsiText)
        width += characterWidth(character, font);
    return width;
}

QByteArrayList wrapPdfText(const QString &text, PdfFont font, double width)
{
    QByteArrayList lines;
    for (const QByteArray &paragraph : winAnsi(text).split('\n')) {
        if (paragraph.isEmpty())
            lines << paragraph;
        for (QByteArrayView rest = paragraph; !rest.isEmpty();) {
            const qsizetype length = firstLineLength(rest, font, width);
            lines << rest.first(length).toByteArray();
            rest = rest.sliced(length);
        }
    }
    return lines;
}
} // namespace Core::Report
