// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/planactivation.h"

#include "core/model/clusterkind.h"
#include "core/stack/corosync/corosyncactivation.h"
#include "core/stack/pve3/activateplan.h"

namespace Core
{
ActionPlan planActivation(const ActivationWish &wish, const ClusterSnapshot &snapshot)
{
    return kindOf(snapshot).words().configuration == u"corosync.conf"
        ? planCorosyncActivation(wish, snapshot)
        : planClusterConf(wish, snapshot);
}

namespace
{
// A type of its own, so that a planner can be asked for its wish.
struct ActivationPlanner {
    ActivationWish wish;
    ActionPlan operator()(const ClusterSnapshot &now) const { return planActivation(wish, now); }
};
} // namespace

Planner activationOf(ActivationWish wish)
{
    return ActivationPlanner{std::move(wish)};
}

const ActivationWish *activationIn(const Planner &planner)
{
    const auto *activation = planner.target<ActivationPlanner>();
    return activation ? &activation->wish : nullptr;
}
} // namespace Core
