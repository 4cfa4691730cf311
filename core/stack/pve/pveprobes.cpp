// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/pveprobes.h"

#include "core/base/nodescript.h"
#include "core/parse/corosyncdepartures.h"
#include "core/parse/guestneeds.h"
#include "core/parse/proxmoxve.h"
#include "core/parse/proxmoxveha.h"
#include "core/provider/answers.h"
#include "core/stack/pve/pvehistoryprobes.h"
#include "core/stack/pve/zfsprobes.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
QByteArray haScript(const MachineContext &context)
{
    return "u=" + quotedRootPath(context, u"/run/systemd/units/invocation"_s) + "; cd "
        + quotedRootPath(context, u"/etc/pve"_s) + " || exit 1\n"
        + nodeScript(u"pve-ha.sh"_s).toUtf8();
}

QByteArray replicationStateScript(const MachineContext &context, const QString &file)
{
    return "f=" + quotedRootPath(context, file)
        + "; d=" + quotedRootPath(context, u"/var/log/pve/replicate"_s) + '\n'
        + nodeScript(u"pve-copies.sh"_s).toUtf8();
}

// journalctl is expensive, so it runs only during maintenance or while HA is disarmed. It exits
// with 1 if nothing matches.
QByteArray modesScript(const MachineContext &context)
{
    return "f=" + quotedRootPath(context, QStringLiteral("/etc/pve/ha/manager_status")) + R"sh(
[ -e "$f" ] || exit 0
grep -q -E '"(maintenance|disarm)"' "$f"
case $? in 0) ;; 1) exit 0;; *) exit 1;; esac
journalctl -q --no-pager -o short-unix -t pve-ha-crm -n 500 \
 -g "state changed from .*'maintenance'|got crm command: (dis)?arm-ha" || [ $? = 1 ]
)sh";
}

Expected<Members> readMembers(QByteArrayView text)
{
    return parsePveMembers(text).map([](const PveMembers &parsedOutput) {
        Members members;
        for (const PveMember &node : parsedOutput.nodes) {
            Member member;
            member.name = node.name;
            member.id = node.id;
            member.state = node.online ? MemberState::Member : MemberState::Dead;
            member.incarnation = -1;
            members << member;
        }
        return members;
    });
}

QList<Fact> haFacts(const ProbeResult &result, const std::optional<Error> &failure)
{
    const auto parsedOutput = parseObserved(result, failure, parsePveHaFiles);
    return {parsedOutput, derivedFact(parsedOutput, [](const PveHaStatus &status) {
                return haStatusOf(status);
            })};
}

// Recordings made by earlier releases lack the node's clock.
QList<Fact> replicationStateFacts(const ProbeResult &result, const std::optional<Error> &failure)
{
    Observed<PveReplicationRuns> copies = parseObserved(result, failure, parsePveReplicationState);
    if (!copies.value)
        return {copies};
    for (PveReplicationRun &copy : *copies.value) {
        if (!copy.readAt.isValid())
            copy.readAt = result.at;
    }
    return {copies};
}

QList<Fact> guestNeedsFacts(const ProbeResult &result, const std::optional<Error> &failure)
{
    return {parseObserved(result, failure, parseGuestNeeds),
            parseObserved(result, failure, parseHypervisor)};
}

// In maintenance, pve-ha-lrm keeps its mode during a shutdown, so only corosync shows how a node
// left. The journal is read only while a member is offline, or if this login cannot check that.
Probe departuresProbe(const MachineContext &context)
{
    Probe probe;
    probe.id = ProbeId(u"corosync-departures"_s);
    probe.source = u"journalctl -t corosync"_s;
    probe.script = "f=" + quotedRootPath(context, u"/etc/pve/.members"_s) + R"sh(
grep -qs '"online": *0' "$f"
[ $? != 1 ] || exit 0
journalctl -q -b --no-pager -o cat -t corosync -n 500 |
  grep -F -e 'was formed. Members' -e 'Failed to receive the leave message' || [ $? = 1 ]
)sh";
    probe.period = 2min;
    probe.timeout = 10s;
    probe.channel = ProbeChannel::Heavy;
    probe.setting = true; // no action waits for it
    probe.follows = ProbeId(u"pve-members"_s);
    probe.facts = parseFacts<parseCorosyncDepartures>;
    return probe;
}

