// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/topology/cardlayout.h"

#include <QCoreApplication>

#include <algorithm>

namespace Gui
{
namespace
{
struct CardLayoutText {
    Q_DECLARE_TR_FUNCTIONS(Gui::CardLayout)
};

constexpr qreal chipStep = Grid::chipHeight + Grid::chipGap;

// A single chip, or the members of a group.
using ChipBlock = QList<ChipFacts>;

bool isGroupBlock(const ChipBlock &block)
{
    return !block.first().group.isEmpty();
}

qreal blockHeight(const ChipBlock &block)
{
    const qreal frame = isGroupBlock(block) ? Grid::groupTitleHeight + Grid::chipGap : 0;
    return frame + chipStep * qreal(block.size());
}

qreal blocksHeight(const QList<ChipBlock> &blocks)
{
    qreal height = 0;
    for (const ChipBlock &block : blocks)
        height += blockHeight(block);
    return height;
}

// In a simulation, the promoted role of a clone moves to a node that has an instance already.
bool isReplacedInstance(const ChipFacts &chip, const QList<ChipFacts> &chips)
{
    return chip.id == 0 && std::ranges::any_of(chips, [&chip](const ChipFacts &other) {
               return other.id != 0 && other.text == chip.text;
           });
}

QList<ChipBlock> groupChipsIntoBlocks(const QList<ChipFacts> &chips)
{
    QList<ChipBlock> blocks;
    for (const ChipFacts &chip : chips) {
        if (isReplacedInstance(chip, chips))
            continue;
        const auto sameGroup
            = [&chip](const ChipBlock &block) { return block.first().group == chip.group; };
        const auto group
            = chip.group.isEmpty() ? blocks.end() : std::ranges::find_if(blocks, sameGroup);
        if (group == blocks.end())
            blocks << ChipBlock{chip};
        else
            *group << chip;
    }
    return blocks;
}

Tone worstChipTone(const QList<ChipFacts> &chips)
{
    Tone tone = Tone::Neutral;
    for (const ChipFacts &chip : chips)
        tone = worse(tone, chip.tone);
    return tone;
}

// Blocks with a lower rank stay visible longer.
int visibilityRank(const ChipBlock &block)
{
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

CardRow summaryRow(const QString &text, const QList<ChipFacts> &hidden, const QRectF &rect)
{
    ChipFacts summary;
    summary.text = text;
    summary.tone = worstChipTone(hidden);
    const int affected = int(std::ranges::count(hidden, summary.tone, &ChipFacts::tone));
    if (summary.tone == Tone::Unknown)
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

QRectF takeChipRect(QRectF &space)
{
    return takeTop(space, chipStep).adjusted(0, 0, 0, -Grid::chipGap);
}

void appendBlock(QList<CardRow> &rows, const ChipBlock &block, QRectF &space)
{
    QRectF inside = takeTop(space, blockHeight(block));
    if (isGroupBlock(block)) {
        ChipFacts title;
        title.text = CardLayoutText::tr("Group %1").arg(block.first().group);
        rows << CardRow{CardRow::Kind::Group, title, inside.adjusted(0, 0, 0, -Grid::chipGap)};
        inside.adjust(4, Grid::groupTitleHeight, -4, 0);
    }
    for (const ChipFacts &chip : block)
        rows << CardRow{CardRow::Kind::Chip, chip, takeChipRect(inside)};
}

QList<CardRow> cardRows(QList<ChipBlock> blocks, QRectF space)
{
    if (blocksHeight(blocks) > space.height())
        std::ranges::stable_sort(blocks, {}, visibilityRank);
    QList<CardRow> rows;
    QList<ChipFacts> hidden;
    for (qsizetype i = 0; i < blocks.size(); ++i) {
        const ChipBlock &block = blocks[i];
        const bool isLast = i == blocks.size() - 1;
        const qreal available = space.height() - (isLast ? 0 : chipStep); // keeps a summary row
        if (!hidden.isEmpty() || available < chipStep)
            hidden << block;
        else if (blockHeight(block) <= available)
            appendBlock(rows, block, space);
        else
            rows << summaryRow(QStringLiteral("%1 (%2)").arg(block.first().group).arg(block.size()),
                               block, takeChipRect(space));
    }
    if (hidden.isEmpty())
        return rows;
    const int count = int(hidden.size());
    const QString text = rows.isEmpty() ? CardLayoutText::tr("%n guest(s)", nullptr, count)
                                        : CardLayoutText::tr("%n more", nullptr, count);
    return rows << summaryRow(text, hidden, takeChipRect(space));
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
        + blocksHeight(groupChipsIntoBlocks(card.chips)) + faultRowHeight(card) + Grid::footHeight;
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

    const QList<ChipBlock> blocks = groupChipsIntoBlocks(card.chips);
    const QList<CardNote> notes = cardNotes(card);
    const qreal minGuestsHeight = Grid::chipGap + std::min(blocksHeight(blocks), 2 * chipStep);
    const qreal gaugesHeight = Grid::gaugeHeight * qreal(card.gauges.size());
    if (gaugesHeight + notesHeight(notes) + minGuestsHeight <= space.height())
        layout.gauges = takeTop(space, gaugesHeight);
    for (CardNote note : notes) {
        if (note.rect.height() + minGuestsHeight > space.height())
            break;
        note.rect = takeTop(space, note.rect.height());
        layout.notes << note;
    }
    takeTop(space, Grid::chipGap);
    layout.rows = cardRows(blocks, space);
    return layout;
}
} // namespace Gui
