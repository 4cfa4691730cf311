// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>

namespace Gui
{
// Makes Enter press the focused button in every window. Qt would press the dialog's default button
// instead if the focused one is a tool button or is not "auto default". Auto-repeat is ignored, so
// that the Enter that confirms one dialog does not confirm the next.
class EnterKey : public QObject
{
    Q_OBJECT
public:
    explicit EnterKey(QObject *parent = nullptr); // active for the object's lifetime

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
};
} // namespace Gui
