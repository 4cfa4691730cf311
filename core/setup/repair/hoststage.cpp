// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/repair/hoststage.h"

#include "core/setup/hoststeps.h"
#include "core/setup/interfacefiles.h"
#include "core/setup/setupsteps.h"

#include <algorithm>

namespace Core
{
namespace
{
constexpr auto protectLockScript
    = R"sh(sed -i 's|^exec 9>|umask 077\n&|' /usr/local/sbin/binome-fence-peer &&
rm -f /var/run/binome-fence-peer.lock)sh";

Step protectHandlerLockStep(const NodeName &node)
{
    return stepWithStateTests(
        {.title = Message::tr("Update the DRBD handlers on %1", {node.text()}),
         .copies = CopyEffects::none()},
        {{node, visibleScript(protectLockScript)}},
        {{node, visibleScript("grep '^umask 077' /usr/local/sbin/binome-fence-peer"),
          Message::tr("%1 was not changed.", {QStringLiteral("binome-fence-peer")})}});
}

// Both nodes are changed, so that their resource files stay equal.
std::vector<Step> crmHandlerSteps(const HostsByNode &hosts)
{
    const bool isOutdated = std::ranges::any_of(
        hosts, [](const HostSettings &host) { return !host.outdatedFenceHandlers.isEmpty(); });
    std::vector<Step> steps;
    for (const auto &[node, host] : hosts.asKeyValueRange()) {
        if (isOutdated || !host.missingFenceHandlers.isEmpty())
            steps.push_back(installCrmHandlerStep(node));
        if (isOutdated)
            steps.push_back(useCrmHandlerStep(node));
    }
    return steps;
}

// Adds to `report` the faults that the steps cannot fix, and their side effects.
std::vector<Step> hostRepairSteps(const SetupState &state, StageReport &report)
{
    const HostsByNode hosts = surveyedHosts(state);
    std::vector<Step> steps = crmHandlerSteps(hosts);
    append(steps, limitUnattendedUpgradesSteps(state));
    for (const auto &[node, host] : hosts.asKeyValueRange()) {
        if (host.libvirtStopsGuests) {
            report.note("setup.host.otherGuests",
                        Message::tr("Running guests are not affected. From now on, shut down any "
                                    "guest that Pacemaker does not manage before you shut down %1.",
                                    {node.text()}));
            steps.push_back(disableLibvirtGuestsStep(node));
        }
        if (state.of(node).has("public-handler-lock")) {
            report.warn("setup.host.handlerLock",
                        Message::tr("Any account on %1 can hold the lock of the DRBD handler, "
                                    "which would keep writes suspended.",
                                    {node.text()}));
            steps.push_back(protectHandlerLockStep(node));
        }
        for (const QString &name : host.shadowedInterfaces)
            append(steps, InterfaceFiles(state, node, name).mergeSteps(report));
    }
    return steps;
}

StageReport checkHostSettings(const SetupState &state)
{
    const HostsByNode hosts = surveyedHosts(state);
    if (hosts.size() < state.spec.nodes.size())
        return {.state = state.spec.isTraining() ? StageState::Skipped : StageState::Unknown,
                .summary = Message::tr("Not checked")};
    StageReport report;
    report.findings = fixableHostFaults(hosts) + manualHostFaults(hosts);
    if (!hostRepairSteps(state, report).empty())
        return report.withConclusion(StageState::Ready, Message::tr("Unsafe settings found"));
    if (!report.findings.isEmpty())
        return report.withConclusion(StageState::Waiting, Message::tr("Requires a manual change"));
    return report.withConclusion(StageState::Done, Message::tr("No unsafe settings"));
}

void planHostSettings(const StageRequest &request, ActionPlan &plan)
{
    StageReport checked;
    plan.title = Message::tr("Fix the host settings");
    plan.steps = hostRepairSteps(request.state, checked);
}
} // namespace

Stage hostSettingsStage()
{
    return {.id = "host-settings",
            .title = Message::tr("Host settings"),
            .purpose = Message::tr("Fixes settings of the nodes that would cause an outage at the "
                                   "next reboot, upgrade or failure. Guests keep running."),
            .check = checkHostSettings,
            .plan = planHostSettings,
            .undo = nullptr,
            .allSteps = [](const SetupSpec &) { return std::vector<Step>(); },
            .isRepair = true};
}
} // namespace Core
