// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/histories/operator.h"

#include "core/action/splitbrain/dismissplans.h"
#include "core/action/splitbrain/repairplan.h"
#include "core/action/splitbrain/restoreplan.h"
#include "core/stack/jobplans.h"

#include <algorithm>

namespace Histories
{
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
bool hasFinding(const ActionPlan &plan, QStringView id)
{
    return std::ranges::any_of(plan.findings, [id](const Finding &one) { return one.id == id; });
}

// Finishing a repair that was interrupted early plans the whole repair again. That plan names the
// volumes that it discards.
Choice choiceIn(const ActionPlan &plan, Choice choice)
{
    if (choice.kind != Choice::Kind::Finish || !plan.verb || !hasFinding(plan, u"splitbrain.loss"))
        return choice;
    choice.kind = Choice::Kind::Repair;
    choice.node = nodeNumber(plan.verb->node);
    for (const Finding &finding : plan.findings) {
        if (finding.id == u"splitbrain.givenup")
            choice.givenUp << rendered(finding.text.args.at(1)); // the volume
    }
    return choice;
}

// With two Secondaries, the first plan only promotes a side so that LVM can list the volumes.
Outcome runRepair(History &history, const RepairRequest &request, const Choice &choice)
{
    ActionPlan plan = planRepair(request, *history.snapshot());
    if (hasFinding(plan, u"splitbrain.reading")) {
        Outcome listed
            = history.act(plan, {.kind = Choice::Kind::ListVolumes, .resource = choice.resource});
        if (listed.kind != OutcomeKind::Done)
            return listed;
        plan = planRepair(request, *history.snapshot());
    }
    return history.act(plan, choiceIn(plan, choice));
}
} // namespace

Outcome repair(History &history, const RepairOptions &options)
{
    history.log(u"repair %1, discard node%2, save to “%3”, give up “%4”"_s.arg(
        options.resource, QString::number(options.discardedNode), options.folder,
        options.givenUp.join(u' ')));
    return runRepair(history,
                     {.resource = ResourceName(options.resource),
                      .victim = nodeName(options.discardedNode),
                      .folder = options.folder,
                      .giveUp = options.givenUp},
                     {.kind = Choice::Kind::Repair,
                      .resource = options.resource,
                      .node = options.discardedNode,
                      .givenUp = options.givenUp});
}

Outcome finish(History &history, const QString &resource)
{
    history.log(u"finish "_s + resource);
    return runRepair(history, {.resource = ResourceName(resource)},
                     {.kind = Choice::Kind::Finish, .resource = resource});
}

Outcome abandon(History &history, const QString &resource)
{
    history.log(u"abandon "_s + resource);
    return history.act(planJobAbandonment(u"repair-"_s + resource, *history.snapshot()),
                       {.kind = Choice::Kind::Abandon, .resource = resource});
}

Outcome restore(History &history, const SavedVersion &version)
{
    const ActionPlan plan = planRestore(
        {.owner = version.owner, .from = version.node, .force = true}, *history.snapshot());
    const bool forced = hasFinding(plan, u"restore.notRecommended");
    history.log(u"restore %1 from %2%3"_s.arg(version.owner.text(), version.node.text(),
                                              forced ? u", forced"_s : QString()));
    return history.act(
        plan,
        {.kind = forced ? Choice::Kind::ForcedRestore : Choice::Kind::RecommendedRestore,
         .owner = version.owner.text()});
}

Outcome drop(History &history, const SavedVersion &version)
{
    history.log(u"drop %1 from %2"_s.arg(version.owner.text(), version.node.text()));
    return history.act(planDrop({.owner = version.owner, .from = version.node, .force = true},
                                *history.snapshot()),
                       {.kind = Choice::Kind::Drop,
                        .node = nodeNumber(version.node),
                        .owner = version.owner.text()});
}

Outcome acknowledge(History &history, const QString &resource)
{
    history.log(u"acknowledge "_s + resource);
    return history.act(planAcknowledgeLoss(ResourceName(resource), *history.snapshot()),
                       {.kind = Choice::Kind::Acknowledge, .resource = resource});
}

void restoreRecommended(History &history)
{
    for (const SavedVersion &version : savedVersions(*history.snapshot())) {
        if (version.isRecommended())
            restore(history, version);
    }
}
} // namespace Histories
