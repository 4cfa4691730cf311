// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/actions/actionrecord.h"
#include "gui/base/clustersource.h"
#include "gui/base/statusstyle.h"

// Translated text for plans and their outcomes.
namespace Gui::ActionText
{
Tone tone(Core::Severity severity);
QString word(Core::Severity severity);

// Returns the indexes of the findings, sorted stably by decreasing severity.
QList<int> indexesBySeverity(const QList<Core::Finding> &findings);
// Returns the index of the first step that cannot be cancelled, or -1.
int pointOfNoReturn(const Core::ActionPlan &plan);
// Lists the titles of the first few steps.
QString stepList(const Core::ActionPlan &plan, const QList<int> &steps);
QString positionText(const Core::ActionPlan &plan, int step); // "Step 2 of 3", "Stage 2 of 7"
// Escapes the text, because Qt renders a tooltip that looks like HTML as rich text.
QString plainToolTip(const QString &text);
QString pointOfNoReturnText();
// Plain text of a check result with its evidence, or of a step (zero-based) with its commands.
QStringList findingLines(const Core::Finding &finding, const ClusterSource *source = nullptr);
QString numberedStepTitle(int step, const Core::Message &title); // "2. Discard"
QStringList stepLines(int step, const Core::Message &title, const QString &preview, bool noReturn);
// The whole plan, to be pasted into a ticket. The source may be null: no evidence is quoted.
QString asText(const Core::ActionPlan &plan, const ClusterSource *source);
// The outcome, the plan and the output of the commands.
QString asText(const ActionRecord &record, const ClusterSource *source);

// Why the plan cannot run with this approval; empty if it can.
QString disabledReason(const Core::ActionPlan &plan, const Core::Approval &approval);

// A one-word status and its tone.
struct StatusLabel {
    QString word;
    Tone tone = Tone::Unknown;
};
StatusLabel outcomeStatus(StepState state);
StatusLabel
outcomeStatus(const Core::Outcome &outcome); // a drill that missed its prediction is a warning

// Returns "12 s (timeout 30 s)" while the step runs, and "12 s" afterwards.
QString duration(StepState state, std::chrono::milliseconds elapsed, std::chrono::seconds limit);

QString headline(const Core::Outcome &outcome, const Core::ActionPlan &plan);
// Explains the outcome, the changes that remain in effect, and the next step.
QString explanation(const Core::Outcome &outcome, const Core::ActionPlan &plan,
                    const QList<Core::Finding> &notes);
} // namespace Gui::ActionText
