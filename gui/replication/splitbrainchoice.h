// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/splitbrain/splitbrain.h"
#include "gui/base/theme.h"

#include <QFrame>

class QLabel;
class QRadioButton;

namespace Gui
{
class Badge;

// The choice to keep one node, with what that choice does to the data and to the guests.
class SplitBrainChoice : public QFrame
{
    Q_OBJECT
public:
    explicit SplitBrainChoice(const Theme &theme, QWidget *parent = nullptr);
    void setSides(const Core::SplitBrain &split, const Core::SplitSide &kept,
                  const Core::SplitSide &victim);
    QRadioButton *button() const { return m_button; }

protected:
    void mousePressEvent(QMouseEvent *event) override;

private:
    struct Row {
        QLabel *sign = nullptr;
        QLabel *text = nullptr;
    };

    const Theme &m_theme;
    QRadioButton *m_button;
    Badge *m_badge;
    QList<Row> m_rows;
};
} // namespace Gui
