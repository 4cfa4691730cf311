// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QButtonGroup;

namespace Gui
{
// A segmented control: a row of buttons of which exactly one is checked.
class Switcher : public QWidget
{
    Q_OBJECT
public:
    explicit Switcher(int choices, QWidget *parent = nullptr);
    void addChoice(); // appends a button
    void setTexts(const QStringList &texts); // one for each choice
    void setChoiceVisible(int choice, bool offered); // false hides the button
    void choose(int choice); // emits no signal
    int choice() const;

signals:
    void chosen(int choice); // emitted only for a choice by the user

private:
    QButtonGroup *m_buttons;
};
} // namespace Gui
