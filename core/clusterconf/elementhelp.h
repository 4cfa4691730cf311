// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/message.h"

namespace Core
{
// One sentence of help for an element or attribute of cluster.conf; empty if there is none. Based
// on cman(5), qdisk(5), fenced(8), rgmanager's agents and fence_ipmilan(8) of cluster 3.2. Any
// thread.
Message helpTextOf(QStringView element, QStringView attribute = {});
} // namespace Core
