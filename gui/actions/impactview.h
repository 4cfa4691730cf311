// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/actions/plantext.h"
#include "gui/base/theme.h"

#include <QLabel>

namespace Gui
{
// The table of the guests that a plan affects. It is a single label to keep theme changes fast.
class ImpactView : public QLabel
{
    Q_OBJECT
public:
    explicit ImpactView(const Theme &theme, QWidget *parent = nullptr);
    void show(const QList<PlanText::ImpactRow> &rows, bool resources); // see EndState

private:
    const Theme &m_theme;
};
} // namespace Gui
