// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/logs/loggedoutages.h"

#include "core/model/facts/firstof.h"
#include "core/parse/logrules.h"

#include <QSet>

#include <algorithm>

using namespace std::chrono_literals;

namespace Core
{
namespace
{
constexpr auto longestRecovery = 10min; // from a failure or a stop to the reaction

class GuestFollower
{
public:
    GuestFollower(const QList<Separation> &separations, const LogContext &context)
        : m_separations(separations), m_context(context)
    {
    }
    void processLogEvent(const LogEvent &event);
    void handleNodeStop(const NodeStop &stop, qsizetype separation);
    QList<LoggedOutage> finish();

private:
    struct Guest {
        NodeName host; // empty if the guest is stopped or its node is unknown
        QDateTime changed; // invalid if the logs have not mentioned the guest
        std::optional<LoggedOutage> down;
        bool certainlyDown = true;
        bool migrating = false;
        // When the guest started on the node that was lost. Invalid if that was before the logs
        // begin.
        QDateTime ranSince = {};
    };

    void noteIfNew(const LogEvent &event);
    void handleGuestFoundStopped(Guest &guest, const LogEvent &event);
    QDateTime replicaTimeOf(const Guest &guest, const LogEvent &start) const;
    bool mayHaveRunOnPeer(const LoggedOutage &down, const LogEvent &start) const;
    void handleGuestStart(Guest &guest, const LogEvent &event);
    void inferOutageIfUntracked(Guest &guest, const LogEvent &start);
    void endIfRestartedUnseen(Guest &guest, const NodeName &node, const QDateTime &at);
    void handleGuestStop(Guest &guest, const LogEvent &event);
    void handleGuestFailure(Guest &guest, const LogEvent &event);
    void handleStartFailure(Guest &guest, const LogEvent &event);
    void beginOutageOnLostNode(Guest &guest, const QString &name, const NodeName &node,
                               const QDateTime &at);
    static void markRunningOn(Guest &guest, const NodeName &node, const QDateTime &at);
    static void beginOutageAtNodeStop(Guest &guest, const QString &name, const NodeStop &stop,
                                      qsizetype separation);
    std::optional<qsizetype> separationAt(const QDateTime &time, std::chrono::seconds after) const;

