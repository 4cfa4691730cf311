// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/model/facts/pacemakerfencer.h"

#include <optional>

namespace Core
{
bool usesBmc(const StonithDevice &device);
// These agents only add a condition to a level. They cannot fence a node that has lost its power.
bool isAuxiliary(const StonithDevice &device);
QString addressOf(const StonithDevice &device);
// Whether the device logs in to the node itself, or to one of its guests, and so fails with it.
bool failsWithNode(const StonithDevice &device, const NodeName &node,
                   const ClusterSnapshot &snapshot);
// Applies the fencer's rule for a device with a static host list. Returns nullopt if the fencer
// would query the device.
std::optional<bool> listsHost(const StonithDevice &device, const NodeName &node);
// "15", "15s", "500ms", "1min"; pcmk_delay_base may also map nodes to delays: "n1:5s;n2:0".
double secondsOf(const QString &value, const NodeName &node);
} // namespace Core
