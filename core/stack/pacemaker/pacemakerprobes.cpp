// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/pacemakerprobes.h"

#include "core/parse/pacemaker.h"
#include "core/parse/pacemakersimulation.h"
#include "core/provider/answers.h"
#include "core/provider/qmprobes.h"
#include "core/stack/pacemaker/pacemakerscripts.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
const QString cib = QStringLiteral("/var/lib/pacemaker/cib/cib.xml");

// Exit status 102 (CRM_EX_DISCONNECT) reports, in the same format, that Pacemaker is not running.
// Versions before 2.0.3 need another option; an unknown option prints the help and exits with 0.
// The time of the query is removed, so that the output changes only when the cluster does.
constexpr auto monitorScript = R"(t=$(crm_mon --output-as=xml -1); s=$?
case $t in *'<pacemaker-result'*) ;; *) exec crm_mon --as-xml;; esac
printf '%s\n' "$t" | sed 's,<last_update [^>]*>,<last_update/>,; s/ last_updated="[^"]*"//'
[ $s = 102 ] || exit $s
)";

// Pacemaker writes one element per line. Only the constraint's line is read, because the file
// contains passwords. The child elements of a constraint with an expiry are left out.
QByteArray pinsScript(const MachineContext &context)
{
    const QByteArray file = quotedRootPath(context, cib);
    return "[ -e " + file + " ] || exit 0\n"
        + R"(sed -n 's,^ *\(<rsc_location [^>]*id="cli-prefer-[^>/]*\)/*> *$,\1/>,p' )" + file;
}

// Each write saves the previous CIB as cib-N.raw, with its time. The old versions are read only if
// the current one has a matching setting. The selected lines contain no password.
QByteArray cibVersionsScript(const MachineContext &context)
{
    return "cd " + quotedRootPath(context, QStringLiteral("/var/lib/pacemaker/cib"))
        + R"sh( || exit 0
p='name="(standby|maintenance|maintenance-mode)"|<rsc_location .*id="cli-(ban|prefer)-'
grep -qsE "$p" cib.xml || exit 0
set -- cib.xml
for f in cib-*.raw; do [ ! -f "$f" ] || set -- "$@" "$f"; done
stat -c 'at %Y %n' "$@"
grep -HsE "$p" "$@"
:)sh";
}

// Until a starting Pacemaker has joined, it lists every node as offline. That says nothing about
// its peer.
Members membersFromCrmStatus(const NodeName &self, const PacemakerStatus &crmStatus)
{
    Members members;
    for (const PacemakerNode &node : crmStatus.nodes) {
        if (node.remote)
            continue;
        Member member;
        member.name = node.name;
        member.id = int(members.size()) + 1;
        member.state = node.online ? MemberState::Member
            : node.pending         ? MemberState::Joining
                                   : MemberState::Dead;
        member.incarnation = -1;
        members << member;
    }
    if (std::ranges::none_of(crmStatus.nodes, &PacemakerNode::online))
        members.removeIf([&self](const Member &member) { return member.name != self; });
    return members;
}

// Derives the facts common to all cluster types. They are unavailable if Pacemaker is not running.
QList<Fact> monitorFacts(const ProbeResult &result, const std::optional<Error> &failure)
{
    const Observed<PacemakerStatus> crmStatus = parseObserved(result, failure, parseCrmMon);
    Observed<PacemakerStatus> running = crmStatus;
    if (crmStatus.value && crmStatus.value->answer.code != 0)
        running = {{},
                   Error{ErrorKind::CommandFailed,
                         Message::tr("Pacemaker is not running on %1", {result.machine.text()}),
                         crmStatus.value->answer.message},
                   crmStatus.evidence};
    const auto here = [&](auto facts) {
        return [&result, facts](const PacemakerStatus &status) {
            return facts(result.machine, status);
        };
    };
    return {crmStatus, derivedFact(running, here(membersFromCrmStatus)),
            derivedFact(running, [](const PacemakerStatus &status) { return haStatusOf(status); }),
            derivedFact(running, here(runningGuestsFromStatus)),
            derivedFact(running, here(namedGuests))};
}

// Runs when crm_mon's output or the configuration changes. Rules that depend on the time change
// neither, so it also runs at Pacemaker's default cluster-recheck-interval.
Probe predictionsProbe(const Probe &monitor, const MachineContext &context)
{
    Probe probe;
    probe.id = ProbeId(u"pacemaker-simulation"_s);
    probe.source = u"crm_simulate --node-fail"_s;
    probe.script = predictionsScript(context.name);
    probe.period = 60s;
    probe.timeout = 20s;
    probe.outputCap = simulationOutputCap;
    probe.channel = ProbeChannel::Heavy;
    probe.follows = monitor.id;
    probe.traces = fileTraces(context, {cib}, 15min);
    probe.facts = parseFacts<parsePacemakerPredictions>;
    probe.refusal = QT_TRANSLATE_NOOP("Core", "crm_simulate failed on %1");
    return probe;
}

// Runs when crm_mon's output changes, as when a device is edited or Pacemaker has started. The
// fencer logs each query, so the log must not trigger the next query. The resource settings come
// from the same copy of the CIB.
Probe fencerProbe(const Probe &monitor, const MachineContext &context)
{
    Probe probe;
    probe.id = ProbeId(u"pacemaker-fencer"_s);
    probe.source = u"stonith_admin --list"_s;
    probe.script = fencerScript(context.name);
    probe.period = 60s;
    probe.timeout = 20s;
    probe.channel = ProbeChannel::Heavy;
    probe.follows = monitor.id;
    probe.traces = fileTraces(context, {cib}, 600s);
    // The fencer may still be registering the devices.
    probe.traces.uncacheablePattern = u"(0 fence|No) devices found"_s;
    probe.outputCap = simulationOutputCap;
    probe.facts = [](const ProbeResult &result, const std::optional<Error> &failure) {
        return QList<Fact>{parseObserved(result, failure, parsePacemakerFencer),
                           parseObserved(result, failure, parsePacemakerConfig)};
    };
    probe.refusal = QT_TRANSLATE_NOOP("Core", "Cannot read the Pacemaker constraints on %1");
    return probe;
}
} // namespace

QList<Probe> pacemakerProbes(const MachineContext &context)
{
    Probe monitor;
    monitor.id = ProbeId(u"crm-mon"_s);
    monitor.source = u"crm_mon --output-as=xml -1"_s;
    monitor.script = monitorScript;
    monitor.traces
        = logOrFallback(context, u"/var/log/pacemaker/pacemaker.log"_s, clusterLogTraces(context));
    monitor.traces.whole = u"/pacemaker[.]log"_s; // logs every CIB change
    monitor.traces.uncacheablePattern = u"pending=\"[^f]"_s; // nodes always have pending="false"
    monitor.outputCap = simulationOutputCap;
    monitor.facts = monitorFacts;
    monitor.refusal = QT_TRANSLATE_NOOP("Core", "Pacemaker is not responding on %1");
    Probe pins;
    pins.id = ProbeId(u"pacemaker-pins"_s);
    pins.source = u"/var/lib/pacemaker/cib/cib.xml"_s;
    pins.script = pinsScript(context);
    pins.period = 10s;
    pins.channel = ProbeChannel::Slow;
    pins.traces = fileTraces(context, {cib}, 60s);
    pins.facts = parseFacts<parsePacemakerPins>;
    pins.refusal = QT_TRANSLATE_NOOP("Core", "Cannot read the Pacemaker constraints on %1");
    Probe versions = pins;
    versions.id = ProbeId(u"pacemaker-versions"_s);
    versions.source = u"/var/lib/pacemaker/cib"_s;
    versions.script = cibVersionsScript(context);
    versions.traces.cacheLifetime = 1h;
    versions.facts = parseFacts<parseCibVersions>;
    versions.refusal = nullptr;
    return {monitor,
            pins,
            versions,
            predictionsProbe(monitor, context),
            fencerProbe(monitor, context),
            capacityProbe(ProbeId(u"pacemaker-capacity"_s), context)};
}
} // namespace Core
