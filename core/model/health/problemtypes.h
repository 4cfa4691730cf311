// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/finding.h"
#include "core/model/health/problemkind.h"
#include "core/model/health/remedy.h"
#include "core/model/health/verdict.h"

#include <chrono>
#include <optional>
#include <span>

namespace Core
{
enum class VerdictKind : quint8 { None, Service, Data, Failover };

// The values used in JSON output and metrics.
template <>
inline constexpr auto enumWords<VerdictKind> = std::array{"", "service", "data", "failover"};

// The properties that most types lack.
struct ProblemTraits {
    Remedy remedy = Remedy::None; // unless the problem chooses one
    // How long the problem must last to open an incident. By default, its severity decides.
    std::optional<std::chrono::seconds> delay = {};
    std::optional<Severity> inStatus = {}; // its severity under the `findings` key
};

// One type of problem. A single problem can depart from its verdict, severity and title, for
// example if the loss of a node takes guests down.
struct ProblemType {
    // A constructor, so that an omitted field does not compile.
    constexpr ProblemType(ProblemKind ofKind, const char *stableCode, VerdictKind affected,
                          VerdictState usualSeverity, const char *usualTitle,
                          ProblemTraits others = {})
        : kind(ofKind), code(stableCode), verdict(affected), severity(usualSeverity),
          title(usualTitle), traits(others)
    {
    }

    ProblemKind kind;
    const char *code; // a public interface: add new ones, but never rename them
    VerdictKind verdict;
    VerdictState severity;
    const char *title; // %1 is the subject
    ProblemTraits traits;
};

std::span<const ProblemType> problemTypes();
const ProblemType &problemTypeOf(ProblemKind kind);
const QString &problemCode(ProblemKind kind);
ProblemKind
problemKindOf(const QString &code); // for stored ids; None for a code of a later release
Message problemTitle(ProblemKind kind, const QList<Argument> &names);
} // namespace Core
