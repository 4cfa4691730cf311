// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/model/facts/drbd9.h"

#include <QByteArrayView>

namespace Core
{
// `drbdsetup status --json` of drbd-utils 9. An empty list means that DRBD has no resources.
Expected<Drbd9Status> parseDrbd9Status(QByteArrayView text);
} // namespace Core
