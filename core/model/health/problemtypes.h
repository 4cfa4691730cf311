// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/problem.h"

#include <chrono>
#include <span>

namespace Core
{
// One type of problem. The codes are a public interface: add new ones, but never rename them.
struct ProblemType {
    const char *code = "";
    ProblemKind kind = ProblemKind::Check;
    Remedy remedy = Remedy::None; // unless the problem chooses one
    // How long the problem must last to open an incident. By default, its severity decides.
    std::optional<std::chrono::seconds> delay = {};
    // The members below are for the types that makeProblem() builds. For the other types, they
    // depend on the state of the subject.
    const char *title = nullptr; // %1 is the subject
    VerdictKind verdict = VerdictKind::None;
    VerdictState severity = VerdictState::Warning;
    std::optional<Severity> inStatus = {}; // its severity under the `findings` key
};

std::span<const ProblemType> problemTypes();
const ProblemType &problemTypeOf(const QString &code); // an undeclared code is a warning
QString codeOfKind(ProblemKind kind); // the first code that is declared for it

Problem makeProblem(const QString &code, const QString &subject, const Message &consequence,
                    const EvidenceRef &evidence = {});

// Collects the problems that one probe's output reveals.
struct ProblemCollector {
    const EvidenceRef &evidence;
    Problems all = {};

    Problem &add(const char *code, const QString &subject, const Message &consequence);
};
} // namespace Core
