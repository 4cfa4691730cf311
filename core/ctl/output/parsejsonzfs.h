// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/output/jsonwriter.h"
#include "core/model/facts/zfs.h"

namespace Ctl
{
void writeReportMembers(JsonWriter &json, const Core::ZfsPoolReport &report);
void write(JsonWriter &json, const Core::ZfsPools &pools);
void write(JsonWriter &json, const Core::ZfsReplicas &replicas);
void writePoolMembers(JsonWriter &json, const Core::ZfsPool &pool);
} // namespace Ctl
