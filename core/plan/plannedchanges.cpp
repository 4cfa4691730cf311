// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/plan/plannedchanges.h"

#include "core/base/shortlist.h"

#include <algorithm>
#include <map>

namespace Core
{
namespace
{
Harm harmOfGuestChange(GuestChangeKind kind)
{
    switch (kind) {
    case GuestChangeKind::Stops:
        return Harm::Down;
    case GuestChangeKind::Restarts:
        return Harm::Outage;
    case GuestChangeKind::Migrates:
        return Harm::Pause;
    case GuestChangeKind::Starts:
    case GuestChangeKind::Unpredicted:
        break;
    }
    return Harm::None;
}

Message nameList(QStringList names)
{
    names.sort();
    return message("%1", {shortList(names)});
}

Message stopText(StoppedUntil until, const MessageList &names)
{
    switch (until) {
    case StoppedUntil::NodeReturns:
        return Message::tr("Will be down until the node is back: %1", {names});
    case StoppedUntil::ClusterStarts:
        return Message::tr("Will be down until the cluster is started again: %1", {names});
    case StoppedUntil::CopyDecision:
        return Message::tr("Will be down until the saved copy is restored or dropped: %1", {names});
    case StoppedUntil::NodeFenced:
        return Message::tr("Will be down until the node is fenced: %1", {names});
    case StoppedUntil::Started:
        break;
    }
    return Message::tr("Will stop without failover: %1", {names});
}

Message restartText(const NodeName &to, const MessageList &names,
                    const std::optional<TimeRange> &outage)
{
    const Message text = to.isEmpty() ? Message::tr("Will restart: %1", {names})
                                      : Message::tr("Will restart on %2: %1", {names, to.text()});
    if (!outage)
        return text;
    return Message::tr("%1 (down for about %2 to %3)",
                       {MessageList{text}, MessageList{lowerBoundText(*outage)},
                        MessageList{upperBoundText(*outage)}});
}

Message changeText(const GuestChange &change, const MessageList &names,
                   const std::optional<TimeRange> &outage)
{
    switch (change.kind) {
    case GuestChangeKind::Stops:
        return stopText(change.until, names);
    case GuestChangeKind::Restarts:
        return restartText(change.to, names, outage);
    case GuestChangeKind::Migrates:
        return Message::tr("Will migrate live to %2, without an outage: %1",
                           {names, change.to.text()});
    case GuestChangeKind::Starts:
        return Message::tr("Will start: %1", {names});
    case GuestChangeKind::Unpredicted:
        break;
    }
    return Message::tr("The HA manager may start or move the following: %1", {names});
}
} // namespace

CopyEffects plannedStarts(const PlannedChanges &changes)
{
    CopyEffects starts
        = changes.othersUnpredicted ? CopyEffects::startsWaiting() : CopyEffects::none();
    for (const auto &[guest, change] : changes.guests.asKeyValueRange()) {
        if (change.kind != GuestChangeKind::Stops && change.kind != GuestChangeKind::Unpredicted)
            starts = starts + CopyEffects::starts({guest}, change.to);
    }
    return starts;
}

Impact impactOf(const PlannedChanges &changes)
{
    if (changes.stopsAllGuests)
        return {.harm = Harm::Down,
                .text = Message::tr("All guests on these nodes will stop, without failover")};
    using Group = std::tuple<GuestChangeKind, StoppedUntil, NodeName>;
    std::map<Group, QStringList, std::greater<>> groups;
    Impact impact;
    for (const GuestChange &change : changes.guests) {
        const NodeName to = change.kind == GuestChangeKind::Starts ? NodeName() : change.to;
        groups[{change.kind, change.until, to}] << change.name;
        impact.harm = std::max(impact.harm, harmOfGuestChange(change.kind));
    }
    const auto append = [&impact](const Message &sentence) {
        impact.text = impact.text.isEmpty()
            ? sentence
            : Message::tr("%1. %2", {MessageList{impact.text}, MessageList{sentence}});
    };
    for (const auto &[group, names] : groups) {
        const auto &[kind, until, to] = group;
        append(changeText({.kind = kind, .to = to, .until = until}, {nameList(names)},
                          changes.outage));
    }
    if (changes.othersUnpredicted)
        append(Message::tr("The effect on other resources is not predicted"));
    else if (groups.empty())
        append(Message::tr("No service interruption is expected"));
    if (changes.recovers)
        append(Message::tr("The HA manager will start the stopped services"));
    return impact;
}
} // namespace Core
