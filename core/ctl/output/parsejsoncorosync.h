// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/output/parsejson.h"

namespace Ctl
{
void write(JsonWriter &json, const Core::CorosyncQuorum &quorum);
void write(JsonWriter &json, const Core::CorosyncLinks &links);
void write(JsonWriter &json, const Core::QdeviceTool &answer);
void write(JsonWriter &json, const Core::PacemakerStatus &status);
void write(JsonWriter &json, const Core::FenceHistory &history);
void write(JsonWriter &json, const Core::PveMembers &members);
void write(JsonWriter &json, const Core::PveHaStatus &status);
} // namespace Ctl
