// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/cutlines.h"

#include "core/parse/cursor.h"

#include <algorithm>

namespace Core
{
namespace
{
constexpr int maxLinePieces = 16; // per line
constexpr qsizetype usualWidth = 80; // the usual terminal width
constexpr qsizetype leastWidth = 60; // the minimum width of a mail or a terminal
} // namespace

qsizetype characterCountOf(QByteArrayView utf8)
{
    while (!utf8.isEmpty() && isBlank(utf8.back()))
        utf8.chop(1);
    return std::count_if(utf8.begin(), utf8.end(), [](char c) { return (c & 0xC0) != 0x80; });
}

CutLines::CutLines(std::vector<PastedLine> &lines, std::vector<QByteArray> &storage,
                   const PastedFormat &format)
    : m_lines(lines), m_storage(storage), m_format(format)
{
    for (const PastedLine &line : m_lines) {
        m_full = line.width > m_width ? 1 : m_full + (line.width == m_width ? 1 : 0);
        m_width = std::max(m_width, line.width);
    }
    for (size_t i = 1; m_format.continues && i < m_lines.size(); ++i) {
        const bool filled = !withoutBlanks(m_lines[i - 1].text).isEmpty()
            && !withoutBlanks(m_lines[i].text).isEmpty();
        if (filled && m_lines[i - 1].width < m_width
            && m_format.continues(m_lines[i - 1].text, m_lines[i].text))
            m_hasUniformWidth = false;
    }
}

// A terminal wraps at its last column, even inside a word; a mail client wraps at a space.
bool CutLines::fillsLine(const PastedLine &piece) const
{
    const bool lostBlank = m_width == usualWidth - 1; // a space in the last column was lost
    const bool wide = m_width > usualWidth && !m_format.isLog; // too wide for a mail
    return piece.width == m_width
        && (m_width == usualWidth || wide
            || (m_full > 1 && !lostBlank && (m_hasUniformWidth || m_width > usualWidth)));
}

// Whether the line widths suggest that the text was wrapped here.
bool CutLines::isWrappedHere(const PastedLine &piece, QByteArrayView rest) const
{
    const qsizetype word = Cursor(withoutBlanks(rest)).word().size();
    return fillsLine(piece) || (m_width <= usualWidth && piece.width + 1 + word > m_width);
}

// A mail client wraps at a space and drops that space.
void CutLines::appendContinuation(PastedLine &joinedLine, PastedLine &rest, const PastedLine &piece)
{
    const bool full = m_format.kind == PastedKind::Data && piece.width == m_width;
    // The line was wrapped after a space in the last column.
    const bool blank = piece.original.endsWith(' ') && !piece.original.endsWith("  ");
    const bool inside = !blank && (full || fillsLine(piece));
    QByteArray text = joinedLine.text.toByteArray();
    text += inside ? rest.text.toByteArray() : ' ' + withoutBlanks(rest.text).toByteArray();
    m_storage.push_back(std::move(text));
    joinedLine.text = m_storage.back();
    rest.text = {};
}

bool CutLines::join(Joins joins)
{
    const bool configuration = m_format.kind == PastedKind::Configuration;
    const bool sure = joins == Joins::Sure;
    if (joins == Joins::None || !m_format.continues || (sure && configuration)
        || (sure && m_width < leastWidth))
        return false;
    bool joined = false;
    PastedLine *joinedLine = nullptr;
    PastedLine *piece = nullptr;
    int pieces = 0;
    for (PastedLine &line : m_lines) {
        const bool filled = !withoutBlanks(line.text).isEmpty();
        const bool rest = filled && joinedLine && pieces < maxLinePieces
            && m_format.continues(joinedLine->text, line.text)
            && (!sure || isWrappedHere(*piece, line.text)) && (!configuration || fillsLine(*piece));
        if (rest) {
            appendContinuation(*joinedLine, line, *piece);
            joined = true;
            ++pieces;
        } else {
            joinedLine = filled ? &line : nullptr;
            pieces = 1;
        }
        piece = &line;
    }
    return joined;
}
} // namespace Core
