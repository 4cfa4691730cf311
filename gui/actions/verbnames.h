// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/plan/verbs.h"

#include <QCoreApplication>

namespace Gui
{
// The names of the verbs in the terms of the cluster's stack, without their object.
class VerbNames
{
    Q_DECLARE_TR_FUNCTIONS(Gui::VerbNames)
public:
    static QString inMenu(Core::VerbKind kind, const Core::ClusterSnapshot &snapshot);
    // Below a plan, which already says how the verb is applied.
    static QString onButton(Core::VerbKind kind, const Core::ClusterSnapshot &snapshot);

private:
    static QString commonName(Core::VerbKind kind); // empty: no menu offers the verb
    static QString pacemakerName(Core::VerbKind kind); // empty: the common name applies
};
} // namespace Gui
