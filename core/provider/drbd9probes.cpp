// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/provider/drbd9probes.h"

#include "core/parse/drbd9.h"
#include "core/provider/answers.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// The kernel logs each state change (print_state_change), which triggers the probe. It does not log
// resync progress, or the data written while a peer is disconnected.
const QString busyStatePattern
    = QStringLiteral("-state\": *\"(?!Connected|Established|Off|UpToDate|Diskless)");

// The tools of release 9 also work with the DRBD 8 module, whose state is in /proc/drbd.
QByteArray statusScript(const MachineContext &context)
{
    return "read -r w v r <" + quotedRootPath(context, QStringLiteral("/proc/drbd"))
        + " || exit 0; case $v in 9*) exec drbdsetup status --json --statistics;; esac";
}

Expected<DrbdStatus> readStatus(QByteArrayView text)
{
    return parseDrbd9Status(text).map(drbdStatusOf);
}
// No facts if the module is missing or is another release; /proc/drbd already shows that.
QList<Fact> statusFacts(const ProbeResult &result, const std::optional<Error> &failure)
{
    const bool hasOutcome = failure || !result.output.trimmed().isEmpty();
    return hasOutcome ? parseFacts<readStatus>(result, failure) : QList<Fact>();
}
} // namespace

QList<Probe> drbd9Probes(const MachineContext &context)
{
    Probe status;
    status.id = ProbeId(u"drbd9"_s);
    status.source = u"drbdsetup status --json"_s;
    status.script = statusScript(context);
    status.period = 2s;
    status.channel = ProbeChannel::Slow;
    // The journal also contains the kernel messages.
    status.traces = logOrFallback(context, u"/dev/kmsg"_s, clusterLogTraces(context));
    status.traces.uncacheablePattern = busyStatePattern;
    status.facts = statusFacts;
    status.refusal = QT_TRANSLATE_NOOP("Core", "drbdsetup is not responding on %1");
    return {status};
}
} // namespace Core
