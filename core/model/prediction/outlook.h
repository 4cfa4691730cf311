// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/snapshotdiff.h"

namespace Core
{
// Reports when the cluster loses or regains its ability to fail over, which no other event reveals.
// Pass the predictions of single failures in chronological order. The initial state and temporarily
// unknown states produce no event.
class Outlook
{
public:
    std::optional<Event> record(const QList<Prediction> &failures);

private:
    VerdictState m_lastKnownState = VerdictState::Unknown; // the last known state
};
} // namespace Core
