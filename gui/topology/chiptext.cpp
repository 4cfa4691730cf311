// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/topology/chiptext.h"

#include "gui/base/shapedtext.h"

#include <QFontMetricsF>

#include <algorithm>
#include <cmath>
#include <limits>
#include <optional>

namespace Gui
{
namespace
{
// The two lines of the most even break after a separator; one line if the name has none.
QStringList brokenAtSeparator(const QFont &font, const QString &name)
{
    QStringList best{name};
    qreal bestWidth = std::numeric_limits<qreal>::max();
    for (qsizetype end = 1; end < name.size(); ++end) {
        if (!QStringView(u" -_.").contains(name[end - 1]))
            continue;
        const QStringList lines{name.first(end).trimmed(), name.sliced(end)};
        const qreal width = std::max(cardTextWidth(font, lines[0]), cardTextWidth(font, lines[1]));
        if (width < bestWidth) {
            best = lines;
            bestWidth = width;
        }
    }
    return best;
}

class ChipFitter
{
public:
    ChipFitter(const Theme &theme, const QString &name, const QStringList &notes)
        : m_theme(theme), m_name(name), m_notes(notes)
    {
    }

    std::optional<ChipText> inOneLine(qreal width) const
    {
        for (const QString &note : m_notes) {
            if (cardTextWidth(m_theme.font(TextSize::Body), m_name) <= widthBeside(note, width))
                return ChipText{.name = {{m_name}}, .note = note};
        }
        return std::nullopt;
    }

    std::optional<ChipText> withNoteBelow(qreal width) const
    {
        for (const QString &note : m_notes) {
            if (std::max(smallWidth(m_name), smallWidth(note)) <= width)
                return ChipText{
                    .name = {{m_name}, TextSize::Small}, .note = note, .isNoteBelow = true};
        }
        return std::nullopt;
    }

    std::optional<ChipText> withWrappedName(qreal width) const
    {
        for (const QString &note : m_notes.isEmpty() ? QStringList{QString()} : m_notes) {
            const ChipName name = fitChipName(m_theme, m_name, widthBeside(note, width));
            if (name.isWhole)
                return ChipText{.name = name, .note = note};
        }
        return std::nullopt;
    }

private:
    qreal smallWidth(const QString &text) const
    {
        return cardTextWidth(m_theme.font(TextSize::Small), text);
    }
    qreal widthBeside(const QString &note, qreal width) const
    {
        return note.isEmpty() ? width : width - smallWidth(note) - chipTextGap;
    }

    const Theme &m_theme;
    const QString &m_name;
    const QStringList &m_notes;
};
} // namespace

qreal cardTextWidth(const QFont &font, const QString &text)
{
    return text.isEmpty() ? 0 : std::ceil(shapedText(font, text).width) + 1;
}

QString elideWords(const QFont &font, const QString &text, qreal width)
{
    if (shapedText(font, text).width <= width)
        return text;
    const QFontMetricsF metrics(font);
    const QString elided = metrics.elidedText(text, Qt::ElideRight, width);
    if (elided == text || elided.isEmpty())
        return elided;
    const qsizetype space = text.lastIndexOf(u' ', elided.size() - 1);
    if (space <= 0)
        return metrics.elidedText(text, Qt::ElideMiddle, width);
    return text.first(space) + u'…';
}

ChipName fitChipName(const Theme &theme, const QString &name, qreal width)
{
    for (const TextSize size : {TextSize::Body, TextSize::Small}) {
        if (cardTextWidth(theme.font(size), name) <= width)
            return {{name}, size};
    }
    const QFont &font = theme.font(TextSize::Small);
    const QStringList lines = brokenAtSeparator(font, name);
    const auto fits = [&](const QString &line) { return cardTextWidth(font, line) <= width; };
    return {.lines = lines, .size = TextSize::Small, .isWhole = std::ranges::all_of(lines, fits)};
}

ChipText fitChipText(const Theme &theme, const QString &name, const QStringList &notes,
                     qreal markWidth, qreal width)
{
    const ChipFitter fitter(theme, name, notes);
    for (const auto arrange :
         {&ChipFitter::inOneLine, &ChipFitter::withNoteBelow, &ChipFitter::withWrappedName}) {
        std::optional<ChipText> text;
        if (markWidth > 0)
            text = (fitter.*arrange)(width - markWidth - chipTextGap);
        if (text) {
            text->hasMark = true;
            return *text;
        }
        text = (fitter.*arrange)(width);
        if (text)
            return *text;
    }
    return {.name = fitChipName(theme, name, width)};
}
} // namespace Gui
