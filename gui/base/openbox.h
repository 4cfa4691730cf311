// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFileDialog>
#include <QMessageBox>

#include <functional>

namespace Gui
{
// Opens a message box with a sentence and its detail, without blocking. It deletes itself.
QMessageBox *openMessageBox(QMessageBox::Icon icon, const QString &title, const QString &sentence,
                            const QString &detail, QWidget *parent);

struct Question {
    QString title;
    QString sentence;
    QString detail;
    QString cancelText;
    QString confirmText;
};
// Asks for confirmation before a destructive operation. Enter and Escape cancel. `onConfirmed` is
// called through the event loop, because it may destroy the window that owns the box. The box
// deletes itself.
QMessageBox *confirmDiscard(const Question &question, QWidget &window,
                            std::function<void()> onConfirmed);

// Opens a save dialog, which emits fileSelected(). Each of `kinds` names one extension, as in "PDF
// page (*.pdf)", which is appended to a name without one. The dialog deletes itself.
QFileDialog *openSaveFileDialog(const QString &title, const QString &proposal,
                                const QStringList &kinds, QWidget *parent);
// Asks for a file name with that dialog, writes the file, and reports a failure.
void offerToSave(QWidget *parent, const QString &title, const QString &proposal,
                 const QString &kind, const QByteArray &content);
} // namespace Gui
