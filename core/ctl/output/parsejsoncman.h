// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/output/parsejson.h"

namespace Ctl
{
void write(JsonWriter &json, const Core::HaStatus &status);
void write(JsonWriter &json, const Core::QuorumState &state);
void write(JsonWriter &json, const Core::Members &members);

void write(JsonWriter &json, const Core::ClusterConfig &config);

void write(JsonWriter &json, const CorosyncConf &file);
} // namespace Ctl
