// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/stack/stack.h"

namespace Core
{
// Proxmox VE 3: cman provides quorum, fenced fences, and rgmanager starts guests.
const Stack &pve3Stack();
} // namespace Core
