// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/histories/randomhistory.h"

#include "core/action/splitbrain/splitbrain.h"
#include "core/model/health/repairnotices.h"
#include "tests/histories/operator.h"
#include "tests/histories/randomevents.h"

#include <algorithm>
#include <array>
#include <optional>

namespace Histories
{
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
constexpr int maxCommandsPerAction = 50; // about the length of the longest action
// After a blocked repair the operator tries `drbdadm adjust` only 3 times in 10.
constexpr int roundsToSettle = 64;

bool isFullyInSync(const Lab::Resource &resource)
{
    return std::ranges::all_of(resource.sides, [](const Lab::DrbdSide &side) {
        return side.connection == Lab::Connection::Connected && side.disk == Lab::Disk::UpToDate;
    });
}

bool hasSplitBrain(const QString &resource, const ClusterSnapshot &snapshot)
{
    const std::optional<SplitBrain> brain = splitBrainOf(snapshot, ResourceName(resource));
    return brain && brain->apart.kind == DisconnectCause::SplitBrain;
}

bool isUnfinished(const QString &resource, const ClusterSnapshot &snapshot)
{
    return std::ranges::any_of(unfinishedRepairs(snapshot), [&](const RepairRecord &record) {
        return record.resource.text() == resource;
    });
}
} // namespace

void RandomHistory::applyRandomEvents(int events)
{
    for (; events > 0; --events) {
        m_history.applyHistoryEvent(randomEvent(m_dice, m_history.world()));
        m_history.pass(m_dice.between(1, 20));
    }
}

void RandomHistory::demoteRandomSide()
{
    const QString resource = m_dice.resource();
    for (const QString &event : demotionOf(resource, m_dice.between(1, 2), m_history.world())) {
        m_history.applyHistoryEvent(event);
        m_history.pass(event.startsWith(u"service") ? 12 : 1);
    }
}

// Roles change both before the sides reconnect, when the policy decides, and afterwards.
void RandomHistory::split()
{
    m_history.applyHistoryEvent(u"cut drbd"_s);
    m_history.pass(15);
    applyRandomEvents(m_dice.below(5));
    while (m_dice.chance(15))
        demoteRandomSide();
    m_history.applyHistoryEvent(u"heal drbd"_s);
    m_history.pass(10);
    while (m_dice.chance(35))
        demoteRandomSide();
}

void RandomHistory::planDisturbance()
{
    constexpr std::array commandFaults{CommandFault::NotSent, CommandFault::ReplyLost,
                                       CommandFault::Fails, CommandFault::Killed,
                                       CommandFault::Killed};
    constexpr std::array names{"none", "not sent", "reply lost", "fails", "console killed"};
    const int commandFaultAt = m_dice.chance(55) ? m_dice.below(maxCommandsPerAction) : -1;
    const int eventAt = m_dice.chance(45) ? m_dice.below(maxCommandsPerAction) : -1;
    const CommandFault commandFault = commandFaults.at(size_t(m_dice.below(commandFaults.size())));
    m_history.disturbance = [=, this, count = -1](const Command &command) mutable {
        if (++count == eventAt) {
            m_history.log(u"  meanwhile, before: "_s + QString::fromUtf8(shownLine(command)));
            applyRandomEvents(1);
        }
        if (count != commandFaultAt)
            return CommandFault::None;
        m_history.log(u"  %1: %2"_s.arg(QLatin1String(names.at(size_t(commandFault))),
                                        QString::fromUtf8(shownLine(command))));
        return commandFault;
    };
}

void RandomHistory::repairWithRandomOptions(const QString &resource)
{
    RepairOptions options{.resource = resource, .discardedNode = m_dice.between(1, 2)};
    const Lab::Resource &split = *m_history.world().resource(resource.toStdString());
    for (const Lab::LogicalVolume &volume : split.side(options.discardedNode).group.volumes) {
        if (m_dice.chance(6))
            options.givenUp << QString::fromStdString(split.volumeGroup + '/' + volume.name);
    }
    if (m_dice.chance(5))
        options.folder = m_dice.oneOf({QString(), u"/nowhere"_s, u"/run/saved"_s});
    repair(m_history, options);
}

