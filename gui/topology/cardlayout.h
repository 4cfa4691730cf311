// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/inspector/cardfacts.h"

#include <QRectF>

namespace Gui
{
// In scene units, which are pixels at 100 %.
namespace Grid
{
constexpr qreal padding = 12; // inside a card
constexpr qreal headHeight = 40;
constexpr qreal gaugeHeight = 22;
constexpr qreal lineHeight = 18;
constexpr qreal chipHeight = 28;
constexpr qreal chipGap = 4;
constexpr qreal groupTitleHeight = 22;
constexpr qreal footHeight = 44;
constexpr qreal faultHeight = 24;
} // namespace Grid

struct CardRow {
    enum class Kind : quint8 {
        Chip,
        Group, // the box around the chips that follow
        Summary, // replaces chips that do not fit, and opens the Guests page
    };
    Kind kind = Kind::Chip;
    ChipFacts chip;
    QRectF rect;
};

struct CardNote {
    QString text;
    Tone tone = Tone::Neutral;
    QRectF rect;
};

// The parts of a card in its own coordinates. A part that is dropped has an empty rectangle.
struct CardLayout {
    QRectF head;
    QRectF gauges;
    QList<CardNote> notes;
    QList<CardRow> rows;
    QRectF fault;
    QRectF foot; // the power state and the action button
};

qreal cardHeight(const CardFacts &card); // the height that shows all parts
// The least height of a node's card that shows all guests. It has no gauges then.
qreal cardHeightForGuests(const CardFacts &card, qreal width);
// If the height is insufficient, the guests take two columns and the gauges are dropped. Then the
// healthy guests are collapsed. The pools and finally the notes give way to guests that have
// failed.
CardLayout cardLayout(const CardFacts &card, const QSizeF &size);
} // namespace Gui
