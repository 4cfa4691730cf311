// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/output/jsonwriter.h"
#include "core/model/facts/clustersnapshot.h"

// Leftovers of split brains: unfinished repairs, saved copies and automatic discards.
namespace Ctl
{
// Lists each item with the command that resolves it. Empty if there are none.
QString repairStateText(const QString &cluster, const Core::ClusterSnapshot &snapshot);
// The members "unfinished", "copies" and "warnings" of an open object.
void writeRepairState(JsonWriter &json, const Core::ClusterSnapshot &snapshot);
} // namespace Ctl