void RandomHistory::decide(const SavedVersion &version)
{
    const bool forced = !version.isRecommended();
    if (forced && (!version.obstacle.isEmpty() || m_dice.chance(50))) {
        drop(m_history, version);
        return;
    }
    if (!forced && restore(m_history, version).kind != OutcomeKind::Refused)
        return;
    // The plan is blocked while the guest runs or HA may start it.
    if (const Lab::Guest *const guest = m_history.world().guest(version.owner.guest)) {
        for (const QString &event : stopOf(*guest))
            m_history.applyHistoryEvent(event);
        m_history.pass(12);
    }
    restore(m_history, version);
}

bool RandomHistory::closeRepair(const QString &resource)
{
    const auto close = m_choice == Unfinished::Abandon ? abandon : finish;
    return close(m_history, resource).kind == OutcomeKind::Done;
}

void RandomHistory::runRandomAction()
{
    const SnapshotPtr now = m_history.snapshot();
    const QList<SavedVersion> versions = savedVersions(*now);
    const QString first = m_dice.resource();
    planDisturbance();
    if (!versions.isEmpty() && m_dice.chance(55))
        return decide(versions.at(m_dice.below(versions.size())));
    for (const QString &resource : {first, first == u"r1" ? u"r2"_s : u"r1"_s}) {
        const bool split = hasSplitBrain(resource, *now);
        if (isUnfinished(resource, *now) && (!split || m_dice.chance(60))) {
            closeRepair(resource);
            return;
        }
        if (split)
            return repairWithRandomOptions(resource);
    }
    m_history.disturbance = {};
}

void RandomHistory::settleResource(const QString &resource)
{
    if (isUnfinished(resource, *m_history.snapshot()) && closeRepair(resource))
        return;
    const Lab::Resource &state = *m_history.world().resource(resource.toStdString());
    if (hasSplitBrain(resource, *m_history.snapshot())) {
        const int discarded = m_dice.between(1, 2);
        if (!state.side(discarded).mounted.empty())
            m_history.applyHistoryEvent(u"volume-unmount node%1 drbd1vg/backup"_s.arg(discarded));
        repair(m_history, {.resource = resource, .discardedNode = discarded});
        if (isFullyInSync(state) || m_dice.chance(70))
            return;
    }
    for (const int node : {1, 2}) {
        const QString side = u" node%1 %2"_s.arg(node).arg(resource);
        if (!Lab::connected(state.side(node).connection))
            m_history.applyHistoryEvent(u"drbd-adjust"_s + side);
        else if (isFullyInSync(state) && state.side(node).role != Lab::Role::Primary)
            m_history.applyHistoryEvent(u"drbd-primary"_s + side);
    }
}

bool RandomHistory::isSettled()
{
    return std::ranges::all_of(m_history.world().resources, isFullyInSync)
        && repairNotices(*m_history.snapshot()).isEmpty();
}

bool RandomHistory::settle()
{
    m_history.applyHistoryEvent(u"heal drbd"_s);
    for (int round = 0; round < roundsToSettle; ++round) {
        m_history.pass(30);
        if (isSettled())
            return true;
        settleResource(u"r1"_s);
        settleResource(u"r2"_s);
        if (!std::ranges::all_of(m_history.world().resources, isFullyInSync))
            continue;
        restoreRecommended(m_history);
        for (const SavedVersion &version : savedVersions(*m_history.snapshot()))
            decide(version);
        for (const Problem &notice : repairNotices(*m_history.snapshot())) {
            if (needsAcknowledgement(notice))
                acknowledge(m_history, notice.resource.text());
        }
    }
    return isSettled();
}

QString RandomHistory::play()
{
    for (const QString &event : randomSetup(m_dice))
        m_history.applyHistoryEvent(event);
    m_history.pass(5);
    applyRandomEvents(m_dice.below(4));
    for (int splits = m_dice.chance(30) ? 2 : 1; splits > 0; --splits) {
        split();
        for (int actions = m_dice.between(1, 4); actions > 0; --actions) {
            runRandomAction();
            if (m_dice.chance(40))
                applyRandomEvents(m_dice.between(1, 2));
        }
    }
    const bool settled = settle();
    QString faults = m_history.faults();
    if (faults.isEmpty() && !settled)
        return u"the operator could not settle the cluster"_s;
    return faults;
}
} // namespace Histories
