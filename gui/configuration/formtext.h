// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/message.h"

// Prepares the messages of the configuration form, which contain names from the file.
namespace Gui
{
// Capitalizes a message that was worded for a list, unless it starts with a name or a key.
QString formSentence(const Core::Message &message);
QString formButtonText(const Core::Message &message); // without mnemonics
} // namespace Gui
