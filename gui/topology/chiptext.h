// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/theme.h"

#include <QStringList>

// Arranges the texts of a card in the available width, without breaking a word.
namespace Gui
{
struct ChipName {
    QStringList lines;
    TextSize size = TextSize::Body;
    bool isWhole = true; // false if a word is wider than the chip
};

struct ChipText {
    ChipName name;
    QString note = {}; // empty if it does not fit
    bool isNoteBelow = false;
    bool hasMark = false;
};

constexpr qreal chipTextGap = 6;

qreal cardTextWidth(const QFont &font, const QString &text);
// Drops whole words from the end. Only a single word is shortened, in its middle.
QString elideWords(const QFont &font, const QString &text, qreal width);
// A name that is too wide takes the small font, and then two lines.
ChipName fitChipName(const Theme &theme, const QString &name, qreal width);
// `notes` has the forms of the note, the longest first. The mark gives way to the note, the note
// moves below the name, and both give way to the name.
ChipText fitChipText(const Theme &theme, const QString &name, const QStringList &notes,
                     qreal markWidth, qreal width);
} // namespace Gui
