// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/actioncall.h"

#include "core/action/engine/planqueries.h"
#include "core/action/run/actionwarnings.h"
#include "core/action/safety/verbcommand.h"
#include "core/base/endsignals.h"
#include "core/base/terminal.h"
#include "core/base/whendone.h"
#include "core/ctl/console.h"
#include "core/ctl/output/actionjson.h"
#include "core/ctl/output/plantext.h"
#include "core/ctl/waitnotice.h"
#include "core/model/facts/membership.h"
#include "core/model/prediction/clusterkind.h"

#include <QCoreApplication>
#include <QPointer>
#include <QTimer>

namespace Ctl
{
namespace
{
using namespace Core;
using namespace std::chrono_literals;

constexpr auto leaseReleaseTimeout = 5s;

ExitCode exitCodeOf(const Outcome &outcome)
{
    const bool failed = outcome.kind == OutcomeKind::Failed;
    if (failed && outcome.error && outcome.error->kind == ErrorKind::Unreachable)
        return CannotReach;
    return outcome.kind == OutcomeKind::Done     ? Done
        : outcome.kind == OutcomeKind::Refused   ? NotAllowed
        : outcome.kind == OutcomeKind::Cancelled ? Interrupted
                                                 : NotWell;
}

// Runs one action for one invocation. Main thread.
class ActionCall : public QObject
{
public:
    ActionCall(const ClusterProfile &profile, const ActionOptions &options, MakePlanner make,
               const char *commandName)
        : m_name(profile.name), m_options(options), m_make(std::move(make)), m_command(commandName),
          m_cluster(profile, options.longestWait.value_or(actionWaitLimit), options.fencePaths)
    {
        if (options.surveys)
            m_wait.begin(Message::tr("Prepare the plan"));
        if (options.watcher)
            m_cluster.session().connectWatcher();
        connect(&m_cluster, &OneCluster::ready, this, [this] {
            if (const std::optional<int> ended = begin())
                QCoreApplication::exit(*ended);
        });
        if (m_options.plan)
            return;
        if (!m_options.until.isForever())
            QTimer::singleShot(int(m_options.until.remainingTime()), Qt::PreciseTimer, this, [] {
                printErrorLine(Message::tr("The time limit has passed"));
                QCoreApplication::exit(NotWell);
            });
        connect(&actions(), &ActionRunner::unfinishedChecked, this,
                &ActionCall::printInterruptedActions);
        actions().concludeUnfinished();
    }

private:
    ActionRunner &actions() { return m_cluster.session().actions(); }
    SnapshotPtr snapshot() { return m_cluster.session().store().current(); }

    std::optional<int> begin()
    {
        const SnapshotPtr first = snapshot();
        if (!m_options.plan)
            actions().checkUnfinishedActions(*first);
        const std::variant<Planner, int> plannerOrExitCode = m_make(m_cluster.session());
        if (const int *ended = std::get_if<int>(&plannerOrExitCode))
            return *ended;
        const Planner &planner = std::get<Planner>(plannerOrExitCode);
        const ActionPlan draft = planner(*first);
        const auto wait = m_options.fencePaths ? 0s : fencePathWait(draft, m_options, *first);
        if (wait == 0s)
            completeAndShowPlan(draft, planner);
        else
            m_cluster.testFencePaths(
                wait, [this, planner] { completeAndShowPlan(planner(*snapshot()), planner); });
        return std::nullopt;
    }

    void completeAndShowPlan(const ActionPlan &draft, const Planner &planner)
    {
        completePlan(actions(), draft, this, [this, planner](const ActionPlan &plan) {
            m_wait.end();
            m_plan = plan;
            if (const std::optional<int> ended = show(planner))
                QCoreApplication::exit(*ended);
        });
    }

