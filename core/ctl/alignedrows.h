// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

namespace Ctl
{
// A table of plain text. No row may have more cells than the first.
QString alignedRows(const QList<QStringList> &rows, const QString &indent = {});
} // namespace Ctl
