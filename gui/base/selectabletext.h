// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QHash>
#include <QLabel>

namespace Gui
{
// Wrapped plain text that the mouse can select, without a frame or an indent, for a layout that
// gives it its width. A selectable QLabel shapes its text twice for each size that a layout asks
// about, which is dozens of times for one change, so this one keeps its answers.
class SelectableText : public QLabel
{
public:
    SelectableText();

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;
    int heightForWidth(int width) const override;

private:
    struct Sizes {
        QString text;
        QFont font;
        QSize unwrapped{0, 0};
        QHash<int, QSize> wrapped = {}; // by width
    };
    Sizes &sizes() const; // of the current text and font

    mutable Sizes m_sizes;
};
} // namespace Gui
