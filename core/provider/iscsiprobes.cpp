// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/provider/iscsiprobes.h"

#include "core/parse/iscsi.h"
#include "core/provider/answers.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr int noSessions = 21; // ISCSI_ERR_NO_OBJS_FOUND of open-iscsi

// Both print the same tree; tgt-admin is a Perl script that some packages leave out, so tgtadm has
// the last word on a failure or an empty list.
constexpr auto targetsScript = "tgt-admin -s 2>/dev/null | grep '' || "
                               "exec tgtadm --lld iscsi --mode target --op show";

QList<Fact> sessionsFacts(const ProbeResult &result, const std::optional<Error> &failure)
{
    if (result.error || result.exitCode != noSessions)
        return parseFacts<parseIscsiSessions>(result, failure);
    return {Observed<IscsiSessions>{IscsiSessions(), {}, {result.machine, result.probe, 0, 0}}};
}
} // namespace

QList<Probe> iscsiProbes(const MachineContext &context)
{
    const bool server = context.kind == MachineKind::QuorumServer;
    Probe probe;
    probe.id = ProbeId(server ? u"iscsi-targets"_s : u"iscsi-sessions"_s);
    probe.source = server ? u"tgt-admin -s"_s : u"iscsiadm -m session"_s;
    probe.script = server ? targetsScript : "iscsiadm -m session";
    probe.period = 60s;
    probe.timeout = 15s;
    probe.channel = ProbeChannel::Heavy;
    probe.facts = server ? parseFacts<parseTgtTargets> : sessionsFacts;
    probe.refusal = server ? QT_TRANSLATE_NOOP("Core", "tgtd is not responding on %1")
                           : QT_TRANSLATE_NOOP("Core", "open-iscsi is not responding on %1");
    return {probe};
}
} // namespace Core
