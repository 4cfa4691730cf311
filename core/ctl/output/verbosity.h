// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QtGlobal>

namespace Ctl
{
enum class Verbosity : quint8 { Normal, Verbose };
} // namespace Ctl
