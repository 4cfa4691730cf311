// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "office/host.h"

namespace Lab::Office
{
// Membership, the QDevice with its algorithm ffsplit, and pmxcfs. To be called every second.
void tickCorosync(Cluster &cluster);
// Applies a change of the votes or of the running daemons at once.
void recountVotes(Cluster &cluster);
void leaveCorosync(Host host);
void reloadCorosync(Host host); // on all members
int totalVotes(const Corosync &corosync);
int neededVotes(const Corosync &corosync);
int confNumber(const std::string &conf, const std::string &key, int otherwise);
Time tokenTimeout(const std::string &conf);
Time consensusTimeout(const std::string &conf);

// A lock of pmxcfs expires after two minutes. The first request after that only frees it.
bool acquireLock(Host host, ClusterLock &lock, const std::string &unit);
void releaseLock(Host host, ClusterLock &lock, const std::string &unit);
} // namespace Lab::Office
