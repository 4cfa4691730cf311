// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/divergence.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"

#include <algorithm>
#include <array>

namespace Core
{
namespace
{
struct SideReport {
    NodeName node;
    const Machine *machine = nullptr;
    DrbdResource side;
    QList<DrbdLogEntry> log; // this resource's entries since it was last connected, oldest first
};

// The log entries since the disconnection, starting with the loss of the connection.
QList<DrbdLogEntry> logSinceDisconnect(const Machine &machine, const DrbdResource &side)
{
    QList<DrbdLogEntry> entries;
    const DrbdLog *log = freshFact(machine, machine.drbdLog);
    for (const DrbdLogEntry &entry :
         log ? logEntriesForResource(side.name, side.minor, *log) : QList<DrbdLogEntry>()) {
        if (entry.kind == DrbdLogKind::Connected || entry.kind == DrbdLogKind::SplitBrainSolved)
            entries.clear();
        else
            entries << entry;
    }
    return entries;
}

const DrbdLogEntry *lastLogEntry(const SideReport &sideReport, DrbdLogKind kind)
{
    for (auto entry = sideReport.log.crbegin(); entry != sideReport.log.crend(); ++entry) {
        if (entry->kind == kind)
            return &*entry;
    }
    return nullptr;
}

EvidenceRef logLineEvidence(const SideReport &sideReport, const DrbdLogEntry &entry)
{
    EvidenceRef evidence = sideReport.machine->drbdLog.evidence;
    evidence.firstLine = evidence.lastLine = entry.line;
    return evidence;
}

// Uses the side's own counter. If it has lost its bitmap, uses the amount logged at the handshake.
std::optional<Bytes> changedBytesOn(const SideReport &sideReport, const QList<SideReport> &all)
{
    if (sideReport.side.counters.outOfSync)
        return sideReport.side.counters.outOfSync;
    for (const SideReport &report : QList<SideReport>{sideReport} + all) {
        const DrbdLogEntry *handshakeEntry
            = lastLogEntry(report,
                           report.node == sideReport.node ? DrbdLogKind::HandshakeSelf
                                                          : DrbdLogKind::HandshakePeer);
        if (const auto changed = handshakeEntry ? outOfSyncBytesOf(*handshakeEntry) : std::nullopt)
            return changed;
    }
    return std::nullopt;
}

const DrbdGeneration *generationOf(const SideReport &sideReport)
{
    const DrbdGenerations *known
        = freshFact(*sideReport.machine, sideReport.machine->drbdGenerations);
    return !known ? nullptr : firstOf(known->list, [&](const DrbdGeneration &item) {
        return item.resource == sideReport.side.name && item.volume == sideReport.side.volume;
    });
}

Ancestry generationRelation(const QList<SideReport> &all)
{
    if (all.size() != 2)
        return Ancestry::Unknown;
    const DrbdGeneration *a = generationOf(all[0]);
    const DrbdGeneration *b = generationOf(all[1]);
    return a && b ? generationRelation(*a, *b) : Ancestry::Unknown;
}

struct LogIndicator {
    DrbdLogKind line;
    DisconnectCause kind;
    const char *description; // %1: the reporting node
};
// In order of precedence, for when several were logged since the disconnection.
constexpr std::array logIndicators{
    LogIndicator{DrbdLogKind::SplitBrain, DisconnectCause::SplitBrain,
                 QT_TRANSLATE_NOOP(
                     "Core", "split brain: %1 rejected the peer because the copies have diverged")},
    LogIndicator{
        DrbdLogKind::UnrelatedData, DisconnectCause::UnrelatedData,
        QT_TRANSLATE_NOOP("Core",
                          "%1 detected unrelated data: discarding changes is not enough, and one "
                          "node needs a full resync")},
    LogIndicator{
        DrbdLogKind::SecretMismatch, DisconnectCause::SecretMismatch,
        QT_TRANSLATE_NOOP(
            "Core",
            "%1 rejected the peer's shared secret; compare the configuration on both nodes")},
};

bool classifyByLog(Apart &apart, const QList<SideReport> &all, const LogIndicator &sign)
{
    for (const SideReport &sideReport : all) {
        const DrbdLogEntry *entry = lastLogEntry(sideReport, sign.line);
        if (!entry)
            continue;
        apart.kind = sign.kind;
        apart.by = apart.evidence.isEmpty() ? sideReport.node : NodeName();
        apart.evidence << logLineEvidence(sideReport, *entry);
        if (apart.reason.isEmpty())
            apart.reason = message(sign.description, {sideReport.node.text()});
    }
    return !apart.evidence.isEmpty();
}

bool classifyByGenerations(Apart &apart, const QList<SideReport> &all)
{
    // DRBD does not compare the metadata of a detached disk, so there is nothing to repair.
    const auto hasNoDisk = [](const SideReport &report) { return isDiskLost(report.side.disk); };
    if ((apart.dataAncestry != Ancestry::Diverged && apart.dataAncestry != Ancestry::Unrelated)
        || std::ranges::any_of(all, hasNoDisk))
        return false;
    const bool diverged = apart.dataAncestry == Ancestry::Diverged;
    apart.kind = diverged ? DisconnectCause::SplitBrain : DisconnectCause::UnrelatedData;
    apart.reason = message(
        diverged ? QT_TRANSLATE_NOOP(
            "Core", "split brain: both copies have changed since their last common data generation")
                 : QT_TRANSLATE_NOOP("Core", "the copies have no data generation in common"));
    for (const SideReport &sideReport : all)
        apart.evidence << sideReport.machine->drbdGenerations.evidence;
    return true;
}

bool classifyDisconnect(Apart &apart, const QList<SideReport> &all)
{
    for (const SideReport &sideReport : all) {
        const DrbdLogEntry *entry = lastLogEntry(sideReport, DrbdLogKind::Disconnecting);
        if (!entry || connectionOf(sideReport.side) != DrbdConnection::StandAlone)
            continue;
        apart.kind = DisconnectCause::Disconnected;
        apart.by = sideReport.node;
        apart.since = entry->at;
        apart.sinceBy = sideReport.node;
        apart.reason
            = Message::tr("disconnected on %1 by an administrator", {sideReport.node.text()});
        apart.evidence << logLineEvidence(sideReport, *entry);
        return true;
    }
    return false;
}

void classifyByStates(Apart &apart, const QList<SideReport> &all)
{
    const bool alone = firstOf(all, [](const SideReport &sideReport) {
        return connectionOf(sideReport.side) == DrbdConnection::StandAlone;
    });
    for (const SideReport &sideReport : all)
        apart.evidence << evidenceOf(*sideReport.machine, sideReport.side);
    apart.kind = alone ? DisconnectCause::Unknown : DisconnectCause::NetworkDown;
    apart.reason = message(
        alone ? QT_TRANSLATE_NOOP("Core",
                                  "StandAlone, cause unknown: split brain, manual disconnect, "
                                  "wrong secret or unrelated data")
              : QT_TRANSLATE_NOOP("Core", "the peer is unreachable over the replication link"));
}

void setDisconnectTime(Apart &apart, const QList<SideReport> &all)
{
    for (const SideReport &sideReport : all) {
        const DrbdLogEntry *lost = lastLogEntry(sideReport, DrbdLogKind::ConnectionLost);
        if (!lost || !lost->at.isValid() || (apart.since.isValid() && lost->at >= apart.since))
            continue;
        apart.since = lost->at;
        apart.sinceBy = sideReport.node;
    }
}

// The peer's log records the role that this side had at the disconnection.
bool wasPrimary(const SideReport &sideReport, const QList<SideReport> &all)
{
    if (sideReport.side.role == Role::Primary)
        return true;
    return std::ranges::any_of(all, [&sideReport](const SideReport &other) {
        return other.node != sideReport.node
            && firstWith(other.log, &DrbdLogEntry::peer, Role::Primary);
    });
}

Apart analyzeDisconnection(QList<SideReport> all)
{
    for (SideReport &sideReport : all)
        sideReport.log = logSinceDisconnect(*sideReport.machine, sideReport.side);
    Apart apart;
    const DrbdResource &any = all.first().side;
    apart.volume = nameOf(any);
    apart.resource = any.name.isEmpty() ? apart.volume : any.name;
    apart.minor = any.minor;
    for (const SideReport &sideReport : std::as_const(all))
        apart.sides.insert(sideReport.node,
                           {sideReport.side.minor, connectionOf(sideReport.side),
                            sideReport.side.role, sideReport.side.disk, wasPrimary(sideReport, all),
                            changedBytesOn(sideReport, all)});
    apart.dataAncestry = generationRelation(all);
    const bool graded = std::ranges::any_of(logIndicators,
                                            [&](const LogIndicator &sign) {
                                                return classifyByLog(apart, all, sign);
                                            })
        || classifyByGenerations(apart, all) || classifyDisconnect(apart, all);
    if (!graded)
        classifyByStates(apart, all);
    setDisconnectTime(apart, all);
    return apart;
}

bool isResourceDisconnected(const QList<SideReport> &all)
{
    return std::ranges::any_of(all, [](const SideReport &sideReport) {
        const DrbdConnection connection = connectionOf(sideReport.side);
        return connection != DrbdConnection::Unknown && connection != DrbdConnection::Unconfigured
            && !isConnected(connection);
    });
}
} // namespace

QList<Apart> disconnectedResources(const ClusterSnapshot &snapshot)
{
    QMap<ResourceName, QList<SideReport>> volumes;
    for (const NodeFact<DrbdStatus> &node : reportsOfFact(snapshot, &Machine::drbd)) {
        for (const DrbdResource &side : node.reported.resources)
            volumes[nameOf(side)] << SideReport{node.machine.name, &node.machine, side, {}};
    }
    QList<Apart> found;
    for (const QList<SideReport> &all : std::as_const(volumes)) {
        if (isResourceDisconnected(all))
            found << analyzeDisconnection(all);
    }
    return found;
}

bool isLinkDown(const Apart &apart, const ClusterSnapshot &snapshot)
{
    for (const Link &link : snapshot.links) {
        if (link.kind != LinkKind::Replication || link.resource != apart.volume)
            continue;
        for (const Observed<LinkEnd> &end : link.ends) {
            if (end.known() && end.value->carrier == false)
                return true;
        }
    }
    return apart.sides.size() == 2
        && std::ranges::all_of(apart.sides, [](const DisconnectedSide &side) {
               return side.connection == DrbdConnection::WFConnection;
           });
}
} // namespace Core
