// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/problem.h"
#include "gui/actions/actionoffers.h"

namespace Gui
{
class ButtonPlans;

// A button in the inspector: one of the two or three most common actions for the subject in its
// current state. The menu has the others.
struct MainOffer {
    QString name; // "Fence…"; the subject is named above the button
    ActionOffer offer;
};
QList<MainOffer> mainOffers(const Subject &subject, const ClusterView &view, ButtonPlans &plans);
// If no menu offers the verb at the moment, its plan says why.
ActionOffer remedyOffer(const Core::Verb &fix, const ClusterView &view);
} // namespace Gui
