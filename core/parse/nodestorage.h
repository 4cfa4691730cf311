// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/model/facts/nodestorage.h"

namespace Core
{
// The output of resources/node/node-storage.sh.
Expected<NodeStorage> parseNodeStorage(QByteArrayView text);
} // namespace Core
