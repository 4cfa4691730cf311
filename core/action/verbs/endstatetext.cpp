// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/verbs/endstatetext.h"

#include "core/action/steps/steps.h"

namespace Core
{
namespace
{
Message notPredictedText()
{
    return Message::tr("not predicted");
}

Message otherGuestsText(int unchanged, int open)
{
    if (open == 0)
        return Message::tr("neither stopped nor started");
    if (unchanged == 0)
        return notPredictedText();
    return Message::tr("no change for %1, not predicted for %2", {qint64(unchanged), qint64(open)});
}

void appendGuestRows(QList<EndStateRow> &rows, const EndState &end)
{
    int unchanged = 0;
    int open = 0;
    for (const GuestEndState &guest : end.guests) {
        if (!guest.change) {
            ++(guest.runs == Presence::Unpredicted ? open : unchanged);
            continue;
        }
        const Message before = guest.before.isEmpty()
            ? Message::tr("not running")
            : Message::tr("on %1", {listOf(guest.before, &NodeName::text)});
        rows.append({message("%1", {guest.name}), before, locationText(guest)});
    }
    if (unchanged + open == 0)
        return;
    const char *others = end.resources ? QT_TRANSLATE_N_NOOP("Core", "%n other resource(s)")
                                       : QT_TRANSLATE_N_NOOP("Core", "%n other guest(s)");
    rows.append({message(others, {}, unchanged + open), {}, otherGuestsText(unchanged, open)});
}

Message membersText(const EndState &end)
{
    QStringList members;
    QStringList open;
    for (const NodeEndState &node : end.nodes) {
        if (node.member != Presence::Absent)
            (node.member == Presence::Present ? members : open) << node.name.text();
    }
    const QString names = members.join(QStringLiteral(", "));
    if (open.isEmpty())
        return members.isEmpty() ? Message::tr("no members") : message("%1", {names});
    if (members.isEmpty())
        return notPredictedText();
    return Message::tr("%1 (not predicted: %2)", {names, open.join(QStringLiteral(", "))});
}

EndStateRow verdictRow(const Message &name, const VerdictEndState &verdict)
{
    if (!verdict.after)
        return {name, verdict.before.headline, notPredictedText()};
    return {name, verdict.before.headline, verdict.after->headline,
            verdict.after->applies ? verdict.after->state : VerdictState::Unknown};
}
} // namespace

Message locationText(const GuestEndState &guest)
{
    switch (guest.runs) {
    case Presence::Present:
        return guest.on.isEmpty() ? Message::tr("running on either node")
                                  : Message::tr("on %1", {guest.on.text()});
    case Presence::Absent:
        return Message::tr("stopped");
    case Presence::Unpredicted:
        break;
    }
    return notPredictedText();
}

QList<EndStateRow> endStateRows(const EndState &end)
{
    QList<EndStateRow> rows;
    appendGuestRows(rows, end);
    rows.append({Message::tr("Members"), {}, membersText(end)});
    rows.append({Message::tr("Votes"),
                 {},
                 end.voter.isEmpty()
                     ? notPredictedText()
                     : Message::tr("%1 (quorum needs %2)",
                                   {qint64(end.votes.left), qint64(end.votes.needed)})});
    rows << verdictRow(Message::tr("Service"), end.service)
         << verdictRow(Message::tr("Data"), end.data)
         << verdictRow(Message::tr("Failover"), end.failover);
    return rows;
}
} // namespace Core
