// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/app/promptqueue.h"

namespace Gui
{
void PromptQueue::present(QDialog *prompt)
{
    m_waiting << prompt;
    // Queued, so that the closing prompt has released the keyboard.
    connect(prompt, &QDialog::finished, this, &PromptQueue::openNext, Qt::QueuedConnection);
    connect(prompt, &QObject::destroyed, this, &PromptQueue::openNext, Qt::QueuedConnection);
    openNext();
}

void PromptQueue::openNext()
{
    m_waiting.removeAll(nullptr);
    if (m_waiting.isEmpty() || (m_open && m_open->isVisible()))
        return;
    m_open = m_waiting.takeFirst();
    m_open->open();
}
} // namespace Gui
