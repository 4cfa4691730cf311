// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/logs/quorumnodelog.h"

#include <QMap>
#include <QRegularExpression>
#include <QSet>

namespace Core
{
namespace
{
QStringList corosyncNodeIdsIn(const LogEvent &event)
{
    static const QRegularExpression ids(
        QStringLiteral(R"((?:Members\[\d\]:| left:| failed:| host:|\] Node)((?: \d+)+))"));
    if (event.program != u"corosync")
        return {};
    return ids.match(event.text).captured(1).split(u' ', Qt::SkipEmptyParts);
}

bool isListOfMembers(const LogEvent &event)
{
    return event.kind == LogEventKind::Alone || event.kind == LogEventKind::Together
        || event.kind == LogEventKind::StillTogether;
}

LogEvent quorumNodeVoteEvent(LogEvent line, LogEventKind kind, const NodeName &quorumNode)
{
    const QList<Argument> names{line.machine.text(), quorumNode.text()};
    line.kind = kind;
    line.meaning = kind == LogEventKind::QuorumDiskLost
        ? Message::tr("%1 lost the vote of %2", names)
        : Message::tr("%1 regained the vote of %2", names);
    return line;
}
} // namespace

void reduceMembershipToPair(LogEvents &events, const ConfiguredNode &quorumNode)
{
    const QString id = QString::number(quorumNode.id);
    // The line about a lost token names no node, but the next membership does.
    QMap<NodeName, LogEvent *> lostTokens;
    for (LogEvent &event : events) {
        const QStringList ids = corosyncNodeIdsIn(event);
        if (event.kind == LogEventKind::TokenLost) {
            lostTokens.insert(event.machine, &event);
        } else if (isListOfMembers(event)) {
            event.kind
                = ids.size() - ids.count(id) > 1 ? LogEventKind::Together : LogEventKind::Alone;
            lostTokens.remove(event.machine);
        } else if (ids == QStringList{id}
                   || (event.node == quorumNode.name && !isGuestEvent(event))) {
            if (event.kind == LogEventKind::PeerLeft && lostTokens.contains(event.machine))
                lostTokens.take(event.machine)->kind = LogEventKind::Alive;
            event.kind = LogEventKind::Alive;
        }
    }
}

void addQuorumNodeVotes(LogEvents &events, const ConfiguredNode &quorumNode)
{
    const QString id = QString::number(quorumNode.id);
    QSet<NodeName> withoutVote;
    LogEvents completed;
    for (const LogEvent &event : std::as_const(events)) {
        completed << event;
        const QStringList ids = corosyncNodeIdsIn(event);
        if (isListOfMembers(event) && ids.contains(id)) {
            if (withoutVote.remove(event.machine))
                completed << quorumNodeVoteEvent(event, LogEventKind::QuorumDiskBack,
                                                 quorumNode.name);
        } else if (ids == QStringList{id} && event.text.contains(u" left: ")) {
            // A node that loses both others at once is probably the one that is cut off.
            withoutVote << event.machine;
            completed << quorumNodeVoteEvent(event, LogEventKind::QuorumDiskLost, quorumNode.name);
        }
    }
    events = completed;
}
} // namespace Core
