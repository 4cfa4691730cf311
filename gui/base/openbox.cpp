// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/openbox.h"

#include "core/base/wholefile.h"

#include <QPushButton>

namespace Gui
{
QMessageBox *openMessageBox(QMessageBox::Icon icon, const QString &title, const QString &sentence,
                            const QString &detail, QWidget *parent)
{
    auto *box = new QMessageBox(icon, title, sentence, QMessageBox::Ok, parent);
    box->setInformativeText(detail);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->open();
    return box;
}

QMessageBox *confirmDiscard(const Question &question, QWidget &window,
                            std::function<void()> onConfirmed)
{
    auto *box = new QMessageBox(QMessageBox::Question, question.title, question.sentence,
                                QMessageBox::NoButton, &window);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setTextFormat(Qt::PlainText);
    box->setInformativeText(question.detail);
    auto *cancelButton = box->addButton(question.cancelText, QMessageBox::RejectRole);
    const auto *confirmButton = box->addButton(question.confirmText, QMessageBox::DestructiveRole);
    box->setDefaultButton(cancelButton);
    box->setEscapeButton(cancelButton);
    QObject::connect(confirmButton, &QPushButton::clicked, &window, std::move(onConfirmed),
                     Qt::QueuedConnection);
    box->open();
    return box;
}

QFileDialog *openSaveFileDialog(const QString &title, const QString &proposal,
                                const QStringList &kinds, QWidget *parent)
{
    auto *dialog = new QFileDialog(parent, title);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setNameFilters(kinds);
    dialog->setDefaultSuffix(QFileInfo(proposal).suffix());
    dialog->selectFile(proposal);
    QObject::connect(dialog, &QFileDialog::filterSelected, dialog, [dialog](const QString &kind) {
        dialog->setDefaultSuffix(kind.section(QStringLiteral("*."), 1).chopped(1));
    });
    dialog->open();
    return dialog;
}

void offerToSave(QWidget *parent, const QString &title, const QString &proposal,
                 const QString &kind, const QByteArray &content)
{
    const auto save = [=](const QString &path) {
        if (const Core::Expected<void> written = Core::writeAtomically(path, content); !written)
            openMessageBox(QMessageBox::Warning, title, Core::rendered(written.error().what),
                           written.error().detail, parent);
    };
    QObject::connect(openSaveFileDialog(title, proposal, {kind}, parent),
                     &QFileDialog::fileSelected, parent, save);
}
} // namespace Gui
