// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/engine/actionrecord.h"

#include "core/action/safety/safestate.h"
#include "core/base/log.h"
#include "core/plan/verbs.h"
#include "core/store/sqlite.h"

#include <QFuture>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
// Bytes per command; errors appear at the start of the output.
constexpr qsizetype maxLoggedOutput = 64 * 1024;

QString redactedText(const QString &text)
{
    return QString::fromUtf8(redacted(text.toUtf8()));
}

QString commandTraceText(const CommandTrace &trace)
{
    QString text = QStringLiteral("$ ") + trace.command + u'\n';
    if (!trace.result)
        return text + QStringLiteral("! ") + logText(trace.result.error().what) + u'\n';
    text += QString::fromUtf8(trace.result->out.left(maxLoggedOutput));
    text += QString::fromUtf8(trace.result->err.left(maxLoggedOutput));
    return text + QStringLiteral("= ") + QString::number(trace.result->exitCode) + u'\n';
}

JournalEntry auditEntryForPlan(const ActionPlan &plan)
{
    JournalEntry entry;
    entry.title = plan.title;
    entry.touches = plan.touches;
    entry.findings = plan.findings;
    if (plan.verb)
        entry.userRequest = requestToJson(*plan.verb);
    for (const Step &step : plan.steps) {
        const SafeState &safe = step.info.safeState;
        entry.steps << JournalStep{
            .title = step.info.title,
            .preview = redactedText(step.info.preview),
            .pointOfNoReturn = int(entry.steps.size()) == plan.pointOfNoReturnStep(),
            .effect = step.info.effect,
            .ifInterrupted = safe.command.isEmpty() ? Message() : describeSafeState(safe)};
    }
    return entry;
}

template <typename T> Expected<T> waitForJournal(QFuture<Expected<T>> future)
{
    future.waitForFinished();
    return future.result();
}
} // namespace

Expected<void> ActionRecord::recordIntent(const ActionPlan &plan, const JobIntent &job,
                                          const QString &reason)
{
    if (!m_setup.journal)
        return {};
    JournalEntry entry = auditEntryForPlan(plan);
    entry.job = job;
    entry.user = m_setup.user;
    entry.host = m_setup.host;
    entry.cluster = m_setup.cluster;
    entry.at = m_setup.clock->now();
    entry.reason = redactedText(reason);
    Expected<qint64> id = waitForJournal(m_setup.journal->recordIntent(entry));
    // The log that replaces a damaged one refuses only its first entry.
    if (!id && !isRequired() && !Sqlite::isLocked(id.error()))
        id = waitForJournal(m_setup.journal->recordIntent(entry));
    if (!id)
        return tl::unexpected(id.error());
    m_id = *id;
    return {};
}

JournalLine ActionRecord::makeJournalLine(JournalEvent event, int step) const
{
    return {.event = event, .at = m_setup.clock->now(), .step = step};
}

QFuture<Expected<void>> ActionRecord::add(const JournalLine &line)
{
    return m_id ? m_setup.journal->add(*m_id, line) : QtFuture::makeReadyFuture(Expected<void>());
}

Expected<void> ActionRecord::stepBegan(int step)
{
    return waitForJournal(add(makeJournalLine(JournalEvent::StepBegan, step)));
}

void ActionRecord::recordCommand(int step, const CommandTrace &trace)
{
    JournalLine line = makeJournalLine(JournalEvent::Output, step);
    line.machine = trace.on;
    line.text = commandTraceText(trace);
    add(line);
}

void ActionRecord::progressed(int step, const StepProgress &progress)
{
    {
        const std::lock_guard lock(m_mutex);
        if (progress.fraction != 1.0 && m_setup.clock->elapsed() - m_progressLoggedAt < 1s)
            return;
        m_progressLoggedAt = m_setup.clock->elapsed();
    }
    JournalLine line = makeJournalLine(JournalEvent::Progress, step);
    line.message = progress.text;
    add(line);
}

void ActionRecord::noted(const Finding &finding)
{
    JournalLine line = makeJournalLine(JournalEvent::Note, -1);
    line.message = finding.text;
    add(line);
}

void ActionRecord::stepEnded(int step)
{
    add(makeJournalLine(JournalEvent::StepEnded, step));
}

Expected<void> ActionRecord::recordFinalOutcome(const Outcome &outcome)
{
    if (!m_id)
        return {};
    Outcome redactedOutcome = outcome;
    if (redactedOutcome.error)
        redactedOutcome.error->detail = redactedText(redactedOutcome.error->detail);
    return waitForJournal(
        m_setup.journal->recordFinalOutcome(*m_id, redactedOutcome, m_setup.clock->now()));
}
} // namespace Core
