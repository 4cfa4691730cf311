// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QDialog>
#include <QList>
#include <QPointer>

namespace Gui
{
// Opens login prompts one at a time: two modal dialogs would block each other's keyboard.
class PromptQueue : public QObject
{
public:
    using QObject::QObject;
    void present(QDialog *prompt); // it may be deleted while it waits

private:
    void openNext();

    QList<QPointer<QDialog>> m_waiting;
    QPointer<QDialog> m_open;
};
} // namespace Gui
