// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/verbs/endstate.h"
#include "gui/base/theme.h"

#include <QLabel>

namespace Gui
{
QString toneSignHtml(const Tokens &colors, Tone tone, qreal pixelRatio); // an <img> element

// A plan's expected end state as a table: now and afterwards. It is a single label, because a theme
// change restyles every widget and blocks the window meanwhile.
class EndStateView : public QLabel
{
    Q_OBJECT
public:
    explicit EndStateView(const Theme &theme, QWidget *parent = nullptr);
    void show(const Core::EndState &end);

private:
    const Theme &m_theme;
};
} // namespace Gui
