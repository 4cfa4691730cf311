// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/clusterview.h"
#include "gui/training/labtruth.h"

#include <chrono>

namespace Gui
{
// The input of an exercise's checks: the lab's actual state, and the console's view of it.
struct Situation {
    const LabTruth &truth;
    const ClusterView &view;
    int answer = -1; // index into Exercise::answers, or -1 if unanswered
};

// A condition for solving an exercise. With `once`, it only has to have been true at some point
// since the start (a fenced node is up again at the end).
struct Check {
    const char *text; // untranslated; context Gui::Exercise
    bool (*holds)(const Situation &situation);
    bool once = false;
};

struct LabStep {
    QStringList event; // arguments of `binome-lab do`
    std::chrono::seconds after{0}; // delay before the event
};

// Hints are revealed one by one. The last ones give the full solution.
struct Hint {
    const char *text; // untranslated
    const char *machine = ""; // where to run the command; empty for this workstation
    const char *command = ""; // contains no single quotes; may be empty
};

struct ExerciseAnswer {
    const char *text; // untranslated
    const char *explanation; // untranslated; why it is right or wrong
};

// A state in which an exercise cannot start, although the cluster is healthy.
struct StartObstacle {
    const char *text; // untranslated; says what to do
    bool (*applies)(const LabTruth &truth);
};

// A training scenario: its incident, its goal and its checks.
struct Exercise {
    const char *id;
    const char *title; // untranslated
    const char *goal; // untranslated
    QList<LabStep> start; // empty for routine work
    QList<Hint> hints;
    QList<Check> checks;
    const char *question = ""; // untranslated; may be empty
    QList<ExerciseAnswer> answers = {};
    int right = -1; // index of the correct answer
    QList<StartObstacle> obstacles = {};
};
QString exerciseText(const char *source); // translates into the current language
// A command line for a local shell that carries out the hint.
QString commandLine(const Hint &hint, const LabTruth &truth);

struct Progress {
    QList<bool> done; // one per check, in order
    bool solved() const { return !done.isEmpty() && !done.contains(false); }
    friend bool operator==(const Progress &, const Progress &) = default;
};
Progress evaluateProgress(const Exercise &exercise, const Progress &before,
                          const Situation &situation);
} // namespace Gui
