// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/verbs/endstate.h"
#include "gui/base/theme.h"

#include <QWidget>

namespace Gui
{
// A plan's expected end state as a table: now and afterwards.
class EndStateView : public QWidget
{
    Q_OBJECT
public:
    explicit EndStateView(const Theme &theme, QWidget *parent = nullptr);
    void show(const Core::EndState &end);

private:
    const Theme &m_theme;
};
} // namespace Gui
