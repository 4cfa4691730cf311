// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/drbd/drbdplanrate.h"

#include "core/action/drbd/drbdplandisk.h"
#include "core/model/health/drbdpolicy.h"
#include "core/model/prediction/forecast.h"
#include "core/parse/drbdadm.h"

#include <cmath>

// Sets a temporary resync rate, or restores the configured one.
namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr double minSyncRate = 4.0 * 1024; // bytes per second; drbdsetup(8): 1 to 4194304 KiB
constexpr double maxSyncRate = 4194304.0 * 1024;

// The dynamic controller ignores a fixed rate, so the plan disables it if it is enabled.
bool usesRateController(const DrbdDraft &draft, const DrbdSide &side)
{
    const DrbdResourceConfig *config = configOf(draft.snapshot, side.node, draft.name());
    const DrbdSetting *ahead
        = config ? settingOf(*config, QStringLiteral("syncer/c-plan-ahead")) : nullptr;
    return ahead && ahead->value != QStringLiteral("0");
}

Command rateCommand(const DrbdDraft &draft, const DrbdSide &side)
{
    const QString rate
        = QString::number(qint64(std::llround(draft.verb.rate.bytesPerSecond / 1024))) + u'K';
    const QStringList options{QStringLiteral("--c-plan-ahead=0"),
                              QStringLiteral("--resync-rate=") + rate};
    if (*side.syntax == DrbdSyntax::Since9)
        return drbdadm(*side.syntax, QStringLiteral("peer-device-options"),
                       connectionNameOf(side, draft.name()), options);
    if (*side.syntax == DrbdSyntax::Since84)
        return drbdadm(*side.syntax, QStringLiteral("disk-options"), draft.name(), options);
    Command command{QStringLiteral("drbdsetup"),
                    {QStringLiteral("/dev/drbd%1").arg(draft.pair.minor), QStringLiteral("syncer"),
                     QStringLiteral("-r"), rate}};
    if (usesRateController(draft, side))
        command.arguments << QStringLiteral("-p") << QStringLiteral("0");
    return command;
}

Command restoreRateCommand(const DrbdDraft &draft, const DrbdSide &side)
{
    const bool newer = *side.syntax != DrbdSyntax::Before84;
    return drbdadm(*side.syntax, newer ? QStringLiteral("adjust") : QStringLiteral("syncer"),
                   withoutVolume(draft.name()));
}

// `targetRate` is nullopt for the default rate, which each release prints differently.
Expected<void> checkRateApplied(Shell &shell, const NodeName &node, const Command &show,
                                const std::optional<Rate> &targetRate)
{
    const Expected<CommandOutput> output = runChecked(shell, node, show);
    if (!output)
        return tl::unexpected(output.error());
    const std::optional<Rate> now = activeResyncRate(output->out);
    const double off
        = targetRate && now ? std::abs(now->bytesPerSecond - targetRate->bytesPerSecond) : 0;
    if ((targetRate && !now) || off > 1024)
        return failure(ErrorKind::Stale,
                       Message::tr("%1 reports a different resync rate", {node.text()}),
                       QString::fromUtf8(output->out));
    return {};
}

Step rateStep(const DrbdDraft &draft, const DrbdSide &side, const std::optional<Rate> &targetRate)
{
    const bool restores = draft.verb.rate.bytesPerSecond <= 0;
    Step step = commandStep(
        {.title = restores ? Message::tr("Restore the configured rate on %1", {side.node.text()})
                           : Message::tr("Set the rate on %1", {side.node.text()}),
         .copies = CopyEffects::none()},
        side.node, restores ? restoreRateCommand(draft, side) : rateCommand(draft, side));
    step.verify
        = [node = side.node, show = showCommand(side, draft.name(), draft.pair.minor),
           targetRate](Shell &shell) { return checkRateApplied(shell, node, show, targetRate); };
    return step;
}

Rate bytesToRate(const std::optional<Bytes> &bytes)
{
    return {double(bytes.value_or(Bytes()).value)};
}

// Reports the expected effect of the rate before it is applied.
void reportForecast(DrbdDraft &draft, Rate desiredRate)
{
    const DrbdSide &side = draft.pair.local;
    const DrbdPeer peer = side.state->peers.isEmpty() ? DrbdPeer() : side.state->peers.first();
    if (!peer.sync || peer.sync->kind != SyncKind::Resync)
        return draft.note("drbd.noresync",
                          Message::tr("No resync is running. The rate applies to the next one, "
                                      "until the resource is adjusted"));
    const Bytes left = peer.sync->left;
    const Rate now = bytesToRate(peer.sync->speed);
    const Rate seen{std::max(now.bytesPerSecond, bytesToRate(peer.sync->average).bytesPerSecond)};
    const auto newEta = timeToCopy(left, desiredRate);
    const auto currentEta = timeToCopy(left, now);
    if (!newEta)
        return;
    if (currentEta)
        draft.note("drbd.forecast",
                   Message::tr("At %1, the remaining %2 will take %3 instead of %4",
                               {desiredRate, left, *newEta, *currentEta}));
    else
        draft.note(
            "drbd.forecast",
            Message::tr("At %1, the remaining %2 will take %3", {desiredRate, left, *newEta}));
    if (desiredRate.bytesPerSecond > seen.bytesPerSecond && seen.bytesPerSecond > 0)
        draft.note(
            "drbd.hope",
            Message::tr(
                "The highest rate observed is %1. The network or a disk may be the bottleneck",
                {seen}));
}

std::optional<Rate> requestedRate(DrbdDraft &draft, const DrbdSide &side)
{
    if (draft.verb.rate.bytesPerSecond > 0)
        return draft.verb.rate;
    const DrbdResourceConfig *config = configOf(draft.snapshot, side.node, draft.name());
    if (!config) {
        draft.blockForMissingConfig(side.node);
        return std::nullopt;
    }
    return configuredRate(*config);
}

void planRateOnSide(DrbdDraft &draft, const DrbdSide &side, bool risky)
{
    const bool adjusts
        = draft.verb.rate.bytesPerSecond <= 0 && *side.syntax != DrbdSyntax::Before84;
    if (adjusts)
        checkAdjust(draft, side);
    const std::optional<Rate> targetRate = requestedRate(draft, side);
    if (adjusts && risky)
        draft.add(dryAdjustStep(draft, side.node));
    draft.add(rateStep(draft, side, targetRate));
    if (&side == &draft.pair.local && targetRate)
        reportForecast(draft, *targetRate);
}
} // namespace

void planSetRate(DrbdDraft &draft)
{
    const double desiredRate = draft.verb.rate.bytesPerSecond;
    if (desiredRate < 0 || !std::isfinite(desiredRate) || desiredRate > maxSyncRate
        || (desiredRate > 0 && desiredRate < minSyncRate))
        return draft.block("drbd.rate",
                           Message::tr("The rate must be between %1 and %2",
                                       {Rate{minSyncRate}, Rate{maxSyncRate}}));
    const bool risky = draft.pair.bothPrimary().value_or(true);
    for (const DrbdSide *side : {&draft.pair.local, &draft.pair.peer}) {
        if (side->state && side->syntax)
            planRateOnSide(draft, *side, risky);
        else
            draft.warn("drbd.oneside",
                       Message::tr("The DRBD state of %1 is unknown, so it keeps its current rate. "
                                   "The sync target determines the effective rate",
                                   {side->node.text()}));
    }
}
} // namespace Core
