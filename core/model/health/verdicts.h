// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/health.h"

// Comparing and combining verdicts.
namespace Core
{
// Problems rank above Unknown, which ranks above Ok.
int rank(VerdictState state);
bool isMilder(VerdictState a, VerdictState b);
Verdict worse(Verdict a, Verdict b);

Verdict unknownStateVerdict(Message reason, const QList<EvidenceRef> &evidence = {});

// Skips duplicates.
void addEvidence(QList<EvidenceRef> &all, const QList<EvidenceRef> &more);
// Adds nothing for an Ok verdict.
void addFinding(QList<Finding> &findings, const QString &id, const Verdict &verdict);

} // namespace Core
