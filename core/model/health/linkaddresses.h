// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/message.h"

namespace Core
{
// Whether the error names an end of the cluster link that `downLink` describes.
bool namesEndOfLink(const Message &error, const Message &downLink);
} // namespace Core
