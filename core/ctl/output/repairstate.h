// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/output/jsonwriter.h"
#include "core/model/facts/clustersnapshot.h"

// What split brains have left behind: unfinished repairs, saved copies and automatic discards.
namespace Ctl
{
// Each item with the command that deals with it. Empty: there is nothing.
QString repairStateText(const QString &cluster, const Core::ClusterSnapshot &snapshot);
// The members "unfinished", "copies" and "warnings" of an open object.
void writeRepairState(JsonWriter &json, const Core::ClusterSnapshot &snapshot);
} // namespace Ctl
