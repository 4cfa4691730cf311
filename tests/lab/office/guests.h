// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "office/host.h"

namespace Lab::Office
{
inline constexpr auto noQuorumError = "cluster not ready - no quorum?";

// Each of these is a task of qm or pct, and bypasses HA.
void startGuest(Host host, int guest, const Done &done);
void shutDownGuest(Host host, int guest, const Done &done);
void stopGuest(Host host, int guest, const Done &done);
void stopGuestsOutsideHa(Host host, const Done &done);

Process &launchGuest(Host host, int guest); // without any check
void killGuest(Host host, int guest);
std::string lockError(const GuestConfig &guest); // empty if it is not locked
std::string resourceError(Host host, int guest); // why its process could not start there
int freeMemoryMiB(Host host);
void tickGuests(Host host); // lets the guests write
} // namespace Lab::Office
