// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/parse/clustat.h"

namespace Core
{
Expected<HaStatus> parseClustatXml(QByteArrayView text);
} // namespace Core
