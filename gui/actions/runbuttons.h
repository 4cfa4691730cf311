// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/actions/actionrecord.h"

#include <QPointer>
#include <QWidget>

class QPushButton;

namespace Gui
{
// How a person holds up an action that runs: cancel it, stop waiting for it, call a guest back.
class RunButtons : public QWidget
{
    Q_OBJECT

public:
    RunButtons();

    // To the step that runs; hidden where none does. Gives what the buttons do now, or why they are
    // off; empty: what one expects.
    QString follow(ActionRecord *record);

private:
    QString followStop();
    QString followRecall();

    QPointer<ActionRecord> m_record;
    QPushButton *m_recall;
    QPushButton *m_stop;
};
} // namespace Gui
