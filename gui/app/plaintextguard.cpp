// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/app/plaintextguard.h"

#include <QCoreApplication>
#include <QEvent>
#include <QLabel>
#include <QMessageBox>

namespace Gui
{
PlainTextGuard::PlainTextGuard(QObject *parent) : QObject(parent)
{
    QCoreApplication::instance()->installEventFilter(this);
}

bool PlainTextGuard::eventFilter(QObject *watched, QEvent *event)
{
    auto *label = event->type() == QEvent::Polish ? qobject_cast<QLabel *>(watched) : nullptr;
    if (!label || label->textFormat() != Qt::AutoText)
        return false;
    if (label->windowType() == Qt::ToolTip || qobject_cast<QMessageBox *>(label->window()))
        label->setTextFormat(Qt::PlainText);
    return false;
}
} // namespace Gui
