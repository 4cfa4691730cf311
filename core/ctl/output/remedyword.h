// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/remedy.h"

#include <QString>

namespace Ctl
{
QString remedyWord(Core::Remedy remedy); // the value of the JSON key `remedy`; empty for none
} // namespace Ctl
