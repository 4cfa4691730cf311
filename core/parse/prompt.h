// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayView>

#include <optional>

// Recognizes shell prompts in text copied from a terminal.
namespace Core
{
// The command after the prompt, or the title that `watch` and `tail` print; empty if there is no
// command. Returns nullopt if the line is not a prompt. Matches "root@n1:~# qm list", "[root@n1
// ~]#", "n1:~ # clustat" and "PS C:\>"; with `bare` also "# clustat" and "n1# clustat", which may
// occur in a configuration.
std::optional<QByteArrayView> commandOfPrompt(QByteArrayView line, bool bare);

// The start of a prompt that follows output without a final newline; the line's length if none.
qsizetype trailingPromptStart(QByteArrayView line);
} // namespace Core
