// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/clusterview.h"

namespace Gui
{
// The line above the graphs of one resource.
struct ResourceHeadline {
    QString figures; // "21.4 GiB left · 28 MiB/s"; empty unless a resync or a verify runs
    QString note; // the predicted end and what limits the rate, or else the resource's state
};
ResourceHeadline makeResourceHeadline(const Core::ReplicationView &resource,
                                      const ClusterView &view, const ClusterSource &source);
} // namespace Gui
