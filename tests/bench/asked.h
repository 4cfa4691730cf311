// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

// Formats the target for a result, such as "  (target: < 400 ms, met)". For printf; a pointer into
// it is valid only within the statement.
inline QByteArray targetText(const char *what, bool met)
{
    return QByteArray("  (target: ") + what + (met ? ", met)" : ", MISSED)");
}
