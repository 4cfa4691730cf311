// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFrame>

namespace Gui
{
class Inspector;

// The inspector with its title row, as it appears beside a page.
class InspectorCard : public QFrame
{
    Q_OBJECT
public:
    static constexpr int standardWidth = 340;

    explicit InspectorCard(Inspector &inspector, QWidget *parent = nullptr);

signals:
    void closeRequested();
};
} // namespace Gui
