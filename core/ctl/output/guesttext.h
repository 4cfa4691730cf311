// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/guests.h"

// The cells of a guest's row.
namespace Ctl
{
Core::Message guestStateText(const Core::GuestView &guest);
QString guestHaText(const Core::GuestView &guest); // "-" outside HA
QString guestNodesText(const Core::GuestView &guest); // where it runs, or else its home
} // namespace Ctl
