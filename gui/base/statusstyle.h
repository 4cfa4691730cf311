// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/tone.h"

#include <QBrush>
#include <QColor>
#include <QIcon>
#include <QPen>
#include <QPixmap>

namespace Gui
{
using Core::guestTone;
using Core::Tone;
using Core::toneOf;
using Core::worse;

constexpr Tone allTones[] = {Tone::Neutral, Tone::Ok, Tone::Warning, Tone::Bad, Tone::Unknown};

// The colours of one theme, used for all painting. tst_statusstyle checks the contrast of each pair
// that is used for text (WCAG 2.1, AA: 4.5).
struct Tokens {
    QColor window; // behind the panels
    QColor panel; // panels, menus, inputs
    QColor card; // machines in the topology
    QColor sunken; // evidence, neutral badges
    QColor border;
    QColor text;
    QColor muted; // second line, labels
    QColor link; // clickable items, HA mark
    QColor linkFill;
    QColor focus;
    QColor ok, okFill;
    QColor warning, warningFill;
    QColor warningMark; // amber is too light for text, but not for shapes (WCAG: 3)
    QColor bad, badFill;
    QColor unknown, unknownFill;
};
const Tokens &tokens(bool dark);

QColor toneColor(const Tokens &tokens, Tone tone); // for text
QColor toneMark(const Tokens &tokens, Tone tone); // for icons, lines and bars
QColor toneFill(const Tokens &tokens, Tone tone);
QPen tonePen(const Tokens &tokens, Tone tone, qreal width); // the line style differs by tone too
QBrush hatch(const Tokens &tokens); // for unknown states

// The name of a tone, for screen readers and legends.
QString toneDisplayName(Tone tone);

// The icon of a tone. Each has its own shape (disc with tick, triangle, octagon with cross, ring
// with question mark or dash), so that colour is not required. Cached. Device-independent size.
QPixmap tonePixmap(const Tokens &tokens, Tone tone, int size, qreal ratio);
QIcon toneIcon(const Tokens &tokens, Tone tone);
void paintToneIcon(QPainter &painter, const Tokens &tokens, Tone tone, const QRectF &rect);

// A mask from :/icons, tinted with one colour.
QIcon tintedIcon(const QString &path, const QColor &color);
} // namespace Gui
