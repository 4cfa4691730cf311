// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/message.h"

#include <QStringList>

namespace Ctl
{
// One line per row, with the columns aligned.
QString textTable(const QList<QStringList> &rows);
QStringList headingRow(const Core::MessageList &headings); // translated
} // namespace Ctl
