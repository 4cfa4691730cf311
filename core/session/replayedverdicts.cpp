// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/session/replayedverdicts.h"

#include "core/collect/replay.h"
#include "core/monitor/clustermonitor.h"

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
QString verdictLine(const QString &name, const Verdict &verdict)
{
    const bool isOk = verdict.state == VerdictState::Ok;
    return name + u' ' + (isOk ? u"ok"_s : severityWord(verdict.state));
}
} // namespace

ClusterView replayedView(const Recording &recording)
{
    Replay replay(std::make_shared<const Recording>(recording));
    return ClusterMonitor(replay.store(), replay.clock()).view();
}

QByteArray verdictsText(const Health &health)
{
    QStringList problems;
    for (const Problem &problem : health.problems)
        problems << u"problem "_s + problem.code() + u' ' + severityWord(problem.state);
    problems.sort();
    const QStringList verdicts{verdictLine(u"service"_s, health.service),
                               verdictLine(u"data"_s, health.data),
                               verdictLine(u"failover"_s, health.nextFailure)};
    return (verdicts + problems).join(u'\n').toUtf8() + '\n';
}
} // namespace Core
