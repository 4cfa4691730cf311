// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

// Stores the cluster type detected on the nodes, so that it is known when both are powered off.
namespace Core
{
class ClusterKind;
class SnapshotStore;

// Null if the file is missing or names no known type.
const ClusterKind *readLastStack(const QString &path);
// Updates the file whenever the store detects another type.
void persistDetectedStack(SnapshotStore &store, const QString &path);
} // namespace Core
