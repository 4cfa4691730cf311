// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/configuration/confdrafts.h"

#include <QCoreApplication>
#include <QLocale>
#include <QPushButton>

namespace Gui
{
namespace
{
struct DraftWords {
    Q_DECLARE_TR_FUNCTIONS(Gui::ConfDrafts)
};
} // namespace

QMessageBox *confirmDiscardingDrafts(const QStringList &clusters, QWidget &window,
                                     std::function<void()> discarded)
{
    auto *box = new QMessageBox(&window);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setIcon(QMessageBox::Warning);
    box->setTextFormat(Qt::PlainText);
    box->setWindowTitle(DraftWords::tr("Changes not activated"));
    box->setText(
        DraftWords::tr("If you close now, your changes to the configuration of %1 will be lost.")
            .arg(QLocale().createSeparatedList(clusters)));
    box->setInformativeText(DraftWords::tr("The draft may contain passwords, so it is not saved to "
                                           "disk. Activate it to keep the changes."));
    auto *keep = box->addButton(DraftWords::tr("Keep editing"), QMessageBox::RejectRole);
    auto *discardButton = box->addButton(DraftWords::tr("Discard"), QMessageBox::DestructiveRole);
    box->setDefaultButton(keep);
    box->setEscapeButton(keep);
    // Queued, because the callback may destroy the window that owns the box.
    QObject::connect(discardButton, &QPushButton::clicked, &window, std::move(discarded),
                     Qt::QueuedConnection);
    box->open();
    return box;
}
} // namespace Gui
