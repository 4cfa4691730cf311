// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/names.h"
#include "core/model/facts/jobintent.h"
#include "core/model/facts/stepeffect.h"
#include "core/model/health/finding.h"
#include "core/store/outcome.h"

#include <QDateTime>
#include <QJsonObject>

namespace Core
{
// A step as it was shown when the action was approved.
struct JournalStep {
    Message title;
    QString preview; // the exact command
    bool pointOfNoReturn = false;
    StepEffect effect = {.kind = EffectKind::Unknown};
    Message ifInterrupted = {}; // how to reach a safe state; empty if the step declares none
    friend bool operator==(const JournalStep &, const JournalStep &) = default;
};

enum class JournalEvent : quint8 {
    StepBegan,
    Output, // `text` is a command and its output, without secrets
    Progress, // at most one per second
    Note, // an observation made during a step
    StepEnded, // the step ended and was verified
};

// An event during an action.
struct JournalLine {
    JournalEvent event = JournalEvent::Note;
    QDateTime at; // UTC, workstation's clock
    int step = -1;
    NodeName machine; // only for Output
    QString text; // only for Output
    Message message; // only for Progress and Note
    friend bool operator==(const JournalLine &, const JournalLine &) = default;
};

// One action, from its approval to its outcome.
struct JournalEntry {
    qint64 id = 0; // assigned by the audit log
    QString user; // the workstation's user
    QString host; // the workstation
    QString cluster;
    QDateTime at; // UTC
    Message title;
    QList<NodeName> touches;
    QList<Finding> findings; // as shown with the plan; id, severity and text only
    QList<JournalStep> steps;
    QString reason; // entered by the user
    QJsonObject userRequest; // the request, used for later lookups; may be empty
    QList<JournalLine> lines;
    std::optional<Outcome> outcome; // unset while the action runs, or until its result is checked
    QDateTime endedAt;
    // The program exited during the action; the outcome was written at the next start.
    bool foundAtStart = false;
    std::optional<JobIntent> job = {}; // unset in entries of 1.0
    friend bool operator==(const JournalEntry &, const JournalEntry &) = default;
};

// The result of Journal::check().
struct JournalCheck {
    qint64 lines = 0; // number of lines checked
    std::optional<qint64> firstBad; // the line number, from 1; unset if all lines are intact
    Message what; // describes the damage, such as a changed or missing line
};

// Lines of the file, as canonical JSON: sorted keys, no white space. Each has a "kind".
QByteArray intentLine(const JournalEntry &entry);
QByteArray eventLine(qint64 action, const JournalLine &line);
QByteArray outcomeJsonLine(qint64 action, const Outcome &outcome, const QDateTime &at,
                           bool foundAtStart);

// Builds entries from their lines, oldest first. Unreadable lines are skipped.
class JournalReader
{
public:
    void take(qint64 number, const QByteArray &line);
    QList<JournalEntry> entries() const { return m_entries; }

private:
    JournalEntry *entryOf(const QJsonObject &line);
    QList<JournalEntry> m_entries;
};
} // namespace Core
