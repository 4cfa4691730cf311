// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/output/parsejson.h"

namespace Ctl
{
void write(JsonWriter &json, const Core::ProcDrbd &file);

void write(JsonWriter &json, const Core::DrbdConfig &config);
void write(JsonWriter &json, const Core::DrbdGenerations &generations);
void write(JsonWriter &json, const Core::DrbdLog &log);

void write(JsonWriter &json, const Core::Drbd9Status &status);
} // namespace Ctl
