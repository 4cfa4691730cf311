// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/problem.h"

#include <QHash>

namespace Core
{
// Detects faults that appear while failover is already blocked or its risk accepted, which can last
// for months. Such a fault is new, although it blocks the same failover.
class LaterFaults
{
public:
    // Clears `explainedBy` of such faults. Call it for every new list of problems.
    void detachFromEarlierCause(Problems &problems, const QDateTime &now);

private:
    QHash<QString, QDateTime> m_since; // by problem id
};
} // namespace Core
