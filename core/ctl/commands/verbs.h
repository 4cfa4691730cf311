// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/ctl/commandline.h"
#include "core/plan/verbs.h"

// The forms whose operands specify a single action.
namespace Ctl
{
// A guest's ID, or the number derived from a Pacemaker resource name; 0 for anything else.
int parseGuestOperand(const QString &word);

// The operands of the verb's `usage` are among VMID, RESOURCE or POOL, NODE, KIB and SERIAL.
Form verbForm(Core::VerbKind kind, const char *help, const QByteArrayList &aliases = {});

// The request of a line whose form has a verb. The error is a usage error.
tl::expected<Core::Verb, Core::Message> verbOf(const CommandLine &line);
} // namespace Ctl
