// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QBoxLayout;

namespace Gui
{
// Two groups of controls at the ends of one line. The second moves to a line of its own when the
// width does not hold both, as on a laptop with the action sheet open.
class WrappingRow : public QWidget
{
public:
    WrappingRow(QBoxLayout *first, QBoxLayout *second, QWidget *parent = nullptr);

protected:
    bool event(QEvent *event) override;

private:
    QBoxLayout *m_lines;
};
} // namespace Gui