    std::optional<int> show(const Planner &planner)
    {
        m_endState = predictEndState(m_plan, *snapshot());
        if (m_options.plan && m_options.json)
            writeToTerminal(stdout, planDocument(m_name, m_plan, m_endState));
        else
            printForUser(planText(m_plan, m_endState, *snapshot(), m_options.verbosity));
        if (m_options.plan)
            return m_plan.blocked() ? NotAllowed : Done;
        return start(planner);
    }

    std::optional<int> start(const Planner &planner)
    {
        if (m_plan.blocked()) {
            printOutcome({OutcomeKind::Refused, -1, {}});
            return NotAllowed;
        }
        if (m_options.yes && m_plan.confirmation.reason && m_options.reason.isEmpty())
            return wrongUsage(Message::tr("--reason TEXT is required for the audit log"),
                              m_command);
        Expected<Approval> approval = obtainApproval(m_plan, m_options);
        if (approval) {
            approval->bypassesLock = m_options.bypassesLock;
            approval->needsLocalFiles = !m_options.onWriteFailure;
            follow(actions().run(planner, m_plan, *approval));
            return std::nullopt;
        }
        const bool refused = approval.error().kind == ErrorKind::Refused;
        const Outcome outcome{refused ? OutcomeKind::Refused : OutcomeKind::Cancelled, -1,
                              approval.error()};
        printErrorLine(approval.error().what);
        printOutcome(outcome);
        return exitCodeOf(outcome);
    }

    void follow(const ActionRunPtr &run)
    {
        m_run = run;
        m_wait.begin(Message::tr("Repeat the pre-checks"));
        connect(run.get(), &ActionRun::stepEnded, this, [this](int step) {
            if (size_t(step) + 1 == m_plan.steps.size())
                m_wait.begin(Message::tr("Verify the end state"));
        });
        connect(run.get(), &ActionRun::stepBegan, this, [this](int step) {
            const Message &title = m_run->plan().steps[size_t(step)].info.title;
            m_wait.begin(title);
            printForUser(QStringLiteral("%1. %2\n").arg(step + 1).arg(rendered(title)));
            if (m_interrupted)
                stop();
        });
        connect(run.get(), &ActionRun::progressed, this,
                [this](int step, const StepProgress &progress) {
                    m_wait.postpone();
                    // The end of an earlier step is printed with its number.
                    const QString which = step == m_run->step()
                        ? QStringLiteral("   ")
                        : QStringLiteral("   %1. ").arg(step + 1);
                    printForUser(which + rendered(progress.text) + u'\n');
                });
        connect(run.get(), &ActionRun::noted, this, [this](const Finding &note) {
            if (m_options.onWriteFailure && ActionWarnings::isWriteWarning(note))
                return m_options.onWriteFailure(note.text);
            m_notes << withClusterName(rendered(note.text), m_options.cluster);
            printForUser(rendered(message(word(note.severity))) + QStringLiteral("  ")
                         + rendered(note.text) + u'\n');
        });
        connect(run.get(), &ActionRun::changed, this, [this](const ActionPlan &now) {
            printForUser(
                planText(now, predictEndState(now, *snapshot()), *snapshot(), m_options.verbosity));
        });
        connect(run.get(), &ActionRun::finished, this, &ActionCall::end);
        // A command that runs several plans may be between two of them.
        onEndSignal([call = QPointer(this)] {
            if (call)
                call->interrupt();
            else
                QCoreApplication::exit(Interrupted);
        });
    }

    void interrupt()
    {
        m_interrupted = true;
        printErrorLine(
            Message::tr("Interrupted. The action will stop as soon as possible and report its "
                        "result. Interrupt again to exit immediately"));
        stop();
    }

    // A step that cannot be stopped continues; the request is repeated at the next one.
    void stop()
    {
        m_run->cancel();
        m_run->recall();
    }

