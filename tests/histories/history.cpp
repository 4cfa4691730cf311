// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/histories/history.h"

#include <utility>

namespace Histories
{
using namespace Core;
using namespace Qt::StringLiterals;

void History::log(const QString &line)
{
    m_logLines << u"%1 s: %2"_s.arg(m_cluster.now(), 7, 'f', 1).arg(line);
}

bool History::applyHistoryEvent(const QString &event)
{
    const QStringList words = event.split(u' ');
    const bool typed = words.first().endsWith(u'#');
    if (words.first() == u"guest-start" || words.first() == u"service-enable")
        m_oracle.recordManualStart(words.at(1).toInt());
    const bool done = typed
        ? m_cluster.run(words.first() == u"node1#" ? 1 : 2, {words.at(1), words.mid(2)}).exitCode
            == 0
        : m_cluster.apply(event);
    if (done && (words.first() == u"drbd-connect" || words.first() == u"drbd-adjust"))
        m_oracle.recordManualConnect(words.last());
    if (done && words.first() == u"service-migrate")
        m_oracle.recordManualMigration(words.at(1).toInt());
    log(done ? event : event + u" (refused)"_s);
    m_oracle.observe();
    return done;
}

void History::pass(double seconds)
{
    m_cluster.pass(seconds);
    m_oracle.observe();
}

Outcome History::act(const ActionPlan &plan, const Choice &choice)
{
    const auto disturb = std::exchange(disturbance, {});
    const auto announce = std::exchange(beforeStep, {});
    if (plan.blocked()) {
        for (const Finding &finding : plan.findings) {
            if (finding.severity == Severity::Blocker)
                log(u"  blocked: "_s + logText(finding.text));
        }
        return {OutcomeKind::Refused, -1, {}};
    }
    VirtualConsole console(m_cluster);
    console.beforeStep = announce;
    console.beforeCommand = [&disturb](const Command &command) {
        return disturb ? disturb(command) : CommandFault::None;
    };
    console.onCommand = [this](int node, const Command &command) {
        if (m_logsCommands)
            log(u"    node%1# %2"_s.arg(node).arg(QString::fromUtf8(shownLine(command))));
        m_oracle.recordBinomeCommand(command);
    };
    console.afterChange = [this] { m_oracle.observe(); };
    m_oracle.check();
    m_oracle.actionBegins(choice);
    Outcome outcome = console.runPlan(plan);
    logOutcome(plan, outcome);
    for (const Finding &note : std::as_const(console.notes))
        log(u"  "_s + logText(note.text));
    m_done[choice.kind] += outcome.kind == OutcomeKind::Done;
    m_oracle.actionEnded(outcome.kind == OutcomeKind::Done);
    return outcome;
}

void History::logOutcome(const ActionPlan &plan, const Outcome &outcome)
{
    if (outcome.kind == OutcomeKind::Done)
        return log(u"  Done"_s);
    const QString step = outcome.step < 0 ? u"the end state"_s
                                          : logText(plan.steps.at(size_t(outcome.step)).info.title);
    log(u"  stopped at “%1”: %2"_s.arg(
        step, outcome.error ? logText(outcome.error->what) : u"the console was killed"_s));
}

QString History::faults()
{
    m_oracle.check();
    return m_oracle.faults().join(u'\n');
}
} // namespace Histories
