// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/problem.h"
#include "core/model/health/problemrows.h"
#include "gui/base/statusstyle.h"
#include "gui/base/subject.h"

namespace Gui
{
enum class ProblemGroup : quint8 { Now, NextFailure, Advice };
ProblemGroup groupOf(const Core::Problem &problem);
QString groupTitle(ProblemGroup group);

// Inserts the cluster name into the binomectl commands that the problem quotes. Those texts then
// stay in the current language.
void insertClusterName(Core::Problem &problem, const QString &cluster);
QString problemTitle(const Core::Problem &problem);
Tone problemTone(const Core::Problem &problem);
Subject problemSubject(const Core::Problem &problem);
QString problemAge(const Core::Problem &problem, const QDateTime &now);
QString acceptanceSentence(const Core::Acceptance &acceptance);

QString remedyText(const Core::Problem &problem); // empty if there is no remedy
// A button that opens a plan, or the editor with the change made. A problem without one has steps.
struct ProblemFix {
    QString text = {}; // empty if there is no fix
    QString page = {}; // where the fix opens; empty for a remedy
};
ProblemFix primaryProblemFix(const Core::Problem &problem);
QString setupStageOf(const Core::Problem &problem); // the id of the stage that fixes it, if any
QString nextStepText(const Core::Problem &problem); // may be empty
// The member whose fix is the button of the row: a plan or an edit, if any member has one.
const Core::Problem &fixableMemberOf(const Core::ProblemRow &row);
} // namespace Gui
