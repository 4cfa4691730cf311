// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/actions/actionoffers.h"
#include "gui/base/clustersource.h"

namespace Gui
{
// The context in which advice is shown. It determines the buttons that the advice can refer to.
struct AdvicePlace {
    QString cluster;
    const ClusterSource *facts = nullptr; // null if the cluster is not open
    bool hasPlanAgain = false; // whether a button for replanning is shown
    const ActionOffer *offer = nullptr; // the action of a button beside the advice
    Core::SafeState safeState = {}; // of the step that failed
};

// Renders a core message, replacing each binomectl command in its recovery advice with the name of
// the equivalent button. Commands without a button are left unchanged.
QString windowAdvice(const Core::Message &message, const AdvicePlace &place);
} // namespace Gui
