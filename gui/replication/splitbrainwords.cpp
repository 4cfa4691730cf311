// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/replication/splitbrainwords.h"

#include "gui/actions/journaltext.h"

#include <QCoreApplication>

namespace Gui::SplitBrainWords
{
namespace
{
struct Text {
    Q_DECLARE_TR_FUNCTIONS(Gui::SplitBrainWords)
};

QString volumeWithSize(const Core::SplitVolume &volume)
{
    return Text::tr("%1 (%2)").arg(volume.path(), Core::sizeText(volume.size));
}
} // namespace

using ActionText::StatusLabel; // lupdate takes a qualifier for the translation context
StatusLabel verdict(const Core::Apart &apart)
{
    switch (apart.kind) {
    case Core::DisconnectCause::Unknown:
        return {Text::tr("Cause unknown"), Tone::Unknown};
    case Core::DisconnectCause::SplitBrain:
        return {Text::tr("Split brain confirmed"), Tone::Bad};
    case Core::DisconnectCause::SecretMismatch:
        return {Text::tr("No split brain: the shared secrets differ"), Tone::Warning};
    case Core::DisconnectCause::UnrelatedData:
        return {Text::tr("No split brain: the copies hold unrelated data"), Tone::Warning};
    case Core::DisconnectCause::Disconnected:
        return {apart.by.isEmpty()
                    ? Text::tr("No split brain: disconnected by an administrator")
                    : Text::tr("No split brain: disconnected by an administrator on %1")
                          .arg(apart.by.text()),
                Tone::Warning};
    case Core::DisconnectCause::NetworkDown:
        return {Text::tr("No split brain: each node is waiting for its peer"), Tone::Warning};
    }
    return {};
}

QString since(const Core::Apart &apart, const ClusterSource &source)
{
    if (!apart.since.isValid())
        return Text::tr("Time of disconnection unknown");
    const auto ahead = source.path(apart.sinceBy).clockOffset.value_or(std::chrono::seconds(0));
    const auto seconds = std::chrono::round<std::chrono::seconds>(ahead);
    return Text::tr("Disconnected since %1")
        .arg(JournalText::when(apart.since.addSecs(-seconds.count())));
}

QString changed(const Core::SplitSide &side)
{
    return side.state.changed ? Core::sizeText(*side.state.changed) : Text::tr("unknown");
}

QString state(const Core::SplitSide &side)
{
    if (!side.answers)
        return Text::tr("unknown");
    return QStringLiteral("%1, %2, %3")
        .arg(Core::word(side.state.connection), Core::word(side.state.role),
             Core::word(side.state.disk));
}

QString guests(const Core::SplitSide &side)
{
    if (!side.guests)
        return Text::tr("unknown");
    QStringList all;
    for (const Core::SplitGuest &guest : *side.guests) {
        const QString name = Core::longGuestName(guest.id, guest.name);
        all << (guest.highlyAvailable ? Text::tr("%1 (HA)").arg(name) : name);
    }
    return all.isEmpty() ? Text::tr("none", "guests") : all.join(QStringLiteral(", "));
}

QString groups(const Core::SplitBrain &split, const Core::SplitSide &side)
{
    QStringList all;
    for (const QString &group : split.use.groups) {
        const auto seqno = side.seqno.constFind(group);
        all << (seqno == side.seqno.cend()
                    ? group
                    : QStringLiteral("%1 (seqno %2)").arg(group).arg(*seqno));
    }
    if (!split.use.groupsKnown)
        return Text::tr("unknown");
    return all.isEmpty() ? Text::tr("none") : all.join(QStringLiteral(", "));
}

QString onlyHere(const Core::SplitSide &side)
{
    if (!side.volumes)
        return Text::tr("unknown: LVM cannot read a Secondary");
    QStringList volumeTexts;
    for (const Core::SplitVolume &volume : *side.volumes) {
        if (volume.onlyHere)
            volumeTexts << volumeWithSize(volume);
    }
    return volumeTexts.isEmpty() ? Text::tr("none") : volumeTexts.join(QStringLiteral(", "));
}

QString lastWrite(const Core::SplitSide &side)
{
    return side.lastWrite.isValid() ? JournalText::when(side.lastWrite) : Text::tr("unknown");
}

QString volume(const Core::SplitVolume &volume)
{
    QStringList ids;
    for (const int id : volume.guests)
        ids << QString::number(id);
    const QString name = volume.size.value > 0 ? volumeWithSize(volume) : volume.path();
    return ids.isEmpty() ? name
                         : Text::tr("%1, guest %2").arg(name, ids.join(QStringLiteral(", ")));
}

QString proposal(const Core::SplitBrain &split)
{
    const QString why = Core::rendered(split.why);
    if (!split.proposed)
        return why.isEmpty() ? Text::tr("No recommendation.")
                             : Text::tr("No recommendation: %1").arg(why);
    const QString advice = choice(split, *split.proposed);
    return why.isEmpty() ? Text::tr("Recommended: %1.").arg(advice)
                         : Text::tr("Recommended: %1. Reason: %2").arg(advice, why);
}

QString choice(const Core::SplitBrain &split, const Core::NodeName &victim)
{
    for (const Core::SplitSide &side : split.sides) {
        if (side.node != victim)
            return Text::tr("Keep %1, discard %2").arg(side.node.text(), victim.text());
    }
    return Text::tr("Discard %1").arg(victim.text());
}
} // namespace Gui::SplitBrainWords
