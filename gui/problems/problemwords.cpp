// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/problems/problemwords.h"

#include "core/action/safety/verbcommand.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/vm.h"
#include "core/plan/verbs.h"
#include "gui/base/words.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace Gui
{
namespace
{
struct ProblemWords {
    Q_DECLARE_TR_FUNCTIONS(Gui::ProblemWords)
};

bool concernsFailover(const Core::Problem &problem)
{
    return problem.verdict == Core::VerdictKind::Failover
        || problem.kind == Core::ProblemKind::DesignRisk;
}
} // namespace

ProblemGroup groupOf(const Core::Problem &problem)
{
    if (concernsFailover(problem))
        return ProblemGroup::NextFailure;
    return problem.isAdvice() ? ProblemGroup::Advice : ProblemGroup::Now;
}

QString groupTitle(ProblemGroup group)
{
    switch (group) {
    case ProblemGroup::Now:
        return ProblemWords::tr("Now");
    case ProblemGroup::NextFailure:
        return ProblemWords::tr("At the next failure");
    case ProblemGroup::Advice:
        break;
    }
    return ProblemWords::tr("Advice");
}

void insertClusterName(Core::Problem &problem, const QString &cluster)
{
    for (Core::Message *text :
         {&problem.title, &problem.cause, &problem.consequence, &problem.nextStep}) {
        const QString original = Core::rendered(*text);
        if (const QString named = Core::withClusterName(original, cluster); named != original)
            *text = Core::message("%1", {named});
    }
}

QString problemTitle(const Core::Problem &problem)
{
    const QString title = Core::rendered(problem.title);
    // These titles get a prefix instead of a capital, because many begin with the name of an option
    // or a daemon.
    if (problem.kind == Core::ProblemKind::ConfigurationWarning)
        return ProblemWords::tr("Configuration: %1").arg(title);
    return title;
}

Tone problemTone(const Core::Problem &problem)
{
    if (problem.kind == Core::ProblemKind::DesignRisk && !problem.acceptance)
        return Tone::Warning; // as on the Failover page
    return problem.isAdvice() ? Tone::Neutral : toneOf(problem.state);
}

Subject problemSubject(const Core::Problem &problem)
{
    if (problem.guest > 0)
        return guestSubject(problem.guest);
    if (!problem.resource.isEmpty())
        return resourceSubject(problem.resource);
    return problem.node.isEmpty() ? Subject() : machineSubject(problem.node);
}

QString problemAge(const Core::Problem &problem, const QDateTime &now)
{
    using namespace std::chrono;
    if (problem.kind == Core::ProblemKind::DesignRisk)
        return ProblemWords::tr("By design");
    // Advice has no meaningful age: it would only be the time since the cluster was opened.
    if (problem.isAdvice() || !problem.since || !problem.since->at.isValid())
        return {};
    const seconds age(problem.since->at.secsTo(now));
    if (age < seconds(10)) // such ages would be formatted with tenths
        return problem.since->orEarlier ? QString() : ProblemWords::tr("New");
    seconds shown = age < hours(1) ? floor<minutes>(age) : floor<hours>(age);
    if (age < minutes(2)) // such ages are formatted in seconds
        shown = age;
    const QString text = Core::durationText(shown);
    return problem.since->orEarlier ? ProblemWords::tr("%1 or more").arg(text) : text;
}

QString acceptanceSentence(const Core::Acceptance &acceptance)
{
    if (!acceptance.at.isValid())
        return ProblemWords::tr("Accepted in the profile");
    if (!acceptance.until.isValid())
        return ProblemWords::tr("Accepted by %1: %2").arg(acceptance.author, acceptance.reason);
    return ProblemWords::tr("Accepted by %1 until %2: %3")
        .arg(acceptance.author, Words::moment(acceptance.until), acceptance.reason);
}

namespace
{
// %1 is the resource for a verb of DRBD, and otherwise the node.
const char *remedyLabel(Core::Remedy remedy)
{
    using Core::Remedy;
    using Core::VerbKind;
    using Label = std::pair<Remedy, const char *>;
    static constexpr std::array labels{
        Label{VerbKind::AckFence, QT_TRANSLATE_NOOP("Gui::ProblemWords", "Confirm %1 is off…")},
        Label{VerbKind::LowerVotes, QT_TRANSLATE_NOOP("Gui::ProblemWords", "Force quorum on %1…")},
        Label{VerbKind::PowerOn, QT_TRANSLATE_NOOP("Gui::ProblemWords", "Power on %1…")},
        Label{VerbKind::PowerOff, QT_TRANSLATE_NOOP("Gui::ProblemWords", "Power off %1…")},
        Label{VerbKind::RestoreNode, QT_TRANSLATE_NOOP("Gui::ProblemWords", "Restore redundancy…")},
        Label{VerbKind::PauseReplication,
              QT_TRANSLATE_NOOP("Gui::ProblemWords", "Pause replication…")},
        Label{VerbKind::DiscardWrites, QT_TRANSLATE_NOOP("Gui::ProblemWords", "Discard…")},
        Label{VerbKind::ReplaceDisk, QT_TRANSLATE_NOOP("Gui::ProblemWords", "Replace disk…")},
        Label{VerbKind::RestartDaemons,
              QT_TRANSLATE_NOOP("Gui::ProblemWords", "Restart services…")},
        Label{VerbKind::DrillPowerLoss, QT_TRANSLATE_NOOP("Gui::ProblemWords", "Run a drill…")},
        Label{VerbKind::ThawService, QT_TRANSLATE_NOOP("Gui::ProblemWords", "Unfreeze…")},
        Label{VerbKind::StartGuest, QT_TRANSLATE_NOOP("Gui::ProblemWords", "Start…")},
        Label{VerbKind::ColdStart, QT_TRANSLATE_NOOP("Gui::ProblemWords", "Start…")},
        Label{VerbKind::EnableService,
              QT_TRANSLATE_NOOP("Gui::ProblemWords", "Start from the older copy…")},
        Label{VerbKind::TakeOverGuest, QT_TRANSLATE_NOOP("Gui::ProblemWords", "Take over…")},
        Label{VerbKind::DisableService, QT_TRANSLATE_NOOP("Gui::ProblemWords", "Keep it stopped…")},
        Label{VerbKind::Disconnect, QT_TRANSLATE_NOOP("Gui::ProblemWords", "Disconnect %1…")},
        Label{VerbKind::Secondary, QT_TRANSLATE_NOOP("Gui::ProblemWords", "Make %1 Secondary…")},
        Label{VerbKind::Primary, QT_TRANSLATE_NOOP("Gui::ProblemWords", "Make %1 Primary…")},
        Label{VerbKind::ClearBans, QT_TRANSLATE_NOOP("Gui::ProblemWords", "Clear constraints…")},
        Label{VerbKind::Replicate, QT_TRANSLATE_NOOP("Gui::ProblemWords", "Replicate…")},
        Label{VerbKind::Attach, QT_TRANSLATE_NOOP("Gui::ProblemWords", "Attach…")},
        Label{VerbKind::RestoreVotes, QT_TRANSLATE_NOOP("Gui::ProblemWords", "Restore the votes…")},
        Label{VerbKind::JoinCluster, QT_TRANSLATE_NOOP("Gui::ProblemWords", "Join…")},
        Label{VerbKind::EndMaintenance, QT_TRANSLATE_NOOP("Gui::ProblemWords", "End maintenance…")},
        Label{VerbKind::ArmHa, QT_TRANSLATE_NOOP("Gui::ProblemWords", "End maintenance…")},
        Label{Remedy::RepairSplitBrain, QT_TRANSLATE_NOOP("Gui::ProblemWords", "Repair…")},
        Label{Remedy::ResumeJob, QT_TRANSLATE_NOOP("Gui::ProblemWords", "Resume…")},
        Label{Remedy::AbandonJob, QT_TRANSLATE_NOOP("Gui::ProblemWords", "Abandon…")},
    };
    const Label *label = Core::firstWith(labels, &Label::first, remedy);
    return label ? label->second : QT_TRANSLATE_NOOP("Gui::ProblemWords", "Fix…");
}
} // namespace

QString remedyText(const Core::Problem &problem)
{
    if (problem.remedy == Core::Remedy::None)
        return {};
    // The number of a Pacemaker resource means nothing to users.
    const bool hasId = !Core::isIdFromGuestName(problem.guest);
    if (problem.remedy == Core::VerbKind::Migrate)
        return hasId ? ProblemWords::tr("Migrate %1…").arg(problem.guest)
                     : ProblemWords::tr("Migrate…");
    if (problem.remedy == Core::VerbKind::RecoverService)
        return hasId ? ProblemWords::tr("Reset %1…").arg(problem.guest)
                     : ProblemWords::tr("Clean up…");
    const bool isOfDrbd = problem.remedy.verb
        && Core::entryOf(*problem.remedy.verb).place == Core::VerbPlace::DrbdSide;
    return ProblemWords::tr(remedyLabel(problem.remedy))
        .replace(u"%1"_s, isOfDrbd ? problem.resource.text() : problem.node.text());
}

const Core::Problem &fixableMemberOf(const Core::ProblemRow &row)
{
    const Core::Problem *fixable = Core::firstOf(row.members, [](const Core::Problem &member) {
        return !primaryProblemFix(member).text.isEmpty();
    });
    return fixable ? *fixable : row.members.first();
}

ProblemFix primaryProblemFix(const Core::Problem &problem)
{
    if (problem.remedy != Core::Remedy::None)
        return {.text = remedyText(problem)};
    if (problem.kind == Core::ProblemKind::ConfigurationWarning
        && (!problem.nextStep.isEmpty() || problem.subject.startsWith(u"C05")))
        return {ProblemWords::tr("Fix…"), u"configuration"_s};
    if (problem.kind == Core::ProblemKind::NoWatcher)
        return {ProblemWords::tr("Set up alerts…"), u"setup"_s};
    if (!setupStageOf(problem).isEmpty())
        return {ProblemWords::tr("Fix…"), u"setup"_s};
    return {};
}

QString setupStageOf(const Core::Problem &problem)
{
    using enum Core::ProblemKind;
    constexpr std::array hostSettings{HandlerRace,       HandlerTooOld,      HandlerMissing,
                                      InterfaceShadowed, LibvirtStopsGuests, UnattendedUpgrades};
    if (problem.kind == Core::ProblemKind::SetupFailed)
        return problem.subject;
    if (problem.kind == Core::ProblemKind::NoWatcher)
        return u"alerts"_s;
    return std::ranges::count(hostSettings, problem.kind) > 0 ? u"host-settings"_s : QString();
}

QString nextStepText(const Core::Problem &problem)
{
    if (!problem.nextStep.isEmpty() || problem.kind != Core::ProblemKind::ConfigurationWarning
        || !primaryProblemFix(problem).text.isEmpty())
        return Core::rendered(problem.nextStep);
    const int line = problem.evidence.value(0).firstLine;
    if (line == 0)
        return ProblemWords::tr("Make this change on the Configuration page, then activate it");
    return ProblemWords::tr("Correct line %1 on the Configuration page, then activate the file")
        .arg(line);
}
} // namespace Gui
