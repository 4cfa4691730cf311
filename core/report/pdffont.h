// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayList>
#include <QString>

// The standard fonts that every PDF reader has. They need no font file and no graphics library, so
// a server without a display can write a PDF. They cover Western European languages only.
namespace Core::Report
{
enum class PdfFace : quint8 { Regular, Bold, Fixed };

struct PdfFont {
    PdfFace face = PdfFace::Regular;
    double size = 10; // points
};

// The text in WinAnsiEncoding. Any other letter loses its accent if that helps, or else is written
// as its code point: "[U+4E2D]".
QByteArray winAnsi(const QString &text);

bool hasUnsupportedCharacters(const QString &text); // true if winAnsi() would change a letter

double widthOf(QByteArrayView winAnsiText, PdfFont font); // points

// Wraps the text into one or more lines in WinAnsiEncoding. A word that is longer than a line is
// split.
QByteArrayList wrapPdfText(const QString &text, PdfFont font, double width);
} // namespace Core::Report