    const QList<Separation> &m_separations;
    const LogContext &m_context;
    QMap<QString, Guest> m_guests;
    QMap<NodeName, QDateTime> m_lastBoots;
    QMap<NodeName, QDateTime> m_lastServiceStarts;
    QSet<NodeName> m_nodesWithLog;
    QMap<QString, qsizetype> m_createdAfter; // the latest separation before each new guest
    QList<LoggedOutage> m_ended;
};

void GuestFollower::processLogEvent(const LogEvent &event)
{
    m_nodesWithLog.insert(event.machine);
    if (event.kind == LogEventKind::Booted || event.kind == LogEventKind::BootedAfterCrash)
        m_lastBoots.insert(event.machine, event.at);
    if (event.kind == LogEventKind::MembershipStarted)
        m_lastServiceStarts.insert(event.machine, event.at);
    if (event.kind == LogEventKind::GuestCreated || event.kind == LogEventKind::ResourceProbed)
        noteIfNew(event);
    if (!isGuestEvent(event) || !m_context.isGuest(event.subject))
        return;
    Guest &guest = m_guests[event.subject];
    // No restart followed the loss of its node, so the guest kept running.
    if (!guest.certainlyDown && guest.down && guest.down->separation
        && !m_separations[*guest.down->separation].covers(event.at, 0s, recoveryAfterRejoin))
        markRunningOn(guest, guest.host, event.at);
    // The cluster did not react to the failed check, so the guest kept running.
    if (!guest.certainlyDown && guest.down && guest.down->failure
        && event.at - guest.down->failure->at > longestRecovery)
        markRunningOn(guest, guest.down->failure->machine, event.at);
    // A guest that was shut down before it moved is still stopped when it arrives.
    const bool isMove
        = event.kind == LogEventKind::GuestMigrating || event.kind == LogEventKind::GuestMigrated;
    if (isMove && guest.down && !guest.down->separation && !guest.down->failure)
        return;
    const NodeName peer = m_context.peerOf(event.machine);
    switch (event.kind) {
    case LogEventKind::GuestStranded:
        endIfRestartedUnseen(guest, peer, event.at);
        return beginOutageOnLostNode(guest, event.subject, peer, event.at);
    case LogEventKind::GuestStartRequested:
        if (!guest.down)
            markRunningOn(guest, {}, event.at);
        return;
    case LogEventKind::GuestStarting:
        return handleGuestFoundStopped(guest, event);
    case LogEventKind::GuestStarted:
        return handleGuestStart(guest, event);
    case LogEventKind::GuestStartFailed:
        return handleStartFailure(guest, event);
    case LogEventKind::GuestStopped:
        return handleGuestStop(guest, event);
    case LogEventKind::GuestFailed:
    case LogEventKind::GuestStopFailed:
        return handleGuestFailure(guest, event);
    case LogEventKind::GuestMigrating:
        markRunningOn(guest, event.machine, event.at);
        guest.migrating = true;
        return;
    default:
        return markRunningOn(guest, event.node.isEmpty() ? peer : event.node, event.at);
    }
}

void GuestFollower::handleNodeStop(const NodeStop &stop, qsizetype separation)
{
    for (auto [name, guest] : m_guests.asKeyValueRange()) {
        const LogEvent *failure
            = guest.down && guest.down->failure ? &*guest.down->failure : nullptr;
        if (guest.host == stop.node) {
            beginOutageAtNodeStop(guest, name, stop, separation);
        } else if (failure && failure->machine == stop.node
                   && stop.at - failure->at <= longestRecovery
                   && m_separations[separation].statedFenceReason()) {
            guest.down->separation = separation; // its failure led to the fence
            guest.certainlyDown = true;
        }
    }
}

QList<LoggedOutage> GuestFollower::finish()
{
    for (const auto &[name, known] : m_context.guests.asKeyValueRange()) {
        if (known.shouldRun && !known.downOn.isEmpty() && !m_guests.value(name).changed.isValid())
            beginOutageOnLostNode(m_guests[name], name, known.downOn, m_context.now);
    }
    QList<LoggedOutage> outages = m_ended;
    for (const Guest &guest : std::as_const(m_guests)) {
        if (guest.down && guest.certainlyDown)
            outages << *guest.down;
    }
    outages.removeIf(
        [](const LoggedOutage &logged) { return !logged.separation && !logged.failure; });
    std::ranges::stable_sort(outages, std::less(),
                             [](const LoggedOutage &logged) { return logged.outage.from; });
    return outages;
}

void GuestFollower::noteIfNew(const LogEvent &event)
{
    const std::optional<qsizetype> index = separationAt(event.at, recoveryAfterRejoin);
    if (!index)
        return;
    const Separation &separation = m_separations[*index];
    const bool hasRestarted = m_lastServiceStarts.value(event.machine) > separation.from
        || firstWith(separation.stops, &NodeStop::node, event.machine);
    if (event.kind == LogEventKind::GuestCreated || !hasRestarted)
        m_createdAfter.insert(event.subject, *index);
}

// A guest that was last started before the logs begin went down with the lost node.
void GuestFollower::inferOutageIfUntracked(Guest &guest, const LogEvent &start)
{
    if (guest.changed.isValid() || !m_context.guests.value(start.subject).shouldRun)
        return;
    if (m_createdAfter.value(start.subject, -1) == separationAt(start.at, recoveryAfterRejoin))
        return;
    for (const NodeName &node : {start.machine, m_context.peerOf(start.machine)}) {
        if (!guest.down)
            beginOutageOnLostNode(guest, start.subject, node, start.at);
    }
}

// The guest is now lost with `node`, so it had failed over to that node, whose log is missing.
void GuestFollower::endIfRestartedUnseen(Guest &guest, const NodeName &node, const QDateTime &at)
{
    if (m_nodesWithLog.contains(node) || !guest.down || !guest.down->separation
        || guest.down->lostNode != m_context.peerOf(node))
        return;
    const Separation &earlier = m_separations[*guest.down->separation];
    if (!earlier.until.isValid() || separationAt(at, 0s) == guest.down->separation)
        return;
    guest.down->outage.until = earlier.until;
    guest.down->outage.untilBasis = TimeBasis::Inferred;
    m_ended << *guest.down;
    markRunningOn(guest, node, earlier.until);
}

// The guest starts again on the node that had left, and only the other log could show it meanwhile.
bool GuestFollower::mayHaveRunOnPeer(const LoggedOutage &down, const LogEvent &start) const
{
    return down.separation && m_separations[*down.separation].node == start.machine
        && !m_context.isLogKnownAt(m_context.peerOf(start.machine), start.at);
}

void GuestFollower::handleGuestStart(Guest &guest, const LogEvent &event)
{
    if (guest.migrating && guest.host != event.machine)
        return; // the process on the target only receives the migration
    inferOutageIfUntracked(guest, event);
    if (guest.down) {
        guest.down->outage.until = event.at;
        if (mayHaveRunOnPeer(*guest.down, event))
            guest.down->outage.untilBasis = TimeBasis::Inferred;
        guest.down->restart = event;
        if (guest.down->lostNode == m_context.peerOf(event.machine))
            guest.down->outage.replicaAt = replicaTimeOf(guest, event);
        m_ended << *guest.down;
    }
    markRunningOn(guest, event.machine, event.at);
}

// A replica from before the outage has not been replaced since, so the guest started on it.
QDateTime GuestFollower::replicaTimeOf(const Guest &guest, const LogEvent &start) const
{
    const QDateTime &lostAt = guest.down->outage.from;
    const LogContext::Guest known = m_context.guests.value(start.subject);
    if (QDateTime present = known.replicas.value(start.machine);
        present.isValid() && present <= lostAt)
        return present;
    // The lost node keeps the log of its last replication run, which may date from an earlier
    // period in which the guest ran there.
    const QDateTime sent = m_context.sentReplicas.value(guest.down->lostNode).value(start.subject);
    const bool isFromCurrentRun = !guest.ranSince.isValid() || sent >= guest.ranSince;
    return known.isReplicated && isFromCurrentRun && sent <= lostAt ? sent : QDateTime();
}

// The HA manager starts a guest that should already be running on this node.
void GuestFollower::handleGuestFoundStopped(Guest &guest, const LogEvent &event)
{
    // A shutdown can end a guest without a log line, and the kernel's lines can be missing.
    const QDateTime joined = m_lastServiceStarts.value(event.machine, guest.changed);
    if (m_lastBoots.value(event.machine, guest.changed) > guest.changed
        || (joined > guest.changed && event.at - joined <= longestRecovery))
        return;
    if (guest.host == event.machine && !separationAt(event.at, recoveryAfterRejoin))
        handleGuestFailure(guest, event);
}

void GuestFollower::handleGuestStop(Guest &guest, const LogEvent &event)
{
    if (guest.down && guest.down->failure)
        guest.certainlyDown = true;
    const bool runsElsewhere = !guest.host.isEmpty() && guest.host != event.machine;
    if (runsElsewhere || (guest.down && guest.certainlyDown))
        return;
    LoggedOutage down{.outage = {.guest = event.subject, .from = event.at}};
    if (const auto index = separationAt(event.at, 0s)) {
        const Separation &separation = m_separations[*index];
        const bool byShutdown = separation.kind == SeparationKind::Planned
            && (event.machine == separation.node
                || !separation.eventsOf(LogEventKind::MembershipStopped).isEmpty());
        const bool withoutQuorum = std::ranges::any_of(
            separation.eventsOf(LogEventKind::QuorumLost), [&event](const LogEvent &loss) {
                return loss.machine == event.machine && loss.at <= event.at;
            });
        if (byShutdown || withoutQuorum)
            down.separation = index;
    }
    guest = {.host = {}, .changed = event.at, .down = down};
}

// The failure happened at some time since the previous check.
void GuestFollower::handleGuestFailure(Guest &guest, const LogEvent &event)
{
    // The kernel can also kill the process that receives a migration.
    const bool isReceiver
        = event.program == u"kernel" && guest.migrating && guest.host != event.machine;
    if (guest.down || isReceiver)
        return;
    if (event.kind == LogEventKind::GuestStopFailed && event.detail == u"still running") {
        guest.host = event.machine;
        guest.changed = event.at;
        return;
    }
    markRunningOn(guest, {}, event.at);
    guest.down
        = {.outage = {.guest = event.subject, .from = event.at, .fromBasis = TimeBasis::Inferred},
           .failure = event};
    // A check, a stop or a migration can fail on a guest that still works.
    guest.certainlyDown = event.kind == LogEventKind::GuestStartFailed || event.detail.isEmpty();
}

void GuestFollower::handleStartFailure(Guest &guest, const LogEvent &event)
{
    if (!isHaManager(event.program)
        || (!guest.down && !guest.host.isEmpty() && guest.host != event.machine))
        return;
    inferOutageIfUntracked(guest, event);
    if (!guest.down)
        return handleGuestFailure(guest, event);
    guest.certainlyDown = true;
    guest.host = {};
    if (guest.down->separation || guest.down->failure)
        return;
    // The guest was stopped cleanly, for a move or long ago.
    guest.down->failure = event;
    if (event.at - guest.down->outage.from > longestRecovery)
        guest.down->outage.from = event.at;
}

void GuestFollower::beginOutageOnLostNode(Guest &guest, const QString &name, const NodeName &node,
                                          const QDateTime &at)
{
    const std::optional<qsizetype> index = separationAt(at, recoveryAfterRejoin);
    if (guest.down || !index)
        return;
    for (const NodeStop &stop : m_separations[*index].stops) {
        if (stop.node != node || (guest.changed.isValid() && stop.at < guest.changed))
            continue;
        if (stop.at <= at)
            beginOutageAtNodeStop(guest, name, stop, *index);
        else
            guest.host = node;
        return;
    }
}

void GuestFollower::markRunningOn(Guest &guest, const NodeName &node, const QDateTime &at)
{
    guest.host = node;
    guest.changed = at;
    guest.down.reset();
    guest.migrating = false;
    guest.certainlyDown = true;
}

void GuestFollower::beginOutageAtNodeStop(Guest &guest, const QString &name, const NodeStop &stop,
                                          qsizetype separation)
{
    guest.ranSince = guest.changed;
    guest.host = stop.certain ? NodeName() : stop.node;
    guest.changed = stop.at;
    guest.certainlyDown = stop.certain;
    guest.migrating = false;
    guest.down = {.outage = {.guest = name, .from = stop.at, .fromBasis = TimeBasis::Inferred},
                  .separation = separation,
                  .lostNode = stop.node};
    if (const QDateTime since = std::max(stop.cutOffAt, guest.ranSince);
        stop.cutOffAt.isValid() && since < stop.at)
        guest.down->outage.cutOffAt = since;
}

std::optional<qsizetype> GuestFollower::separationAt(const QDateTime &time,
                                                     std::chrono::seconds after) const
{
    for (qsizetype index = m_separations.size() - 1; index >= 0; --index) {
        if (m_separations[index].covers(time, 0s, after))
            return index;
    }
    return std::nullopt;
}
} // namespace

QList<LoggedOutage> outagesIn(const LogEvents &events, const QList<Separation> &separations,
                              const LogContext &context)
{
    QList<std::pair<NodeStop, qsizetype>> stops;
    for (qsizetype index = 0; index < separations.size(); ++index) {
        for (const NodeStop &stop : separations[index].stops)
            stops.append({stop, index});
    }
    GuestFollower follower(separations, context);
    qsizetype next = 0;
    for (const LogEvent &event : events) {
        // A takeover can be logged in the same second as the fence.
        for (; next < stops.size() && stops[next].first.at <= event.at; ++next) {
            const NodeStop &stop = stops[next].first;
            // This event is the node's own last log line.
            if (stop.at == event.at && stop.node == event.machine)
                break;
            follower.handleNodeStop(stop, stops[next].second);
        }
        follower.processLogEvent(event);
    }
    for (; next < stops.size(); ++next)
        follower.handleNodeStop(stops[next].first, stops[next].second);
    return follower.finish();
}
} // namespace Core
