// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/writeloss.h"

#include "core/base/shortlist.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/membership.h"

#include <algorithm>

namespace Core
{
namespace
{
bool isPartOf(const QString &volume, const QString &name)
{
    return volume == name || volume.startsWith(name + u'/')
        || volume + QStringLiteral("/0") == name;
}

bool isStartedByHa(const GuestView &guest)
{
    const bool hasGivenUp = guest.service && guest.service->state == ServiceState::Failed;
    return guest.highlyAvailable && shouldRun(guest) && !hasGivenUp;
}

// While both nodes are down, HA may start every guest on the one that returns.
CopyEffects withStartsOfFirstNode(const CopyEffects &effects, const ClusterSnapshot &snapshot)
{
    CopyEffects all = effects;
    for (const CopyEffect &effect : effects.all()) {
        if (effect.kind == CopyEffectKind::Returns
            && !isMachineReachable(machineOf(snapshot, effect.node))
            && !isMachineReachable(machineOf(snapshot, peerOf(snapshot, effect.node))))
            all = all + CopyEffects::startsWaiting(effect.node);
    }
    return all;
}

class LossFinder
{
public:
    LossFinder(const ClusterSnapshot &snapshot, const CopyEffect &effect, QList<WriteLoss> &losses)
        : m_snapshot(snapshot), m_effect(effect), m_losses(losses)
    {
    }

    void check(const VolumeCopies &volume);
    void checkUnreportedVolumes(const QList<VolumeCopies> &all);

private:
    bool appliesTo(const NodeCopy &copy) const
    {
        return m_effect.node.isEmpty() || m_effect.node == copy.node;
    }
    bool startsGuest(const GuestView &guest) const;
    void checkErasure(const VolumeCopies &volume, const NodeCopy &copy);
    void checkReconnection(const VolumeCopies &volume, const NodeCopy &copy);
    void checkRebuilding(const VolumeCopies &volume, const NodeCopy &copy);
    void checkStarts(const VolumeCopies &volume, const NodeName &on);
    void checkStart(const VolumeCopies &volume, const NodeName &on);
    void add(const VolumeCopies &volume, NodeCopy copy, const NodeName &startsOn = {});

