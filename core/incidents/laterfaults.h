// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/problem.h"

#include <QHash>

namespace Core
{
// A failover can stay blocked, or accepted, for months. A fault that appears meanwhile is a new
// one, although it blocks the same failover.
class LaterFaults
{
public:
    // Clears `explainedBy` of such faults. Call it for every new list.
    void unlink(Problems &problems, const QDateTime &now);

private:
    QHash<QString, QDateTime> m_since; // by problem id
};
} // namespace Core
