// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/steps/memberconditions.h"

#include "core/model/facts/membership.h"

namespace Core
{
std::optional<Member> memberOf(const ClusterSnapshot &snapshot, const NodeName &observer,
                               const NodeName &node)
{
    const Machine machine = snapshot.machines.value(observer);
    if (!machine.members.value || machine.members.error)
        return std::nullopt;
    for (const Member &member : *machine.members.value) {
        if (member.name == node)
            return member;
    }
    Member absent;
    absent.name = node;
    absent.state = MemberState::NotInCluster;
    return absent;
}

namespace
{
// A node that has rejoined since `before` did leave, however briefly: a reboot may be shorter than
// the token timeout.
bool hasRejoined(const Member &now, const Member &before)
{
    return now.state == MemberState::Member && now.incarnation != before.incarnation;
}

tl::unexpected<Error> membershipUnknownError(const NodeName &observer, const NodeName &node)
{
    return conditionNotMetError(
        Message::tr("%1 does not report whether %2 is a member", {observer.text(), node.text()}));
}

// The node's ID in the observer's list, or 0 if it is not listed.
int idOf(const ClusterSnapshot &snapshot, const NodeName &observer, const NodeName &node)
{
    const std::optional<Member> member = memberOf(snapshot, observer, node);
    return member ? member->id : 0;
}
} // namespace

Condition memberLeftCondition(const NodeName &observer, const Member &before)
{
    return [=](const ClusterSnapshot &now) -> Expected<void> {
        const std::optional<Member> member = memberOf(now, observer, before.name);
        if (!member)
            return membershipUnknownError(observer, before.name);
        if (member->state != MemberState::Member || hasRejoined(*member, before))
            return {};
        return conditionNotMetError(
            Message::tr("%2 still lists %1 as a member", {before.name.text(), observer.text()}));
    };
}

Condition memberRejoinedCondition(const NodeName &observer, const Member &before)
{
    return [=](const ClusterSnapshot &now) -> Expected<void> {
        const std::optional<Member> member = memberOf(now, observer, before.name);
        if (!member)
            return membershipUnknownError(observer, before.name);
        if (hasRejoined(*member, before))
            return {};
        return conditionNotMetError(Message::tr("%2 does not list %1 as a member yet",
                                                {before.name.text(), observer.text()}));
    };
}

Condition memberJoinedCondition(const NodeName &observer, const NodeName &node)
{
    Member absent;
    absent.name = node;
    absent.incarnation = -1; // matches no member
    return memberRejoinedCondition(observer, absent);
}

Condition fenceDomainCondition(const NodeName &observer, const NodeName &node, bool in)
{
    return [=](const ClusterSnapshot &now) -> Expected<void> {
        // An observer outside the fence domain cannot list its members, so the node's own report is
        // used.
        const bool isOutsideDomain = isOutsideFenceDomain(now.machines.value(observer));
        const Machine machine = now.machines.value(isOutsideDomain ? node : observer);
        const bool outside
            = isOutsideDomain && (isOutsideFenceDomain(machine) || isOutsideCluster(machine));
        const FenceDomain *domain = outside ? nullptr : freshFact(machine, machine.fenceDomain);
        const int id = idOf(now, observer, node);
        if (!outside && (!domain || (in && id == 0)))
            return conditionNotMetError(
                Message::tr("%1 does not report its fence domain", {machine.name.text()}));
        if (domain && (domain->victimCount > 0 || domain->victimNow != 0))
            return conditionNotMetError(
                Message::tr("%1 is waiting for a node to be fenced", {machine.name.text()}));
        if ((domain && domain->members.contains(id)) == in)
            return {};
        return conditionNotMetError(in ? Message::tr("%1 is not in the fence domain of %2 yet",
                                                     {node.text(), observer.text()})
                                       : Message::tr("%1 is still in the fence domain of %2",
                                                     {node.text(), observer.text()}));
    };
}

Step conditionStep(Message title, const char *preview, std::chrono::seconds time,
                   Condition condition)
{
    return watchStep({.title = std::move(title),
                      .copies = CopyEffects::none(),
                      .preview = QString::fromLatin1(preview),
                      .timeout = time,
                      .mayStopWatching = true},
                     [condition = std::move(condition)](Shell &shell) {
                         return awaitCondition(shell, condition);
                     });
}
} // namespace Core