Probe guestNeedsProbe(const MachineContext &context)
{
    Probe probe;
    probe.id = ProbeId(u"guest-needs"_s);
    probe.source = u"/etc/pve/nodes"_s;
    probe.script = "exec perl -e " + quoted(nodeScript(u"guest-needs.pl"_s)) + " -- "
        + quoted(context.rootPrefix) + ' ' + quoted(context.name.text());
    probe.period = 60s;
    probe.timeout = 15s;
    probe.channel = ProbeChannel::Heavy; // a path may be on a network mount
    probe.setting = true;
    // Each guest's file costs several calls into pmxcfs.
    probe.follows = ProbeId(u"pve-versions"_s);
    probe.traces = fileTraces(context,
                              {u"/var/lib/vz/snippets"_s, u"/var/lib/vz/template/iso"_s, u"/dev"_s,
                               u"/var/lib/dpkg/status"_s},
                              5min);
    probe.facts = guestNeedsFacts;
    probe.refusal = QT_TRANSLATE_NOOP("Core", "Cannot read the guest configuration files on %1");
    return probe;
}
} // namespace

QList<Probe> pveProbes(const MachineContext &context)
{
    Probe members;
    members.id = ProbeId(u"pve-members"_s);
    members.source = u"/etc/pve/.members"_s;
    members.script = "exec cat " + quotedRootPath(context, u"/etc/pve/.members"_s);
    members.traces = clusterLogTraces(context);
    members.facts = parseFacts<readMembers>;
    members.refusal = QT_TRANSLATE_NOOP("Core", "/etc/pve/.members cannot be read on %1");
    Probe ha;
    ha.id = ProbeId(u"pve-ha"_s);
    ha.source = u"/etc/pve/ha/manager_status"_s;
    ha.script = haScript(context);
    ha.period = 2s;
    ha.channel = ProbeChannel::Slow;
    ha.traces = clusterFileTraces(context);
    ha.traces.cacheLifetime = 20s; // a status is old after 30 s, and the watchdog fires after 60 s
    ha.facts = haFacts;
    ha.refusal = QT_TRANSLATE_NOOP("Core", "The state of the HA manager cannot be read on %1");
    Probe copies = ha;
    copies.id = ProbeId(u"pve-copies"_s);
    copies.source = u"/var/lib/pve-manager/pve-replication-state.json"_s;
    const QString file = u"/var/lib/pve-manager/pve-replication-state.json"_s;
    copies.script = replicationStateScript(context, file);
    copies.period = 10s;
    copies.outputCap = 1024 * 1024;
    copies.traces = fileTraces(context, {file}, 60s);
    copies.facts = replicationStateFacts;
    copies.refusal
        = QT_TRANSLATE_NOOP("Core", "The state of the storage replication cannot be read on %1");
    // Only the master logs its decisions, which are needed to evaluate a guest that starts or
    // stops.
    ha.follows = ProbeId(u"running-guests"_s);
    Probe modes;
    modes.id = ProbeId(u"pve-modes"_s);
    modes.source = u"journalctl -t pve-ha-crm"_s;
    modes.script = modesScript(context);
    modes.period = 5min;
    modes.channel = ProbeChannel::Heavy; // the journal may be large, and the disk busy
    modes.timeout = 10s;
    modes.facts = parseFacts<parsePveModes>;
    return QList<Probe>{
               members, ha, copies, modes, departuresProbe(context), guestNeedsProbe(context)}
    + zfsProbes(context) + pveHistoryProbes(context);
}
} // namespace Core
