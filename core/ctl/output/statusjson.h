// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/collect/snapshotstore.h"
#include "core/ctl/output/parsejson.h"
#include "core/model/health/health.h"
#include "core/model/health/problem.h"

namespace Ctl
{
// The document of `binomectl status --json`. The keys are a public interface, see
// binomectl-status(1): add, never rename. `problems` are those of `health`, with their ages.
QByteArray statusDocument(const Core::SnapshotStore &store, const Core::Health &health,
                          const Core::Problems &problems, const QDateTime &at,
                          JsonWriter::Layout layout);

inline constexpr std::array verdictWords{"unknown", "ok", "warning", "bad"};
inline constexpr std::array powerWords{"unknown", "off", "on", "cycling"};

QString observerJsonName(const Core::Observer &observer); // a machine's name, or "workstation"
void writeError(JsonWriter &json, const Core::Error &error);
void writeEvidence(JsonWriter &json, const Core::EvidenceRef &evidence);
void writeFinding(JsonWriter &json, const Core::Finding &finding);

// {"value", "observer", "at", "error"}; `write` is called with the value when there is one.
template <typename T, typename Write>
void writeFact(JsonWriter &json, const Core::Observer &observer, const Core::Observed<T> &fact,
               const Core::SnapshotStore &store, Write write)
{
    const auto seen = store.lastSeen(fact.evidence.machine, fact.evidence.probe);
    json.object({{"value", orNull(fact.value, write)},
                 {"observer", observerJsonName(observer)},
                 {"at", seen ? seen->at : QDateTime()},
                 {"error", orNull(fact.error, writeError)}});
}
} // namespace Ctl
