// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/selectabletext.h"

#include <QTextLayout>
#include <QtMath>

#include <algorithm>

namespace Gui
{
namespace
{
// The size that QTextDocument gives the text, for one shaping instead of three.
QSize wrappedSize(const QString &text, const QFont &font, int width)
{
    QTextLayout layout(QString(text).replace(u'\n', QChar::LineSeparator), font);
    QSize size(0, 0);
    layout.beginLayout();
    for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
        line.setLeadingIncluded(true);
        line.setLineWidth(std::max(width, 0));
        size = {std::max(size.width(), qCeil(line.naturalTextWidth()) + 1),
                size.height() + qCeil(line.height())};
    }
    layout.endLayout();
    return size;
}
} // namespace

SelectableText::SelectableText()
{
    setTextFormat(Qt::PlainText);
    setWordWrap(true);
    setTextInteractionFlags(Qt::TextSelectableByMouse);
}

SelectableText::Sizes &SelectableText::sizes() const
{
    ensurePolished();
    if (m_sizes.text != text() || m_sizes.font != font())
        m_sizes = {text(), font(), wrappedSize(text(), font(), QWIDGETSIZE_MAX)};
    return m_sizes;
}

QSize SelectableText::sizeHint() const
{
    return sizes().unwrapped.grownBy(contentsMargins());
}

QSize SelectableText::minimumSizeHint() const
{
    return sizeHint().boundedTo({4 * fontMetrics().height(), QWIDGETSIZE_MAX});
}

int SelectableText::heightForWidth(int width) const
{
    Sizes &known = sizes();
    const int room = QSize(width, 0).shrunkBy(contentsMargins()).width();
    if (room >= known.unwrapped.width())
        return sizeHint().height();
    if (!known.wrapped.contains(room))
        known.wrapped.insert(room, wrappedSize(known.text, known.font, room));
    return known.wrapped.value(room).grownBy(contentsMargins()).height();
}
} // namespace Gui
