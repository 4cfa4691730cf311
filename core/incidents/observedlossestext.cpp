// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/observedlossestext.h"

#include "core/incidents/incidentguests.h"
#include "core/model/health/savedcopies.h"

namespace Core
{
namespace
{
Message observedWritesText(const ObservedLoss &loss)
{
    Message writes = loss.since.isValid()
        ? Message::tr("the writes made on %1 since %2",
                      {loss.node.text(), formatLocalDateTime(loss.since)})
        : Message::tr("the last writes made on %1", {loss.node.text()});
    if (loss.amount == Bytes())
        return writes;
    return Message::tr("%1 (about %2)", {MessageList{writes}, loss.amount});
}
} // namespace

Message observedLossesText(QList<ObservedLoss> losses, const IncidentRecord &record)
{
    Message text;
    while (!losses.isEmpty()) {
        const ObservedLoss first = losses.first();
        QStringList owners;
        losses.removeIf([&](const ObservedLoss &loss) {
            const bool isSame
                = loss.kind == first.kind && loss.node == first.node && loss.volume == first.volume;
            if (isSame && !owners.contains(loss.owner))
                owners << loss.owner;
            return isSame;
        });
        const QList<Argument> arguments{guestTitles(record, owners),
                                        MessageList{observedWritesText(first)}};
        const Message sentence = first.kind == ObservedLoss::Kind::Discarded
            ? Message::tr("%1: %2 were discarded", arguments)
            : Message::tr("%1: ran on an older copy, without %2", arguments);
        text = text.isEmpty() ? sentence
                              : message("%1. %2", {MessageList{text}, MessageList{sentence}});
    }
    return text;
}
} // namespace Core
