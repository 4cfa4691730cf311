// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/hoststeps.h"

#include "core/base/nodescript.h"
#include "core/parse/hostreport.h"
#include "core/provider/hostprobes.h"
#include "core/setup/setupsteps.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// The files hold the shared secrets, so they are edited on the node. drbdadm reads them each time
// it calls a handler, so nothing has to be reloaded.
constexpr auto useCrmHandlerScript
    = R"sh(call='(fence-peer|after-resync-target)\s+"?(/[^ ";]*/crm-(un)?fence-peer(\.9)?\.sh[^";]*)"?'
drbdadm dump >/dev/null 2>&1; before=$?
grep -lsE "^[^#]*$call" /etc/drbd.conf /etc/drbd.d/* | while read -r file; do
  sed -i --follow-symlinks -E "/^\s*#/! s,$call,\1 \"$1 \2\",g" "$file" && sync "$file" || exit
done && { [ $before != 0 ] || drbdadm dump >/dev/null; })sh";

// Stopping the unit would shut down the running guests, so its stop command is removed first.
constexpr auto disableLibvirtGuestsScript
    = R"sh(override=/run/systemd/system/libvirt-guests.service.d/zz-binome.conf
mkdir -p "${override%/*}" && printf '[Service]\nExecStop=\n' >"$override" && systemctl daemon-reload &&
  stop=$(systemctl show --property ExecStop --value libvirt-guests) && [ -z "$stop" ] &&
  systemctl disable --now libvirt-guests && rm "$override" && systemctl daemon-reload)sh";

constexpr auto unattendedLimits
    = R"(// These upgrades restart the cluster services. Install them on one drained node at a time.
Unattended-Upgrade::Package-Blacklist { "corosync"; "pacemaker"; "pve-cluster"; "pve-ha-manager"; };
Unattended-Upgrade::Automatic-Reboot "false";
)";

// The step is verified by the same check that reported the fault.
Step withHostCheckVerification(Step step, const NodeName &node, QStringList HostSettings::*faults)
{
    Command check = scriptCommand(QString::fromUtf8(hostSettingsScript()));
    check.shownAs = u"host-settings.sh"_s;
    step.info.timeout = 2min;
    step.verify = [=](Shell &shell) -> Expected<void> {
        const Expected<HostSettings> host
            = runChecked(shell, node, check).and_then([](const CommandOutput &output) {
                  return parseHostSettings(output.out);
              });
        if (!host)
            return tl::unexpected(host.error());
        const QStringList &remaining = (*host).*faults;
        if (remaining.isEmpty())
            return {};
        return conditionNotMetError(
            Message::tr("The change has no effect on %1 for %2. Check whether another "
                        "configuration file overrides it.",
                        {node.text(), remaining.join(u", ")}));
    };
    return step;
}
} // namespace

HostsByNode surveyedHosts(const SetupState &state)
{
    HostsByNode hosts;
    for (const NodeName &node : state.spec.nodeNames()) {
        if (const Expected<HostSettings> host
            = parseHostSettings(state.of(node).decoded("host-settings")))
            hosts.insert(node, *host);
    }
    return hosts;
}

Step installCrmHandlerStep(const NodeName &node)
{
    const QByteArray script
        = "#!/bin/bash\n# Runs a DRBD handler, and shows it the node states in the format of "
          "Pacemaker 2.1.6.\n# A Primary that does not run the guest lets its peer go first.\n"
        + nodeScript(u"crm-handler.sh"_s).toUtf8();
    return writeStep({node, crmHandlerPath.toString(), script, u"755"_s}, {});
}

Step useCrmHandlerStep(const NodeName &node)
{
    return withHostCheckVerification(
        stepWithStateTests(
            {.title = Message::tr("Update the DRBD handlers on %1", {node.text()}),
             .copies = CopyEffects::none()},
            {{node, visibleScript(useCrmHandlerScript, {crmHandlerPath.toString()})}}, {}),
        node, &HostSettings::outdatedFenceHandlers);
}

Step disableLibvirtGuestsStep(const NodeName &node)
{
    return stepWithStateTests(
        {.title = Message::tr("Disable libvirt-guests on %1", {node.text()}),
         .copies = CopyEffects::none(),
         .timeout = 2min},
        {{node, visibleScript(disableLibvirtGuestsScript)}},
        {{node,
          visibleScript(
              "! systemctl is-active libvirt-guests && ! systemctl is-enabled libvirt-guests"),
          Message::tr("libvirt-guests is still active or enabled on %1.", {node.text()})}});
}

std::vector<Step> limitUnattendedUpgradesSteps(const SetupState &state)
{
    const HostsByNode hosts = surveyedHosts(state);
    std::vector<Step> steps;
    for (const auto &[node, host] : hosts.asKeyValueRange()) {
        if (!host.unattendedPackages.isEmpty())
            steps.push_back(withHostCheckVerification(
                writeStep({node, u"/etc/apt/apt.conf.d/99binome-cluster"_s, unattendedLimits}, {}),
                node, &HostSettings::unattendedPackages));
    }
    return steps;
}
} // namespace Core
