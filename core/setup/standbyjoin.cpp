// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/standbyjoin.h"

#include "core/action/steps/testedstep.h"
#include "core/setup/fencingsteps.h"
#include "core/setup/reboot.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr auto nodeHasStateScript
    = R"(crm_mon --output-as=xml -1 | grep -F "<node name=\"$1\"" | grep -F " $2=\"true\"")";

// Pacemaker does not fence a peer that is a corosync member and has yet to start Pacemaker.
Step startPacemakerAloneStep(const NodeName &node)
{
    return stepWithStateTests(
        {.title = Message::tr("Start Pacemaker on %1 first", {node.text()}),
         .copies = CopyEffects::startsWaiting(node),
         .timeout = 5min,
         .starts = {.haGuests = true, .on = node}},
        {{node, visibleScript("systemctl enable --now pacemaker")}},
        {{node, visibleScript(nodeHasStateScript, {node.text(), u"online"_s}),
          Message::tr("Pacemaker does not show %1 online. Check “journalctl -u pacemaker” there.",
                      {node.text()})}});
}

Step setStandbyFromPeerStep(const NodeName &peer, const NodeName &joining)
{
    const QString &name = joining.text();
    const QStringList attribute{u"--node"_s,     name,        u"--name"_s, u"standby"_s,
                                u"--lifetime"_s, u"forever"_s};
    return stepWithStateTests(
        {.title = Message::tr("Put %1 in standby before it joins", {name}),
         .copies = CopyEffects::none()},
        {{peer,
          commandLine(QStringList{u"crm_attribute"_s} + attribute
                      + QStringList{u"--update"_s, u"on"_s})},
         {peer, forgetProofsCommand(joining)}},
        {{peer, visibleScript(R"(crm_attribute "$@" --query --quiet | grep -x on)", attribute),
          Message::tr("%1 is not in standby", {name})}});
}
} // namespace

// corosync.conf proves nothing here: an interrupted run or the user may have copied it.
NodeName nodeJoiningInStandby(const SetupState &state)
{
    for (const NodeName &node : state.spec.nodeNames()) {
        if (!state.of(node).has("stored-resources")
            && state.of(state.spec.peerOf(node).name).has("stored-resources"))
            return node;
    }
    return {};
}

std::vector<Step> standbyBeforeJoinSteps(const SetupState &state, const NodeName &joining)
{
    const NodeName &peer = state.spec.peerOf(joining).name;
    std::vector<Step> steps;
    if (!state.of(peer).crmMon)
        steps.push_back(startPacemakerAloneStep(peer));
    steps.push_back(setStandbyFromPeerStep(peer, joining));
    return steps;
}

bool isSurveyedInStandby(const SetupState &state, const NodeName &node)
{
    const std::optional<PacemakerStatus> &status = state.of(node).crmMon;
    return status && std::ranges::any_of(status->nodes, [&node](const PacemakerNode &member) {
               return member.name == node && member.standby;
           });
}

Message endStandbyAdvice(const NodeName &node)
{
    return Message::tr(
        "While %1 is in standby, there is no failover. Once its storage, applications and "
        "fencing are ready, end the standby from the node's menu, or run: %2",
        {node.text(), binomectlLine(u"node"_s, {u"end-maintenance"_s, node.text()})});
}
} // namespace Core