    const ClusterSnapshot &m_snapshot;
    const CopyEffect &m_effect;
    QList<WriteLoss> &m_losses;
};

void LossFinder::check(const VolumeCopies &volume)
{
    for (const NodeCopy &copy : volume.copies) {
        switch (m_effect.kind) {
        case CopyEffectKind::Erases:
            checkErasure(volume, copy);
            break;
        case CopyEffectKind::Starts:
        case CopyEffectKind::StartsWaiting:
            if (appliesTo(copy))
                checkStarts(volume, copy.node);
            break;
        case CopyEffectKind::Evacuates:
        case CopyEffectKind::FailsOver:
            if (appliesTo(copy))
                checkStarts(volume, volume.otherThan(copy.node).node);
            break;
        case CopyEffectKind::Reconnects:
        case CopyEffectKind::Returns:
            if (copy.reconnection == Reconnection::HidesLoss
                || copy.reconnection == Reconnection::HidesLossOnRequest)
                checkRebuilding(volume, copy);
            else
                checkReconnection(volume, copy);
            break;
        case CopyEffectKind::Demotes:
            if (appliesTo(copy))
                checkReconnection(volume, copy);
            break;
        case CopyEffectKind::Replicates:
            if (volume.isAsynchronous && copy.reconnection != Reconnection::Keeps
                && copy.ownWrites != OwnWrites::None)
                add(volume, copy);
            break;
        case CopyEffectKind::Pauses:
        case CopyEffectKind::Protects:
            break;
        }
    }
}

void LossFinder::checkUnreportedVolumes(const QList<VolumeCopies> &all)
{
    if (m_effect.kind != CopyEffectKind::Erases)
        return;
    for (const QString &name : m_effect.scope.volumes) {
        if (!firstOf(all,
                     [&name](const VolumeCopies &known) { return isPartOf(known.volume, name); }))
            add({.volume = name}, {.node = m_effect.node});
    }
}

void LossFinder::checkErasure(const VolumeCopies &volume, const NodeCopy &copy)
{
    NodeCopy erased = copy;
    // A replica is redundant only while its original is seen to exist.
    if (!copy.isMissing && volume.isAsynchronous && !volume.otherThan(copy.node).isReadable)
        erased.ownWrites = std::max(erased.ownWrites, OwnWrites::Possible);
    if (!copy.isMissing && volume.otherThan(copy.node).isMissing)
        erased.ownWrites = OwnWrites::Certain;
    if (appliesTo(copy) && erased.ownWrites != OwnWrites::None)
        add(volume, erased);
}

void LossFinder::checkReconnection(const VolumeCopies &volume, const NodeCopy &copy)
{
    const bool restarts = m_effect.kind != CopyEffectKind::Reconnects && appliesTo(copy);
    const bool isErased = copy.reconnection == Reconnection::Erases
        || (copy.reconnection == Reconnection::ErasesAfterRestart && restarts);
    if (copy.ownWrites == OwnWrites::None || !isErased)
        return;
    // The writes on a lost disk matter only until a guest starts without them.
    const auto wouldStart = [this](int id) {
        const std::optional<GuestView> guest = guestWithId(id, m_snapshot);
        return !guest || isStartedByHa(*guest);
    };
    if (!copy.isMissing || !volume.areGuestsKnown || std::ranges::any_of(volume.guests, wouldStart))
        add(volume, copy);
}

// A guest that runs has already lost these writes.
void LossFinder::checkRebuilding(const VolumeCopies &volume, const NodeCopy &copy)
{
    const bool isRequested = !volume.isAsynchronous && !m_effect.scope.volumes.isEmpty();
    if (copy.reconnection == Reconnection::HidesLossOnRequest && !isRequested)
        return;
    for (const GuestView &guest : guestsOf(m_snapshot)) {
        const VolumeCopies ofGuest = copiesForGuest(volume, guest);
        if (guest.hosts.isEmpty() && volume.guests.contains(guest.id)
            && ofGuest.on(copy.node).ownWrites != OwnWrites::None)
            add(ofGuest, copy);
    }
}

bool LossFinder::startsGuest(const GuestView &guest) const
{
    if (m_effect.kind == CopyEffectKind::Starts)
        return m_effect.scope.guests.contains(guest.id);
    if (m_effect.kind == CopyEffectKind::StartsWaiting)
        return isStartedByHa(guest) && guest.hosts.isEmpty();
    const bool isOnNode = guest.hosts.contains(m_effect.node)
        || (guest.ownerLost && guest.service && guest.service->owner == m_effect.node);
    return isStartedByHa(guest) && isOnNode;
}

void LossFinder::checkStarts(const VolumeCopies &volume, const NodeName &on)
{
    const auto hasOwnWrites
        = [](const NodeCopy &copy) { return copy.ownWrites != OwnWrites::None; };
    if (std::ranges::none_of(volume.copies, hasOwnWrites))
        return;
    // A failover is part of the design. The first start that a person requests after it is not.
    if (volume.isAsynchronous) {
        const NodeCopy &original = volume.copies.front();
        if (m_effect.kind == CopyEffectKind::Starts && on == original.node
            && !hasOwnWrites(original))
            checkStart(volume, on);
        return;
    }
    if (m_effect.kind == CopyEffectKind::Starts && m_effect.scope.guests.isEmpty())
        return checkStart(volume, on);
    if (volume.on(on).awaitsPromotion && m_effect.kind != CopyEffectKind::Starts)
        return;
    for (const GuestView &guest : guestsOf(m_snapshot)) {
        const bool usesThatCopy = !guest.hosts.isEmpty()
            && volume.on(guest.hosts.first()).servedBy == volume.on(on).servedBy;
        if (!volume.mayHold(guest.id) || !startsGuest(guest) || usesThatCopy)
            continue;
        VolumeCopies ofGuest = copiesForGuest(volume, guest);
        for (NodeCopy &copy : ofGuest.copies) {
            if (!volume.guests.contains(guest.id))
                copy.ownWrites = std::min(copy.ownWrites, OwnWrites::Possible);
        }
        checkStart(ofGuest, on);
    }
}

void LossFinder::checkStart(const VolumeCopies &volume, const NodeName &on)
{
    const NodeName used = volume.on(on).servedBy;
    if (!used.isEmpty() && volume.otherThan(used).ownWrites != OwnWrites::None)
        add(volume, volume.otherThan(used), on);
}

void LossFinder::add(const VolumeCopies &volume, NodeCopy copy, const NodeName &startsOn)
{
    const QStringList owners = ownersOf(volume, m_snapshot);
    const bool isCertain = copy.ownWrites == OwnWrites::Certain;
    for (WriteLoss &known : m_losses) {
        if (known.volume != volume.volume || known.node != copy.node)
            continue;
        known.owners << owners;
        known.owners.removeDuplicates();
        return;
    }
    m_losses.append({.volume = volume.volume,
                     .node = std::move(copy.node),
                     .owners = owners,
                     .since = volume.since,
                     .isCertain = isCertain,
                     .cause = m_effect.kind,
                     .startsOn = startsOn,
                     .isReadable = copy.isReadable,
                     .amount = copy.amount,
                     .evidence = volume.evidence});
}
} // namespace

bool AcceptedLoss::covers(const WriteLoss &loss) const
{
    // Each node logs its own time for the same disconnection.
    constexpr qint64 toleranceSeconds = 60;
    return isPartOf(loss.volume, volume) && node == loss.node
        && (!since.isValid() || !loss.since.isValid()
            || loss.since.secsTo(since) <= toleranceSeconds);
}

bool isInScope(const VolumeCopies &volume, const CopyScope &scope)
{
    const auto isNamed = [&volume](const QString &name) { return isPartOf(volume.volume, name); };
    const auto isHeld = [&volume](int guest) { return volume.mayHold(guest); };
    return scope == CopyScope() || std::ranges::any_of(scope.volumes, isNamed)
        || std::ranges::any_of(scope.guests, isHeld);
}

QList<WriteLoss> lossesOf(const CopyEffects &effects, const QList<VolumeCopies> &copies,
                          const ClusterSnapshot &snapshot)
{
    QList<WriteLoss> losses;
    const CopyEffects all = withStartsOfFirstNode(effects, snapshot);
    for (const CopyEffect &effect : all.all()) {
        LossFinder finder(snapshot, effect, losses);
        for (const VolumeCopies &volume : copies) {
            if (isInScope(volume, effect.scope))
                finder.check(volume);
        }
        finder.checkUnreportedVolumes(copies);
    }
    return losses;
}

Message lostWritesText(const WriteLoss &loss)
{
    const QString node = loss.node.text();
    if (!loss.since.isValid())
        return loss.isCertain
            ? Message::tr("the writes that only %1 received", {node})
            : Message::tr("any writes that only %1 received (it is unknown whether there are any)",
                          {node});
    return loss.isCertain
        ? Message::tr("the writes that only %1 received, since %2", {node, loss.since})
        : Message::tr("any writes that only %1 received, since %2 (it is unknown whether there "
                      "are any)",
                      {node, loss.since});
}

Message lossText(const WriteLoss &loss)
{
    const QList<Argument> args{shortList(loss.owners), MessageList{lostWritesText(loss)},
                               loss.startsOn.text()};
    if (!loss.startsOn.isEmpty())
        return Message::tr("%1 would start on %3, and lose %2", args);
    if (loss.cause == CopyEffectKind::Erases || loss.cause == CopyEffectKind::Replicates)
        return Message::tr("%1 would lose %2", args.first(2));
    return Message::tr("Once the replication resumes, %1 would lose %2", args.first(2));
}

Message lossAmountText(const WriteLoss &loss)
{
    const QList<Argument> names{loss.volume, loss.node.text()};
    if (!loss.amount)
        return Message::tr("The amount written to %1 on %2 is unknown", names);
    return loss.isReadable
        ? Message::tr("%3 of %1 has changed on %2", names + QList<Argument>{*loss.amount})
        : Message::tr("At least %3 of %1 had changed on %2", names + QList<Argument>{*loss.amount});
}
} // namespace Core
