// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "office/host.h"

namespace Lab::Office
{
inline constexpr Time resilverTime = 10min;

void createVolumes(Host host, const GuestConfig &guest); // those that do not exist
Snapshot &takeSnapshot(Host host, const std::string &volume, const std::string &name);
bool isJobSnapshot(const Snapshot &snapshot);
const Snapshot *findSnapshot(const Volume &volume, const std::string &name);
// The newest snapshot that the peer has too, or null.
const Snapshot *commonSnapshot(Host host, const std::string &volume);
// Sends the newest snapshot to the peer. Like `zfs recv -F`, it erases the peer's own changes.
void sendVolume(Host host, const std::string &volume);
Time transferTime(Host host, const std::string &volume);
std::string transferError(Host host); // empty if the peer can receive

long long bytesWritten(const Writes &writes, const Writes &since);
long long usedBytes(const Volume &volume);
long long poolBytes(const Pool &pool);
long long allocatedBytes(const Pool &pool);
void beginResilver(Host host);
const char *poolHealth(const Pool &pool);
void tickPool(Host host);
} // namespace Lab::Office