    void end(const Outcome &outcome)
    {
        m_wait.end();
        // Past the point of no return, the error message says so.
        if (outcome.kind != OutcomeKind::Cancelled || !outcome.error)
            printForUser(outcomeText(outcome) + u'\n');
        if (!outcome.result.isEmpty())
            printForUser(rendered(outcome.result) + u'\n');
        if (outcome.error) {
            printErrorLine(withClusterName(rendered(outcome.error->what), m_options.cluster));
            if (!outcome.error->detail.isEmpty())
                writeToTerminal(stderr, printable(outcome.error->detail.trimmed() + u'\n'));
        }
        if (m_options.epilogue)
            printForUser(m_options.epilogue(*snapshot()));
        printOutcome(outcome);
        exitAfterLeaseRelease(m_interrupted ? Interrupted : exitCodeOf(outcome));
    }

    // Waits for a slow node's lease to be released, but only briefly for a powered-off node.
    void exitAfterLeaseRelease(ExitCode code)
    {
        const auto exit = [code] { QCoreApplication::exit(code); };
        whenDone(actions().released(), this, [exit](bool) { exit(); });
        QTimer::singleShot(leaseReleaseTimeout, this, exit);
    }

    void printInterruptedActions(const QList<JournalEntry> &entries)
    {
        for (const JournalEntry &entry : entries)
            printErrorLine(Message::tr(
                "An earlier action was interrupted: %1. Current state: %2",
                {MessageList{entry.title},
                 withClusterName(rendered(entry.lines.constLast().message), m_options.cluster)}));
    }

    void printOutcome(const Outcome &outcome) const
    {
        if (m_options.json)
            writeToTerminal(stdout, actionDocument(m_name, m_plan, m_endState, m_notes, outcome));
    }

    // Text for the user, printed in addition to any JSON document.
    void printForUser(const QString &text) const
    {
        writeToTerminal(m_options.json ? stderr : stdout,
                        printable(withClusterName(text, m_options.cluster)));
    }

    const QString m_name;
    const ActionOptions m_options;
    const MakePlanner m_make;
    const char *const m_command;
    OneCluster m_cluster;
    ActionPlan m_plan;
    EndState m_endState;
    QStringList m_notes;
    ActionRunPtr m_run;
    WaitNotice m_wait;
    bool m_interrupted = false;
};
} // namespace

std::chrono::seconds fencePathWait(const ActionPlan &draft, const ActionOptions &options,
                                   const ClusterSnapshot &snapshot)
{
    // The other stacks report the state of their fence devices, and the test is useless if no node
    // is reachable.
    if (draft.blocked() || !kindOf(snapshot).hasFenceDomain()
        || reachableNodeCount(snapshot) < nodesOf(snapshot).size())
        return 0s;
    const std::optional<Verdict> after = predictEndState(draft, snapshot).failover.after;
    if (after && after->state != VerdictState::Unknown)
        return 0s;
    const bool isUrgent = draft.verb && !options.plan
        && (draft.verb->kind == VerbKind::Fence
            || entryOf(draft.verb->kind).place == VerbPlace::Power);
    return isUrgent ? 1s : 5s;
}

QString outcomeText(const Outcome &outcome)
{
    static constexpr std::array sentences{
        QT_TRANSLATE_NOOP("Core", "Done and verified."),
        QT_TRANSLATE_NOOP(
            "Core",
            "Not confirmed: the command was sent, but the expected result was not observed."),
        QT_TRANSLATE_NOOP("Core", "Failed."),
        QT_TRANSLATE_NOOP("Core", "Cancelled before the point of no return."),
        QT_TRANSLATE_NOOP("Core", "Refused: nothing was sent."),
        QT_TRANSLATE_NOOP("Core", "Result unknown.")};
    static_assert(sentences.size() == size_t(OutcomeKind::Unknown) + 1);
    return rendered(message(sentences[size_t(outcome.kind)]));
}

int runAction(const ClusterProfile &profile, const ActionOptions &options, MakePlanner make,
              const char *commandName)
{
    ActionCall call(profile, options, std::move(make), commandName);
    return QCoreApplication::exec();
}
} // namespace Ctl
