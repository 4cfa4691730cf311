// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/verbs.h"

#include <QByteArrayList>

namespace Ctl
{
// How earlier releases advised the verb, if that differs from VerbEntry::usage. Scripts rely on
// these spellings, so they stay valid.
QByteArrayList releasedSpellingsOf(Core::VerbKind kind);
} // namespace Ctl
