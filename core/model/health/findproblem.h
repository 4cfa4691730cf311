// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/firstof.h"
#include "core/model/health/problem.h"

namespace Core
{
// Null if there is none. It builds few ids, because a lost node may have a problem for each guest.
inline const Problem *findProblem(const Problems &problems, const QString &id)
{
    const QStringView subject = QStringView(id).mid(id.indexOf(u':') + 1);
    return firstOf(problems, [&](const Problem &problem) {
        return (problem.subject.isEmpty() || problem.subject == subject) && problem.id() == id;
    });
}
} // namespace Core
