// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/topology/cardlayout.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>
#include <span>
#include <utility>

namespace Gui
{
namespace
{
struct CardLayoutText {
    Q_DECLARE_TR_FUNCTIONS(Gui::CardLayout)
};

constexpr qreal chipStep = Grid::chipHeight + Grid::chipGap;
constexpr qreal narrowestColumn = 136;
constexpr qsizetype mostPoolRows = 2;

// A single chip, or the members of a group.
using ChipBlock = std::span<const ChipFacts>;

bool isGroupBlock(ChipBlock block)
{
    return !block.front().group.isEmpty();
}

qreal blockHeight(ChipBlock block)
{
    const qreal frame = isGroupBlock(block) ? Grid::groupTitleHeight + Grid::chipGap : 0;
    return frame + chipStep * qreal(block.size());
}

qreal rowsHeight(qsizetype chips, int columns)
{
    const qsizetype rows = (chips + columns - 1) / columns;
    return chipStep * qreal(rows);
}

// A group takes the full width, and single chips share their rows.
qreal blocksHeight(const QList<ChipBlock> &blocks, int columns)
{
    qreal height = 0;
    qsizetype singles = 0;
    for (const ChipBlock block : blocks) {
        if (isGroupBlock(block))
            height += blockHeight(block) + rowsHeight(std::exchange(singles, 0), columns);
        else
            ++singles;
    }
    return height + rowsHeight(singles, columns);
}

int mostColumns(qreal width)
{
    return width >= 2 * narrowestColumn + Grid::chipGap ? 2 : 1;
}

// In a simulation, the promoted role of a clone moves to a node that has an instance already.
bool isReplacedInstance(const ChipFacts &chip, const QList<ChipFacts> &chips)
{
    return chip.id == 0 && std::ranges::any_of(chips, [&chip](const ChipFacts &other) {
               return other.id != 0 && other.text == chip.text;
           });
}

// The members of each group follow its first one.
QList<ChipFacts> inBlockOrder(const QList<ChipFacts> &chips)
{
    const auto staysInPlace
        = [](const ChipFacts &chip) { return chip.id != 0 && chip.group.isEmpty(); };
    if (std::ranges::all_of(chips, staysInPlace)) // this spares a copy of a thousand guests
        return chips;
    QList<ChipFacts> ordered;
    for (const ChipFacts &chip : chips) {
        if (isReplacedInstance(chip, chips))
            continue;
        qsizetype place = chip.group.isEmpty() ? 0 : ordered.size();
        while (place > 0 && ordered.at(place - 1).group != chip.group)
            --place;
        ordered.insert(place == 0 ? ordered.size() : place, chip);
    }
    return ordered;
}

// They refer to the chips, which must be in block order.
QList<ChipBlock> blocksOf(const QList<ChipFacts> &chips)
{
    QList<ChipBlock> blocks;
    for (const ChipFacts &chip : chips) {
        if (chip.group.isEmpty() || blocks.isEmpty() || blocks.last().front().group != chip.group)
            blocks << ChipBlock(&chip, 1);
        else
            blocks.last() = {blocks.last().data(), blocks.last().size() + 1};
    }
    return blocks;
}

Tone worstChipTone(ChipBlock chips)
{
    Tone tone = Tone::Neutral;
    for (const ChipFacts &chip : chips)
        tone = worse(tone, chip.tone);
    return tone;
}

// Blocks with a lower rank stay visible longer.
int visibilityRank(ChipBlock block)
{
    if (std::ranges::any_of(block, &ChipFacts::isDown))
        return 0;
    switch (worstChipTone(block)) {
    case Tone::Bad:
        return 0;
    case Tone::Warning:
        return 1;
    case Tone::Unknown:
        return 2;
    case Tone::Ok:
    case Tone::Neutral:
        break;
    }
    return std::ranges::any_of(block, &ChipFacts::migrating) ? 3 : 4;
}

CardRow summaryRow(const QString &text, ChipBlock hidden, const QRectF &rect)
{
    ChipFacts summary;
    summary.text = text;
    summary.tone = worstChipTone(hidden);
    const int affected = int(std::ranges::count(hidden, summary.tone, &ChipFacts::tone));
    if (const int down = int(std::ranges::count_if(hidden, &ChipFacts::isDown)); down > 0)
        summary.note = CardLayoutText::tr("%n down", nullptr, down);
    else if (summary.tone == Tone::Unknown)
        summary.note = CardLayoutText::tr("%n unknown", nullptr, affected);
    else if (summary.tone == Tone::Bad || summary.tone == Tone::Warning)
        summary.note = CardLayoutText::tr("%n to check", nullptr, affected);
    return {CardRow::Kind::Summary, summary, rect};
}

// Removes a band from the top of `space` and returns it.
QRectF takeTop(QRectF &space, qreal height)
{
    const QRectF band(space.topLeft(), QSizeF(space.width(), height));
    space.setTop(band.bottom());
    return band;
}

// Hands out the places of chips, from left to right and then downwards.
class ChipGrid
{
public:
    ChipGrid(const QRectF &space, int columns) : m_space(space), m_columns(columns) { }

