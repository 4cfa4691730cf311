// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/safety/copyguard.h"

#include "core/action/steps/serviceorder.h"
#include "core/action/steps/steps.h"
#include "core/model/facts/firstof.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr auto lossFindingId = "copy.loss"; // Blockers: copy.loss
// The two nodes are read at different moments, so they disagree briefly after each change.
constexpr int pollsBeforeLossRefusal = 5;

bool mayLoseWrites(const CopyEffects &effects)
{
    return std::ranges::any_of(effects.all(), [](const CopyEffect &effect) {
        return effect.kind != CopyEffectKind::Protects && effect.kind != CopyEffectKind::Pauses;
    });
}

bool overwritesCopy(const CopyEffects &effects)
{
    return std::ranges::any_of(effects.all(), [](const CopyEffect &effect) {
        return effect.kind == CopyEffectKind::Erases || effect.kind == CopyEffectKind::Replicates;
    });
}

bool isAccepted(const WriteLoss &loss, const QList<AcceptedLoss> &accepted)
{
    return std::ranges::any_of(accepted,
                               [&loss](const AcceptedLoss &known) { return known.covers(loss); });
}

bool isCausedByFailover(const WriteLoss &loss)
{
    return loss.cause == CopyEffectKind::Evacuates || loss.cause == CopyEffectKind::FailsOver;
}

bool stopsWholeCluster(const ActionPlan &plan)
{
    return plan.changes.stopsAllGuests || (plan.verb && plan.verb->kind == VerbKind::StopBoth);
}

// A replica cannot be compared while its original is away. That doubt ends with the node's return.
void applyReturn(const CopyEffect &effect, VolumeCopies &volume)
{
    auto &[original, replica] = volume.copies;
    if (effect.kind == CopyEffectKind::Returns && volume.isAsynchronous
        && original.node == effect.node && !original.isReadable
        && replica.ownWrites == OwnWrites::Possible)
        replica.ownWrites = OwnWrites::None;
}

// A later step finds the protected writes safe. checkCopies() verifies that they are.
void applyProtection(const CopyEffects &effects, QList<VolumeCopies> &copies)
{
    for (const CopyEffect &effect : effects.all()) {
        for (VolumeCopies &volume : copies) {
            applyReturn(effect, volume);
            for (NodeCopy &copy : volume.copies) {
                if (effect.kind == CopyEffectKind::Protects && copy.node == effect.node
                    && isInScope(volume, effect.scope))
                    copy.ownWrites = OwnWrites::None;
                if (effect.kind == CopyEffectKind::Pauses && volume.isAsynchronous
                    && copy.reconnection != Reconnection::Keeps && isInScope(volume, effect.scope))
                    copy.reconnection = Reconnection::ErasesOnRequest;
            }
        }
    }
}

QList<WriteLoss> lossesOfSteps(const ActionPlan &plan, QList<VolumeCopies> copies,
                               const ClusterSnapshot &snapshot)
{
    QList<WriteLoss> losses;
    CopyEffects checked = CopyEffects::none();
    for (const Step &step : plan.steps) {
        if (step.info.copies == checked)
            continue;
        checked = step.info.copies;
        for (WriteLoss loss : lossesOf(checked, copies, snapshot)) {
            // A stop of both nodes moves no guest, but HA may start them on either node afterwards.
            // It must stay possible, and cannot wait for an answer when the battery is running out.
            const bool isClusterStop = isCausedByFailover(loss) && stopsWholeCluster(plan);
            if (isClusterStop)
                loss.cause = CopyEffectKind::FailsOver;
            if ((isClusterStop && (!plan.verb || plan.verb->onBattery))
                || isAccepted(loss, step.info.acceptedLosses))
                continue;
            const auto known = std::ranges::find_if(losses, [&loss](const WriteLoss &other) {
                return other.volume == loss.volume && other.node == loss.node;
            });
            if (known == losses.end()) {
                losses << loss;
            } else {
                known->owners << loss.owners;
                known->owners.removeDuplicates();
            }
        }
        applyProtection(checked, copies);
    }
    return losses;
}

// "lose writes of 100,101 on node1". Never translated, because scripts pass it.
QString lossPhrase(const QList<WriteLoss> &losses)
{
    QMap<NodeName, QStringList> ownersByNode;
    for (const WriteLoss &loss : losses)
        ownersByNode[loss.node] << loss.owners;
    QStringList parts;
    for (auto [node, owners] : ownersByNode.asKeyValueRange()) {
        owners.sort();
        owners.removeDuplicates();
        parts << owners.join(u',') + u" on "_s + node.text();
    }
    return u"lose writes of "_s + parts.join(u" and "_s);
}

