// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/actions/actionrecord.h"

#include <QPointer>
#include <QWidget>

class QPushButton;

namespace Gui
{
// The buttons that interrupt a running action: cancel it, stop waiting, or cancel a migration.
class RunButtons : public QWidget
{
    Q_OBJECT

public:
    RunButtons();

    // Updates the buttons for the current step, and hides them unless the record is running.
    // Returns what they would leave undone, or why they are disabled.
    QString follow(ActionRecord *record);

private:
    QString stopText() const;
    QString recallText(const Core::StepInfo &step) const;

    QPointer<ActionRecord> m_record;
    QPushButton *m_recall;
    QPushButton *m_stop;
};
} // namespace Gui
