// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/splitbrain/splitbrain.h"

// The resources whose sides are apart, as `binomectl split-brain` tells them.
namespace Ctl
{
QString sidesText(const QList<Core::SplitBrain> &all);
// The keys are a public interface, see binomectl-drbd(1): add, never rename.
QByteArray sidesDocument(const QString &cluster, const QList<Core::SplitBrain> &all,
                         const Core::ClusterSnapshot &snapshot);
} // namespace Ctl