void requireLossPhrase(Confirmation &confirmation, const QList<WriteLoss> &losses)
{
    const QString phrase = lossPhrase(losses);
    const QString &other = confirmation.expected;
    // The plan's own text, such as the serial number of a disk, confirms something else.
    const bool isImplied = other.isEmpty() || phrase.split(u' ').contains(other);
    confirmation.expected = isImplied ? phrase : other + u", "_s + phrase;
    confirmation.kind = ConfirmationKind::TypeName;
}

bool isOrderlyStart(const WriteLoss &loss)
{
    return loss.cause == CopyEffectKind::Starts || loss.cause == CopyEffectKind::Evacuates;
}

bool isAvoidableStart(const WriteLoss &loss)
{
    return isOrderlyStart(loss) && loss.isCertain && loss.isReadable;
}

Message avoidableStartText(const WriteLoss &loss, const QList<VolumeCopies> &copies)
{
    const VolumeCopies *volume = firstWith(copies, &VolumeCopies::volume, loss.volume);
    return volume && volume->isAsynchronous
        ? Message::tr("%1. Take it over on %2 instead",
                      {MessageList{lossText(loss)}, loss.node.text()})
        : Message::tr("%1. Connect %2 first", {MessageList{lossText(loss)}, loss.volume});
}

// A plan names a loss that several volumes of a guest share only once.
void reportLoss(ActionPlan &plan, const WriteLoss &loss, const QList<VolumeCopies> &copies)
{
    const Message text = isAvoidableStart(loss) ? avoidableStartText(loss, copies) : lossText(loss);
    addFindingsOnce(plan,
                    {{.id = QString::fromLatin1(lossFindingId),
                      .severity = isAvoidableStart(loss) ? Severity::Blocker : Severity::Error,
                      .text = text,
                      .evidence = loss.evidence,
                      .source = u"rule 13"_s,
                      .about = loss.node}});
    note(plan, "copy.amount", lossAmountText(loss), "rule 13");
}
} // namespace

void guardCopies(ActionPlan &plan, const ClusterSnapshot &snapshot)
{
    const auto affectsCopies = [](const Step &step) { return mayLoseWrites(step.info.copies); };
    if (plan.blocked() || losesWrites(plan) || std::ranges::none_of(plan.steps, affectsCopies))
        return;
    const QList<VolumeCopies> copies = copiesOf(snapshot);
    const QList<WriteLoss> losses = lossesOfSteps(plan, copies, snapshot);
    if (losses.isEmpty())
        return;
    for (const WriteLoss &loss : losses) {
        reportLoss(plan, loss, copies);
        for (Step &step : plan.steps)
            step.info.acceptedLosses.append({loss.volume, loss.node, loss.since});
        // Choosing the older copy overrides the cluster, unlike a fence or a repair.
        if (isOrderlyStart(loss) && (loss.isCertain || loss.isReadable)) {
            plan.needs = UserRole::Administrator;
            plan.confirmation.reason = true;
        }
    }
    if (std::ranges::any_of(losses, isCausedByFailover)) {
        if (stopsWholeCluster(plan))
            warn(plan, "copy.nextStart",
                 Message::tr("When the cluster starts again, HA may start each guest on either "
                             "node. Repair the replication before this stop"),
                 "rule 13");
        reportHowToKeepGuestStopped(plan, snapshot);
    }
    requireLossPhrase(plan.confirmation, losses);
    if (plan.blocked()) {
        plan.steps.clear();
        plan.query.reset();
    }
}

bool losesWrites(const ActionPlan &plan)
{
    return firstWith(plan.findings, &Finding::id, QString::fromLatin1(lossFindingId));
}

Expected<void> checkCopies(Shell &shell, const StepInfo &step)
{
    if (!mayLoseWrites(step.copies))
        return {};
    for (int poll = 1;; ++poll) {
        if (overwritesCopy(step.copies))
            shell.relistVolumes();
        const SnapshotPtr now = shell.freshSnapshot();
        if (now->machines.isEmpty())
            return refused(
                Message::tr("The cluster state could not be refreshed. No command was sent"));
        QList<WriteLoss> losses = lossesOf(step.copies, copiesOf(*now), *now);
        losses.removeIf(
            [&step](const WriteLoss &loss) { return isAccepted(loss, step.acceptedLosses); });
        if (losses.isEmpty())
            return {};
        if (poll == pollsBeforeLossRefusal || !shell.sleepFor(2s))
            return refused(Message::tr("%1. This loss was not confirmed, so the step was not run",
                                       {MessageList{lossText(losses.first())}}));
    }
}
} // namespace Core
