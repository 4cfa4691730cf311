// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/splitbrain/splitbrain.h"

// The diverged resources, as `binomectl split-brain` reports them.
namespace Ctl
{
QString sidesText(const QList<Core::SplitBrain> &all);
// The keys are a public interface, see binomectl-drbd(1): add, never rename.
QByteArray sidesDocument(const QString &cluster, const QList<Core::SplitBrain> &all,
                         const Core::ClusterSnapshot &snapshot);
} // namespace Ctl
