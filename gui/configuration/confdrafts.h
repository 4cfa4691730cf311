// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QMessageBox>

#include <functional>

namespace Gui
{
// Asks whether to discard the cluster.conf drafts of these clusters. Drafts cannot be saved because
// they contain passwords, which the program never writes to a file. `discarded` is called once if
// the user agrees, and never after `window` is destroyed. The returned box is open, is owned by the
// window and deletes itself.
QMessageBox *confirmDiscardingDrafts(const QStringList &clusters, QWidget &window,
                                     std::function<void()> discarded);
} // namespace Gui
