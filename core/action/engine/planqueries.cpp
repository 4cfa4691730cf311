// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/engine/planqueries.h"

#include "core/base/whendone.h"

#include <QPointer>

namespace Core
{
void completePlan(ActionSource &source, const ActionPlan &plan, QObject *context,
                  const std::function<void(const ActionPlan &)> &done)
{
    if (!plan.query)
        return done(plan);
    whenDone(source.answer(*plan.query), context,
             [alive = QPointer(&source), query = *plan.query, context,
              done](const Expected<CommandOutput> &output) {
                 if (alive)
                     completePlan(*alive, query.complete(output), context, done);
             });
}
} // namespace Core
