// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/form/formbuilder.h"

// The nodes of a cluster.conf in the form, each with its fence methods and their devices.
namespace Core
{
constexpr qint64 mostCmanVotes = 255;

// `position` counts the nodes from 0.
FormGroup cmanNodeCard(FormBuilder &builder, int position);
// The fence devices that no node refers to; none if all are in use.
std::optional<FormGroup> unusedDevicesGroup(FormBuilder &builder);
} // namespace Core
