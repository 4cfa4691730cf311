// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/guests.h"
#include "core/model/prediction/misfit.h"

// Whether a Proxmox VE guest can run on another node. The failure model and every plan that starts
// or moves a guest use this answer, and add only how the data gets there and whether all arriving
// guests fit into memory. Pure; any thread.
namespace Core
{
// Empty if the node has the guest's storages, files, bridges, devices, processor and machine
// version.
Misfits misfitsOn(const NodeName &node, const GuestView &guest, const GuestStorage &files,
                  const ClusterSnapshot &snapshot, GuestArrival arrival = GuestArrival::Start);
// Returns nullopt if the node can use the storage now.
std::optional<Misfit> storageMisfitOn(const Machine &node, const Storage &storage);
bool concernsStorage(const Misfit &misfit);
QString settingId(int guest, const QString &key); // "100/args"
} // namespace Core
