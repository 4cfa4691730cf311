// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/setupspec.h"

namespace Core
{
// The part of a node's survey script that reads the first guest, its disk and its storage.
QByteArray firstGuestSurvey(const SetupSpec &spec, const NodeName &node);
} // namespace Core
