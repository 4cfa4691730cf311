// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/provider/jobprobes.h"

#include "core/base/nodescript.h"
#include "core/parse/nodejobs.h"
#include "core/provider/answers.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

// A fast probe, because a job must be known before its first effect.
QList<Probe> jobProbes(const MachineContext &context)
{
    Probe probe;
    probe.id = ProbeId(u"jobs"_s);
    probe.source = u"/var/run/binome-lease, /var/lib/binome"_s;
    probe.script = "root=" + quoted(context.rootPrefix) + '\n' + nodeScript(u"jobs.sh"_s).toUtf8();
    probe.outputCap = 4LL * 1024 * 1024;
    // /var/run exists before the first action creates the other folders.
    probe.traces
        = fileTraces(context,
                     {u"/var/run"_s, u"/var/run/binome-lease"_s, u"/var/run/binome-lease/action"_s,
                      u"/var/run/binome-lease/job"_s, u"/var/lib/binome"_s,
                      u"/var/lib/binome/jobs"_s, u"/var/lib/binome/update"_s},
                     60s);
    probe.traces.uncacheablePattern = u"(?m)^(lease|power-failure)"_s; // they end without a trace
    probe.facts = parseFacts<parseNodeJobs>;
    return {probe};
}
} // namespace Core
