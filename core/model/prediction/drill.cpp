// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/prediction/drill.h"

#include "core/base/messagecatalog.h"
#include "core/model/facts/firstof.h"

#include <algorithm>

namespace Core
{
namespace
{
using namespace std::chrono_literals;
constexpr std::chrono::milliseconds slack = 5s; // time until a snapshot shows the change
// A predicted outage ends when the guest responds, but an observed outage ends as soon as its
// process exists.
constexpr std::chrono::milliseconds guestBootAllowance = 15s;
constexpr std::chrono::milliseconds shortest = 30s; // if no event has a predicted time

// isAsPredicted() relies on the codes of these two messages, so reword them with `messagecodes.py
// reword`.
constexpr const char *asPredicted = QT_TRANSLATE_NOOP("Core", "as predicted, %1");
constexpr const char *notAsPredicted = QT_TRANSLATE_NOOP("Core", "not as predicted, %1");

bool isOutageWithinPrediction(const DrillGuest &guest)
{
    if (!guest.down || !guest.expected || !guest.down->until.isValid())
        return false;
    const std::chrono::milliseconds lasted(guest.down->from.msecsTo(guest.down->until));
    return lasted >= guest.expected->least - slack - (guest.isMeasured ? 0s : guestBootAllowance)
        && lasted <= guest.expected->most + slack;
}

// Uses seconds, because 2.5 minutes rounded to "2 min" would seem to match "at most 2 min".
Argument preciseDuration(std::chrono::milliseconds time)
{
    if (time >= 10min)
        return time;
    return MessageList{
        Message::tr("%1 s", {qint64(std::chrono::round<std::chrono::seconds>(time).count())})};
}

Message observedOutageText(const DrillGuest &guest, const QDateTime &seen)
{
    const QString &name = guest.prediction.name;
    if (!guest.down)
        return Message::tr("%1 had no outage", {name});
    const bool ended = guest.down->until.isValid();
    const Argument lasted = preciseDuration(
        std::chrono::milliseconds(guest.down->from.msecsTo(ended ? guest.down->until : seen)));
    // The measurement ends with the failover, but the result is read after the node's return.
    if (!ended && guest.prediction.fate == Fate::Unprotected)
        return Message::tr("%1 was down for at least %2", {name, lasted});
    const char *words = guest.isMeasured
        ? (ended ? QT_TRANSLATE_NOOP("Core", "%1 was unreachable from this computer for %2")
                 : QT_TRANSLATE_NOOP("Core", "%1 has been unreachable from this computer for %2"))
        : (ended ? QT_TRANSLATE_NOOP("Core", "%1 was down for %2")
                 : QT_TRANSLATE_NOOP("Core", "%1 is still down after %2"));
    return message(words, {name, lasted});
}

Message expectedOutageText(const DrillGuest &guest)
{
    if (guest.expected)
        return Message::tr("%1 to %2", boundTexts(*guest.expected));
    return guest.prediction.why.isEmpty() ? Message::tr("no outage") : guest.prediction.why;
}
} // namespace

Drill::Drill(Prediction prediction, const ClusterSnapshot &now, const QDateTime &at)
    : m_prediction(std::move(prediction)), m_began(at), m_seen(at)
{
    m_outages.record(now, at);
}

void Drill::record(const ClusterSnapshot &snapshot, const QDateTime &at)
{
    m_outages.record(snapshot, at);
    m_seen = at;
}

QDateTime Drill::predictedEndTime() const
{
    std::chrono::milliseconds longest = shortest;
    for (const Consequence &line : m_prediction.timeline)
        longest = std::max(longest, line.after ? line.after->most + 2 * slack : shortest);
    return m_began.addMSecs(longest.count());
}

QList<DrillGuest> Drill::guests() const
{
    QList<DrillGuest> guests;
    for (const GuestFate &fate : m_prediction.guests)
        guests << evaluateGuest(fate);
    return guests;
}

DrillGuest Drill::evaluateGuest(const GuestFate &fate) const
{
    DrillGuest guest{fate, {}, {}};
    for (const Consequence &line : m_prediction.timeline) {
        if (line.turn == Turn::Guests && line.guests.contains(fate.id))
            guest.expected = line.after;
    }
    for (const GuestOutage &outage : m_outages.all()) {
        if (outage.guest == fate.id && !guest.down)
            guest.down = outage;
    }
    // If the address always responded while the guest was down, it belongs to another host.
    const auto measuredEntry = m_measuredOutages.constFind(fate.id);
    guest.isMeasured = measuredEntry != m_measuredOutages.cend() && (*measuredEntry || !guest.down);
    if (guest.isMeasured)
        guest.down = *measuredEntry;
    if (!isOver())
        return guest;
    const auto is = [](bool matches) { return matches ? VerdictState::Ok : VerdictState::Warning; };
    switch (fate.fate) {
    case Fate::GoesOn:
        guest.state = is(!guest.down);
        break;
    case Fate::Restarts:
    case Fate::RestartsOnOldData:
        guest.state = is(isOutageWithinPrediction(guest));
        break;
    case Fate::Unprotected:
        guest.state = is(guest.down.has_value()); // its node may be back before the end
        break;
    case Fate::StaysDown:
        guest.state = is(guest.down && !guest.down->until.isValid());
        break;
    case Fate::Unknown:
        break;
    }
    return guest;
}

VerdictState Drill::state() const
{
    if (!isOver())
        return VerdictState::Unknown;
    const QList<DrillGuest> all = guests();
    return firstWith(all, &DrillGuest::state, VerdictState::Warning) ? VerdictState::Warning
                                                                     : VerdictState::Ok;
}

Message drillResultText(const Drill &drill)
{
    MessageList all;
    MessageList clusterReported;
    for (const DrillGuest &guest : drill.guests()) {
        if (guest.down || guest.prediction.fate != Fate::GoesOn)
            (guest.isMeasured ? all : clusterReported)
                << Message::tr("%1 (predicted: %2)",
                               {MessageList{observedOutageText(guest, drill.lastSeen())},
                                MessageList{expectedOutageText(guest)}});
    }
    if (!clusterReported.isEmpty())
        all << Message::tr("according to the cluster, %1", {clusterReported});
    if (all.isEmpty())
        all << Message::tr("no guest was down");
    return message(drill.state() == VerdictState::Ok ? asPredicted : notAsPredicted, {all});
}

std::optional<bool> isAsPredicted(const Message &message)
{
    const QString code = codeOf(message);
    if (code == u"drill.asPredicted")
        return true;
    if (code == u"drill.notAsPredicted")
        return false;
    return std::nullopt;
}
} // namespace Core
