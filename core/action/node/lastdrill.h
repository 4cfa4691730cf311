// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/prediction/prediction.h"
#include "core/plan/plan.h"
#include "core/store/journalentry.h"

namespace Core
{
struct LastDrill {
    QDateTime at; // UTC, workstation's clock
    Message result; // the result, compared with the prediction
    bool asPredicted = false;
};
// The latest drill of that kind on that node that produced a result, whether or not the node came
// back. `entries` are audit log entries, newest first.
std::optional<LastDrill> lastDrill(const QList<JournalEntry> &entries, const QString &cluster,
                                   const Verb &drill);

// The drill that tests exactly these failures, if there is one.
std::optional<Verb> drillOf(const QList<Failure> &failures);
} // namespace Core
