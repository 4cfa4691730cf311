// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QtGlobal>

namespace Gui
{
// The pages of the configuration panel, in the order of their buttons.
enum class ConfPage : quint8 { Form, Text, Compare, History };
} // namespace Gui
