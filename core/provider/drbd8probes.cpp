// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/provider/drbd8probes.h"

#include "core/base/nodescript.h"
#include "core/parse/drbdadm.h"
#include "core/parse/drbdconf.h"
#include "core/parse/drbdlog.h"
#include "core/parse/procdrbd.h"
#include "core/provider/answers.h"
#include "core/provider/repairprobes.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// A line "NAME MINOR ADDRESS" for each volume. The names are printed on one line by 8.3 and 8.4; a
// resource may have several volumes, and sh-ip fails for one without a connection.
constexpr auto namesScript = R"(set -f
n=$(drbdadm sh-resources) || exit
for r in $n; do
 m=$(drbdadm sh-minor "$r") || exit
 set -- $(drbdadm sh-ip "$r" 2>/dev/null)
 for i in $m; do echo "$r $i $1"; done
done
)";

QByteArray configScript(const MachineContext &context)
{
    return "root=" + quoted(context.rootPrefix) + '\n' + nodeScript(u"drbd-config.sh"_s).toUtf8();
}

QByteArray logScript(const MachineContext &context)
{
    return "l=" + quotedRootPath(context, QStringLiteral("/var/log/kern.log"))
        + "; u=" + quotedRootPath(context, QStringLiteral("/proc/uptime"))
        + "; d=" + quotedRootPath(context, QStringLiteral("/proc/drbd")) + "\n"
        + nodeScript(u"drbd-log.sh"_s).toUtf8();
}

QList<Fact> stateFacts(const ProbeResult &result, const std::optional<Error> &failure)
{
    const auto observedStatus = parseObserved(result, failure, parseDrbdStatus);
    // With DRBD 9, the file has only the version; see drbd9Probes().
    return observedStatus.value && observedStatus.value->stub ? QList<Fact>()
                                                              : QList<Fact>{observedStatus};
}

// A probe that runs once a minute, on a channel where its slowness delays nothing else.
template <auto parse>
Probe infrequentProbe(const QString &id, const QString &source, QByteArray script,
                      const char *refusal)
{
    Probe probe;
    probe.id = ProbeId(id);
    probe.source = source;
    probe.script = std::move(script);
    probe.period = 60s;
    probe.timeout = 15s;
    probe.channel = ProbeChannel::Heavy;
    probe.facts = parseFacts<parse>;
    probe.refusal = refusal;
    return probe;
}
} // namespace

QList<Probe> drbd8Probes(const MachineContext &context)
{
    Probe state;
    state.id = ProbeId(u"drbd"_s);
    state.source = u"/proc/drbd"_s;
    state.file = context.rootPrefix + u"/proc/drbd"_s;
    state.traces = logOrFallback(context, u"/dev/kmsg"_s, // its counters change constantly
                                 fileTraces(context, {u"/var/log/kern.log"_s}, 0s));
    state.facts = stateFacts;
    state.refusal = QT_TRANSLATE_NOOP("Core", "DRBD is not loaded on %1");
    return {
        state,
        infrequentProbe<parseDrbdNames>(
            u"drbd-names"_s, u"drbdadm sh-resources"_s, namesScript,
            QT_TRANSLATE_NOOP("Core", "drbdadm cannot list the resources on %1")),
        infrequentProbe<parseDrbdConf>(
            u"drbd-config"_s, u"/etc/drbd.d"_s, configScript(context),
            QT_TRANSLATE_NOOP("Core", "Cannot read the DRBD configuration on %1")),
        infrequentProbe<parseDrbdGenerations>(
            u"drbd-generations"_s, u"drbdsetup show-gi"_s,
            nodeScript(u"drbd-generations.sh"_s).toUtf8(),
            QT_TRANSLATE_NOOP("Core", "drbdadm cannot read the generation identifiers on %1")),
        infrequentProbe<parseDrbdLog>(
            u"drbd-log"_s, u"dmesg"_s, logScript(context),
            QT_TRANSLATE_NOOP("Core", "The kernel log of %1 cannot be read")),
        infrequentProbe<parseSplitPolicies>(u"drbd-policies"_s, u"drbdsetup show"_s,
                                            nodeScript(u"drbd-policies.sh"_s).toUtf8(), nullptr),
        repairRecordsProbe(context),
        fileSystemsProbe(context),
    };
}
} // namespace Core
