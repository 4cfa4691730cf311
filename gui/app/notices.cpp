// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/app/notices.h"

#include "core/base/terminal.h"
#include "gui/base/openbox.h"

namespace Gui
{
Notices::Notices(QWidget &window, bool boxes) : m_window(window), m_boxes(boxes)
{
}

void Notices::showNotice(const Core::Error &error) const
{
    showNotice(Core::rendered(error.what), error.detail);
}

QMessageBox *Notices::showNotice(const QString &sentence, const QString &detail) const
{
    Core::writeToTerminal(stderr, (QStringLiteral("binome: ") + sentence + u'\n').toUtf8());
    // A repeated failure, such as a full disk, opens only one box.
    const auto open = m_window.findChildren<QMessageBox *>();
    const bool isAlreadyShown
        = std::any_of(open.cbegin(), open.cend(), [&](const QMessageBox *box) {
              return box->isVisible() && box->text() == sentence;
          });
    return m_boxes && !isAlreadyShown ? openMessageBox(
               QMessageBox::Warning, QStringLiteral("Binôme"), sentence, detail, &m_window)
                                      : nullptr;
}
} // namespace Gui
