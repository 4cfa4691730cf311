// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/unit/zfspair.h"

namespace Testing
{
// A ZfsPair extended with the output of real probe scripts, which run on the files in `box`.
struct ProbedPair {
    void probe(const char *id, const Core::NodeName &node = pve1)
    {
        const Run run = box.run(QString::fromLatin1(id), QStringLiteral("dash"));
        output = run.output + run.errors;
        snapshot = ZfsPair::withOutput(snapshot, node, id, run.output, run.exitCode);
    }
    Core::Health health() const
    {
        return Core::healthOf(
            snapshot, [](const Core::EvidenceRef &) { return std::chrono::milliseconds(0); });
    }
    // The sorted ids of the problems whose code begins with `prefix`.
    QString problems(const char *prefix) const
    {
        QStringList ids;
        for (const Core::Problem &problem : health().problems) {
            if (problem.id().startsWith(QLatin1StringView(prefix)))
                ids << problem.id();
        }
        ids.sort();
        return ids.join(u' ');
    }

    Box box;
    Core::ClusterSnapshot snapshot = ZfsPair().snapshot();
    QByteArray output; // the output of the last probe
};
} // namespace Testing
