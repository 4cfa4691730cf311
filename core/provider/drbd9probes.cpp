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
// The kernel log tells each change of a state (print_state_change), and so wakes the reader. What
// it does not tell is how far a resync is, and what is written while a peer is away.
const QString counting
    = QStringLiteral("-state\": *\"(?!Connected|Established|Off|UpToDate|Diskless)");

// The tools of release 9 serve the module of release 8, too, which then tells by itself.
QByteArray statusScript(const MachineContext &context)
{
    return "read -r w v r <" + rooted(context, QStringLiteral("/proc/drbd"))
        + " || exit 0; case $v in 9*) exec drbdsetup status --json --statistics;; esac";
}

Expected<DrbdStatus> readStatus(QByteArrayView text)
{
    return parseDrbd9Status(text).map(drbdStatusOf);
}
// Nothing where the module is not there, or another: /proc/drbd says so already.
QList<Fact> statusFacts(const ProbeResult &result, const std::optional<Error> &failure)
{
    const bool tells = result.error || !result.output.trimmed().isEmpty();
    return tells ? factsBy<readStatus>(result, failure) : QList<Fact>();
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
    // The journal has the kernel's lines, too.
    status.traces = ownLog(context, u"/dev/kmsg"_s, clusterLogs(context));
    status.traces.underWay = counting;
    status.facts = statusFacts;
    status.refusal = QT_TRANSLATE_NOOP("Core", "drbdsetup is not responding on %1");
    return {status};
}
} // namespace Core
