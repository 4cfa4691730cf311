// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/output/splitsides.h"

#include "core/ctl/output/jsonwriter.h"
#include "core/ctl/output/repairstate.h"

#include <algorithm>

namespace Ctl
{
using namespace Core;

namespace
{
constexpr std::array apartWords{
    "", "split-brain", "secret-mismatch", "unrelated-data", "disconnected", "network-down"};

bool mustBeSaved(const SplitSide &side, const SplitVolume &volume)
{
    return side.mustSave
        && std::any_of(
               side.mustSave->cbegin(), side.mustSave->cend(),
               [&](const SplitVolume &splitVolume) { return splitVolume.path() == volume.path(); });
}

QString guestIdsText(const std::optional<QList<SplitGuest>> &guests)
{
    if (!guests)
        return rendered(Message::tr("unknown"));
    QStringList ids;
    for (const SplitGuest &guest : *guests)
        ids << shortGuestName(guest.id, guest.name);
    return ids.isEmpty() ? rendered(Message::tr("none")) : ids.join(QStringLiteral(", "));
}

QString sideText(const SplitSide &side)
{
    QString text = QStringLiteral("  %1: %2, %3, %4\n")
                       .arg(side.node.text(), word(side.state.connection), word(side.state.role),
                            word(side.state.disk));
    text += QStringLiteral("    ")
        + rendered(Message::tr("data lost if this side is discarded: %1", {MessageList{side.loss}}))
        + QStringLiteral("\n    ")
        + rendered(Message::tr("running guests: %1", {guestIdsText(side.guests)})) + u'\n';
    for (const SplitVolume &volume : side.mustSave.value_or(QList<SplitVolume>()))
        text += QStringLiteral("    ")
            + rendered(volume.size.value > 0
                           ? Message::tr("saved first: %1 (%2)", {volume.path(), volume.size})
                           : Message::tr("saved first: %1", {volume.path()}))
            + u'\n';
    return text;
}

void writeSide(JsonWriter &json, const SplitSide &side)
{
    const auto valueIfReachable
        = [&side](const QString &word) { return side.answers ? orNull(word) : std::nullopt; };
    const auto writeGuest = [](JsonWriter &to, const SplitGuest &guest) {
        to.object({{"vmid", guest.id}, {"ha", guest.highlyAvailable}, {"twice", guest.twice}});
    };
    const auto writeVolume = [&side](JsonWriter &to, const SplitVolume &volume) {
        to.object({{"path", volume.path()},
                   {"bytes", volume.size.value > 0 ? std::optional(volume.size) : std::nullopt},
                   {"onlyHere", volume.onlyHere},
                   {"mustSave", mustBeSaved(side, volume)}});
    };
    json.object(
        {{"node", side.node},
         {"connection", valueIfReachable(word(side.state.connection))},
         {"role", valueIfReachable(word(side.state.role))},
         {"disk", valueIfReachable(word(side.state.disk))},
         {"writtenAlone", side.lost},
         {"guests", optionalListOf(side.guests, writeGuest)},
         {"volumes", optionalListOf(side.volumes ? side.volumes : side.mustSave, writeVolume)}});
}
} // namespace

QString sidesText(const QList<SplitBrain> &all)
{
    if (all.isEmpty())
        return rendered(Message::tr("No resource is disconnected.")) + u'\n';
    QString text;
    for (const SplitBrain &splitBrain : all) {
        text += QStringLiteral("%1: %2\n")
                    .arg(splitBrain.resource.text(), rendered(splitBrain.apart.reason));
        if (splitBrain.apart.kind != DisconnectCause::SplitBrain)
            continue; // neither side has diverged, so discarding does not help
        for (const SplitSide &side : splitBrain.sides)
            text += sideText(side);
        if (splitBrain.proposed)
            text += QStringLiteral("  ")
                + rendered(Message::tr("Recommended side to discard: %1",
                                       {splitBrain.proposed->text()}))
                + u'\n';
        if (!splitBrain.why.isEmpty())
            text += QStringLiteral("  %1\n").arg(rendered(splitBrain.why));
    }
    return text;
}

QByteArray sidesDocument(const QString &cluster, const QList<SplitBrain> &all,
                         const ClusterSnapshot &snapshot)
{
    JsonWriter json;
    json.beginObject();
    json.members({{"format", "split-brain"},
                  {"cluster", cluster},
                  {"resources", Ctl::listOf(all, [](JsonWriter &to, const SplitBrain &splitBrain) {
                       const bool split = splitBrain.apart.kind == DisconnectCause::SplitBrain;
                       to.object(
                           {{"name", splitBrain.resource},
                            {"minor", splitBrain.minor},
                            {"kind", orNull(stateKeyword(apartWords, splitBrain.apart.kind))},
                            {"reason", orNull(rendered(splitBrain.apart.reason))},
                            {"recommended", splitBrain.proposed},
                            {"why", orNull(rendered(splitBrain.why))},
                            {"sides",
                             optionalListOf(split ? std::optional(splitBrain.sides) : std::nullopt,
                                            writeSide)}});
                   })}});
    writeRepairState(json, snapshot);
    json.endObject();
    return json.document();
}
} // namespace Ctl
