// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clusterconfig.h"
#include "core/setup/pve3/confchange.h"

// The IPMI fence devices in cluster.conf. Pure; any thread.
namespace Core::Pve3
{
// Returns the first device of the node's first fence method.
std::optional<FenceDevice> firstFenceDevice(const ClusterConfig &config, const NodeName &node);
BmcPasswords storedPasswords(const SetupState &state);

// Adds a fence device for each node. Without a quorum disk, it also lets one node continue alone.
ConfEdit fenceDevicesEdit(const SetupSpec &spec, const BmcPasswords &passwords);
// Also removes two_node: without fencing, both nodes could continue alone.
Expected<Recipe> withoutFenceDevices(const Document &document);
} // namespace Core::Pve3
