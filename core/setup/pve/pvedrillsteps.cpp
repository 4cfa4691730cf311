// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve/pvedrillsteps.h"

#include "core/base/nodescript.h"
#include "core/setup/pve/newvm.h"
#include "core/setup/pve/pvecommands.h"
#include "core/setup/reboot.h"
#include "core/stack/pve/rejoinhold.h"

#include <memory>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{

constexpr auto threeVotesScript = "corosync-quorumtool -s | grep -c ' A,V,' | grep -x 2";

struct DrillTimes {
    std::chrono::steady_clock::time_point reset;
    std::chrono::seconds failover{0};
};
using SharedDrillTimes = std::shared_ptr<DrillTimes>;

Step resetNodeStep(const PveSetupGuest &guest, const NodeName &survivor, const QString &bootId,
                   const SharedDrillTimes &times)
{
    Command reset = scriptCommand(nodeScript(u"reset-node.sh"_s),
                                  {bootId, guest.idText(), RejoinHold::path, RejoinHold::unit});
    reset.shownAs = u"echo b >/proc/sysrq-trigger"_s;
    Step step
        = testedStep({.title = Message::tr("Reset %1 without a shutdown", {guest.node.text()}),
                      .timeout = 2min,
                      .pointOfNoReturn = true},
                     {{guest.node, reset}},
                     {{survivor, visibleScript("corosync-quorumtool -s | grep '^Nodes: *1$'"),
                       Message::tr("%1 is still a member", {guest.node.text()})}});
    step.info.preview.prepend(fileDiff(RejoinHold::path, {}, RejoinHold::unit.toUtf8()) + u'\n');
    step.info.starts = {.haGuests = true, .on = guest.node};
    const StateTest keepsQuorum{survivor, visibleScript(threeVotesScript),
                                Message::tr("The other node would lose quorum. Restore the vote of "
                                            "the quorum server first.")};
    step.execute = [send = step.execute, keepsQuorum, times](Shell &shell) -> Expected<void> {
        if (!awaitTests(shell, {keepsQuorum}, 3s))
            return refused(keepsQuorum.otherwise);
        times->reset = std::chrono::steady_clock::now();
        return send(shell);
    };
    return step;
}

Step measureStep(const PveSetupGuest &guest, const NodeName &survivor,
                 const SharedDrillTimes &times)
{
    const StateTest runs{survivor, guestRunsCommand(guest),
                         Message::tr("HA did not start guest %1 on %2. Check “ha-manager status” "
                                     "and “journalctl -u pve-ha-crm -u pve-ha-lrm” there.",
                                     {guest.idText(), survivor.text()})};
    const auto measure = [runs, times](Shell &shell) {
        return awaitTests(shell, {runs}).map([&] {
            times->failover = std::chrono::round<std::chrono::seconds>(
                std::chrono::steady_clock::now() - times->reset);
            shell.tell({Message::tr("Failover in %1 s", {qint64(times->failover.count())}), {}});
        });
    };
    return watchStep(
        {.title = Message::tr("Wait until guest %1 runs on %2", {guest.idText(), survivor.text()}),
         .preview = previewOn(survivor, runs.command),
         .timeout = 10min},
        measure);
}

Step rejoinStep(const NodeName &victim, const NodeName &survivor, const QString &bootId)
{
    const StateTest booted{
        victim, visibleScript(R"(! grep -xF "$1" /proc/sys/kernel/random/boot_id)", {bootId}),
        Message::tr("%1 did not respond after the reset. Check its console.", {victim.text()})};
    const Message apart = Message::tr("%1 has not rejoined the cluster. Check “systemctl status "
                                      "corosync corosync-qdevice” there.",
                                      {victim.text()});
    const Command votes = visibleScript(threeVotesScript);
    Step step
        = testedStep({.title = Message::tr("Wait for %1 to boot, then rejoin it to the cluster",
                                           {victim.text()}),
                      .timeout = 20min,
                      .mayStopWatching = true},
                     {{victim, visibleScript(RejoinHold::releaseScript, {RejoinHold::path})}},
                     {{survivor, votes, apart},
                      {victim, votes, apart},
                      {victim, visibleScript(R"(grep '"quorate": 1' /etc/pve/.members)"), apart}});
    step.execute = [booted, release = step.execute](Shell &shell) {
        return awaitTests(shell, {booted}).and_then([&] { return release(shell); });
    };
    return step;
}

Step recordDrillStep(const SetupSpec &spec, const QString &name, const SharedDrillTimes &times)
{
    Step step = pveRecordStep(spec, name, u"SECONDS TIME"_s);
    step.execute = [node = spec.nodes[0].name, name, times](Shell &shell) {
        const QString result
            = u"%1 %2"_s.arg(times->failover.count()).arg(QDateTime::currentSecsSinceEpoch());
        return executed(shell, node, pveRecordCommand(name, result));
    };
    return step;
}
} // namespace

std::vector<Step> pveDrillSteps(const SetupSpec &spec, const ReplicatedGuest &replicated,
                                const QString &bootId)
{
    const PveSetupGuest &guest = replicated.guest;
    const NodeName &survivor = spec.peerOf(guest.node).name;
    const bool isReplicated = !replicated.volumes.isEmpty();
    const auto times = std::make_shared<DrillTimes>();
    std::vector<Step> steps;
    if (isReplicated)
        steps.push_back(replicateNowStep(spec, replicated));
    std::vector<Step> outage{resetNodeStep(guest, survivor, bootId, times),
                             measureStep(guest, survivor, times),
                             rejoinStep(guest.node, survivor, bootId)};
    for (Step &step : outage)
        step.info.safeState = nodeRunsAgain(spec, guest.node);
    append(steps, std::move(outage));
    if (isReplicated) {
        ReplicatedGuest reversed = replicated;
        reversed.guest.node = survivor;
        steps.push_back(replicateNowStep(spec, reversed));
        steps.back().info.timeout = 1h; // it cannot be cancelled
    }
    steps.push_back(recordDrillStep(spec, guest.record("drill"), times));
    return steps;
}
} // namespace Core
