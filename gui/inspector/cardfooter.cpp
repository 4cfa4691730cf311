// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/inspector/cardfooter.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/powerproof.h"
#include "core/model/health/poolhealth.h"
#include "core/stack/pve/haoverview.h"
#include "gui/base/words.h"

#include <QCoreApplication>

#include <algorithm>

namespace Gui
{
namespace
{
struct FooterText {
    Q_DECLARE_TR_FUNCTIONS(Gui::CardFacts)
};

// Observers read the BMC at different intervals. A reading from before the machine was last
// switched, lost or reached contradicts nothing.
QList<Core::PowerState> currentPowerStates(const Core::Machine &machine,
                                           const Core::ClusterSnapshot &snapshot,
                                           const ClusterSource &source)
{
    const QDateTime changedAt = std::max(machine.contact.since.value_or(QDateTime()),
                                         machine.order ? machine.order->at : QDateTime());
    QList<Core::PowerState> all;
    QList<Core::PowerState> current;
    for (auto reading = machine.bmc.cbegin(); reading != machine.bmc.cend(); ++reading) {
        if (!reading->known() || !Core::isObserverReachable(reading.key(), snapshot))
            continue;
        all << reading->value->power;
        const auto age = source.age(reading->evidence);
        if (!age || source.now().addMSecs(-age->count()) >= changedAt)
            current << reading->value->power;
    }
    if (!current.isEmpty() || all.isEmpty())
        return current;
    return Core::isMachineReachable(machine) ? QList{Core::PowerState::On} : all;
}

void setPower(CardFacts &facts, const QList<Core::PowerState> &states)
{
    const bool isOn = states.contains(Core::PowerState::On);
    const bool isOff = states.contains(Core::PowerState::Off);
    if (isOn && isOff) {
        facts.bmc = FooterText::tr("Conflicting BMC readings");
        facts.bmcTone = Tone::Warning;
    } else if (isOn) {
        facts.bmc = FooterText::tr("Powered on");
        facts.bmcTone = Tone::Ok;
    } else if (isOff) {
        facts.bmc = FooterText::tr("Powered off");
        facts.bmcTone = Tone::Bad;
    } else {
        facts.bmc
            = facts.stale ? FooterText::tr("Power state unknown") : FooterText::tr("No BMC data");
    }
}

QString watchdogText(const Core::Machine &node, const Core::ClusterSnapshot &snapshot)
{
    if (const Core::SbdStatus *sbd = Core::freshFact(node, node.sbd); sbd && sbd->isRunning)
        return FooterText::tr("SBD running");
    if (!Core::isMachineReachable(node))
        return {};
    const Core::HaOverview overview = Core::haOverviewOf(snapshot);
    const auto *ha = Core::firstWith(overview.nodes, &Core::HaNodeOverview::name, node.name);
    if (!ha || !ha->watchdogArmed)
        return {};
    return *ha->watchdogArmed ? FooterText::tr("Watchdog armed") : FooterText::tr("Watchdog idle");
}

QList<ChipFacts> poolChips(const Core::NodeName &node, const Core::ClusterSnapshot &snapshot)
{
    QList<Core::PoolStatus> pools = Core::poolsOf(snapshot);
    std::ranges::stable_sort(pools, std::ranges::greater(), &Core::PoolStatus::state);
    QList<ChipFacts> chips;
    for (const Core::PoolStatus &status : std::as_const(pools)) {
        if (status.node != node)
            continue;
        const QString state = Core::rendered(Core::poolStateName(status.state));
        const bool hasUsage = status.pool.space && status.state != Core::PoolState::Unknown;
        const QString used = hasUsage
            ? FooterText::tr("%1 used").arg(Words::percent(Core::usedPercentOf(*status.pool.space)))
            : QString();
        chips << ChipFacts{.text = FooterText::tr("Pool %1").arg(status.pool.name),
                           .note = Words::joined({state, used}),
                           .brief = state,
                           .tone = status.state == Core::PoolState::Healthy
                               ? Tone::Ok
                               : toneOf(status.verdict.state)};
    }
    return chips;
}
} // namespace

void fillCardFooter(CardFacts &facts, const Core::Machine &machine,
                    const Core::ClusterSnapshot &snapshot, const ClusterSource &source)
{
    if (!machine.bmc.isEmpty())
        setPower(facts, currentPowerStates(machine, snapshot, source));
    if (machine.kind != Core::MachineKind::Node)
        return;
    facts.watchdog = watchdogText(machine, snapshot);
    facts.pools = poolChips(machine.name, snapshot);
}
} // namespace Gui
