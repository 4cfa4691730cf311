// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/verbs/endstate.h"
#include "core/ctl/output/jsonwriter.h"
#include "core/plan/plan.h"
#include "core/store/outcome.h"

// Plans and their outcomes. The keys are a public interface, see binomectl(1): add, never rename.
namespace Ctl
{
QByteArray planDocument(const QString &cluster, const Core::ActionPlan &plan,
                        const Core::EndState &end);
// `notes`: the findings made while the action ran.
QByteArray actionDocument(const QString &cluster, const Core::ActionPlan &plan,
                          const Core::EndState &end, const QStringList &notes,
                          const Core::Outcome &outcome);

void writeEffect(JsonWriter &json, const Core::StepEffect &effect); // null in older audit logs
void writeOutcome(JsonWriter &json, const Core::Outcome &outcome);
} // namespace Ctl
