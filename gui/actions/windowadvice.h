// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/actions/actionoffers.h"
#include "gui/base/clustersource.h"

namespace Gui
{
// Where an advice is shown, which decides the buttons that it can name.
struct AdvicePlace {
    QString cluster;
    const ClusterSource *facts = nullptr; // null: the cluster is not open
    bool hasPlanAgain = false; // a button plans the same request again
    const ActionOffer *offer = nullptr; // of a button beside the advice
};

// Renders a message of core, in which the way to a safe state names the window's own button in
// place of a binomectl command. A command that has no button stays.
QString windowAdvice(const Core::Message &message, const AdvicePlace &place);
} // namespace Gui
