// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/message.h"

#include <QStringList>

#include <limits>

namespace Ctl
{
// One line per row, with the columns aligned. A cell wider than `widestColumn` shifts only its own
// row.
QString textTable(const QList<QStringList> &rows, const QString &indent = {},
                  qsizetype widestColumn = std::numeric_limits<qsizetype>::max());
// A textTable() whose last column continues on further lines to stay within `width`. A word is
// never split, and neither is a binomectl command, so that it can be pasted.
QString wrappedTable(const QList<QStringList> &rows, qsizetype width);
QStringList renderedRow(const Core::MessageList &cells);
} // namespace Ctl