    // The places that would remain after a full-width band of that height; negative if it is too
    // tall.
    int placesAfterBand(qreal height) const
    {
        return int(std::floor((m_space.height() - height) / chipStep)) * m_columns;
    }
    int places() const { return placesAfterBand(0) + m_freeInRow; }

    QRectF takeBand(qreal height)
    {
        m_freeInRow = 0;
        return takeTop(m_space, height);
    }

    QRectF takePlace()
    {
        if (m_freeInRow == 0) {
            takeTop(m_space, chipStep);
            m_freeInRow = m_columns;
        }
        const qreal step = (m_space.width() + Grid::chipGap) / m_columns;
        const int column = m_columns - m_freeInRow--;
        return {m_space.left() + step * column, m_space.top() - chipStep, step - Grid::chipGap,
                Grid::chipHeight};
    }

private:
    QRectF m_space;
    int m_columns;
    int m_freeInRow = 0;
};

void appendGroup(QList<CardRow> &rows, ChipBlock block, const QRectF &box)
{
    ChipFacts title;
    title.text = CardLayoutText::tr("Group %1").arg(block.front().group);
    rows << CardRow{CardRow::Kind::Group, title, box.adjusted(0, 0, 0, -Grid::chipGap)};
    ChipGrid members(box.adjusted(4, Grid::groupTitleHeight, -4, 0), 1);
    for (const ChipFacts &chip : block)
        rows << CardRow{CardRow::Kind::Chip, chip, members.takePlace()};
}

QList<CardRow> cardRows(QList<ChipBlock> blocks, const QRectF &space)
{
    const int columns = blocksHeight(blocks, 1) > space.height() ? mostColumns(space.width()) : 1;
    if (blocksHeight(blocks, columns) > space.height())
        std::ranges::stable_sort(blocks, {}, visibilityRank);
    ChipGrid grid(space, columns);
    QList<CardRow> rows;
    QList<ChipFacts> hidden;
    for (qsizetype i = 0; i < blocks.size(); ++i) {
        const ChipBlock block = blocks[i];
        const int reserved = i == blocks.size() - 1 ? 0 : 1; // for the summary
        if (!hidden.isEmpty() || grid.places() <= reserved)
            std::ranges::copy(block, std::back_inserter(hidden));
        else if (!isGroupBlock(block))
            rows << CardRow{CardRow::Kind::Chip, block.front(), grid.takePlace()};
        else if (grid.placesAfterBand(blockHeight(block)) >= reserved)
            appendGroup(rows, block, grid.takeBand(blockHeight(block)));
        else
            rows << summaryRow(QStringLiteral("%1 (%2)").arg(block.front().group).arg(block.size()),
                               block, grid.takePlace());
    }
    if (hidden.isEmpty())
        return rows;
    const int count = int(hidden.size());
    const QString text = rows.isEmpty() ? CardLayoutText::tr("%n guest(s)", nullptr, count)
                                        : CardLayoutText::tr("%n more", nullptr, count);
    return rows << summaryRow(text, {hidden.constData(), size_t(count)}, grid.takePlace());
}

// The height for two rows, or for all guests that have failed and a summary of the others.
qreal leastGuestsHeight(const QList<ChipBlock> &blocks, int columns)
{
    const ChipFacts summary;
    QList<ChipBlock> failed = blocks;
    if (failed.removeIf([](ChipBlock block) { return visibilityRank(block) > 0; }) > 0)
        failed << ChipBlock(&summary, 1);
    return std::max(std::min(blocksHeight(blocks, columns), 2 * chipStep),
                    blocksHeight(failed, columns));
}

qreal poolsHeight(const CardFacts &card)
{
    return chipStep * qreal(std::min(card.pools.size(), mostPoolRows));
}

QList<CardRow> poolRows(const QList<ChipFacts> &pools, const QRectF &space)
{
    ChipGrid grid(space, pools.size() > mostPoolRows ? mostColumns(space.width()) : 1);
    QList<CardRow> rows;
    for (const ChipFacts &pool : pools.mid(0, grid.places()))
        rows << CardRow{CardRow::Kind::Chip, pool, grid.takePlace()};
    return rows;
}

// The returned rectangles have a height but no position yet.
QList<CardNote> cardNotes(const CardFacts &card)
{
    const QRectF line(0, 0, 0, Grid::lineHeight);
    QList<CardNote> notes;
    for (const QString &text : card.lines)
        notes << CardNote{text, Tone::Neutral, line};
    for (const QString &text : card.views)
        notes << CardNote{text, card.views.size() > 1 ? Tone::Warning : Tone::Neutral, line};
    if (!card.reason.isEmpty())
        notes << CardNote{card.reason, Tone::Neutral, line.adjusted(0, 0, 0, Grid::lineHeight)};
    return notes;
}

qreal notesHeight(const QList<CardNote> &notes)
{
    qreal height = 0;
    for (const CardNote &note : notes)
        height += note.rect.height();
    return height;
}

qreal faultRowHeight(const CardFacts &card)
{
    return card.fault.text.isEmpty() ? 0 : Grid::faultHeight;
}

// The quorum server's card has no footer; its button is beside its notes.
CardLayout serverLayout(const CardFacts &card, QRectF space)
{
    CardLayout layout;
    layout.head = takeTop(space, Grid::headHeight);
    layout.fault = {space.left(), space.top() - 3, space.width(), faultRowHeight(card)};
    for (CardNote note : cardNotes(card)) {
        if (note.rect.height() > space.height())
            break;
        note.rect = takeTop(space, note.rect.height());
        layout.notes << note;
    }
    return layout;
}
} // namespace

qreal cardHeight(const CardFacts &card)
{
    const qreal headAndNotes = Grid::headHeight + notesHeight(cardNotes(card));
    if (card.kind == Core::MachineKind::QuorumServer)
        return std::max(headAndNotes, Grid::headHeight + Grid::lineHeight) + 8;
    return headAndNotes + Grid::gaugeHeight * qreal(card.gauges.size()) + Grid::chipGap
        + blocksHeight(blocksOf(inBlockOrder(card.chips)), 1) + poolsHeight(card)
        + faultRowHeight(card) + Grid::footHeight;
}

qreal cardHeightForGuests(const CardFacts &card, qreal width)
{
    const int columns = mostColumns(width - 2 * Grid::padding);
    return Grid::headHeight + notesHeight(cardNotes(card)) + Grid::chipGap
        + blocksHeight(blocksOf(inBlockOrder(card.chips)), columns) + poolsHeight(card)
        + faultRowHeight(card) + Grid::footHeight;
}

CardLayout cardLayout(const CardFacts &card, const QSizeF &size)
{
    QRectF space(Grid::padding, 0, size.width() - 2 * Grid::padding, size.height());
    if (card.kind == Core::MachineKind::QuorumServer)
        return serverLayout(card, space);
    CardLayout layout;
    layout.head = takeTop(space, Grid::headHeight);
    layout.foot = {space.left(), size.height() - Grid::footHeight, space.width(), Grid::footHeight};
    layout.fault = {space.left(), layout.foot.top() - faultRowHeight(card), space.width(),
                    faultRowHeight(card)};
    space.setBottom(layout.fault.top());

    const QList<ChipFacts> chips = inBlockOrder(card.chips);
    const QList<ChipBlock> blocks = blocksOf(chips);
    const QList<CardNote> notes = cardNotes(card);
    const int columns = mostColumns(space.width());
    const qreal minGuestsHeight = Grid::chipGap + leastGuestsHeight(blocks, columns);
    QList<CardRow> pools;
    if (poolsHeight(card) + notesHeight(notes) + minGuestsHeight <= space.height()) {
        space.setBottom(space.bottom() - poolsHeight(card));
        pools
            = poolRows(card.pools, {space.bottomLeft(), QSizeF(space.width(), poolsHeight(card))});
    }
    const qreal allGuestsHeight = Grid::chipGap + blocksHeight(blocks, columns);
    const qreal room = space.height() - notesHeight(notes);
    const qreal gaugesHeight = Grid::gaugeHeight * qreal(card.gauges.size());
    if (gaugesHeight + allGuestsHeight <= room)
        layout.gauges = takeTop(space, gaugesHeight);
    for (CardNote note : notes) {
        if (note.rect.height() + minGuestsHeight > space.height())
            break;
        note.rect = takeTop(space, note.rect.height());
        layout.notes << note;
    }
    takeTop(space, Grid::chipGap);
    layout.rows = cardRows(blocks, space) + pools;
    return layout;
}
} // namespace Gui
