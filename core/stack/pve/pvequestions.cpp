// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/pvequestions.h"

#include "core/parse/proxmoxve.h"
#include "core/provider/answers.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// The manager writes every ten seconds, with quorum alone. What it wrote before is history, which
// ha-manager itself prints as if it were so now. There is no file before the first guest is put
// under HA. Behind it stands what may keep a guest off a node.
constexpr QByteArrayView old("old\n");
QByteArray haScript(const MachineContext &context)
{
    return "f=" + rooted(context, QStringLiteral("/etc/pve/ha/manager_status")) + R"(
[ -e "$f" ] || exit 0
read -r told <"$f" || [ -n "$told" ] || exit 1
at=${told##*\"timestamp\":}; at=${at%%[!0-9]*}
now=${BINOME_NOW:-$(date +%s)}
[ $((now - ${at:-0})) -le 30 ] || echo old
printf '%s\n' "$told"
for f in "${f%/*}"/resources.cfg "${f%/*}"/groups.cfg "${f%/*}"/rules.cfg; do
 [ -r "$f" ] || continue
 while IFS= read -r told || [ -n "$told" ]; do printf '%s\n' "$told"; done <"$f"
done
)";
}

// The journal is looked through only while there is a mode; nothing found is a failure there.
QByteArray modesScript(const MachineContext &context)
{
    return "f=" + rooted(context, QStringLiteral("/etc/pve/ha/manager_status")) + R"sh(
[ -e "$f" ] || exit 0
read -r told <"$f"
case $told in *'"maintenance"'*|*'"disarm"'*) ;; *) exit 0;; esac
journalctl -q --no-pager -o short-unix -t pve-ha-crm -n 500 \
 -g "state changed from .*'maintenance'|got crm command: (dis)?arm-ha" || [ $? = 1 ]
)sh";
}

Expected<PveHaStatus> readHa(QByteArrayView text)
{
    const bool isOld = text.startsWith(old);
    if (text.isEmpty())
        return PveHaStatus();
    const QByteArrayView told = isOld ? text.sliced(old.size()) : text;
    const qsizetype end = told.indexOf('\n') < 0 ? told.size() : told.indexOf('\n');
    return parsePveHaStatus(told.first(end)).map([&](PveHaStatus status) {
        status.old = isOld;
        status.rules = parsePveHaRules(told.sliced(end));
        return status;
    });
}

Expected<Members> readMembers(QByteArrayView text)
{
    return parsePveMembers(text).map([](const PveMembers &told) {
        Members members;
        for (const PveMember &node : told.nodes) {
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
    const auto told = observedBy(result, failure, readHa);
    return {told, derived(told, [](const PveHaStatus &status) { return haStatusOf(status); })};
}
} // namespace

QList<Probe> pveQuestions(const MachineContext &context)
{
    Probe members;
    members.id = ProbeId(u"pve-members"_s);
    members.source = u"/etc/pve/.members"_s;
    members.script = "exec cat " + rooted(context, u"/etc/pve/.members"_s);
    members.traces = clusterLogs(context);
    members.facts = factsBy<readMembers>;
    members.refusal = QT_TRANSLATE_NOOP("Core", "/etc/pve/.members cannot be read on %1");
    Probe ha;
    ha.id = ProbeId(u"pve-ha"_s);
    ha.source = u"/etc/pve/ha/manager_status"_s;
    ha.script = haScript(context);
    ha.period = 2s;
    ha.channel = ProbeChannel::Slow;
    ha.traces = clusterFiles(context);
    ha.traces.stands = 10s; // then it is old, if nobody wrote it anew
    ha.facts = haFacts;
    ha.refusal = QT_TRANSLATE_NOOP("Core", "The state of the HA manager cannot be read on %1");
    Probe copies = ha;
    copies.id = ProbeId(u"pve-copies"_s);
    copies.source = u"/var/lib/pve-manager/pve-replication-state.json"_s;
    const QString file = u"/var/lib/pve-manager/pve-replication-state.json"_s;
    const QByteArray state = rooted(context, file);
    copies.script = "[ ! -e " + state + " ] || exec cat " + state;
    copies.period = 10s;
    copies.traces = tracesIn(context, {file}, 60s);
    copies.facts = factsBy<parsePveCopies>;
    copies.refusal
        = QT_TRANSLATE_NOOP("Core", "The state of the storage replication cannot be read on %1");
    Probe modes;
    modes.id = ProbeId(u"pve-modes"_s);
    modes.source = u"journalctl -t pve-ha-crm"_s;
    modes.script = modesScript(context);
    modes.period = 5min;
    modes.channel = ProbeChannel::Heavy; // the journal may be large, and the disk busy
    modes.timeout = 10s;
    modes.facts = factsBy<parsePveModes>;
    return {members, ha, copies, modes};
}
} // namespace Core
