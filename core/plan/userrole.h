// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QtGlobal>

namespace Core
{
// The user's permissions on a cluster. Each role includes the previous one.
enum class UserRole : quint8 {
    Viewer, // read-only
    Operator, // runs plans
    Administrator, // also runs plans that override an interlock
};
} // namespace Core
