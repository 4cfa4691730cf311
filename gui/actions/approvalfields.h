// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/actions/actionrecord.h"

#include <QWidget>

class QLabel;
class QLineEdit;

namespace Gui
{
// What a person types to confirm a plan: its name, and why.
class ApprovalFields : public QWidget
{
    Q_OBJECT

public:
    ApprovalFields();

    void ask(const Core::Confirmation &wanted); // those fields; hidden where it wants none
    void forgetName(); // it was meant for the plan before
    Core::Approval approval() const;
    QLineEdit *missing() const; // the field that keeps it from being confirmed; null: none does
    void pointOut(QLineEdit *field); // null: nothing any more

signals:
    void typed();

private:
    Core::Confirmation m_wanted;
    QLabel *m_nameLabel;
    QLineEdit *m_name;
    QLabel *m_reasonLabel;
    QLineEdit *m_reason;
};
} // namespace Gui
